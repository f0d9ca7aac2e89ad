"""Operators' operations on one topic: settings, inspection, removal, export and import."""
