"""One run of a job's function. It ends only when the steps that it has started have ended."""

from __future__ import annotations

import asyncio
import logging
import math
import threading
from collections.abc import Callable, Iterator
from contextlib import contextmanager, suppress
from contextvars import ContextVar
from types import TracebackType
from typing import Any

from simpul.common.clock import steady_s
from simpul.error import SimpulError
from simpul.errors import StoreNearlyFull, StoreOutOfMemory
from simpul.queue.failure import Reject, Retry, drop_tracebacks
from simpul.queue.message import Attempt, task_name_of
from simpul.steps.waits import Driver, Flow, LetOthersRun, Result, Shielded, Wait
from simpul.transport.call import in_step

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
_log = logging.getLogger("simpul")
_warned_of_races: set[tuple[str, str | None]] = set()
"""Topics and tasks."""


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

    __slots__ = ("is_abandoned", "kind", "name", "parents", "task")

    def __init__(self, name: str, kind: str, task: asyncio.Task[Any] | None) -> None:
        self.name = name
        self.kind = kind
        self.task = task
        self.parents = _enclosing_steps.get()
        self.is_abandoned = False


_enclosing_steps: ContextVar[tuple[Activity, ...]] = ContextVar("simpul_steps", default=())
_permit: ContextVar[object] = ContextVar("simpul_permit")
"""Lets the hooks run steps after the function has ended. Tasks and threads that it has left behind lack this."""


