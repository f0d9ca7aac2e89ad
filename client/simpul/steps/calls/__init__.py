"""The calls that have a flow of their own: steps with retries, children and cleanups."""
