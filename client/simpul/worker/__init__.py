"""The worker runtime of both clients: it fetches messages, runs their functions and settles their deliveries."""
