"""One run of a job's function. It ends only when the steps that it has started have ended."""

from __future__ import annotations

import asyncio
import logging
import math
import os
import threading
from collections import Counter
from collections.abc import Callable
from types import TracebackType
from typing import Any
from weakref import ref

from simpul.common.cached_property import cached_property
from simpul.common.clock import steady_s
from simpul.common.host.next_iteration import next_iteration
from simpul.error import AlreadyDone, JobCancelled, SimpulError
from simpul.lock.lock_calls import LockCalls
from simpul.queue.failure import Reject
from simpul.queue.message import Attempt, WorkerStopped
from simpul.steps.effects import Waiters
from simpul.steps.lifecycle.activities import CHILDREN, Activity, RunningSteps, resumed_scope
from simpul.steps.lifecycle.delivery import DeliveryState, is_closed_topic
from simpul.steps.lifecycle.refusals import refusal_in
from simpul.steps.lifecycle.run_states import Misfit, Phase, RunEnded, Status, Suspended, after, retrieve_unwinding
from simpul.steps.lifecycle.step_errors import StepErrors
from simpul.steps.streams.emitter import Emitter
from simpul.steps.streams.sender import StreamSender
from simpul.tasks.runtime_client import RuntimeClient
from simpul.transport.call import Flow
from simpul.transport.flow_driver import run_flow, run_flow_async

PATIENCE_S_MIN = 30.0
"""A run waits for a leftover step as long as its worker's visibility timeout, but at least this many seconds."""
BRIEF_WAIT_S = 1.0
FLUSH_WAIT_S = 5.0
"""How long a run waits for the unsent items of its stream, before it continues with a gap."""
_TIME_LIMIT_MARGIN_S = 1.0
"""A wait for leftover steps ends this long before the time limit, so that the job keeps its function's outcome."""
_UNWIND_S = 2.0
"""How long tasks whose steps have ended get to leave their `with` blocks, which may release locks."""
_STEP_KINDS = ("step", CHILDREN, "cleanup")
_log = logging.getLogger("simpul")


