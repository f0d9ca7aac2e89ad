"""When workers stop, and what then happens to their jobs."""
