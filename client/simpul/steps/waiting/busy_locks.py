"""For how long a suspension or a replay waits for a branch that acquires or releases a lock."""

from __future__ import annotations

import math

from simpul.common.clock import steady_s
from simpul.lock.lock_calls import LockCall, LockCalls

POLL_S = 0.002
_CALLS_IN_A_ROW_MAX = 5
"""A branch that tries a lock in a loop delays an outcome no longer than this many slow calls would."""


class BusyLocks:
    def __init__(self, calls: LockCalls, wait_s: float) -> None:
        self._calls = calls
        self._wait_s = wait_s
        self._gives_up_at = math.inf

    def on_outcome(self) -> None:
        self._gives_up_at = math.inf

    def forget_ended_call(self) -> None:
        self._calls.last_ended = None

    def delay_suspension(self) -> bool:
        """A call that has ended since the last check counts once more, so that the code after it can run."""
        ended, self._calls.last_ended = self._calls.last_ended, None
        if ended is not None and self._is_awaited(ended):
            return True
        return any(map(self._is_awaited, self._calls.unblocked()))

    def delay_replay(self, *, only_releases: bool) -> bool:
        if only_releases:
            return any(call.is_release and self._is_awaited(call) for call in self._calls.in_flight.copy())
        return any(map(self._is_awaited, self._calls.unblocked()))

    def _is_awaited(self, call: LockCall) -> bool:
        now = steady_s()
        if now >= call.began_at + self._wait_s:
            return False
        self._gives_up_at = min(self._gives_up_at, now + _CALLS_IN_A_ROW_MAX * self._wait_s)
        return now < self._gives_up_at
