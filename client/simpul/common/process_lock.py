"""A thread lock that a forked child does not inherit. The thread that holds it would not exist there."""

from __future__ import annotations

import threading

from simpul.common.owner import process_owner


class ProcessLock:
    def __init__(self) -> None:
        self._locks: dict[str, threading.Lock] = {}

    def get(self) -> threading.Lock:
        """The lock of this process."""
        return self._locks.setdefault(process_owner(), threading.Lock())
