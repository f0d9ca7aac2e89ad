"""Schedules, which publish a message repeatedly."""
