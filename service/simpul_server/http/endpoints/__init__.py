"""The endpoints of operations, reads and event streams, and the caller that they pass to `invoke`."""