class Run:
    """The state machine of `Phase`. It decides when a step may start.

    It is a context manager, blocking or async, around the function and again around the hooks. The exit of each such
    scope waits for the steps that are still running.
    """

    phase = Phase.RUNNING
    is_visible = False
    """Whether the function has asked for its job, and so may have created tasks for steps."""
    has_function_begun = False
    """False while the hooks start."""
    has_async_function_ended = False
    """The phase changes one event-loop iteration later."""
    function_error: type[BaseException] | None = None
    emitter: Emitter | None = None
    """Only if the job has emitted, in this run or an earlier one."""
    on_end: Callable[[BaseException | None], None] | None = None
    """Gets the error of the function, and then that of the hooks, once their steps have ended."""
    _has_extended_time_limit = False
    _long_flushes_s = 0.0
    """The total duration of the flushes that have outlasted the brief wait."""

    def __init__(self, attempt: Attempt, client: RuntimeClient, visibility_s: float) -> None:
        self.attempt = attempt
        self.client = client
        self.patience_s = patience_s(visibility_s)
        self.step_errors = StepErrors(attempt)
        self.lock_calls = LockCalls()
        self.pid = os.getpid()
        self._loop = asyncio._get_running_loop()
        self.thread_id = threading.get_ident()
        self.task_id = self._loop and id(asyncio.current_task(self._loop))
        """That of the function's task, which refers to this run."""
        self._began_at = steady_s()
        self._lock = threading.Lock()
        self.waiters = Waiters()
        self.steps = RunningSteps(self._lock, self.waiters)
        self.delivery = DeliveryState(attempt, client, self._lock, self.waiters)
        self.last_requests: dict[Activity, Callable[[], Flow[None]]] = {}
        """What must still be stored about a step, once all steps have ended."""
        self._scopes: list[object] = []
        self._tasks: set[ref[asyncio.Task[Any]]] = set()
        """The tasks that have called for a step, a sleep or a wait."""

    @cached_property
    def id_uses(self) -> Counter[tuple[str, str]]:
        """How often it has enqueued under each topic and id."""
        return Counter()

    # -- steps

    def start(self, name: str, kind: str, task: asyncio.Task[Any] | None) -> Activity:
        """A step counts as running until `steps.end`. Raises RunEnded, and what `delivery.require_open` raises."""
        activity = Activity(name, kind, task)
        try:
            with self._lock:
                if task is not None:
                    self._tasks.add(ref(task))
                self.require_admitted(activity, is_nested=self.steps.encloses(activity))
                for parent in activity.parents:
                    parent.has_nested = True
                if kind in _STEP_KINDS:
                    self.steps.add(activity)
        except Misfit:
            raise
        except RunEnded:
            if kind in _STEP_KINDS and self.function_error is None and self.delivery.status is not Status.SUSPENDED:
                text = "%s: step %r did not run, because the job's function had returned. Await every step"
                _log.warning(text, self.attempt, name)
            raise
        return activity

    def resume(self, step: Activity, *, even_if_unawaited: bool = False) -> Flow[None]:
        """After a pause of its own, a step continues only if it could also start. With `even_if_unawaited`, it also
        continues after the function has returned, because no later run would make up for it.
        """
        yield from self.delivery.until_decided()
        self.attempt.raise_if_interrupted()
        is_last_chance = even_if_unawaited and self.function_error is None and self.delivery.misfit is None
        self.require_admitted(step, is_nested=is_last_chance or self.steps.encloses(step))

    def fail(self, step: Activity, error: BaseException) -> None:
        self.delivery.on_step_error(step.name, error)
        if self.phase is not Phase.ENDED:
            self.step_errors.on_step_error(step.name, error)
        if not isinstance(error, (Suspended, GeneratorExit)):
            self.void_output(step)
        self.steps.end(step)

    def delay_refusal(self, task: asyncio.Task[Any] | None) -> Flow[None]:
        """Waits before a task gets RunEnded, on which its task group would cancel the steps that run beside it. Half
        the time is left for a step that needs a lock which this task holds.
        """
        if task is not None:
            task.add_done_callback(retrieve_unwinding)
        with self.steps.blocking(refused := Activity("", "refusal", task)):
            yield from self.steps.wait(refused, self.patience_s / 2, lambda: self.phase is Phase.ENDED)

    def is_leftover(self, activity: Activity) -> bool:
        """Whether it belongs to a task or thread that the function has left behind. After a misfit, all do."""
        if self.delivery.misfit is not None:
            return True
        return self.phase is not Phase.RUNNING and not (self.phase is Phase.IN_HOOKS and activity.scope in self._scopes)

    def require_admitted(self, activity: Activity, *, is_nested: bool = False) -> None:
        """Refusing a nested step would interrupt the running one. But nothing may suspend a run that is ending."""
        if self.delivery.misfit is not None and (not is_nested or any(step.is_unwinding for step in activity.parents)):
            raise self.unwind(activity.parents)
        if self.is_leftover(activity) and (not is_nested or self.phase is Phase.ENDED):
            raise RunEnded(f"The job's function has ended, so its {activity.kind} {activity.name!r} does not start.")
        self.delivery.require_open()

    def postpone_misfit(self, reason: str, enclosing: tuple[Activity, ...]) -> Misfit:
        """Leaves the job for code that fits. Returns the error for a call inside these steps."""
        self.delivery.await_fitting_code(reason)
        return self.unwind(enclosing)

    def unwind(self, enclosing: tuple[Activity, ...]) -> Misfit:
        """The error for a call inside these steps, once `delivery.misfit` is set."""
        for step in enclosing:
            step.is_unwinding = True
        self.waiters.notify()
        return Misfit(self.delivery.misfit)

    @property
    def is_stopping(self) -> bool:
        """Whether the worker no longer waits for a request of this run."""
        return (
            self.phase is Phase.ENDED
            or self.delivery.status is Status.SUSPENDED
            or bool(self.attempt.poll_interruption())
        )

    def on_store_error(self, error: SimpulError) -> None:
        self.delivery.require_open()
        if self.attempt.is_past_stop_timeout:
            raise WorkerStopped from error
        if self.phase is not Phase.ENDED:
            self.delivery.store_error = error

    def reject(self, reason: str) -> Reject:
        """The error for what cannot be stored. Nobody sees that of a leftover step, so the run's end raises it too."""
        if self.phase is not Phase.RUNNING:
            self.delivery.rejection = reason
        return Reject(reason)

    # -- the stream

    def open_stream(self) -> Emitter:
        with self._lock:
            if self.emitter is None:
                self.emitter = Emitter(self.attempt, StreamSender(self.attempt, self.client, self._loop))
                self.attempt.stream_owner = ref(self)
            return self.emitter

    def void_output(self, step: Activity) -> None:
        """The step has failed for good. A cancelled job keeps what it has emitted so far."""
        if self.emitter is not None and step.kind == "step" and not isinstance(self.attempt.interruption, JobCancelled):
            self.emitter.void(step.name)

    def flush_stream(self) -> Flow[bool]:
        """Returns False if items may be missing without a gap.

        The wait ends before the time limit. Each flush gets the brief wait, and the longer ones share a tenth of that
        limit, so that they do not add up to it in a job with many steps.
        """
        if self.emitter is None:
            return True
        left_s, margin_s = self._time_left()
        brief_s = self.brief_wait_s
        budget_s = (self.attempt.time_limit_s or math.inf) / 10 - self._long_flushes_s
        wait_s = max(brief_s, min(FLUSH_WAIT_S, budget_s))
        timeout_s = min(wait_s, left_s - margin_s / 2)
        began_at = steady_s()
        is_flushed = yield from self.emitter.sender.flush(timeout_s, brief_s, self._is_flush_hurried)
        waited_s = steady_s() - began_at
        if waited_s > brief_s:
            self._long_flushes_s += waited_s
        return is_flushed

    def _is_flush_hurried(self) -> bool:
        """Whether a flush gets only the brief wait.

        An attempt waits until its nested steps are stored, and so for the flushes before that. Long flushes may take
        only a tenth of its timeout.
        """
        if self.attempt.poll_interruption() or self.attempt.is_past_stop_timeout:
            return True
        timeouts_s = [step.attempt_timeout_s or math.inf for step in self.steps.copy() if step.has_nested]
        return self._long_flushes_s + FLUSH_WAIT_S > min(timeouts_s, default=math.inf) / 10

    def finish_stream(self, *, is_done: bool) -> Flow[None]:
        """Stores the last items before the delivery ends, with an ack if `is_done`."""
        if self.emitter is not None and self.delivery.status is not Status.SUSPENDED:
            self.emitter.on_outcome(is_done=is_done)
            yield from self.flush_stream()

    # -- waiting for the running steps

    def drain(self, pause: Activity | None = None) -> Flow[bool]:
        """Waits for the running steps, before a pause or at the end. Returns whether there were any."""

        def is_needless() -> bool:
            return pause is not None and self.is_leftover(pause)

        has_waited = False
        while self.steps.awaited_by(pause) and not is_needless():
            has_waited, began_at, (left_s, margin_s) = True, steady_s(), self._time_left()
            late = yield from self.steps.wait(pause, min(self.patience_s, left_s - margin_s), is_needless)
            if self._must_outwait_time_limit(late) and (rest_s := began_at + self.patience_s - steady_s()) > 0:
                self._has_extended_time_limit = True
                self.attempt.extend_time_limit(rest_s)
                late = yield from self.steps.wait(pause, rest_s, is_needless)
            if late:
                self._abandon(late, steady_s() - began_at)
        return has_waited

    def _must_outwait_time_limit(self, late: list[Activity]) -> bool:
        """A thread cannot be stopped, and neither a cleanup nor the next job of its ordering key may overtake it. The
        limit is extended only once.
        """
        if self._has_extended_time_limit or all(step.task is not None for step in late):
            return False
        return self.attempt.is_in_saga or self.attempt.cleanup_of is not None or bool(self.attempt.message.key)

    @property
    def _is_out_of_time(self) -> bool:
        left_s, margin_s = self._time_left()
        return left_s <= margin_s

    @property
    def brief_wait_s(self) -> float:
        """The bound on a wait for another branch that is usually quick, but may itself wait for long."""
        return min(BRIEF_WAIT_S, (self.attempt.time_limit_s or math.inf) / 10)

    @property
    def harmless_wait_s(self) -> float:
        """The bound on a wait for running steps after which the job may still have to do its work."""
        left_s, _ = self._time_left()
        return min(self.patience_s, left_s / 2)

    @property
    def elapsed_s(self) -> float:
        return steady_s() - self._began_at

    def has_used_time_limit(self, share: float) -> bool:
        limit_s = self.attempt.time_limit_s
        return limit_s is not None and self.elapsed_s > share * limit_s

    def _time_left(self) -> tuple[float, float]:
        """The seconds until the worker interrupts the job for its time limit, and the margin to keep from that."""
        limit_s = self.attempt.time_limit_s
        if limit_s is None or self.attempt.interruption is not None:
            return math.inf, 0.0
        return self._began_at + limit_s - steady_s(), min(_TIME_LIMIT_MARGIN_S, limit_s / 10)

    def _abandon(self, steps: list[Activity], waited_s: float) -> None:
        for step in steps:
            step.is_abandoned = True
        self.waiters.notify()
        _log.warning(
            "%s has waited %.0f s for its steps %s, and continues without them. Their results may not be stored, so "
            "they may run again",
            self.attempt,
            waited_s,
            ", ".join(repr(step.name) for step in steps),
        )

    # -- the end

    def _begin_ending(self, error: BaseException | None) -> bool:
        """Returns whether there is something to wait for."""
        with self._lock:
            if error is not None and self.phase is Phase.RUNNING:
                self.function_error = type(error)
            self.phase = after(self.phase, "leave")
            is_active = bool(self.steps or self._tasks or self.emitter or self.delivery.status is Status.DECIDING)
        self.waiters.notify()
        if self.last_requests:
            return True
        if error is not None and (refusal_in(error) is not None or is_closed_topic(error, self.attempt)):
            return True
        return is_active and not isinstance(error, (KeyboardInterrupt, GeneratorExit))

    def _await_end(self, error: BaseException | None) -> Flow[None]:
        if self.attempt.interruption is not None:
            self.steps.interrupt()
        yield from self.drain()
        if self._is_out_of_time:
            self.steps.interrupt()
        yield from self.delivery.until_decided()
        while self.last_requests:
            _, request = self.last_requests.popitem()
            yield from request()
        yield from self.delivery.postpone_for_refusal(error)
        yield from self.delivery.check_saga_for(error)
        yield from self.finish_stream(is_done=error is None or isinstance(error, AlreadyDone))

    def _finish_ending(self, error: BaseException | None) -> None:
        self.step_errors.on_end(error)
        if self.on_end is not None:
            self.on_end(error)
        self._scopes.pop()
        self.phase = after(self.phase, "resume" if self._scopes else "finish")
        if self._scopes:
            resumed_scope.set(self._scopes[-1])
        else:
            self.on_end = self.delivery.store_error = None  # they refer to this run
            if self.emitter is not None:
                self.emitter.sender.close()
        self.delivery.override_outcome(error)

    def __enter__(self) -> None:
        self._scopes.append(object())

    def __exit__(
        self, kind: type[BaseException] | None, error: BaseException | None, trace: TracebackType | None
    ) -> None:
        try:
            if self._begin_ending(error):
                run_flow(self.client, self._await_end(error))
        finally:
            self._finish_ending(error)

    async def __aenter__(self) -> None:
        self._scopes.append(object())

    async def __aexit__(
        self, kind: type[BaseException] | None, error: BaseException | None, trace: TracebackType | None
    ) -> None:
        self.has_async_function_ended = True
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
                await next_iteration()  # a task that was just created starts its step
            finally:
                self._begin_ending(error)
        if not self._begin_ending(error):
            return
        await run_flow_async(self.client, self._await_end(error))
        loop = asyncio.get_running_loop()
        hung = set() if self._is_out_of_time else {step.task for step in self.steps.copy()}
        pending = [task for weak in self._tasks.copy() if (task := weak()) and not task.done()]
        tasks = {task for task in pending if task.get_loop() is loop} - hung - {asyncio.current_task()}
        self._tasks.clear()
        if tasks:
            left_s, margin_s = self._time_left()
            await asyncio.wait(tasks, timeout=max(min(_UNWIND_S, left_s - margin_s / 2), 0))


def patience_s(visibility_s: float) -> float:
    """The bound on a wait for running steps."""
    return max(visibility_s, PATIENCE_S_MIN)
