"""Subscriptions: queues that each get every message of a topic."""
