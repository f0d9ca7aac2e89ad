"""A step with its own attempts. Each failure is stored, so the count outlasts the run, and the last one is final."""

from __future__ import annotations

import asyncio
import inspect
import logging
import random
import time
from collections.abc import Callable, Mapping, Sequence
from dataclasses import dataclass
from typing import Any, NamedTuple, NoReturn, cast

import msgspec

from simpul.api_types import DELAY_S_MAX, FailStepRequest, Step
from simpul.common.arguments.function_checks import finished
from simpul.common.clock import steady_s
from simpul.common.exceptions.tracebacks import free_locals
from simpul.common.seconds import require_seconds, to_ms
from simpul.error import AlreadyDone
from simpul.queue import job_spans
from simpul.queue.failure import Reject, Retry, encodable, stored_failure_in, text_of, why_to_retry
from simpul.queue.message import Attempt
from simpul.steps.lifecycle.activities import Activity
from simpul.steps.lifecycle.delivery import is_closed_topic, is_lack_of_memory
from simpul.steps.lifecycle.run import Run
from simpul.steps.steps import Steps
from simpul.steps.storage.entries import failure_of_step, is_open
from simpul.steps.streams.step_output import StepOutput
from simpul.transport.call import Flow

LONG_BACKOFF_S = 1.0
"""A shorter backoff is not worth a suspension and a replay."""
_BLOCKED_S = 0.1
"""A timer is this late only if the event loop was blocked."""
_DOUBLINGS_MAX = 64
_TYPE_CHARS_MAX = 200
_ERROR_CHARS_MAX = 2000
_decode_step = msgspec.json.Decoder(Step).decode
_log = logging.getLogger("simpul")


@dataclass(frozen=True)
class RetryPolicy:
    attempts: int
    backoff: float
    max_backoff: float
    timeout: float | None = None
    """Of each attempt. It may be negative, because a replay may compute it from a moment that has passed."""

    def __post_init__(self) -> None:
        if isinstance(self.attempts, bool) or not isinstance(cast(object, self.attempts), int):
            raise TypeError(f"attempts: {self.attempts!r} is not an integer")
        if self.attempts < 1:
            raise ValueError(f"attempts: {self.attempts} is below 1. The first attempt counts, too")
        for name, seconds in (("backoff", self.backoff), ("max_backoff", self.max_backoff)):
            if not 0 <= require_seconds(seconds) <= DELAY_S_MAX:
                raise ValueError(f"{name}: {seconds:g} is not between 0 and {DELAY_S_MAX:.0f} seconds")
        if self.timeout is not None:
            require_seconds(self.timeout)

    def delay_after(self, attempt: int, error: Exception) -> float | None:
        """None if the failure is final. Jitter only shortens a delay, and leaves a long one long."""
        if attempt >= self.attempts or _is_rejection(error) or stored_failure_in(error):
            return None
        if isinstance(error, Retry) and error.delay is not None:
            return error.delay
        delay = min(self.backoff * 2.0 ** min(attempt - 1, _DOUBLINGS_MAX), self.max_backoff)
        return max(delay * random.uniform(0.8, 1.0), min(delay, LONG_BACKOFF_S))  # noqa: S311


class StepCall(NamedTuple):
    """The effect that calls a step's function. It returns the error, which a flow would take for an interruption."""

    function: Callable[..., Any]
    args: Sequence[Any]
    kwargs: Mapping[str, Any]

    def perform(self) -> tuple[Any, Exception | None]:
        try:
            return finished(self.function, self.function(*self.args, **self.kwargs)), None
        except Exception as error:
            return None, error

    async def perform_async(self) -> tuple[Any, Exception | None]:
        try:
            called = self.function(*self.args, **self.kwargs)
            return await called if inspect.isawaitable(called) else called, None
        except Exception as error:
            return None, error


class TimedStepCall(NamedTuple):
    """A `StepCall` of async code that is cancelled after `seconds`. It has then failed, however its function ends."""

    call: StepCall
    seconds: float
    name: str
    attempt: Attempt

    def perform(self) -> NoReturn:
        raise TypeError("Only async code can cancel a step.")

    async def perform_async(self) -> tuple[Any, Exception | None]:
        timeout = asyncio.timeout(self.seconds)
        try:
            async with timeout:
                result = await self._call(timeout)
        except Exception as error:
            return None, self._timed_out(error) if timeout.expired() else error
        return (None, self._timed_out(None)) if timeout.expired() else (result, None)

    async def _call(self, timer: asyncio.Timeout) -> Any:
        overdue_at = time.monotonic() + max(self.seconds, 0) + _BLOCKED_S
        called = self.call.function(*self.call.args, **self.call.kwargs)
        if inspect.isawaitable(called):
            try:
                return await called
            finally:
                if time.monotonic() > overdue_at and not timer.expired():
                    self.attempt.warn_once(
                        "has exceeded the timeout of its step %r, which could not fire because the event loop was "
                        "blocked. Use async calls in place of blocking ones.",
                        self.name,
                    )
        self.attempt.warn_once(
            "has a timeout for its step %r, but nothing can stop a blocking function. Pass an async function, or "
            "remove the timeout.",
            self.name,
        )
        return called

    def _timed_out(self, cause: Exception | None) -> TimeoutError:
        error = TimeoutError(f"The attempt did not end within its timeout of {max(self.seconds, 0):g} s.")
        error.__cause__ = cause
        return error


