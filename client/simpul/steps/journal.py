"""The steps of one attempt of a durable job: which are stored, and the requests that store more."""

from __future__ import annotations

import hashlib
import re
from collections import defaultdict
from collections.abc import Callable, Iterable, Iterator
from contextlib import contextmanager, suppress
from functools import partial
from typing import Any, NamedTuple, cast

import msgspec

from simpul import api_types
from simpul.api_types import DELAY_S_MAX, STEPS_MAX, OpenCall, Step, StepsRequest, SuspendRequest
from simpul.common.clock import steady_s
from simpul.common.frozen_errors import PassingFrozenErrors
from simpul.common.payload import decode
from simpul.common.require_list import require_list
from simpul.common.seconds import to_ms
from simpul.errors import FieldUnknown, ScriptAbsent
from simpul.former_modules import pickled_by_former_name
from simpul.queue import settling
from simpul.queue.failure import Failure, Reject, stored_failure_in
from simpul.steps.activities import Activity, enclosing_steps
from simpul.steps.concurrent_waits import ConcurrentWaits
from simpul.steps.entries import WAIT_FOR_ANY, is_open, is_open_pause, kind_of, result_of
from simpul.steps.failure_writer import FailureWriter
from simpul.steps.misfits import Misfits, invalid_result_marker
from simpul.steps.pauses import Pauses
from simpul.steps.replay_check import ReplayCheck
from simpul.steps.run import Run
from simpul.steps.step_order import StepOrder
from simpul.steps.writer import StepWriter
from simpul.transport.call import Flow, Result, call, in_step
from simpul.transport.request_id import new_request_id

_NAME_BYTES_MAX = 512
_SIGNALS_MAX = 100
_CONTROL = re.compile(r"[\x00-\x1f\x7f-\x9f]")
_suspension = msgspec.json.Decoder(api_types.Suspension).decode


@pickled_by_former_name
class Signal(NamedTuple):
    """The signal that has ended `RunningJob.wait_for_any`."""

    name: str
    data: Any


