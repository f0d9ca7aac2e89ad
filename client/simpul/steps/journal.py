"""The steps of one attempt of a durable job: which are stored, and the requests that store more."""

from __future__ import annotations

import hashlib
import re
from collections import defaultdict
from collections.abc import Awaitable, Callable, Coroutine, Iterable, Iterator
from contextlib import contextmanager, suppress
from types import FunctionType
from typing import Any, NamedTuple, Self, get_args, get_origin
from weakref import WeakKeyDictionary

import msgspec

from simpul import api_types
from simpul.api_types import DELAY_S_MAX, STEPS_MAX, Step, StepsRequest, SuspendRequest
from simpul.common.payload import decode
from simpul.common.require_list import require_list
from simpul.common.seconds import to_ms
from simpul.common.value_changes import warn_of_change
from simpul.errors import FieldUnknown, ScriptAbsent
from simpul.former_modules import pickled_by_former_name
from simpul.queue import settling
from simpul.queue.failure import Failure, Reject
from simpul.steps.run import Activity, Run, enclosing_steps
from simpul.steps.step_order import StepOrder
from simpul.steps.writer import StepWriter
from simpul.tasks.functions import TaskFunction
from simpul.transport.call import Flow, call, in_step
from simpul.transport.request_id import new_request_id

WAIT_FOR_ANY = "wait for one of several signals"
_NAME_BYTES_MAX = 512
_SIGNALS_MAX = 100
_CONTROL = re.compile(r"[\x00-\x1f\x7f-\x9f]")
_KIND_OF_STATE = {
    "done": "step",
    **dict.fromkeys(("sleeping", "slept"), "sleep"),
    **dict.fromkeys(("waiting", "received", "timed_out"), "wait"),
}
_PLAIN_TYPES = (bool, int, str)
"""JSON keeps their values as they are."""
_suspension = msgspec.json.Decoder(api_types.Suspension).decode
_result_types: WeakKeyDictionary[FunctionType, Any] = WeakKeyDictionary()
_changed_results: set[tuple[str | None, str]] = set()


@pickled_by_former_name
class Signal(NamedTuple):
    """The signal that has ended `RunningJob.wait_for_any`."""

    name: str
    data: Any


