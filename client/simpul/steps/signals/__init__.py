"""Queues of signals."""
