"""Stores the outcomes of a run's steps. Async steps that are ready together share a request, and keep their order."""

from __future__ import annotations

import threading
from collections import deque
from collections.abc import Callable
from typing import NamedTuple, cast

import msgspec

from simpul.api_types import (
    STEP_BYTES_MAX,
    ChildrenProgress,
    ChildrenRequest,
    FailStepRequest,
    FollowingStep,
    OnFailureRequest,
    Step,
    StepRequest,
)
from simpul.common.clock import steady_s
from simpul.common.payload.notes import Notes
from simpul.common.payload.values import Packed
from simpul.error import SimpulError
from simpul.errors import FieldInvalid, JournalFull, PayloadTooLarge
from simpul.queue.failure import Reject
from simpul.queue.settling import delivery_of
from simpul.steps.effects import Pending, Start
from simpul.steps.lifecycle.activities import Activity, RunningSteps
from simpul.steps.lifecycle.run import Run
from simpul.steps.storage.control_entries import ControlEntry
from simpul.transport.call import Call, Flow, Result, call
from simpul.transport.flow_driver import Sleep

_RETRY_PAUSE_S = 0.5
_BATCH_MAX = 101
_RETURN_REFERENCE = "Store it elsewhere, and return a reference"
_RETURN_PLAIN_DATA = "Let the step return plain data, such as a dict of the fields that the job needs"
_LOST_NOTES = msgspec.Raw(msgspec.json.encode(Notes(lost=True)))
_PATHS_WITH_OWN_LIMITS = (FailStepRequest.path, ChildrenRequest.path, OnFailureRequest.path)
"""A refusal of these requests names a limit or a field of the job's own call, so its advice is kept."""
_STEP_OUTCOME_PATHS = (StepRequest.path, FailStepRequest.path)


class _Write(NamedTuple):
    step: Activity
    run_ms: int | None
    result: msgspec.Raw
    notes: msgspec.Raw | msgspec.UnsetType
    stored: Pending[Step]

    @property
    def size(self) -> int:
        return len(self.result) + (1 + len(self.notes) if self.notes else 0)

    def may_follow(self, first: _Write, left_bytes: int) -> bool:
        """A request marks all of its steps as nested, or none. Only its first step can be a pivot."""
        has_same_flags = not self.step.is_pivot and bool(self.step.parents) == bool(first.step.parents)
        return has_same_flags and self.size <= left_bytes


class _Stored(Step, kw_only=True):
    following: list[Step] | None = None


