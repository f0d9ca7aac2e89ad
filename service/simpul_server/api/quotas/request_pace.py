"""Admits the requests of one tenant at the rate of its quota.

Requests that arrive faster are queued. They are refused if they would wait too long.
"""

import asyncio
from collections import deque
from typing import Protocol

from simpul_server.api.quotas.refusal_pace import RefusalPace
from simpul_server.runtime.clock import steady_s
from simpul_server.runtime.rate import Rate
from simpul_server.runtime.time_slices import StepScheduler

WAIT_S_MAX = 1.0
"""Longest time that a request waits for admission. Requests that would wait longer are refused, within a second at
most."""
TICK_S = 0.002
STEPS_PER_ITERATION = 4
"""Number of one tenant's requests that begin or are refused in one event-loop iteration, so that others are served in
between."""


class Request(Protocol):
    """A request that has arrived."""

    @property
    def is_abandoned(self) -> bool:
        """Whether the client has disconnected."""

    def begin(self) -> None: ...

    def refuse(self) -> None: ...


class RequestPace:
    def __init__(self, per_s: int = 0) -> None:
        self._per_s = per_s
        self.refused = 0
        """Number of requests that were refused, or will be."""
        self._rate = Rate()
        self._waiting: deque[Request] = deque()
        self._refusals = RefusalPace()
        self._is_tick_scheduled = False
        self._turns = StepScheduler(STEPS_PER_ITERATION)

    def allows(self, request: Request) -> bool:
        """Whether the request may begin now. If not, its function `begin` or `refuse` is called later."""
        if not self._waiting and self._rate.allows(steady_s(), self._per_s):
            return self._turns.has_room_or_later(request.begin)
        if len(self._waiting) >= self._per_s * WAIT_S_MAX:
            self._refuse(request)
            return False
        self._waiting.append(request)
        if not self._is_tick_scheduled:
            self._is_tick_scheduled = True
            asyncio.get_running_loop().call_later(TICK_S, self._tick)
        return False

    def change(self, per_s: int) -> None:
        """Apply a new quota, or 0 for none. Requests that would now wait too long are refused."""
        self._per_s = per_s
        while not per_s and self._waiting:
            self._turns.call(self._waiting.popleft().begin)
        while len(self._waiting) > per_s * WAIT_S_MAX:
            self._refuse(self._waiting.pop())

    def _refuse(self, request: Request) -> None:
        self.refused += 1
        self._refusals.call(request.refuse)

    def _tick(self) -> None:
        now_s = steady_s()
        while self._waiting and (self._waiting[0].is_abandoned or self._rate.allows(now_s, self._per_s)):
            request = self._waiting.popleft()
            self._turns.call(request.refuse if request.is_abandoned else request.begin)
        self._is_tick_scheduled = bool(self._waiting)
        if self._is_tick_scheduled:
            asyncio.get_running_loop().call_later(TICK_S, self._tick)
