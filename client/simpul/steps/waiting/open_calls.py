"""What a run awaits: sleeps, waits, backoffs and children. Once it is idle, the first sends the request for all."""

from __future__ import annotations

import math
import threading
from bisect import insort
from collections.abc import Callable
from functools import partial

from simpul import api_types
from simpul.api_types import Step
from simpul.common.clock import steady_s
from simpul.steps.effects import Wait
from simpul.steps.lifecycle.activities import Activity
from simpul.steps.lifecycle.run import Run
from simpul.steps.lifecycle.run_states import Suspended, retrieve_unwinding
from simpul.steps.storage.entries import is_open_pause
from simpul.steps.waiting.backlog import Backlog
from simpul.steps.waiting.idleness import Idleness
from simpul.steps.waiting.suspender import Suspender
from simpul.transport.call import Flow
from simpul.transport.flow_driver import Sleep


class OpenCalls:
    def __init__(self, run: Run, idleness: Idleness, suspender: Suspender, backlog: Backlog) -> None:
        self._run = run
        self._idleness = idleness
        self._suspender = suspender
        self._backlog = backlog
        self._lock = threading.RLock()  # the garbage collector may close an abandoned pause
        self._pauses: list[Activity] = []
        """Sleeps and waits, in call order."""
        self._step_pauses: list[Activity] = []
        """Backoffs and waits for children. They come after sleeps and waits, because they end any suspension."""
        self._late_steps: list[Activity] = []
        """Retries and children that let earlier events go first, earliest first. They prevent a suspension."""
        self._head_start_ends_at = math.inf
        """Until when they also wait for the steps that follow those events."""
        self._stored_order: dict[str, int] = {}
        """The positions of the calls that an earlier run has left open. A replay may reach later calls before them."""
        self._outcomes: dict[Activity, Step] = {}
        """That of a pause which has ended and not yet returned. No request is sent meanwhile."""
        self._progress = 0
        """Grows when an outcome arrives, and when it returns. Either outdates an idle check that began before."""

    def on_loaded(self, stored: api_types.RunJournal) -> None:
        if stored.concurrent_waits:
            left_open = filter(is_open_pause, stored.steps)
            self._stored_order = {step.name: position for position, step in enumerate(left_open)}

    def await_outcome(self, pause: Activity, *, may_have_peers: bool = False) -> Flow[Step]:
        """Returns the outcome of the pause, or raises Suspended."""

        def may_proceed() -> bool:
            return pause in self._outcomes or self._is_sender(pause) or self._run.is_leftover(pause)

        def must_wait(checked_progress: int) -> bool:
            self._run.require_admitted(pause)
            if not self._is_sender(pause) or self._progress != checked_progress:
                return True
            return self._idleness.has_running_steps(pause)

        queue = self._step_pauses if pause.kind in ("retry", "children") else self._pauses
        self._backlog.on_call(pause.name)
        with self._lock:
            insort(queue, pause, key=lambda other: (self._stored_order.get(other.name, math.inf), other.number))
        with self._run.steps.blocking(pause):
            try:
                while True:
                    yield Wait(self._run.waiters, may_proceed)
                    if pause in self._outcomes:
                        return self._outcomes[pause]
                    is_outdated = partial(must_wait, self._progress)
                    yield from self._idleness.until_idle(pause, may_have_peers=may_have_peers)
                    yield from self._run.delivery.exclusively(self._suspend(pause), unless=is_outdated)
                    may_have_peers = True  # this pause has ended, or that of another thread
            except Suspended:
                if pause.task is not None:
                    pause.task.add_done_callback(retrieve_unwinding)
                raise
            finally:
                with self._lock:
                    if pause in self._outcomes:
                        self._progress += 1  # first, because `must_wait` reads without this lock
                    queue.remove(pause)
                    self._outcomes.pop(pause, None)

    def await_retry(self, step: Activity, seconds: float, *, is_long: bool) -> Flow[None]:
        """Returns when the next attempt may begin, or raises Suspended. A short backoff keeps the worker."""
        pause = Activity(step.name, "retry", step.task)
        pause.has_nested = step.has_nested
        ends_at = steady_s() + seconds
        if is_long:
            with self._run.steps.blocking(pause):
                yield from self._idleness.while_steps_run(pause, ends_at)
        else:
            yield Sleep(seconds)
        if step.has_nested or (is_long and steady_s() < ends_at):
            yield from self.await_outcome(pause)
        yield from self._run.resume(step)

    def await_children(self, step: Activity, check_in_ms: int | None) -> Flow[None]:
        """Raises Suspended, unless they have ended."""
        pause = Activity(step.name, "children", step.task)
        pause.duration_ms = check_in_ms
        yield from self.await_outcome(pause)
        yield from self._run.resume(step)

    def await_earlier_events(self, step: Activity) -> Flow[None]:
        """Call this before an overdue retry, or before checking the children of an earlier run."""
        due_ms = self._backlog.due_ms(step.name)
        if step.task is not None and self._backlog.has_event_before(step.name):
            # Children that are not known to have ended only keep their place.
            yield from self._queue_late_step(step, self._head_start_end if due_ms < math.inf else steady_s)
            yield from self._run.resume(step)
        if due_ms < math.inf:
            self._backlog.advance_to(due_ms)

    def _queue_late_step(self, step: Activity, ends_at: Callable[[], float]) -> Flow[None]:
        pause = Activity(step.name, step.kind, step.task)

        def is_next() -> bool:
            return self._late_steps[:1] == [pause] and self._first_wait() is None

        with self._lock:
            insort(self._late_steps, pause, key=lambda other: self._backlog.due_ms(other.name))
        with self._run.steps.blocking(pause):
            try:
                yield from self._stand_by(pause, is_next, ends_at)
            finally:
                with self._lock:
                    self._late_steps.remove(pause)

    def _head_start_end(self) -> float:
        """Late steps share one brief wait, so that the work after many children stays concurrent."""
        self._head_start_ends_at = min(self._head_start_ends_at, steady_s() + self._run.brief_wait_s)
        return self._head_start_ends_at

    def _stand_by(self, pause: Activity, may_continue: Callable[[], bool], ends_at: Callable[[], float]) -> Flow[None]:
        """Waits for a condition, without a request. Until `ends_at`, it also waits for the other branches' work."""
        if pause.task is not None:
            pause.task.add_done_callback(retrieve_unwinding)
        is_leftover = partial(self._run.is_leftover, pause)
        while not is_leftover():
            yield Wait(self._run.waiters, lambda: may_continue() or is_leftover())
            yield from self._idleness.while_busy(pause, ends_at())
            if may_continue():
                return

    def _is_sender(self, pause: Activity) -> bool:
        if self._outcomes or (self._pauses[:1] or self._step_pauses[:1]) != [pause]:
            return False
        return not self._late_steps or self._first_wait() is not None

    def _first_wait(self) -> str | None:
        return self._backlog.first_wait(self._sleeps_and_waits(), next(iter(self._late_steps), None))

    def _sleeps_and_waits(self) -> list[Activity]:
        """Several calls of one wait count as the first."""
        by_name: dict[str, Activity] = {}
        for pause in self._pauses.copy():
            if not self._run.is_leftover(pause):
                by_name.setdefault(pause.name, pause)
        return list(by_name.values())

    def _suspend(self, sender: Activity) -> Flow[None]:
        step = yield from self._suspender.suspend(sender, self._sleeps_and_waits(), prefer=self._first_wait())
        self._backlog.on_outcome(step)
        self._head_start_ends_at = math.inf
        with self._lock:
            self._progress += 1
            for pause in self._pauses + self._step_pauses:
                if pause.name == step.name:
                    self._outcomes[pause] = step
