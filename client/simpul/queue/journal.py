"""The steps of one attempt of a durable job: which are stored, and the requests that store more."""

from __future__ import annotations

import re
from collections.abc import Awaitable, Callable, Coroutine, Iterator
from contextlib import contextmanager
from typing import Any, Literal, Self, get_args, get_origin

import msgspec

from simpul import api_types
from simpul.api_types import DELAY_S_MAX, STEP_BYTES_MAX, STEPS_MAX, Step, StepRequest, StepsRequest, SuspendRequest
from simpul.common.payload import decode, encode
from simpul.common.seconds import to_ms
from simpul.error import SimpulError
from simpul.errors import FieldInvalid, JournalFull
from simpul.queue.failure import Reject
from simpul.queue.message import Delivered
from simpul.queue.tasks import TaskFunction
from simpul.transport.call import Steps, call
from simpul.transport.request_id import new_request_id

_NAME_BYTES_MAX = 512
_CONTROL = re.compile(r"[\x00-\x1f\x7f-\x9f]")
_KIND_OF_STATE = {
    "done": "step",
    **dict.fromkeys(("sleeping", "slept"), "sleep"),
    **dict.fromkeys(("waiting", "received", "timed_out"), "wait"),
}


class Suspended(BaseException):
    """Unwinds the function of a job that sleeps or waits. Its delivery has already ended. This is no `Exception`, so
    that the function's error handling lets it pass.
    """


class Journal:
    def __init__(self, message: Delivered) -> None:
        self._message = message
        self._delivery: dict[str, Any] = {
            "topic": message.topic,
            "subscription": message.subscription,
            "receipt": message.receipt,
        }
        self._steps: dict[str, Step] = {}
        self._signals: dict[str, msgspec.Raw] = {}
        self._is_loaded = False
        self._stopped_by: BaseException | None = None
        """Why this run may begin no other step: it is suspended, or a step could not be stored. Otherwise a handler
        would take that for a failure of the step, and undo its work while another worker continues the job."""
        self._used_names: set[str] = set()

    def begin(self, name: str, kind: str) -> Steps[Step | None]:
        """Reserves a name for this run, and returns its stored step."""
        if self._stopped_by is not None:
            raise self._stopped_by
        _require_name(name)
        if not self._is_loaded:
            stored = msgspec.json.decode((yield call(StepsRequest(**self._delivery))).body, type=api_types.Journal)
            self._steps = {step.name: step for step in stored.steps} | self._steps
            self._signals = {signal.name: signal.data for signal in stored.signals}
            self._is_loaded = True
        if name in self._used_names:
            raise ValueError(f"The step {name!r} is used twice in this job. In a loop, add the item's id to the name.")
        step = self._steps.get(name)
        if step is None and len(self._steps) >= STEPS_MAX:
            raise Reject(f"step {name} did not run: a job can have {STEPS_MAX} steps. Continue the work in a new job")
        if step is not None and (stored_kind := _KIND_OF_STATE[step.state]) != kind:
            raise ValueError(f"{name!r} is stored as a {stored_kind} of this job. Give the {kind} another name.")
        self._used_names.add(name)
        return step

    @contextmanager
    def running(self, name: str) -> Iterator[None]:
        """A step whose function fails may be tried again in the same run."""
        try:
            yield
        except BaseException:
            self._used_names.discard(name)
            raise

    def store(self, name: str, result: Any) -> Steps[Step]:
        """Raises Reject for a result that cannot be stored: the work is done, and a retry would only repeat it."""
        problem = f"result of step {name} cannot be stored"
        try:
            raw = encode(result)
        except (TypeError, ValueError, RecursionError) as error:
            raise Reject(f"{problem}: {error}") from None
        if len(raw) > STEP_BYTES_MAX:
            raise Reject(f"{problem}: it has {len(raw)} bytes, and the limit is {STEP_BYTES_MAX}")
        body = yield from self._write(StepRequest(name=name, result=msgspec.Raw(raw), **self._delivery), problem)
        step = self._steps[name] = msgspec.json.decode(body, type=Step)
        return step

    def pause(self, name: str, kind: Literal["sleep", "wait"], seconds: float | None) -> Steps[Any]:
        """Returns the data of the signal, if any. Raises Suspended until the step is over, and TimeoutError."""
        duration_ms = None if seconds is None and kind == "wait" else _duration_ms(seconds)
        step = yield from self.begin(name, kind)
        if step is None or step.state in ("sleeping", "waiting"):
            step = yield from self._suspend(name, kind, duration_ms)
        if step.state == "timed_out":
            raise TimeoutError(f"The job received no signal {name!r} before its timeout.")
        return decode(self._signals[name]) if step.state == "received" else None

    def _suspend(self, name: str, kind: str, duration_ms: int | None) -> Steps[Step]:
        request = SuspendRequest(
            name=name, kind=kind, duration_ms=duration_ms, request_id=new_request_id(), **self._delivery
        )
        body = yield from self._write(request, f"{kind} {name} cannot be stored")
        response = msgspec.json.decode(body, type=api_types.Suspension)
        if response.suspended:
            self._stopped_by, self._message.is_settled = Suspended(), True
            raise self._stopped_by
        if response.data is not msgspec.UNSET:
            self._signals[name] = response.data
        self._steps[name] = response.step
        return response.step

    def _write(self, request: StepRequest | SuspendRequest, problem: str) -> Steps[bytes]:
        try:
            return (yield call(request)).body
        except (FieldInvalid, JournalFull) as error:
            raise Reject(f"{problem}: {error.detail}") from error
        except SimpulError as error:
            if self._stopped_by is not None:  # a concurrent step has ended the delivery
                raise self._stopped_by from None
            self._stopped_by = error
            raise


def result_of(step: Step, function: Callable[..., Any]) -> Any:
    """The stored result as a value of the function's return type. So every run of a job gets the same form."""
    try:
        return decode(b"null" if step.result is msgspec.UNSET else step.result, _return_type(function))
    except (TypeError, ValueError) as error:
        raise Reject(f"stored result of step {step.name} does not fit its function's return type: {error}") from None


def _return_type(function: Callable[..., Any]) -> Any:
    if isinstance(function, type):
        return function
    try:
        kind = TaskFunction(function, "", None).result_type
    except ValueError:  # a built-in function without a signature
        return None
    if (get_origin(kind) or kind) in (Awaitable, Coroutine):
        kind = (get_args(kind) or (None,))[-1]
    if kind is Self:
        owner = getattr(function, "__self__", None)
        return owner if owner is None or isinstance(owner, type) else type(owner)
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
