"""Durable steps: the running job, the states of its run, and its journal."""
