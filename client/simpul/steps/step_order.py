"""Makes concurrent async steps return in the same order in every run, so that a race of steps keeps its winner."""

from __future__ import annotations

import asyncio
import heapq
from collections import defaultdict
from contextvars import Context, ContextVar, copy_context
from itertools import count
from typing import Any

from simpul.steps.effects import LOOP_ITERATIONS, LetOthersRun, Pending
from simpul.transport.call import Flow

current: ContextVar[Any] = ContextVar("simpul_job")
"""The RunningJob."""
_CALLBACKS_MAX = 256
"""Searching more callbacks would cost more than waiting."""


class StepOrder:
    """Each event loop has its own order. Threads have none, because no order of returning decides which of them
    continues first.
    """

    def __init__(self, run: object) -> None:
        self._by_loop: dict[object, LoopOrder] = defaultdict(lambda: LoopOrder(run))

    def of(self, task: asyncio.Task[Any] | None) -> LoopOrder:
        return self._by_loop[task and task.get_loop()]


class LoopOrder:
    """Lets the steps of one event loop return by their position in the journal, whether they were just stored or are
    replayed.
    """

    def __init__(self, run: object) -> None:
        self._run = run
        self._has_foreign_tasks = False
        """Whether a task without the job's context runs steps, so that any callback may be the job's."""
        self.loading = 0
        """How many steps wait for the journal, and so do not know their position yet."""
        self._waiting: list[tuple[int, int, int, Pending[None]]] = []
        """A heap of positions, each with its arrival and the id of its task. The calls of one wait share a position."""
        self._arrivals = count()
        self._last: tuple[int, int | None] = -1, None
        self._iterations = 0
        """How often the event loop has run since a step has returned."""

    def wait(self, position: int, task: asyncio.Task[object]) -> Flow[None]:
        """Waits until the earlier steps of other tasks have returned, and the program has seen that."""
        self._has_foreign_tasks |= not self._is_own(copy_context())
        if self._last in ((position - 1, id(task)), (position - 1, None)):
            self._last, self._iterations = (position, id(task)), 0
            return
        if not self._waiting:
            task.get_loop().call_soon(self._release_next, task.get_loop())
        released: Pending[None] = Pending()
        heapq.heappush(self._waiting, (position, next(self._arrivals), id(task), released))
        yield released

    def until_quiet(self) -> Flow[None]:
        """Waits until no step is left to return, and the code after the last one has had time to start the next."""
        last = None
        while self._waiting or last != self._last:
            last = self._last
            yield LetOthersRun(0)

    def _is_own(self, context: Context) -> bool:
        return self._has_foreign_tasks or ((job := context.get(current)) is not None and job._run is self._run)

    def _is_job_idle(self, loop: asyncio.AbstractEventLoop) -> bool:
        """With none of its callbacks ready, the job has seen all that it will. Only the loops of asyncio show that."""
        if (ready := getattr(loop, "_ready", None)) is None or len(ready) > _CALLBACKS_MAX:
            return False
        return not ready or not any(self._is_own(callback._context) for callback in ready.copy())

    def _release_next(self, loop: asyncio.AbstractEventLoop) -> None:
        """Runs in each iteration of the event loop while a step waits."""
        self._iterations += 1
        is_due = self._waiting[0][0] == self._last[0] + 1 and self._is_job_idle(loop)
        if not self.loading and (is_due or self._iterations > LOOP_ITERATIONS):
            position, _, task_id, released = heapq.heappop(self._waiting)
            self._last, self._iterations = (position, task_id), 0
            released.set(None)
        if self._waiting:
            loop.call_soon(self._release_next, loop)
