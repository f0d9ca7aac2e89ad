"""Endpoints that show and change the cluster state. Each operation is in the file of its name."""
