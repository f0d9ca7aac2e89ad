"""Waiting until replicas or the disk have a write."""