def run_with_retries(steps: Steps, step: Activity, policy: RetryPolicy, step_call: StepCall) -> Flow[Any]:
    stored = yield from steps.begin(step)
    if stored is not None:
        return steps.replay(step, stored, step_call.function)
    effect: StepCall | TimedStepCall = step_call
    if policy.timeout is not None:
        effect = TimedStepCall(step_call, policy.timeout, step.name, steps.run.attempt)
    with steps.running(step):
        stored = steps.journal.open_steps.get(step.name)
        if stored is not None and step.task is not None:  # it may have lost a race, whose replay cancels it
            yield from steps.idleness.until_quiet(step)
        if (left_s := steps.journal.backoff_left_s(step)) > 0:
            yield from steps.open_calls.await_retry(step, left_s, is_long=True)
        else:
            yield from steps.open_calls.await_earlier_events(step)
        while True:
            step.started_s = steady_s()
            step.attempt_timeout_s = policy.timeout
            with StepOutput(steps.run, step.name), job_spans.of_step(steps.run.attempt, step.given_name) as span:
                result, error = cast(tuple[Any, Exception | None], (yield effect))
                if span is not None:
                    span.end(error)
            step.attempt_timeout_s = None
            if error is None:
                break
            if policy.timeout is not None:
                # A wait inside the attempt may be suspending the job, which would then not wake for this failure.
                yield from steps.run.delivery.until_decided()
            if _concerns_the_job(steps.run, error) or steps.misfits.is_postponed_by(error):
                raise error
            _postpone_saga_for_closed_topic(steps.run, step, error)
            attempt = 1 if stored is None else (stored.failed_attempts or 0) + 1
            delay_s = _backoff_s(steps.run, policy, attempt, error)
            request = _failure_request(steps, step, attempt, error, delay_s)
            _log_failure(steps.run, policy, request, error)
            stored = yield from _store_failure(steps, step, request)
            if delay_s is None or not is_open(stored):
                break
            free_locals(error)
            steps.run.delivery.steps_in_backoff.add(step.name)
            yield from steps.open_calls.await_retry(step, delay_s, is_long=delay_s >= LONG_BACKOFF_S)
            steps.run.delivery.steps_in_backoff.discard(step.name)
    if error is None or stored is None:
        return (yield from steps.store(step, step_call.function, result))
    return (yield from steps.conclude(step, lambda: _outcome_after(error, steps, step, stored, step_call)))


def _backoff_s(run: Run, policy: RetryPolicy, attempt: int, error: Exception) -> float | None:
    """None if the failure is final."""
    delay_s = policy.delay_after(attempt, error)
    return None if delay_s is None else run.attempt.step_backoff_s(delay_s)


def _log_failure(run: Run, policy: RetryPolicy, request: FailStepRequest, error: Exception) -> None:
    _log.warning(
        "%s: step %r failed on attempt %d of %d: %s: %s",
        run.attempt,
        request.name,
        request.attempt,
        policy.attempts,
        request.type,
        request.error,
        exc_info=error,
    )


def _store_failure(steps: Steps, step: Activity, request: FailStepRequest) -> Flow[Step]:
    """A final failure also voids the step's output."""
    if request.retry_in_ms is None:
        steps.run.void_output(step)
    problem = f"failure of step {step.name} cannot be stored"
    return (yield from steps.journal.update(step, request, problem, _decode_step, lambda entry: entry))


def _outcome_after(error: Exception, steps: Steps, step: Activity, stored: Step, step_call: StepCall) -> Any:
    if stored.failure is not None:
        raise failure_of_step(stored, stored.failure, step.given_name) from error
    return steps.outcome_of(step, stored, step_call.function)


def _concerns_the_job(run: Run, error: Exception) -> bool:
    """Such an error is no failure of the step, and passes as it does from a plain step."""
    run.delivery.require_open()
    needs_nack = isinstance(error, Retry) and (error.pause_key or not error.count_attempt)
    return (
        needs_nack
        or isinstance(error, AlreadyDone)
        or is_lack_of_memory(error)
        or run.attempt.poll_interruption() is not None
    )


def _postpone_saga_for_closed_topic(run: Run, step: Activity, error: Exception) -> None:
    if run.attempt.is_in_saga and is_closed_topic(error, run.attempt):
        run.delivery.await_open_topic(error)
        raise run.unwind(step.parents)


def _is_rejection(error: Exception) -> bool:
    return any(map(_is_rejection, error.exceptions)) if isinstance(error, ExceptionGroup) else isinstance(error, Reject)


def _failure_request(
    steps: Steps, step: Activity, attempt: int, error: Exception, delay_s: float | None
) -> FailStepRequest:
    text = why_to_retry(error) if isinstance(error, Retry) else text_of(error)
    return FailStepRequest(
        name=step.name,
        attempt=attempt,
        type=type(error).__name__[:_TYPE_CHARS_MAX],
        error=encodable(text or "")[:_ERROR_CHARS_MAX],
        retry_in_ms=None if delay_s is None else to_ms(delay_s),
        run_ms=step.run_ms(),
        **steps.journal.receipt_fields,
    )
