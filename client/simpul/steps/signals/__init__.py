"""Queues of signals, and the check for signals that a job has left unread."""
