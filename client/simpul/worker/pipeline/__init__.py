"""The components that take a message from its fetch to its settlement."""
