"""Sends refusals at a steady rate, however many are due. Otherwise a client that ignores refusals would send its next
request at once."""

import asyncio
from collections import deque
from collections.abc import Callable

from simpul_server.runtime.clock import steady_s
from simpul_server.runtime.rate import Rate
from simpul_server.runtime.time_slices import StepScheduler

REFUSED_PER_S_MIN = 200
TICK_S = 0.002
"""Shortest time between two checks for due refusals. uvloop runs a timer of less than half a millisecond at once, so
the loop would never sleep."""
STEPS_PER_ITERATION = 4
"""Number of refusals in one event-loop iteration, so that other requests are served in between."""


class RefusalPace:
    def __init__(self) -> None:
        self._due: deque[Callable[[], object]] = deque()
        self._per_s = REFUSED_PER_S_MIN
        """Refusals per second. This is at least the number that were due at once, so that each is sent within a
        second."""
        self._rate = Rate()
        self._turns = StepScheduler(STEPS_PER_ITERATION)

    def call(self, refuse: Callable[[], object]) -> None:
        """Send a refusal, at once if the rate allows it, otherwise later."""
        if not self._due and self._rate.allows(steady_s(), self._per_s):
            self._turns.call(refuse)
            return
        self._due.append(refuse)
        self._per_s = max(self._per_s, len(self._due))
        if len(self._due) == 1:
            self._schedule_tick()

    async def next(self) -> None:
        """Wait until the caller may send a refusal."""
        is_next = asyncio.Event()
        self.call(is_next.set)
        await is_next.wait()

    def _schedule_tick(self) -> None:
        asyncio.get_running_loop().call_later(max(TICK_S, self._rate.next_at_s - steady_s()), self._send_due)

    def _send_due(self) -> None:
        while self._due and self._rate.allows(steady_s(), self._per_s):
            self._turns.call(self._due.popleft())
        if self._due:
            self._schedule_tick()
        else:
            self._per_s = REFUSED_PER_S_MIN
