"""Building a script set from the Lua sources."""