class StepWriter:
    def __init__(self, run: Run, positions: dict[str, int]) -> None:
        self._run = run
        self._positions = positions
        """The position of each step in the journal. The writer adds those that it stores."""
        self._lock = threading.Lock()
        self._queue: deque[_Write | Flow[None]] = deque()
        self._is_flushing = False
        self._may_combine = True
        """False once a node has refused a request with several steps."""

    def store(self, step: Activity, pack: Callable[[], Packed]) -> Flow[Step]:
        """The write continues if the caller is cancelled, and the step counts as running until it has ended."""
        run_ms = step.run_ms()
        try:
            json, notes, _ = self._packed(step, pack)
        except Exception:
            if step.is_pivot:
                yield from self.submit(step, self.drop_cleanups(step))
            raise
        write = _Write(step, run_ms, msgspec.Raw(json), notes or msgspec.UNSET, Pending())
        yield from self._enqueue(step, write)
        return cast(Step, (yield write.stored))

    def store_marker(self, step: Activity, entry: ControlEntry, result: str | None = None) -> Flow[None]:
        """Stores an entry about a call. An async call does not wait for that, so it returns in order."""
        marker = step.inner_entry(entry.name, step.task)
        write = _Write(marker, None, msgspec.Raw(msgspec.json.encode(result)), msgspec.UNSET, Pending())
        with self._run.steps.while_running(marker):
            yield from self._enqueue(marker, write)

    def drop_cleanups(self, pivot: Activity, names: list[str] | None = None) -> Flow[None]:
        """For a pivot whose work is done, but whose result is not stored now. By default, it drops all cleanups."""
        delivery = delivery_of(self._run.attempt.message)
        request = StepRequest(name=pivot.name, result=msgspec.Raw(b"null"), pivot_only=True, cleanups=names, **delivery)
        yield from self.write(call(request), f"the cleanups before step {pivot.name} cannot be dropped")
        self._run.delivery.has_cleanup = False

    def submit(self, step: Activity, requests: Flow[Result]) -> Flow[Result]:
        """Like `store`, for any other requests of a step."""
        response: Pending[Result] = Pending()

        def send() -> Flow[None]:
            try:
                response.set((yield from requests))
            except BaseException as error:
                response.set(error)
            self._run.steps.end(step)

        yield from self._enqueue(step, send())
        return cast(Result, (yield response))

    def _enqueue(self, step: Activity, write: _Write | Flow[None]) -> Flow[None]:
        if step.is_unwinding:
            raise self._run.unwind(step.parents)
        self._run.steps.retain(step)
        if step.task is None:  # threads send their requests in parallel
            yield from self._send([write]) if isinstance(write, _Write) else write
            return
        with self._lock:
            self._queue.append(write)
            was_flushing, self._is_flushing = self._is_flushing, True
        if not was_flushing:
            yield Start(self._run.client, self._flush())

    def _packed(self, step: Activity, pack: Callable[[], Packed]) -> Packed:
        problem = f"result of step {step.name} cannot be stored"
        try:
            packed = pack()
            if (size := len(packed.json)) > STEP_BYTES_MAX:
                raise ValueError(f"it has {size} bytes, and the limit is {STEP_BYTES_MAX}. {_RETURN_REFERENCE}")
        except (TypeError, RecursionError) as error:
            raise self._run.reject(f"{problem}: {error}. {_RETURN_PLAIN_DATA}") from None
        except ValueError as error:
            raise self._run.reject(f"{problem}: {error}") from None
        if packed.notes and size + 1 + len(packed.notes) > STEP_BYTES_MAX:
            # The work is done, so the result is stored. Readers with a type refuse it.
            text = "has no room for the time zones or unset fields of the result of its step %r. %s."
            self._run.attempt.warn_once(text, step.name, _RETURN_REFERENCE)
            return Packed(packed.json, _LOST_NOTES)
        return packed

    def _flush(self) -> Flow[None]:
        while (requests := self._next_requests()) is not None:
            yield from requests

    def _next_requests(self) -> Flow[None] | None:
        batch, left_bytes = list[_Write](), STEP_BYTES_MAX
        with self._lock:
            self._is_flushing = bool(self._queue)
            while self._queue and len(batch) < (_BATCH_MAX if self._may_combine else 1):
                write = self._queue[0]
                if batch and not (isinstance(write, _Write) and write.may_follow(batch[0], left_bytes)):
                    break
                self._queue.popleft()
                if not isinstance(write, _Write):
                    return write
                batch.append(write)
                left_bytes -= write.size
        return self._send(batch) if batch else None

    def _send(self, batch: list[_Write]) -> Flow[None]:
        first, name = batch[0], batch[0].step.name
        following = [
            FollowingStep(name=write.step.name, result=write.result, notes=write.notes, run_ms=write.run_ms)
            for write in batch[1:]
        ]
        request = call(
            StepRequest(
                name=name,
                result=first.result,
                notes=first.notes,
                run_ms=first.run_ms,
                following=following or None,
                pivot=first.step.is_pivot or None,
                **delivery_of(self._run.attempt.message),
            )
        )
        problem = f"result of step {name} cannot be stored"
        try:
            body = yield from self._write_results(request, problem, first.step, is_shared=bool(following))
            stored = msgspec.json.decode(body, type=_Stored)
        except BaseException as error:
            if following and isinstance(error, SimpulError) and error.retry == "no":
                # Single requests show which step has caused the refusal.
                self._may_combine = False
                self._queue.extendleft(reversed(batch))
                return
            for write in batch:
                write.stored.set(error)
        else:
            for write, step in zip(batch, (stored, *(stored.following or ())), strict=True):
                self._positions[step.name] = len(self._positions)
                write.stored.set(step)
        for write in batch:
            self._run.steps.end(write.step)

    def _write_results(self, request: Call, problem: str, first: Activity, *, is_shared: bool) -> Flow[bytes]:
        try:
            body = yield from self.write(request, problem, step=first, is_shared=is_shared)
        except Reject:
            if first.is_pivot:
                yield from self.drop_cleanups(first)
            raise
        if first.is_pivot:
            self._run.delivery.has_cleanup = False
        return body

    def _post(self, request: Call, step: Activity | None) -> Flow[bytes]:
        """A stored step emits nothing again. So if its items may be lost, the same request stores a gap."""
        if step is not None and step.parents:
            request = _with_flag(request, b"nested")
        is_flushed = yield from self._run.flush_stream()
        if not is_flushed and request.path in _STEP_OUTCOME_PATHS:
            request = _with_flag(request, b"stream_gap")
        return (yield request).body

    def write(
        self, request: Call, problem: str, *, step: Activity | None = None, is_shared: bool = False
    ) -> Flow[bytes]:
        """Outlasts the client's timeout in an outage, because giving up would repeat the step."""
        ends_at = steady_s() + self._run.patience_s
        while True:
            try:
                return (yield from self._post(request, step))
            except SimpulError as error:
                if is_shared and error.retry == "no":
                    raise
                has_own_limits = request.path in _PATHS_WITH_OWN_LIMITS
                is_too_large = has_own_limits and isinstance(error, PayloadTooLarge)
                if is_too_large or isinstance(error, (FieldInvalid, JournalFull)):
                    has_useful_action = has_own_limits or isinstance(error, JournalFull)
                    raise self._run.reject(f"{problem}: {error if has_useful_action else error.detail}") from error
                if error.retry == "no" or steady_s() >= ends_at or self._run.is_stopping:
                    self._run.on_store_error(error)
                    raise
            yield Sleep(_RETRY_PAUSE_S)


