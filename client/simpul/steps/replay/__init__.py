"""Matches the calls of a run to the journal, and stops a job whose code does not fit it."""
