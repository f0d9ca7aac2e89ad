"""The requests that end a delivery before its job has ended: a suspension, and a postponement."""

from __future__ import annotations

from typing import Any

import msgspec

from simpul import api_types
from simpul.api_types import OpenCall, Step, SuspendRequest
from simpul.queue import settling
from simpul.queue.failure import Failure
from simpul.steps.lifecycle.activities import WAIT_FOR_ANY, Activity
from simpul.steps.lifecycle.run import Run
from simpul.steps.replay.sent_messages import SentMessages
from simpul.steps.storage.journal import Journal
from simpul.transport.call import Flow, call
from simpul.transport.request_id import new_request_id

_TIME_LIMIT_SHARE = 0.1
_decode_suspension = msgspec.json.Decoder(api_types.Suspension).decode


class Suspender:
    """Callers send these requests through `DeliveryState.exclusively`, so that no step begins meanwhile."""

    def __init__(self, run: Run, journal: Journal, sent: SentMessages) -> None:
        self._run = run
        self._journal = journal
        self._sent = sent
        self.has_concurrent_waits = False
        """Whether the job has ever waited for several calls at once. From then on, each request names all of them."""
        self._has_ended_call = False

    def on_loaded(self, stored: api_types.RunJournal) -> None:
        self.has_concurrent_waits = bool(stored.concurrent_waits)

    def postpone(self, seconds: float) -> Flow[None]:
        """Nacks the delivery without using an attempt, and raises Suspended."""
        message = self._run.attempt.message
        request = settling.nack(message, Failure("", delay=seconds, count_attempt=False)).with_reused_id()
        yield from settling.settle([message], self._journal.writer.write(request, "the job cannot be postponed"))
        raise self._run.delivery.suspend()

    def suspend(self, first: Activity, calls: list[Activity], *, prefer: str | None) -> Flow[Step]:
        """Returns the outcome of `first` or of one of `calls`, the open sleeps and waits. Or raises Suspended."""
        yield from self._sent.store()
        if self._needs_new_run(calls):
            yield from self.postpone(0)
        request = SuspendRequest(
            name=first.name,
            kind=_kind_in_request(first),
            signals=first.signals,
            duration_ms=first.duration_ms,
            others=self._others(first, calls),
            prefer=prefer,
            request_id=new_request_id(),
            **self._journal.receipt_fields,
        )
        problem = f"{first.kind} {first.name} cannot be stored"
        write = self._journal.writer.write(call(request).with_reused_id(), problem, step=first)
        body = yield from settling.settle(
            [self._run.attempt.message], write, lambda body: _decode_suspension(body).suspended
        )
        response = _decode_suspension(body)
        if response.suspended:
            self._warn_of_unacquired_lock()
            self._warn_of_abandoned_step(request)
            raise self._run.delivery.suspend()
        self._has_ended_call = True
        self._journal.record(response)
        if first.has_nested and response.step.name == first.name:
            yield from self.postpone(0)  # only a new run can replay the steps inside a step that is retried
        return response.step

    def _needs_new_run(self, calls: list[Activity]) -> bool:
        """The work after each sleep has a time limit of its own, also if several sleeps are over at once."""
        if not (
            self.has_concurrent_waits and self._has_ended_call and self._run.has_used_time_limit(_TIME_LIMIT_SHARE)
        ):
            return False
        return any(pause.kind == "sleep" and self._journal.has_started_timer(pause.name) for pause in calls)

    def _others(self, first: Activity, calls: list[Activity]) -> list[OpenCall] | None:
        has_open_steps = bool(self._journal.open_steps.keys() - {step.name for step in first.parents})
        self.has_concurrent_waits |= len(calls) + has_open_steps > 1
        if not self.has_concurrent_waits:
            return None
        return [_open_call(pause) for pause in calls if pause.name != first.name]

    def _warn_of_unacquired_lock(self) -> None:
        if names := [
            lock_call.names[0] for lock_call in self._run.lock_calls.in_flight.copy() if not lock_call.is_release
        ]:
            self._run.attempt.warn_once(
                "is suspended while a branch still acquires the lock %r. That branch continues only when another call "
                "wakes the job. Take the lock inside a step.",
                min(names),
            )

    def _warn_of_abandoned_step(self, request: SuspendRequest) -> None:
        abandoned = [step.name for step in self._run.steps.copy() if step.is_abandoned]
        if abandoned and not self._wakes_without_signal(request, abandoned):
            self._run.attempt.warn_once(
                "is suspended without its step %r, and only a signal wakes it. If that step is healthy, raise "
                "`visibility` above its duration. To stop long work, use cancel() instead of a wait beside it.",
                abandoned[0],
            )

    def _wakes_without_signal(self, request: SuspendRequest, abandoned: list[str]) -> bool:
        if request.duration_ms is not None or self._journal.open_steps.keys() - abandoned:
            return True
        return any(other.duration_ms is not None for other in request.others or ())


def _kind_in_request(pause: Activity) -> Any:
    return "wait" if pause.kind == WAIT_FOR_ANY else pause.kind


def _open_call(pause: Activity) -> OpenCall:
    return OpenCall(
        name=pause.name,
        kind=_kind_in_request(pause),
        duration_ms=pause.duration_ms,
        signals=pause.signals,
        nested=bool(pause.parents) or None,
    )
