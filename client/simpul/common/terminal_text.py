"""Escapes what a terminal would interpret, so that text from users stays text."""

from __future__ import annotations

import logging
import re

CONTROL = re.compile("[\x00-\x08\x0b-\x1f\x7f-\x9f\u202a-\u202e\u2066-\u2069]")
"""Control characters other than tab and line feed, and the characters that reorder text."""


def escaped(text: str) -> str:
    return CONTROL.sub(lambda found: ascii(found[0])[1:-1], text.replace("\r\n", "\n"))


class EscapingFormatter(logging.Formatter):
    """For a worker's log, whose errors and tracebacks may quote any publisher's data."""

    def format(self, record: logging.LogRecord) -> str:
        return escaped(super().format(record))