class Run:
    """Decides when a step may start and when the job may be suspended.

    It is a context manager, blocking or async, around the function and again around the hooks. Its exit waits for the
    steps that are still running.
    """

    is_visible = False
    """Whether the function has asked for its job, and so may have created tasks for steps."""
    _depth = 0
    _is_busy = False
    """Whether a request is in flight that may end the delivery."""
    _is_suspended = False
    _is_ending = False
    _has_returned = False
    _is_out_of_time = False
    _permit: object = None
    _store_error: SimpulError | None = None
    _rejection: str | None = None
    _refused_step: str | None = None
    """The step that has failed because Redis refused a write for lack of memory."""

    def __init__(self, attempt: Attempt, client: Any, visibility_s: float) -> None:
        self.attempt = attempt
        self.driver = Driver(client)
        self.patience_s = max(visibility_s, PATIENCE_S_MIN)
        self._began_at = steady_s()
        self._lock = threading.Lock()
        self._steps: list[Activity] = []
        self._pauses: list[Activity] = []
        self._refused: list[Activity] = []
        self._tasks: set[asyncio.Task[Any]] = set()
        """The tasks that have called for a step, a sleep or a wait."""

    # -- steps

    def start(self, name: str, kind: str, task: asyncio.Task[Any] | None) -> Activity:
        """A step counts as running until `end`. Raises RunEnded, and what `require_open` raises."""
        activity = Activity(name, kind, task)
        try:
            with self._lock:
                self._require_admitted(activity, is_nested=any(step in self._steps for step in activity.parents))
                if kind == "step":
                    self._steps.append(activity)
                self._track(task)
        except RunEnded:
            if kind == "step" and self._has_returned and not self._is_suspended:
                text = "%s: step %r did not run, because the job's function had returned. Await every step"
                _log.warning(text, self.attempt, name)
            raise
        return activity

    def _track(self, task: asyncio.Task[Any] | None) -> None:
        if task is not None and task not in self._tasks:
            self._tasks.add(task)
            task.add_done_callback(self._tasks.discard)

    def delay_refusal(self, task: asyncio.Task[Any] | None) -> Flow[None]:
        """Waits before a task gets RunEnded, on which its task group would cancel the steps that run beside it. Half
        the time is left for a step that needs a lock which this task holds.
        """
        refused = Activity("", "refusal", task)
        self._track(task)
        if task is not None:
            task.add_done_callback(_retrieve_refusal)
        self._refused.append(refused)
        self.driver.notify()
        try:
            yield Wait(lambda: self._depth == 0 or not self._awaited_steps(refused), self.patience_s / 2)
        finally:
            self._refused.remove(refused)

    def end(self, step: Activity) -> None:
        with self._lock:
            self._steps.remove(step)
        self.driver.notify()

    @contextmanager
    def inside(self, step: Activity) -> Iterator[None]:
        """Steps that start in this block are part of `step`, and nodes treat its writes as work that has begun."""
        enclosing, was_in_step = _enclosing_steps.set((*step.parents, step)), in_step.set(True)
        try:
            yield
        except Exception as error:
            if _is_lack_of_memory(error):
                self._refused_step = step.name
            raise
        finally:
            with suppress(ValueError):  # the garbage collector closes a coroutine in another context
                _enclosing_steps.reset(enclosing)
                in_step.reset(was_in_step)

    def require_open(self) -> None:
        """Raises Suspended, or the error with which a step could not be stored. Otherwise a handler would take that for
        a failure of the step, and undo its work while another worker continues the job.
        """
        if self._is_suspended:
            raise Suspended
        if self._store_error is not None:
            raise self._store_error

    @property
    def _is_leftover(self) -> bool:
        """Whether the caller is a task or thread that the function has left behind."""
        return self._is_ending and (self._depth == 0 or _permit.get(self) is not self._permit)

    def _require_admitted(self, activity: Activity, *, is_nested: bool = False) -> None:
        """Refusing a nested step would interrupt the running one. But nothing may suspend a run that is ending."""
        if self._is_leftover and not (is_nested and self._depth > 0):
            raise RunEnded(f"The job's function has ended, so its {activity.kind} {activity.name!r} does not start.")
        self.require_open()

    @property
    def is_stopping(self) -> bool:
        """Whether the worker no longer waits for a request of this run."""
        return self._depth == 0 or self._is_suspended or self.attempt.poll_interruption() is not None

    def on_store_error(self, error: SimpulError) -> None:
        self.require_open()
        if self._depth > 0:
            self._store_error = error

    def on_unstorable(self, rejection: Reject) -> None:
        """Nobody sees the error of a leftover step, and each retry would repeat its work."""
        if self._is_ending and self._depth > 0:
            self._rejection = rejection.reason

    # -- suspension

    def until_idle(self) -> Flow[None]:
        """Waits for the response that says whether the delivery continues. Raises what `require_open` raises."""
        if self._is_busy:
            yield Wait(lambda: not self._is_busy)
        self.require_open()

    def exclusively(self, requests: Flow[None], unless: Callable[[], bool]) -> Flow[None]:
        """Sends requests that may end the delivery. No step's function begins meanwhile."""
        while True:
            yield from self.until_idle()
            with self._lock:
                if unless():
                    return
                if not self._is_busy:
                    self.require_open()
                    self._is_busy = True
                    break
        yield Shielded(requests, self._become_idle)

    def pause(self, pause: Activity, requests: Flow[Result]) -> Flow[Result]:
        """Sends the requests of a sleep or a wait, after earlier ones and when no step runs beside it."""
        with self._lock:
            self._pauses.append(pause)
            first = self._pauses[0]
        try:
            if first is not pause:
                self._warn_of_race(first, pause)
                self.driver.notify()  # it need not wait for a step that encloses this one
                yield Wait(lambda: self._pauses[0] is pause or self._is_leftover)
            while True:
                has_waited = yield from self._await_steps(pause)
                yield LetOthersRun(_THREAD_CONTINUE_S if has_waited else _THREAD_START_S)
                yield from self.until_idle()
                with self._lock:
                    self._require_admitted(pause)
                    if not self._is_busy and not self._awaited_steps(pause):
                        self._is_busy = True
                        break
            result: Result = yield Shielded(requests, self._become_idle)
            return result
        finally:
            with self._lock:
                self._pauses.remove(pause)
            self.driver.notify()

    def suspend(self) -> Suspended:
        """Notes that the delivery has ended."""
        self._is_suspended = self.attempt.message.is_settled = True
        return Suspended()

    def _become_idle(self) -> None:
        self._is_busy = False
        self.driver.notify()

    def _warn_of_race(self, first: Activity, second: Activity) -> None:
        message = self.attempt.message
        key = message.topic, task_name_of(message)
        if {first.kind, second.kind} != {"sleep"} and key not in _warned_of_races:
            _warned_of_races.add(key)
            _log.warning(
                "%s waits for %r and %r concurrently, and wakes only for one at a time. That is correct if it needs "
                "all of them. To continue with the first, use wait_for_any() or await_any_signal(), with a timeout "
                "in place of a sleep. This is logged once.",
                *(self.attempt, first.name, second.name),
            )

    # -- leftover steps

    def _awaited_steps(self, pause: Activity | None) -> list[Activity]:
        """A step that encloses a sleep or a wait cannot end before the suspension."""
        paused = [parent for waiting in self._pauses + self._refused for parent in waiting.parents] if pause else []
        return [
            step
            for step in self._steps.copy()
            if step not in paused and not any(outer.is_abandoned for outer in (step, *step.parents))
        ]

    def _await_steps(self, pause: Activity | None = None) -> Flow[bool]:
        """Waits for the running steps, before a pause or at the end. Returns whether there were any."""
        steps: set[Activity] = set()

        def remaining() -> list[Activity]:
            is_needed = pause is None or not self._is_leftover
            return [step for step in self._awaited_steps(pause) if step in steps] if is_needed else []

        has_waited = False
        while (steps := set(self._awaited_steps(pause))) and remaining():
            has_waited, began_at = True, steady_s()
            left_s, margin_s = self._time_left()
            yield Wait(lambda: not remaining(), min(self.patience_s, left_s - margin_s))
            if late := remaining():
                self._abandon(late, steady_s() - began_at)
                self._is_out_of_time |= left_s - margin_s < self.patience_s
        return has_waited

    def _time_left(self) -> tuple[float, float]:
        """The seconds until the worker interrupts the job for its time limit, and the margin to keep from that."""
        limit_s = self.attempt.time_limit_s
        if limit_s is None or self.attempt.interruption is not None:
            return math.inf, 0.0
        return self._began_at + limit_s - steady_s(), min(_TIME_LIMIT_MARGIN_S, limit_s / 10)

    def _abandon(self, steps: list[Activity], waited_s: float) -> None:
        for step in steps:
            step.is_abandoned = True
        self.driver.notify()
        _log.warning(
            "%s has waited %.0f s for its steps %s, and continues without them. Their results may not be stored, so "
            "they may run again",
            *(self.attempt, waited_s, ", ".join(repr(step.name) for step in steps)),
        )

    def _begin_ending(self, error: BaseException | None) -> bool:
        """Returns whether there is something to wait for."""
        with self._lock:
            if not self._is_ending:
                self._is_ending, self._has_returned = True, error is None
            self._permit = None
            is_active = bool(self._steps or self._pauses or self._tasks or self._is_busy)
        if is_active:
            self.driver.notify()
        return is_active and not isinstance(error, (KeyboardInterrupt, GeneratorExit))

    def _await_end(self) -> Flow[None]:
        if self.attempt.interruption is not None:
            _interrupt(self._steps.copy())
        yield from self._await_steps()
        if self._is_out_of_time:
            _interrupt(self._steps.copy())
        yield Wait(lambda: not self._is_busy)

    def _finish_ending(self, error: BaseException | None) -> None:
        self._depth -= 1
        if self._depth > 0:
            self._permit = object()
            _permit.set(self._permit)
        else:
            self._store_error = None  # it refers to the function's frames, which refer to this run
        if not isinstance(error, Exception) or isinstance(error, Reject):
            return
        if self._rejection is not None:
            raise Reject(self._rejection) from error
        if self._refused_step is not None and _is_lack_of_memory(error):
            _log.warning(
                "%s runs its step %r again in %g s, without using an attempt, because Redis is nearly full",
                *(self.attempt, self._refused_step, MEMORY_RETRY_S),
            )
            raise Retry(MEMORY_RETRY_S, count_attempt=False) from error

    def __enter__(self) -> None:
        self._depth += 1

    def __exit__(
        self, kind: type[BaseException] | None, error: BaseException | None, trace: TracebackType | None
    ) -> None:
        try:
            if self._begin_ending(error):
                self.driver.run(self._await_end())
        finally:
            self._finish_ending(error)

    async def __aenter__(self) -> None:
        self._depth += 1

    async def __aexit__(
        self, kind: type[BaseException] | None, error: BaseException | None, trace: TracebackType | None
    ) -> None:
        try:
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
        if self.is_visible and not self._is_ending and not isinstance(error, GeneratorExit):
            await asyncio.sleep(0)  # a task that was just created starts its step
        if not self._begin_ending(error):
            return
        await self.driver.run_async(self._await_end())
        loop = asyncio.get_running_loop()
        hung = set() if self._is_out_of_time else {step.task for step in self._steps.copy()}
        tasks = {task for task in self._tasks.copy() if task.get_loop() is loop} - hung - {asyncio.current_task()}
        self._tasks.clear()
        if tasks:
            left_s, margin_s = self._time_left()
            await asyncio.wait(tasks, timeout=max(min(_UNWIND_S, left_s - margin_s / 2), 0))


def _retrieve_refusal(task: asyncio.Task[Any]) -> None:
    """Nobody awaits a leftover task, so asyncio would log its error."""
    if not task.cancelled() and isinstance(error := task.exception(), RunEnded):
        drop_tracebacks(error)


def _is_lack_of_memory(error: BaseException) -> bool:
    if isinstance(error, BaseExceptionGroup):
        return all(map(_is_lack_of_memory, error.exceptions))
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
