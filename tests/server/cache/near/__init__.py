"""The near cache under every fault of invalidation messages and replies."""
