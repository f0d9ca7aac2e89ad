"""Connections: they parse requests, and serve operations and reads without ASGI."""
