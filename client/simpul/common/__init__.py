"""Helpers that the client's packages share. They send no requests."""

from simpul.common.output.terminal_text import escape_log_records

# Every module that logs imports this package.
escape_log_records("simpul", "simpul.celery", "simpul.jobs")
