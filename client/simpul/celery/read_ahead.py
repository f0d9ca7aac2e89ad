"""Reads results ahead for a program that asks for them in the order in which it has sent the tasks."""

from __future__ import annotations

import threading
import time
from collections import OrderedDict
from typing import Any

_REMEMBERED_MAX = 10_000
_AHEAD_MAX = 99
_FRESH_S = 1.0
"""For how long a success that was read ahead counts. Meanwhile another program could have forgotten it."""


class ReadAhead:
    """It reads twice as far ahead as was useful the last time, so other programs pay nothing for it."""

    def __init__(self) -> None:
        self._lock = threading.Lock()
        self._following: OrderedDict[str, str] = OrderedDict()
        """For each task, the one that was sent after it."""
        self._last_sent = ""
        self._expected: str | None = None
        self._found: dict[str, Any] = {}
        self._found_at = 0.0
        self._used = 0

    def sent(self, task_id: str) -> None:
        with self._lock:
            self._following[self._last_sent], self._last_sent = task_id, task_id
            if len(self._following) > _REMEMBERED_MAX:
                self._following.popitem(last=False)

    def ask(self, task_id: str) -> tuple[Any, list[str]]:
        """The result if it was read ahead. Otherwise None, and the tasks whose results to read along with it."""
        with self._lock:
            is_in_order, self._expected = task_id == self._expected, self._following.pop(task_id, None)
            if task_id in self._found and time.monotonic() < self._found_at + _FRESH_S:
                self._used += 1
                return self._found.pop(task_id), []
            ahead: list[str] = []
            following = self._expected if is_in_order else None
            while following and len(ahead) < min(2 * self._used + 1, _AHEAD_MAX):
                ahead.append(following)
                following = self._following.get(following)
            self._found, self._found_at, self._used = {}, time.monotonic(), 0
            return None, ahead

    def keep(self, task_id: str, result: Any) -> None:
        with self._lock:
            self._found[task_id] = result

    def forget(self, task_id: str) -> None:
        with self._lock:
            self._found.pop(task_id, None)
