"""Durable jobs: stored steps, sleeps and signals."""