class Journal:
    """Threads and tasks may use it concurrently. The run decides when they proceed."""

    def __init__(self, run: Run) -> None:
        self.run, self._message = run, run.attempt.message
        self._steps: dict[str, Step] = {}
        """Those of earlier runs."""
        self.open_steps: dict[str, Step] = {}
        """Those that wait for their next attempt or their children."""
        self.still_waiting: set[str] = set()
        """Those whose children this run need not check."""
        self._cleanups: dict[str, api_types.Cleanup] = {}
        self._used_cleanups: dict[str, object] = {}
        self._redis_ahead_s = 0.0
        """The time of Redis minus `steady_s`."""
        self._signals: dict[str, msgspec.Raw] = {}
        self._is_loaded = False
        self._positions: dict[str, int] = {}
        self._orders: dict[object, StepOrder] = defaultdict(lambda: StepOrder(run))
        """By event loop."""
        self._used_names: dict[str, object] = {}
        self._pending_waits: dict[str, tuple[str, list[str] | None]] = {}
        """The kind and signals of each wait that has not returned. A loop of races calls such a wait again."""
        self._returned_signals: dict[str, str] = {}
        """For each signal that this run has received, the first wait that returned it."""
        self.delivery = settling.delivery_of(run.attempt.message)
        self.misfits = Misfits(run)
        self.replay_check = ReplayCheck()
        self._pauses = Pauses(run, self._orders)
        self._concurrent = ConcurrentWaits(run)
        self.writer = StepWriter(run, self._positions)
        self._failures = FailureWriter(self.writer, run.steps)

    def begin(self, step: Activity) -> Flow[Step | None]:
        """Returns the stored step. Without one that has ended, the step is running, and `running` must follow."""
        try:
            if (stored := (yield from self._reserve(step))) is not None:
                yield from self._in_order(step)
        except BaseException:
            self.run.steps.end(step)
            raise
        if stored is not None:
            self.run.steps.end(step)
        return stored

    def replay(self, step: Activity, stored: Step, function: Callable[..., Any]) -> Any:
        """The result of a step that `begin` has returned. Raises its stored failure."""
        try:
            return result_of(stored, function)
        except Exception as error:
            if stored.failure is None:
                self.misfits.on_replay_error(step, error)
            raise

    def on_call_error(self, error: Exception) -> Flow[None]:
        """The task is unknown, or its arguments do not fit. Raises Suspended if the job is left for another worker."""
        return self.misfits.on_call_error(error, self._load_once())

    def running(self, step: Activity) -> PassingFrozenErrors:
        """The call of a step's function. If that fails, the step may be tried again. Otherwise `store` or `conclude`
        must follow.

        Steps that start in this block are part of `step`, and nodes treat its writes as work that has begun.
        """
        return PassingFrozenErrors(self._running(step))

    @contextmanager
    def _running(self, step: Activity) -> Iterator[None]:
        self.run.pitfalls.on_step_start(step.name)
        enclosing = enclosing_steps.set((*step.parents, step))
        was_in_step = in_step.set(step.kind == "step" or in_step.get())
        try:
            yield
        except BaseException as error:
            del self._used_names[step.name]
            self.run.fail(step, error)
            raise
        finally:
            step.blocked_by.clear()  # the loser of a race inside the step must not suspend the job before it is stored
            with suppress(ValueError):  # the garbage collector closes a coroutine in another context
                enclosing_steps.reset(enclosing)
                in_step.reset(was_in_step)

    def store(self, step: Activity, function: Callable[..., Any], result: Any) -> Flow[Any]:
        """Returns the result in the form that a replay gets.

        Raises Reject for a result that cannot be stored: the work is done, and a retry would only repeat it.
        """
        try:
            stored = yield from self.writer.store(step, result)
            self.open_steps.pop(step.name, None)
            return (yield from self._first_outcome(step, lambda: result_of(stored, function, result)))
        finally:
            self.run.steps.end(step)

    def update(
        self,
        step: Activity,
        request: api_types.FailStepRequest | api_types.ChildrenRequest,
        problem: str,
        parse: Callable[[bytes], Result],
        entry_of: Callable[[Result], Step],
    ) -> Flow[Result]:
        """Sends a request that stores a failure or children, and so may leave the step open."""

        def send() -> Flow[Result]:
            response = parse((yield from self._failures.write(step, request, problem)))
            if is_open(entry := entry_of(response)):
                self.open_steps[step.name] = entry
            else:
                self._failures.on_concluded(entry)
                self.open_steps.pop(step.name, None)
                self._positions.setdefault(step.name, len(self._positions))
            return response

        return self.writer.submit(step, send())

    def conclude(self, step: Activity, read_outcome: Callable[[], Result]) -> Flow[Result]:
        """Ends a step whose outcome `update` has stored."""
        try:
            return (yield from self._first_outcome(step, read_outcome))
        finally:
            self.run.steps.end(step)

    def _first_outcome(self, step: Activity, read_outcome: Callable[[], Result]) -> Flow[Result]:
        yield from self._in_order(step)
        self.run.pitfalls.warn_of_cancelled_children()  # at the step's start, a cancellation may still be pending
        try:
            return read_outcome()
        except Exception as error:
            if stored_failure_in(error) is None:
                yield from self.writer.store_marker(step, invalid_result_marker(step))
            raise

    def until_replayed(self, step: Activity) -> Flow[None]:
        """Waits until the other tasks have got their stored outcomes."""
        if step.task is not None:
            yield from self._orders[step.task.get_loop()].until_quiet()

    def backoff_left_s(self, step: Activity) -> float:
        """Of a backoff that an earlier run has begun."""
        stored = self._steps.get(step.name)
        return stored.until_ms / 1000 - self._redis_ahead_s - steady_s() if stored and stored.until_ms else 0.0

    def back_off(self, step: Activity, seconds: float, *, is_long: bool) -> Flow[None]:
        """Returns when the next attempt may begin, or raises Suspended."""
        pause = Activity(step.name, "retry", step.task)

        def suspend() -> Flow[Step]:
            stored = yield from self._suspend(pause, None, None)
            if step.has_nested and stored.name == step.name:  # only a new run can replay the steps inside it
                yield from self._postpone(0)
            return stored

        if not (yield from self._pauses.back_off(pause, seconds, is_long=is_long)) or step.has_nested:
            yield from self._pauses.pause(pause, suspend)
        yield from self.run.resume(step)

    def await_children(self, step: Activity, check_in_ms: int | None) -> Flow[None]:
        """Raises Suspended, unless they have ended."""
        pause = Activity(step.name, "children", step.task)
        yield from self._pauses.pause(pause, partial(self._suspend, pause, check_in_ms, None))
        yield from self.run.resume(step)

    def _in_order(self, step: Activity) -> Flow[None]:
        if step.task is not None:
            yield from self._orders[step.task.get_loop()].wait(self._positions[step.name], step.task)
        self.replay_check.on_return(step.name)
        self.run.pitfalls.on_outcome(step, is_replayed=step.name in self._steps)

    def on_job_returned(self) -> None:
        earlier = [step for step in self._steps.values() if not (self._concurrent.is_marked and is_open_pause(step))]
        self.replay_check.warn_of_unasked(self.run.attempt, earlier)

    def pause(self, pause: Activity, seconds: float | None, signals: list[str] | None = None) -> Flow[Signal | None]:
        """Returns the signal that has ended a wait. Raises Suspended until the step is over, and TimeoutError."""
        duration_ms = None if seconds is None and pause.kind != "sleep" else _duration_ms(seconds)
        step = yield from self._reserve(pause, signals)
        if pause.kind != "sleep":
            self._pending_waits[pause.name] = pause.kind, signals
        if step is None or is_open_pause(step):
            open_call = OpenCall(
                name=pause.name,
                kind="sleep" if pause.kind == "sleep" else "wait",
                duration_ms=duration_ms,
                signals=signals,
                nested=bool(pause.parents) or None,
            )
            suspend = partial(self._suspend, pause, duration_ms, signals)
            may_have_peers = self._concurrent.is_marked or self.replay_check.has_other_threads
            step = yield from self._pauses.pause(pause, suspend, open_call, may_have_peers=may_have_peers)
        yield from self._in_order(pause)
        self._pending_waits.pop(pause.name, None)
        if step.state == "timed_out":
            names = " or ".join(map(repr, signals or [pause.name]))
            raise TimeoutError(f"The job received no signal {names} before its timeout.")
        if step.state != "received":
            return None
        winner = step.signal or step.name
        if (first := self._returned_signals.setdefault(winner, pause.name)) != pause.name:
            self.run.attempt.warn_once(
                "got the signal %r in its wait %r, and again in %r, because a wait does not consume its signal. In a "
                "loop, put the round into the names of the signals.",
                *(winner, first, pause.name),
            )
        return Signal(winner, decode(self._signals[winner]))

    def _prepare(self, activity: Activity) -> Flow[None]:
        _require_name(activity.name)
        if not self._is_loaded:
            order = self._orders[activity.task and activity.task.get_loop()]
            order.loading += 1
            try:
                yield from self.run.suspension.until_decided()  # most steps of a gather need no more than this
                yield from self._load_once()
            finally:
                order.loading -= 1
        yield from self.run.suspension.until_decided()
        self.run.suspension.require_open()

    def reserve_cleanup(self, cleanup: Activity) -> Flow[api_types.Cleanup | None]:
        """Cleanups have their own names, and do not count as steps."""
        yield from self._prepare(cleanup)
        if self._used_cleanups.setdefault(cleanup.name, claim := object()) is not claim:
            raise ValueError(
                f"The cleanup {cleanup.name!r} is used twice in this job. In a loop, add the item's id to the name."
            )
        self.misfits.on_cleanup()
        return self._cleanups.get(cleanup.name)

    def _reserve(self, activity: Activity, signals: list[str] | None = None) -> Flow[Step | None]:
        """Reserves a name for this run, and returns its stored step, unless that is open."""
        yield from self._prepare(activity)
        name, kind = activity.name, activity.kind
        step = self._steps.get(name)
        if name not in self._used_names:
            if step is None and len(self._positions) + len(self.open_steps) >= STEPS_MAX:
                raise Reject(
                    f"step {name} did not run: a job can have {STEPS_MAX} steps. Continue the work in a new job"
                )
            if step is not None and (stored_kind := kind_of(step)) != kind:
                problem = f"{name!r} is stored as a {stored_kind} of this job. Give the {kind} another name."
                self.misfits.on_entry_error(activity, ValueError(problem))
                raise ValueError(problem)
        is_pending_wait = self._pending_waits.get(name) == (kind, signals)
        if not is_pending_wait and self._used_names.setdefault(name, claim := object()) is not claim:
            raise ValueError(f"The step {name!r} is used twice in this job. {_advice_for_loop(activity, signals)}")
        return None if step is None or is_open(step) else step

    def _load_once(self) -> Flow[None]:
        yield from self.run.suspension.exclusively(self._load(), unless=lambda: self._is_loaded)

    def _load(self) -> Flow[None]:
        stored = msgspec.json.decode((yield call(StepsRequest(**self.delivery))).body, type=api_types.RunJournal)
        if stored.postpone_ms is not None:
            # Redis is nearly full. Refusing the first step's result instead would repeat that step.
            yield from self._postpone(stored.postpone_ms / 1000)
        self._steps = {step.name: step for step in stored.steps}
        self._signals = {signal.name: signal.data for signal in stored.signals}
        self.open_steps = {step.name: step for step in stored.steps if is_open(step)}
        self.still_waiting = set(stored.still_waiting or ())
        self._cleanups = {cleanup.name: cleanup for cleanup in stored.cleanups or ()}
        self.run.attempt.is_in_saga = bool(stored.in_saga or stored.cleanups)
        self._redis_ahead_s = (stored.now_ms or 0) / 1000 - steady_s()
        placed = (step.name for step in stored.steps if step.state not in ("sleeping", "waiting"))
        self._positions.update((name, position) for position, name in enumerate(placed))
        self.misfits.on_loaded(stored)
        self._concurrent.on_loaded(stored)
        if stored.concurrent_waits:
            open_calls = filter(is_open_pause, stored.steps)
            self._pauses.stored_order = {step.name: position for position, step in enumerate(open_calls)}
        self._is_loaded = True

    def _postpone(self, seconds: float) -> Flow[None]:
        request = settling.nack(self._message, Failure("", delay=seconds, count_attempt=False)).with_reused_id()
        yield from settling.settle([self._message], self.writer.write(request, "the job cannot be postponed"))
        raise self.run.suspension.suspend()

    def _suspend(self, pause: Activity, duration_ms: int | None, signals: list[str] | None) -> Flow[Step]:
        """Returns the step that has ended, which may be another of the open sleeps and waits."""
        calls = self._pauses.open_calls()
        if self._concurrent.needs_new_run(calls):
            yield from self._postpone(0)
        has_open_steps = bool(self.open_steps.keys() - {step.name for step in pause.parents})
        request = SuspendRequest(
            name=pause.name,
            kind=cast(Any, "wait" if pause.kind == WAIT_FOR_ANY else pause.kind),
            signals=signals,
            duration_ms=duration_ms,
            others=self._concurrent.others(pause.name, calls, has_open_steps=has_open_steps),
            request_id=new_request_id(),
            **self.delivery,
        )
        problem = f"{pause.kind} {pause.name} cannot be stored"
        writing = self.writer.write(call(request).with_reused_id(), problem, step=pause)
        try:
            body = yield from settling.settle([self._message], writing, lambda body: _suspension(body).suspended)
        except (FieldUnknown, ScriptAbsent) as error:
            if signals is not None:
                error.add_note("A wait for one of several signals needs release 0.6.0 on all nodes. Upgrade them.")
            raise
        if (response := _suspension(body)).suspended:
            self._concurrent.on_suspended(request)
            self.run.pitfalls.on_suspended()
            raise self.run.suspension.suspend()
        self._concurrent.on_outcome()
        if response.data is not msgspec.UNSET:
            self._signals[response.step.signal or response.step.name] = response.data
        if not is_open(response.step):
            self._positions.setdefault(response.step.name, len(self._positions))
        return response.step


