"""Locks, queues and caches as atomic Lua in Redis, behind a Starlette tier on three nodes, coordinated by Raft."""

__version__ = "0.20.0"
