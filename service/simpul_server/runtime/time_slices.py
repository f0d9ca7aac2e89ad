"""Divides long work into time slices, one per event-loop iteration, so that other requests are served in between."""

import asyncio
from collections import deque
from collections.abc import Callable

from simpul_server.runtime.clock import steady_s

SLICE_S = 0.005


class TimeSlice:
    """One time slice. Check `is_over` between two steps, and `await yield_to_loop()` if it is true."""

    __slots__ = ("_ends_at_s",)

    def __init__(self, seconds: float = SLICE_S) -> None:
        self._ends_at_s = steady_s() + seconds

    @property
    def is_over(self) -> bool:
        return steady_s() > self._ends_at_s

    async def yield_to_loop(self) -> None:
        await asyncio.sleep(0)
        self._ends_at_s = steady_s() + SLICE_S


class StepScheduler:
    """Runs steps of many tasks in the order in which they were requested, a few in each event-loop iteration.

    Use this for events that give thousands of tasks something to do at the same moment.
    """

    def __init__(self, steps_per_iteration: int) -> None:
        self._steps_per_iteration = self._left = steps_per_iteration
        self._waiting: deque[Callable[[], object]] = deque()
        self._is_counting = False

    def call(self, step: Callable[[], object]) -> None:
        """Call the function, at once if this iteration has room for it."""
        if self.has_room_or_later(step):
            step()

    def has_room_or_later(self, step: Callable[[], object]) -> bool:
        """Whether the caller may take the step now. If not, the function is called in a later iteration."""
        if self._has_room():
            return True
        self._waiting.append(step)
        return False

    async def next(self) -> None:
        """Returns when the caller may take a step."""
        if not self._has_room():
            is_next = asyncio.Event()
            self._waiting.append(is_next.set)
            await is_next.wait()

    def _has_room(self) -> bool:
        if not self._is_counting:
            self._is_counting = True
            asyncio.get_running_loop().call_soon(self._begin_iteration)
        if self._left:
            self._left -= 1
            return True
        return False

    def _begin_iteration(self) -> None:
        steps = min(self._steps_per_iteration, len(self._waiting))
        self._left = self._steps_per_iteration - steps
        self._is_counting = steps > 0
        if steps:
            asyncio.get_running_loop().call_soon(self._begin_iteration)
        for _ in range(steps):
            self._waiting.popleft()()
