"""All that knows the data and the installations of earlier releases. Serving code knows only those of today."""
