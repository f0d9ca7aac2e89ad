"""Statistics by task: what workers report, the tables of the API, and the metrics."""
