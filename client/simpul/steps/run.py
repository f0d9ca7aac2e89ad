"""One run of a job's function. It ends only when the steps that it has started have ended."""

from __future__ import annotations

import asyncio
import logging
import math
import threading
from collections.abc import Callable, Iterator
from contextlib import contextmanager, suppress
from contextvars import ContextVar
from functools import partial
from itertools import islice
from types import TracebackType
from typing import Any, cast
from weakref import ref

from simpul.api_types import STEPS_MAX
from simpul.common.clock import steady_s
from simpul.common.tracebacks import free_locals
from simpul.error import SimpulError
from simpul.errors import StoreNearlyFull, StoreOutOfMemory
from simpul.queue.failure import Reject, Retry
from simpul.queue.message import Attempt
from simpul.steps.entries import CHILDREN
from simpul.steps.pitfalls import Pitfalls
from simpul.steps.run_states import Phase, Status, after
from simpul.steps.waits import LetOthersRun, Pending, Start, Wait, Waiters
from simpul.transport.call import Flow, Result
from simpul.transport.flow_driver import Sleep, run_flow, run_flow_async

PATIENCE_S_MIN = 30.0
"""A run waits for a leftover step as long as its worker's visibility timeout, but at least this many seconds."""
MEMORY_RETRY_S = 10.0
_TIME_LIMIT_MARGIN_S = 1.0
"""A wait for leftover steps ends this long before the time limit, so that the job keeps its function's outcome."""
_UNWIND_S = 2.0
"""How long tasks whose steps have ended get to leave their `with` blocks, which may release locks."""
_THREAD_START_S = 0.001
_THREAD_CONTINUE_S = 0.05
"""How long a sleep or a wait lets a thread whose step has ended start the next one, or pass on its error."""
_STEP_KINDS = ("step", CHILDREN, "cleanup")
_STEP_PAUSE_KINDS = ("retry", "children")
_log = logging.getLogger("simpul")


class Suspended(BaseException):
    """Unwinds the function of a job that sleeps, waits or is postponed. Its delivery has already ended. This is no
    `Exception`, so that the function's error handling lets it pass.
    """


class RunEnded(BaseException):
    """Unwinds a task or a thread that begins a step after the job's function has ended. A task group would take a
    cancellation for a normal end, and continue as if the step had run.
    """


class Activity:
    """A step, a sleep or a wait that is in progress."""

    def __init__(self, name: str, kind: str, task: asyncio.Task[Any] | None) -> None:
        self.name = name
        self.kind = kind
        self.task = task
        self.parents = enclosing_steps.get()
        self.scope = _resumed_scope.get()
        self.is_abandoned = False
        self.has_nested = False
        self.blocked_by: set[Activity] = set()
        """The sleeps, waits and refused calls inside this step that wait for the other steps."""


enclosing_steps: ContextVar[tuple[Activity, ...]] = ContextVar("simpul_steps", default=())
_resumed_scope: ContextVar[object] = ContextVar("simpul_scope", default=None)
"""Marks the code that continues after the function. Tasks and threads that the function has left behind lack this."""