class Journal:
    """Threads and tasks may use it concurrently. The run decides when they proceed."""

    def __init__(self, run: Run) -> None:
        self._run, self._message = run, run.attempt.message
        self._steps: dict[str, Step] = {}
        """Those of earlier runs."""
        self._signals: dict[str, msgspec.Raw] = {}
        self._is_loaded = False
        self._positions: dict[str, int] = {}
        self._orders: dict[object, StepOrder] = defaultdict(lambda: StepOrder(run))
        """By event loop."""
        self._used_names: dict[str, object] = {}
        self._returned_signals: dict[str, str] = {}
        """For each signal that this run has received, the first wait that returned it."""
        self._delivery = settling.delivery_of(run.attempt.message)
        self._writer = StepWriter(run, self._positions)

    def begin(self, step: Activity) -> Flow[Step | None]:
        """Returns the stored step. Without one, the step is running, and `running` must follow."""
        try:
            if (stored := (yield from self._reserve(step))) is not None:
                yield from self._in_order(step)
        except BaseException:
            self._run.end(step)
            raise
        if stored is not None:
            self._run.end(step)
        return stored

    @contextmanager
    def running(self, step: Activity) -> Iterator[None]:
        """The call of a step's function. If that fails, the step may be tried again. Otherwise `store` must follow.

        Steps that start in this block are part of `step`, and nodes treat its writes as work that has begun.
        """
        enclosing, was_in_step = enclosing_steps.set((*step.parents, step)), in_step.set(True)
        try:
            yield
        except BaseException as error:
            del self._used_names[step.name]
            self._run.fail(step, error)
            raise
        finally:
            with suppress(ValueError):  # the garbage collector closes a coroutine in another context
                enclosing_steps.reset(enclosing)
                in_step.reset(was_in_step)

    def store(self, step: Activity, result: Any) -> Flow[Step]:
        """Raises Reject for a result that cannot be stored: the work is done, and a retry would only repeat it."""
        try:
            stored = yield from self._writer.store(step, result)
            yield from self._in_order(step)
            return stored
        finally:
            self._run.end(step)

    def _in_order(self, step: Activity) -> Flow[None]:
        if step.task is not None:
            yield from self._orders[step.task.get_loop()].wait(self._positions[step.name], step.task)

    def pause(self, pause: Activity, seconds: float | None, signals: list[str] | None = None) -> Flow[Signal | None]:
        """Returns the signal that has ended a wait. Raises Suspended until the step is over, and TimeoutError."""
        duration_ms = None if seconds is None and pause.kind != "sleep" else _duration_ms(seconds)
        step = yield from self._reserve(pause)
        if step is None or step.state in ("sleeping", "waiting"):
            step = yield from self._run.pause(pause, self._suspend(pause, duration_ms, signals))
        else:
            yield from self._in_order(pause)
        if step.state == "timed_out":
            names = " or ".join(map(repr, signals or [pause.name]))
            raise TimeoutError(f"The job received no signal {names} before its timeout.")
        if step.state != "received":
            return None
        winner = step.signal or step.name
        if (first := self._returned_signals.setdefault(winner, pause.name)) != pause.name:
            self._run.attempt.warn_once(
                "got the signal %r in its wait %r, and again in %r, because a wait does not consume its signal. In a "
                "loop, put the round into the names of the signals.",
                *(winner, first, pause.name),
            )
        return Signal(winner, decode(self._signals[winner]))

    def _reserve(self, activity: Activity) -> Flow[Step | None]:
        """Reserves a name for this run, and returns its stored step."""
        name, kind = activity.name, activity.kind
        _require_name(name)
        if not self._is_loaded:
            order = self._orders[activity.task and activity.task.get_loop()]
            order.loading += 1
            try:
                yield from self._run.until_decided()  # most steps of a gather need no more than this
                yield from self._run.exclusively(self._load(), unless=lambda: self._is_loaded)
            finally:
                order.loading -= 1
        yield from self._run.until_decided()
        self._run.require_open()
        step = self._steps.get(name)
        if name not in self._used_names:
            if step is None and len(self._positions) >= STEPS_MAX:
                raise Reject(
                    f"step {name} did not run: a job can have {STEPS_MAX} steps. Continue the work in a new job"
                )
            if step is not None and (stored_kind := _kind_of(step)) != kind:
                raise ValueError(f"{name!r} is stored as a {stored_kind} of this job. Give the {kind} another name.")
        if self._used_names.setdefault(name, claim := object()) is not claim:
            advice = (
                "In a loop, put the round into the signals' names. Otherwise give each wait its own name=."
                if kind == WAIT_FOR_ANY
                else "In a loop, add the item's id to the name."
            )
            raise ValueError(f"The step {name!r} is used twice in this job. {advice}")
        return step

    def _load(self) -> Flow[None]:
        stored = msgspec.json.decode((yield call(StepsRequest(**self._delivery))).body, type=api_types.RunJournal)
        if stored.postpone_ms is not None:
            # Redis is nearly full. Refusing the first step's result instead would repeat that step.
            postponement = Failure("", delay=stored.postpone_ms / 1000, count_attempt=False)
            request = settling.nack(self._message, postponement).with_reused_id()
            yield from settling.settle([self._message], self._writer.write(request, "the job cannot be postponed"))
            raise self._run.suspend()
        self._steps = {step.name: step for step in stored.steps}
        self._signals = {signal.name: signal.data for signal in stored.signals}
        self._positions.update((name, position) for position, name in enumerate(self._steps))
        self._is_loaded = True

    def _suspend(self, pause: Activity, duration_ms: int | None, signals: list[str] | None) -> Flow[Step]:
        request = SuspendRequest(
            name=pause.name,
            kind="sleep" if pause.kind == "sleep" else "wait",
            signals=signals,
            duration_ms=duration_ms,
            request_id=new_request_id(),
            **self._delivery,
        )
        writing = self._writer.write(call(request).with_reused_id(), f"{pause.kind} {pause.name} cannot be stored")
        try:
            body = yield from settling.settle([self._message], writing, lambda body: _suspension(body).suspended)
        except (FieldUnknown, ScriptAbsent) as error:
            if signals is not None:
                error.add_note("A wait for one of several signals needs release 0.6.0 on all nodes. Upgrade them.")
            raise
        if (response := _suspension(body)).suspended:
            raise self._run.suspend()
        if response.data is not msgspec.UNSET:
            self._signals[response.step.signal or pause.name] = response.data
        self._positions.setdefault(pause.name, len(self._positions))
        return response.step


def _kind_of(step: Step) -> str:
    return WAIT_FOR_ANY if step.signals else _KIND_OF_STATE[step.state]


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


def result_of(step: Step, function: Callable[..., Any], returned: Any = msgspec.UNSET) -> Any:
    """The stored result as a value of the function's return type. So every run of a job gets the same form.

    Logs if it differs from what the function has `returned`: once for each function, as step names may contain ids.
    """
    raw = b"null" if step.result is msgspec.UNSET else step.result
    try:
        value = decode(raw, kind := _return_type(function))
    except (TypeError, ValueError) as error:
        raise Reject(f"stored result of step {step.name} does not fit its function's return type: {error}") from None
    if returned is not msgspec.UNSET and not (type(returned) is kind and kind in _PLAIN_TYPES):
        name = getattr(function, "__qualname__", type(function).__qualname__)
        key = getattr(function, "__module__", None), name
        if key not in _changed_results and warn_of_change(name, returned, raw, kind):
            _changed_results.add(key)
    return value


def _return_type(function: Callable[..., Any]) -> Any:
    if isinstance(function, type):
        return function
    try:
        kind = _annotated_result(function)
    except ValueError:  # a built-in function without a signature
        return None
    if type(kind) is type:
        return kind
    if (get_origin(kind) or kind) in (Awaitable, Coroutine):
        kind = (get_args(kind) or (None,))[-1]
    if kind is Self:
        owner = getattr(function, "__self__", None)
        return owner if owner is None or isinstance(owner, type) else type(owner)
    return kind


def _annotated_result(function: Callable[..., Any]) -> Any:
    """Reading the annotation costs more than the rest of a step. One that names no class yet is read again."""
    plain = getattr(function, "__func__", function)
    if not isinstance(plain, FunctionType):
        return TaskFunction(function, "", None).result_type
    if (kind := _result_types.get(plain)) is None:
        kind = _result_types[plain] = TaskFunction(function, "", None).result_type
    return kind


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
