"""Checks the arguments and functions that a program passes, and explains its mistakes."""
