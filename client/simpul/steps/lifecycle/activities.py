"""What a run has in progress, and the waits for its running steps."""

from __future__ import annotations

import asyncio
import threading
from collections.abc import Callable, Iterator
from contextlib import contextmanager, suppress
from contextvars import ContextVar
from functools import partial
from itertools import count, islice
from typing import Any

from simpul.api_types import DELAY_S_MAX, STEPS_MAX
from simpul.common.clock import steady_s
from simpul.common.seconds import to_ms
from simpul.steps.effects import Wait, Waiters
from simpul.transport.call import Flow

# The kinds of activities appear in messages. The others are single words, such as "step" and "sleep".
WAIT_FOR_ANY = "wait for one of several signals"
CHILDREN = "call of children"
_call_numbers = count()


class Activity:
    """A step, a sleep or a wait that is in progress."""

    duration_ms: int | None = None
    """Of a sleep or a timeout, or until children are checked."""
    signals: list[str] | None = None
    """Of a wait for one of several signals."""
    is_pivot = False
    """Whether the job's cleanups are dropped when the step's function has returned."""
    started_s: float | None = None
    """When the step's function was last called, by `steady_s`."""
    attempt_timeout_s: float | None = None
    """The timeout of the step's function, while that runs."""

    def __init__(self, name: str, kind: str, task: asyncio.Task[Any] | None) -> None:
        self.number = next(_call_numbers)
        self.name = name
        """Its name in the journal, such as `bill bob > charge`."""
        self.given_name = name
        """The name that the program has passed, such as `charge`."""
        self.kind = kind
        self.task = task
        self.thread_id = threading.get_ident()
        self.parents = enclosing_steps.get()
        self.scope = resumed_scope.get()
        self.is_abandoned = False
        self.has_nested = False
        self.is_unwinding = False
        """Whether a call inside this step has raised Misfit. Then no outcome of the step is stored."""
        self.blocked_by: set[Activity] = set()
        """The sleeps, waits and refused calls inside this step that wait for the other steps."""

    def inner_entry(self, name: str, task: asyncio.Task[Any] | None) -> Activity:
        """The write of a control entry about this call. It is nested, so no later run is expected to ask for it."""
        entry = Activity(name, "step", task)
        entry.parents = (*self.parents, self)
        return entry

    def run_ms(self) -> int | None:
        """The time since the step's function was last called."""
        return None if self.started_s is None else to_ms(min(max(steady_s() - self.started_s, 0), DELAY_S_MAX))


enclosing_steps: ContextVar[tuple[Activity, ...]] = ContextVar("simpul_steps", default=())
resumed_scope: ContextVar[object] = ContextVar("simpul_scope", default=None)
"""Marks the code that continues after the function. Tasks and threads that the function has left behind lack this."""


class RunningSteps(dict[Activity, int]):
    """The running steps, each with the number of calls of `end` that are still due."""

    def __init__(self, lock: threading.Lock, waiters: Waiters) -> None:
        self._lock = lock
        self._waiters = waiters

    def encloses(self, activity: Activity) -> bool:
        return not self.keys().isdisjoint(activity.parents)

    def names_beside(self, step: Activity) -> list[str]:
        """The other running steps. A redrive does not take them for a reaction to a failure of this one."""
        names = (other.name for other in self.copy() if other is not step and other.kind != "cleanup")
        return list(islice(names, STEPS_MAX))

    def add(self, step: Activity) -> None:
        """The step counts as running until `end`."""
        self[step] = 1

    @contextmanager
    def while_running(self, step: Activity) -> Iterator[None]:
        """The call counts as running at least until this block ends, so the job is not suspended meanwhile."""
        with self._lock:
            self[step] = self.get(step, 0) + 1
        try:
            yield
        finally:
            self.end(step)

    def retain(self, step: Activity) -> None:
        """The step counts as running until one more `end`."""
        self[step] += 1

    def end(self, step: Activity) -> None:
        with self._lock:
            self[step] -= 1
            if not self[step]:
                del self[step]
        self._waiters.notify()

    @contextmanager
    def blocking(self, waiter: Activity) -> Iterator[None]:
        """The steps around a waiter cannot end before it does, so in this block no waiter waits for them."""
        for step in waiter.parents:
            step.blocked_by.add(waiter)
        self._waiters.notify()
        try:
            yield
        finally:
            for step in waiter.parents:
                step.blocked_by.discard(waiter)
            self._waiters.notify()

    def is_awaited(self, step: Activity, waiter: Activity | None) -> bool:
        is_abandoned = any(outer.is_abandoned for outer in (step, *step.parents))
        return step in self and not is_abandoned and not (waiter and step.blocked_by)

    def awaited_by(self, waiter: Activity | None) -> list[Activity]:
        return [step for step in self.copy() if self.is_awaited(step, waiter)]

    def wait(self, waiter: Activity | None, timeout_s: float, is_needless: Callable[[], bool]) -> Flow[list[Activity]]:
        """Waits for the steps that run now, and returns the late ones. A notification checks only one step."""

        def is_over(step: Activity) -> bool:
            return is_needless() or not self.is_awaited(step, waiter)

        ends_at, steps = steady_s() + timeout_s, self.awaited_by(waiter)
        for step in reversed(steps):
            yield Wait(self._waiters, partial(is_over, step), ends_at - steady_s())
        return [step for step in steps if not is_over(step)] if steady_s() >= ends_at else []

    def interrupt(self) -> None:
        """Cancels their tasks. Nothing can stop a thread."""
        for task in {step.task for step in self.copy() if step.task is not None}:
            with suppress(RuntimeError):  # the loop is closed
                task.get_loop().call_soon_threadsafe(_cancel_once, task)


def _cancel_once(task: asyncio.Task[Any]) -> None:
    """A second cancellation would interrupt the task's clean-up."""
    if not task.cancelling():
        task.cancel()
