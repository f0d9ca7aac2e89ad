"""Clients that record what they send and receive."""
