"""Calling Lua scripts by name, and reading their replies."""
