"""Rate limits: sliding windows in Redis. Each operation is in the file of its name."""