def signal_names(names: Iterable[str]) -> list[str]:
    """The distinct names of `wait_for_any`, sorted."""
    given = require_list("names", names)
    for name in given:
        if not isinstance(name, str):
            raise TypeError(
                f"names: {name!r} is not the name of a signal. Pass strings, as in ['approved', 'rejected']"
            )
        _require_name(name)
    if not 0 < len(set(given)) <= _SIGNALS_MAX:
        raise ValueError(f"names: a job can wait for 1 to {_SIGNALS_MAX} signals, not for {len(set(given))}")
    return sorted(set(given))


def name_of_wait(signals: list[str]) -> str:
    """The default name of the step. All clients derive it in this way."""
    listed = msgspec.json.encode(signals)
    is_short = len(b"any:" + listed) <= _NAME_BYTES_MAX
    return f"any:{listed.decode() if is_short else hashlib.sha256(listed).hexdigest()}"


def _advice_for_loop(activity: Activity, signals: list[str] | None) -> str:
    if activity.kind not in ("wait", WAIT_FOR_ANY):
        return "In a loop, add the item's id to the name."
    method = "wait_for_any" if activity.task is None else "await_any_signal"
    return (
        f"To wait again after a timeout, name each wait: job.{method}({signals or [activity.name]}, timeout, "
        "name=f'wait {round}'). If each round has its own signal, put the round into the signal's name."
    )


def _require_name(name: object) -> None:
    """A node would refuse the name only after the step has run."""
    if not isinstance(name, str):
        raise TypeError(f"{name!r} is not the name of a step: pass a string first, as in job.step('charge', charge)")
    if not 0 < len(name.encode()) <= _NAME_BYTES_MAX or _CONTROL.search(name):
        raise ValueError(f"{name!r}: the name of a step has 1 to {_NAME_BYTES_MAX} bytes and no control characters")


def _duration_ms(seconds: Any) -> int:
    """A time that has passed counts as 0, so that a job may sleep until a moment that it computes."""
    duration_ms = to_ms(seconds)
    if seconds > DELAY_S_MAX:
        raise ValueError(f"A job can sleep, or wait with a timeout, for {DELAY_S_MAX:.0f} seconds, not {seconds:.0f}")
    return max(duration_ms, 0)
