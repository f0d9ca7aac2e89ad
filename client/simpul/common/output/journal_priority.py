"""Gives log lines their priority in the journal of systemd, so that `journalctl -p err` finds errors."""

from __future__ import annotations

import logging
import os
import sys
from typing import TextIO

_PRIORITIES = ((logging.CRITICAL, 2), (logging.ERROR, 3), (logging.WARNING, 4), (logging.INFO, 6))
_DEBUG_PRIORITY = 7


def stderr_is_journal() -> bool:
    """Child processes inherit JOURNAL_STREAM even if their output is redirected, so the stream is compared with it."""
    try:
        stream = os.fstat(sys.stderr.fileno())
    except (AttributeError, OSError, ValueError):
        return False
    return os.environ.get("JOURNAL_STREAM") == f"{stream.st_dev}:{stream.st_ino}"


def with_priority(text: str, level: int) -> str:
    """Puts the syslog priority of a logging level before each line. The journal removes it."""
    priority = next((priority for least, priority in _PRIORITIES if level >= least), _DEBUG_PRIORITY)
    return "\n".join(f"<{priority}>{line}" for line in text.split("\n"))


class _JournalHandler(logging.StreamHandler[TextIO]):
    def format(self, record: logging.LogRecord) -> str:
        return with_priority(super().format(record), record.levelno)


def stderr_handler() -> logging.Handler:
    """A handler for standard error, which adds priorities if that is the journal."""
    return _JournalHandler() if stderr_is_journal() else logging.StreamHandler()
