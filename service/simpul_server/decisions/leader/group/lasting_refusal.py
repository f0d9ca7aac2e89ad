"""Keeps a server's refusal of a repeated write for the status, once it has lasted, and only while it recurs."""

from math import inf

from simpul_server.runtime.clock import steady_s

REPORTED_AFTER_S = 5.0
"""A short refusal is normal, as while a new primary waits for its first replica."""
FORGOTTEN_AFTER_S = 5.0
"""A write that is not repeated for this long is no longer needed, as after a failover."""


class LastingRefusal:
    def __init__(self) -> None:
        self._text = ""
        self._first_at_s = self._last_at_s = -inf

    def record(self, text: str) -> None:
        """Call this after each attempt. An empty `text` means that it has succeeded."""
        if not self._is_current():
            self._first_at_s = steady_s()
        self._text, self._last_at_s = text, steady_s()

    @property
    def text(self) -> str:
        """Empty if there is nothing to report."""
        has_lasted = self._last_at_s - self._first_at_s >= REPORTED_AFTER_S
        return self._text if self._is_current() and has_lasted else ""

    def _is_current(self) -> bool:
        return bool(self._text) and steady_s() - self._last_at_s < FORGOTTEN_AFTER_S
