"""Warnings for programs that do something else than they seem to."""
