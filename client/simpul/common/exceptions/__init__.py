"""Inspects, copies and passes on exceptions."""
