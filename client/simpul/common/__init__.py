"""Helpers that the client's packages share. They send no requests."""
