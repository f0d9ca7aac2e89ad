"""Jobs: results, cancellation, batches and workers."""