def _with_flag(request: Call, field: bytes) -> Call:
    return msgspec.structs.replace(request, body=b'{"%b":true,%b' % (field, request.body[1:]))


class FailureWriter:
    """Sends the requests that may store a step's failure.

    A redrive needs the names of the steps that ran beside the first failure of a journal. If every request had them,
    the bytes of concurrent steps would grow with the square of their number.
    """

    def __init__(self, writer: StepWriter, running: RunningSteps) -> None:
        self._writer = writer
        self._running = running
        self._has_stored_failure = False

    def write(self, step: Activity, request: FailStepRequest | ChildrenRequest, problem: str) -> Flow[bytes]:
        may_fail = not request.return_failures if isinstance(request, ChildrenRequest) else request.retry_in_ms is None
        if may_fail and not self._has_stored_failure and self._running.names_beside(step):
            if isinstance(request, ChildrenRequest):
                body = yield from self._write_without_names(step, request, problem)
                if body is not None:
                    return body
            request.beside = self._running.names_beside(step)
        return (yield from self._writer.write(call(request), problem, step=step))

    def on_concluded(self, stored: Step) -> None:
        children, failure = stored.children, stored.failure
        if (failure and failure.final) or (children and children.failures and not children.return_failures):
            self._has_stored_failure = True

    def _write_without_names(self, step: Activity, request: ChildrenRequest, problem: str) -> Flow[bytes | None]:
        """Returns None if the request must be repeated with the names."""
        on_demand = call(msgspec.structs.replace(request, beside_on_demand=True))
        body = yield from self._writer.write(on_demand, problem, step=step)
        return None if msgspec.json.decode(body, type=ChildrenProgress).needs_beside else body
