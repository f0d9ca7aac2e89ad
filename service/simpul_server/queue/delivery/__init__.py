"""Delivering messages to consumers, and settling the deliveries."""
