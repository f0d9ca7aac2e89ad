"""Makes concurrent async steps return in the same order in every run, so that a race of steps keeps its winner."""

from __future__ import annotations

import asyncio
import heapq
import math
from collections import defaultdict
from contextvars import Context, ContextVar, copy_context
from itertools import count
from typing import Any, NamedTuple
from weakref import ref

import msgspec

from simpul.steps.effects import LOOP_ITERATIONS, LetOthersRun, Pending
from simpul.steps.waiting.busy_locks import POLL_S, BusyLocks
from simpul.transport.call import Flow
from simpul.transport.flow_driver import Sleep

current: ContextVar[Any] = ContextVar("simpul_job")
"""The RunningJob."""
_CALLBACKS_MAX = 256
"""Searching more callbacks would cost more than waiting."""


class _Outcome(NamedTuple):
    position: int
    arrival: int
    """The calls of one wait share a position."""
    task: ref[asyncio.Task[Any]]
    replayed_kind: str | None
    released: Pending[None]


class _Returned(msgspec.Struct, frozen=True):
    position: int
    task: ref[asyncio.Task[Any]] | None


_NOTHING_RETURNED = _Returned(-1, None)


class StepOrder:
    """Each event loop has its own order. Threads have none, because no order of returning decides which of them
    continues first.
    """

    def __init__(self, run: object, locks: BusyLocks) -> None:
        self._by_loop: dict[object, LoopOrder] = defaultdict(lambda: LoopOrder(run, locks))

    def of(self, task: asyncio.Task[Any] | None) -> LoopOrder:
        return self._by_loop[task and task.get_loop()]


class LoopOrder:
    """Lets the steps of one event loop return by their position in the journal, whether they were just stored or are
    replayed.
    """

    def __init__(self, run: object, locks: BusyLocks) -> None:
        self._run = run
        self._locks = locks
        self._is_delayed = False
        """Whether the next outcome waits for a lock call."""
        self._has_foreign_tasks = False
        """Whether a task without the job's context runs steps, so that any callback may be the job's."""
        self.loading = 0
        """How many steps wait for the journal, and so do not know their position yet."""
        self._waiting: list[_Outcome] = []
        """A heap."""
        self._barriers: list[float] = []
        """The positions of the outcomes that calls may be about to take over. No later one returns meanwhile."""
        self._arrivals = count()
        self._last = _NOTHING_RETURNED
        self._iterations = 0
        """How often the event loop has run since a step has returned."""

    def wait(self, position: int, task: asyncio.Task[object], replayed_kind: str | None) -> Flow[None]:
        """Waits until the earlier steps of other tasks have returned, and the program has seen that."""
        if self.is_next(position, task):
            self.on_returned(position, ref(task))
            return
        if not self._waiting:
            task.get_loop().call_soon(self._release_next, task.get_loop())
        released: Pending[None] = Pending()
        heapq.heappush(self._waiting, _Outcome(position, next(self._arrivals), ref(task), replayed_kind, released))
        yield released

    def is_next(self, position: int, task: asyncio.Task[object]) -> bool:
        """Whether this outcome may return at once. Call this in its task."""
        self._has_foreign_tasks |= not self._is_own(copy_context())
        last = self._last
        return position == last.position + 1 and (last.task is None or last.task() is task)

    def until_quiet(self) -> Flow[None]:
        """Waits until no step is left to return, and the code after the last one has had time to start the next."""
        return self._until_quiet(math.inf)

    def until_quiet_before(self, position: float) -> Flow[None]:
        """Like `until_quiet`, but the steps after this position wait meanwhile."""
        self._barriers.append(position)
        try:
            yield from self._until_quiet(position)
        finally:
            self._barriers.remove(position)

    def _until_quiet(self, position: float) -> Flow[None]:
        last = None
        while last != self._last or (self._waiting and self._waiting[0].position < position):
            last = self._last
            yield Sleep(POLL_S) if self._is_delayed else LetOthersRun(0)

    def on_returned(self, position: int, task: ref[asyncio.Task[Any]]) -> None:
        self._last = _Returned(position, task)
        self._iterations = 0

    def _is_own(self, context: Context) -> bool:
        return self._has_foreign_tasks or ((job := context.get(current)) is not None and job._run is self._run)

    def _is_job_idle(self, loop: asyncio.AbstractEventLoop) -> bool:
        """With none of its callbacks ready, the job has seen all that it will. Only the loops of asyncio show that."""
        if (ready := getattr(loop, "_ready", None)) is None or len(ready) > _CALLBACKS_MAX:
            return False
        return not ready or not any(self._is_own(callback._context) for callback in ready.copy())

    def _awaits_locks(self, outcome: _Outcome, *, is_next: bool) -> bool:
        """A branch at a lock may be about to replay an earlier outcome. One that releases may be about to win a race:
        a step can have ended meanwhile in the first run, but a sleep or a wait cannot.
        """
        if outcome.replayed_kind is None or (is_next and outcome.replayed_kind == "step"):
            return False
        return self._locks.delay_replay(only_releases=is_next)

    def _release_next(self, loop: asyncio.AbstractEventLoop) -> None:
        """Runs in each iteration of the event loop while a step waits."""
        first = self._waiting[0]
        is_next = first.position == self._last.position + 1
        if self._awaits_locks(first, is_next=is_next):
            self._is_delayed, self._iterations = True, 0
            loop.call_later(POLL_S, self._release_next, loop)
            return
        self._is_delayed = False
        self._iterations += 1
        is_held_back = self.loading or first.position > min(self._barriers, default=math.inf)
        if not is_held_back and ((is_next and self._is_job_idle(loop)) or self._iterations > LOOP_ITERATIONS):
            heapq.heappop(self._waiting)
            self.on_returned(first.position, first.task)
            first.released.set(None)
        if self._waiting:
            loop.call_soon(self._release_next, loop)
