"""Keeps a worker from starting the messages that it had prefetched when one of its jobs paused their ordering key."""

from __future__ import annotations

import math
import threading

from simpul.common.clock import steady_s

_NACK_S = 1.0
"""How long a nack is expected to take at most, until it is confirmed."""
_FORGET_AFTER_S = 120.0
"""Longer than a fetch and the wait of its messages for a slot."""


class PausedKeys:
    """The cluster holds back a paused key's messages. This only covers those that were requested before it did."""

    def __init__(self) -> None:
        self._lock = threading.Lock()
        self._effective_at: dict[str, float] = {}
        """From when, by `steady_s`, the cluster knows of each pause."""

    def has_missed_pause(self, key: str | None, requested_at: float) -> bool:
        return key is not None and requested_at < self._effective_at.get(key, -math.inf)

    def add(self, key: str, *, is_confirmed: bool) -> None:
        """Any thread may call this."""
        effective_at = steady_s() + (0 if is_confirmed else _NACK_S)
        with self._lock:
            self._effective_at[key] = effective_at
            oldest = next(iter(self._effective_at))
            if self._effective_at[oldest] < effective_at - _FORGET_AFTER_S:
                recent = (item for item in self._effective_at.items() if item[1] >= effective_at - _FORGET_AFTER_S / 2)
                self._effective_at = dict(recent)
