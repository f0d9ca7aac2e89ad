"""For how long a suspension or a replay waits for a branch that acquires or releases a lock."""

from __future__ import annotations

import math

from simpul.common.clock import steady_s
from simpul.lock.lock_calls import LockCall
from simpul.steps.run import Run

POLL_S = 0.002
_CALLS_IN_A_ROW_MAX = 5
"""A branch that tries a lock in a loop delays an outcome no longer than this many slow calls would."""


class BusyLocks:
    def __init__(self, run: Run) -> None:
        self._calls = run.lock_calls
        self._wait_s = run.brief_wait_s
        self._gives_up_at = math.inf

    def on_outcome(self) -> None:
        self._gives_up_at = math.inf

    def forget_ended_call(self) -> None:
        self._calls.last_ended = None

    def delay_suspension(self) -> bool:
        """A call that has ended since the last check counts once more, so that the code after it can run."""
        ended, self._calls.last_ended = self._calls.last_ended, None
        return any(map(self._is_awaited, filter(None, [ended, *self._calls.in_flight.copy()])))

    def delay_replay(self, *, only_releases: bool) -> bool:
        """A lock that another branch holds becomes free only if the replay continues."""
        calls = self._calls.in_flight.copy()
        held = self._calls.held_names() if calls else set()
        releases = [call for call in calls if call.is_release]
        acquisitions = [] if only_releases else [call for call in calls if held.isdisjoint(call.names)]
        return any(map(self._is_awaited, releases + acquisitions))

    def _is_awaited(self, call: LockCall) -> bool:
        now = steady_s()
        if now >= call.began_at + self._wait_s:
            return False
        self._gives_up_at = min(self._gives_up_at, now + _CALLS_IN_A_ROW_MAX * self._wait_s)
        return now < self._gives_up_at
