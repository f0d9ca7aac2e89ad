"""One connection to a Redis server: opening it, checking the server, and sharing it among requests."""
