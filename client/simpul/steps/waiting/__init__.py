"""Decides when a call returns, and when the job is suspended instead."""