class Run:
    """Decides when a step may start and when the job may be suspended. `run_states` has its states.

    It is a context manager, blocking or async, around the function and again around the hooks. The exit of each such
    scope waits for the steps that are still running.
    """

    phase = Phase.RUNNING
    status = Status.OPEN
    is_visible = False
    """Whether the function has asked for its job, and so may have created tasks for steps."""
    _function_error: type[BaseException] | None = None
    _store_error: SimpulError | None = None
    _rejection: str | None = None
    _refused_step: str | None = None
    """The step that has failed because Redis refused a write for lack of memory."""

    def __init__(self, attempt: Attempt, client: Any, visibility_s: float) -> None:
        self.attempt = attempt
        self.client = client
        self.patience_s = max(visibility_s, PATIENCE_S_MIN)
        self.pitfalls = Pitfalls(attempt)
        self._began_at = steady_s()
        self._lock = threading.Lock()
        self._waiters = Waiters()
        self._scopes: list[object] = []
        self._steps: dict[Activity, int] = {}
        """The running steps, each with the number of calls of `end` that are still due."""
        self._pauses: list[Activity] = []
        self._step_pauses: list[Activity] = []
        """Backoffs and waits for children. They come after sleeps and waits, because they end any suspension."""
        self._tasks: set[ref[asyncio.Task[Any]]] = set()
        """The tasks that have called for a step, a sleep or a wait."""

    # -- steps

    def start(self, name: str, kind: str, task: asyncio.Task[Any] | None) -> Activity:
        """A step counts as running until `end`. Raises RunEnded, and what `require_open` raises."""
        activity = Activity(name, kind, task)
        try:
            with self._lock:
                if task is not None:
                    self._tasks.add(ref(task))
                self._require_admitted(activity, is_nested=any(step in self._steps for step in activity.parents))
                for parent in activity.parents:
                    parent.has_nested = True
                if kind in _STEP_KINDS:
                    self._steps[activity] = 1
        except RunEnded:
            if kind in _STEP_KINDS and self._function_error is None and self.status is not Status.SUSPENDED:
                text = "%s: step %r did not run, because the job's function had returned. Await every step"
                _log.warning(text, self.attempt, name)
            raise
        return activity

    def resume(self, step: Activity) -> Flow[None]:
        """After a pause of its own, a step continues only if it could also start."""
        yield from self.until_decided()
        if (interruption := self.attempt.poll_interruption()) is not None:
            raise interruption.with_traceback(None)
        self._require_admitted(step, is_nested=any(parent in self._steps for parent in step.parents))

    def names_beside(self, step: Activity) -> list[str]:
        """The other running steps. A redrive does not take them for a reaction to a failure of this one."""
        names = (other.name for other in self._steps.copy() if other is not step and other.kind != "cleanup")
        return list(islice(names, STEPS_MAX))

    def retain(self, step: Activity) -> None:
        """The step counts as running until one more `end`."""
        self._steps[step] += 1

    def end(self, step: Activity) -> None:
        with self._lock:
            self._steps[step] -= 1
            if not self._steps[step]:
                del self._steps[step]
        self._waiters.notify()

    def fail(self, step: Activity, error: BaseException) -> None:
        if is_lack_of_memory(error):
            self._refused_step = step.name
        if self.phase is not Phase.ENDED:
            self.pitfalls.on_step_error(step.name, error, is_async=step.task is not None)
        self.end(step)

    def delay_refusal(self, task: asyncio.Task[Any] | None) -> Flow[None]:
        """Waits before a task gets RunEnded, on which its task group would cancel the steps that run beside it. Half
        the time is left for a step that needs a lock which this task holds.
        """
        if task is not None:
            task.add_done_callback(_retrieve_unwinding)
        with self._blocking(refused := Activity("", "refusal", task)):
            yield from self._wait_for_steps(refused, self.patience_s / 2, lambda: self.phase is Phase.ENDED)

    def require_open(self) -> None:
        """Raises Suspended, or the error with which a step could not be stored. Otherwise a handler would take that for
        a failure of the step, and undo its work while another worker continues the job.
        """
        if self.status is Status.SUSPENDED:
            raise Suspended
        if self._store_error is not None:
            raise self._store_error

    def _is_leftover(self, activity: Activity) -> bool:
        """Whether it belongs to a task or thread that the function has left behind."""
        return self.phase is not Phase.RUNNING and not (self.phase is Phase.IN_HOOKS and activity.scope in self._scopes)

    def _require_admitted(self, activity: Activity, *, is_nested: bool = False) -> None:
        """Refusing a nested step would interrupt the running one. But nothing may suspend a run that is ending."""
        if self._is_leftover(activity) and (not is_nested or self.phase is Phase.ENDED):
            raise RunEnded(f"The job's function has ended, so its {activity.kind} {activity.name!r} does not start.")
        self.require_open()

    @property
    def is_stopping(self) -> bool:
        """Whether the worker no longer waits for a request of this run."""
        return self.phase is Phase.ENDED or self.status is Status.SUSPENDED or bool(self.attempt.poll_interruption())

    def on_store_error(self, error: SimpulError) -> None:
        self.require_open()
        if self.phase is not Phase.ENDED:
            self._store_error = error

    def reject(self, reason: str) -> Reject:
        """The error for what cannot be stored. Nobody sees that of a leftover step, so the run's end raises it too."""
        if self.phase is not Phase.RUNNING:
            self._rejection = reason
        return Reject(reason)

    # -- suspension

    def until_decided(self) -> Flow[None]:
        """Waits for the response that says whether the delivery continues."""
        if self.status is Status.DECIDING:
            yield Wait(self._waiters, lambda: self.status is not Status.DECIDING)

    def exclusively(self, requests: Flow[Result], unless: Callable[[], object]) -> Flow[Result | None]:
        """Sends requests that may end the delivery. They continue if the caller is cancelled."""
        while True:
            yield from self.until_decided()
            with self._lock:
                self.require_open()
                if unless():
                    return None
                if self.status is Status.OPEN:
                    self.status = after(self.status, "request")
                    break
        response: Pending[Result] = Pending()
        yield Start(self.client, self._decide(requests, response))
        return cast(Result, (yield response))

    def _decide(self, requests: Flow[Result], response: Pending[Result]) -> Flow[None]:
        outcome: list[Result | BaseException] = []  # an error must not stay in the frame that it refers to
        try:
            outcome.append((yield from requests))
        except BaseException as error:
            outcome.append(error)
        self.status = after(self.status, "response")
        response.set(outcome.pop())
        self._waiters.notify()

    def pause(self, pause: Activity, requests: Flow[Result]) -> Flow[Result]:
        """Sends the requests of a sleep or a wait, after earlier ones and when no step runs beside it."""
        queue = self._step_pauses if pause.kind in _STEP_PAUSE_KINDS else self._pauses

        def is_next() -> bool:
            return (self._pauses[:1] or self._step_pauses[:1]) == [pause]

        def must_wait() -> bool:
            self._require_admitted(pause)
            return not is_next() or bool(self._awaited_steps(pause))

        with self._blocking(pause):
            queue.append(pause)
            try:
                first = queue[0]
                if queue is self._pauses and first is not pause and {first.kind, pause.kind} != {"sleep"}:
                    self.attempt.warn_once(
                        "waits for %r and %r concurrently, and wakes only for one at a time. That is correct if it "
                        "needs all of them. To continue with the first, use wait_for_any() or await_any_signal(), with "
                        "a timeout in place of a sleep.",
                        *(first.name, pause.name),
                    )
                while True:
                    yield Wait(self._waiters, lambda: is_next() or self._is_leftover(pause))
                    has_waited = yield from self._drain(pause)
                    yield LetOthersRun(_THREAD_CONTINUE_S if has_waited else _THREAD_START_S)
                    if (result := (yield from self.exclusively(requests, unless=must_wait))) is not None:
                        return result
            except Suspended:
                if pause.task is not None:
                    pause.task.add_done_callback(_retrieve_unwinding)
                raise
            finally:
                queue.remove(pause)

    def back_off(self, pause: Activity, seconds: float, *, is_long: bool) -> Flow[bool]:
        """Returns whether the time has passed. A long backoff waits here only while other steps hold the worker."""
        ends_at, is_leftover = steady_s() + seconds, partial(self._is_leftover, pause)
        if not is_long:
            yield Sleep(seconds)
            return True
        with self._blocking(pause):
            while self._awaited_steps(pause) and not is_leftover() and steady_s() < ends_at:
                yield from self._wait_for_steps(pause, ends_at - steady_s(), is_leftover)
                yield LetOthersRun(_THREAD_CONTINUE_S)
        return steady_s() >= ends_at

    def suspend(self) -> Suspended:
        """Notes that the delivery has ended."""
        self.status = after(self.status, "suspend")
        return Suspended()

    # -- waiting for the running steps

    @contextmanager
    def _blocking(self, waiter: Activity) -> Iterator[None]:
        """The steps around a waiter cannot end before it does, so in this block no waiter waits for them."""
        for step in waiter.parents:
            step.blocked_by.add(waiter)
        self._waiters.notify()
        try:
            yield
        finally:
            for step in waiter.parents:
                step.blocked_by.remove(waiter)
            self._waiters.notify()

    def _is_awaited(self, step: Activity, waiter: Activity | None) -> bool:
        is_abandoned = any(outer.is_abandoned for outer in (step, *step.parents))
        return step in self._steps and not is_abandoned and not (waiter and step.blocked_by)

    def _awaited_steps(self, waiter: Activity | None) -> list[Activity]:
        return [step for step in self._steps.copy() if self._is_awaited(step, waiter)]

    def _wait_for_steps(
        self, waiter: Activity | None, timeout_s: float, is_needless: Callable[[], bool]
    ) -> Flow[list[Activity]]:
        """Waits for the steps that run now, and returns the late ones. A notification checks only one step."""

        def is_over(step: Activity) -> bool:
            return is_needless() or not self._is_awaited(step, waiter)

        ends_at, steps = steady_s() + timeout_s, self._awaited_steps(waiter)
        for step in reversed(steps):
            yield Wait(self._waiters, partial(is_over, step), ends_at - steady_s())
        return [step for step in steps if not is_over(step)] if steady_s() >= ends_at else []

    def _drain(self, pause: Activity | None = None) -> Flow[bool]:
        """Waits for the running steps, before a pause or at the end. Returns whether there were any."""

        def is_needless() -> bool:
            return pause is not None and self._is_leftover(pause)

        has_waited = False
        while self._awaited_steps(pause) and not is_needless():
            has_waited, began_at, (left_s, margin_s) = True, steady_s(), self._time_left()
            if late := (yield from self._wait_for_steps(pause, min(self.patience_s, left_s - margin_s), is_needless)):
                self._abandon(late, steady_s() - began_at)
        return has_waited

    @property
    def _is_out_of_time(self) -> bool:
        left_s, margin_s = self._time_left()
        return left_s <= margin_s

    def _time_left(self) -> tuple[float, float]:
        """The seconds until the worker interrupts the job for its time limit, and the margin to keep from that."""
        limit_s = self.attempt.time_limit_s
        if limit_s is None or self.attempt.interruption is not None:
            return math.inf, 0.0
        return self._began_at + limit_s - steady_s(), min(_TIME_LIMIT_MARGIN_S, limit_s / 10)

    def _abandon(self, steps: list[Activity], waited_s: float) -> None:
        for step in steps:
            step.is_abandoned = True
        self._waiters.notify()
        _log.warning(
            "%s has waited %.0f s for its steps %s, and continues without them. Their results may not be stored, so "
            "they may run again",
            *(self.attempt, waited_s, ", ".join(repr(step.name) for step in steps)),
        )

    # -- the end

    def _begin_ending(self, error: BaseException | None) -> bool:
        """Returns whether there is something to wait for."""
        with self._lock:
            if error is not None and self.phase is Phase.RUNNING:
                self._function_error = type(error)
            self.phase = after(self.phase, "leave")
            is_active = bool(self._steps or self._pauses or self._tasks or self.status is Status.DECIDING)
        if is_active:
            self._waiters.notify()
        return is_active and not isinstance(error, (KeyboardInterrupt, GeneratorExit))

    def _await_end(self) -> Flow[None]:
        if self.attempt.interruption is not None:
            _interrupt(list(self._steps))
        yield from self._drain()
        if self._is_out_of_time:
            _interrupt(list(self._steps))
        yield from self.until_decided()

    def _finish_ending(self, error: BaseException | None) -> None:
        self.pitfalls.on_end(error)
        self._scopes.pop()
        self.phase = after(self.phase, "resume" if self._scopes else "finish")
        if self._scopes:
            _resumed_scope.set(self._scopes[-1])
        else:
            self._store_error = None  # it refers to the function's frames, which refer to this run
        if not isinstance(error, Exception) or isinstance(error, Reject):
            return
        if self._rejection is not None:
            raise Reject(self._rejection) from error
        if self._refused_step is not None and is_lack_of_memory(error):
            _log.warning(
                "%s runs its step %r again in %g s, without using an attempt, because Redis is nearly full",
                *(self.attempt, self._refused_step, MEMORY_RETRY_S),
            )
            raise Retry(MEMORY_RETRY_S, count_attempt=False) from error

    def __enter__(self) -> None:
        self._scopes.append(object())

    def __exit__(
        self, kind: type[BaseException] | None, error: BaseException | None, trace: TracebackType | None
    ) -> None:
        try:
            if self._begin_ending(error):
                run_flow(self.client, self._await_end())
        finally:
            self._finish_ending(error)

    async def __aenter__(self) -> None:
        self._scopes.append(object())

    async def __aexit__(
        self, kind: type[BaseException] | None, error: BaseException | None, trace: TracebackType | None
    ) -> None:
        try:
            if self.is_visible or self._begin_ending(error):
                await self._end_async(error)
        except asyncio.CancelledError:
            if self.attempt.interruption is None or (task := asyncio.current_task()) is None:
                raise
            # The function has ended, so the interruption is for its leftover steps.
            task.uncancel()
            await self._end_async(error)
        finally:
            self._finish_ending(error)

    async def _end_async(self, error: BaseException | None) -> None:
        if self.is_visible and self.phase is Phase.RUNNING and not isinstance(error, GeneratorExit):
            try:
                await asyncio.sleep(0)  # a task that was just created starts its step
            finally:
                self._begin_ending(error)
        if not self._begin_ending(error):
            return
        await run_flow_async(self.client, self._await_end())
        loop = asyncio.get_running_loop()
        hung = set() if self._is_out_of_time else {step.task for step in self._steps.copy()}
        pending = [task for weak in self._tasks.copy() if (task := weak()) and not task.done()]
        tasks = {task for task in pending if task.get_loop() is loop} - hung - {asyncio.current_task()}
        self._tasks.clear()
        if tasks:
            left_s, margin_s = self._time_left()
            await asyncio.wait(tasks, timeout=max(min(_UNWIND_S, left_s - margin_s / 2), 0))


def _retrieve_unwinding(task: asyncio.Task[Any]) -> None:
    """Nobody awaits a leftover task or the loser of a race, so asyncio would log its error."""
    if not task.cancelled() and isinstance(error := task.exception(), RunEnded):
        free_locals(error)


def is_lack_of_memory(error: BaseException) -> bool:
    if isinstance(error, BaseExceptionGroup):
        return all(map(is_lack_of_memory, error.exceptions))
    return isinstance(error, (StoreNearlyFull, StoreOutOfMemory))


def _interrupt(steps: list[Activity]) -> None:
    """Nothing can stop a thread."""
    for task in {step.task for step in steps if step.task is not None}:
        with suppress(RuntimeError):  # the loop is closed
            task.get_loop().call_soon_threadsafe(_cancel_once, task)


def _cancel_once(task: asyncio.Task[Any]) -> None:
    """A second cancellation would interrupt the task's clean-up."""
    if not task.cancelling():
        task.cancel()
