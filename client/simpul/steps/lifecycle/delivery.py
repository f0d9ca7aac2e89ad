"""Decides how a run's delivery ends: with a suspension, an ack or a nack. The first row that applies counts.

    a node has accepted a request of the `suspender`              already settled
    a replayed error has missed its handler                       none: the function is called again
    the job does not fit this worker's code                       nack, without using an attempt
    a cancelled replay has led the job to another branch          the same
    the function raised a refusal, and the job is in a saga       the same
    the function raised the stored error of a plain step          nack, as a dead letter
    the function raised, and a leftover step cannot be stored     nack, as a dead letter
    the function raised an uncounted Retry that may never end     nack. In a saga, without using an attempt
    a paused or full topic has refused a job in a saga            nack, without using an attempt
    the function raised, because Redis had no memory for a step   nack, without using an attempt
    the function raised AlreadyDone                               ack
    the function raised another error                             nack
    the function noticed a cancel, and the job holds cleanups     nack, which releases them
    the function returned                                         ack

The worker nacks an attempt that raises, and acks one that returns. So the methods here raise to get a nack.
"""

from __future__ import annotations

import logging
import threading
from collections.abc import Callable
from contextlib import suppress
from typing import cast

import msgspec

from simpul.api_types import RunJournal, StepsRequest
from simpul.common.exceptions.tracebacks import free_locals
from simpul.error import AlreadyDone, JobCancelled, SimpulError
from simpul.errors import StoreNearlyFull, StoreOutOfMemory, TopicFull, TopicPaused
from simpul.queue.failure import MISFIT_DELAY_S, CodeWait, MisfitRetry, Reject, Retry, described
from simpul.queue.message import Attempt, in_job_context
from simpul.queue.settling import delivery_of
from simpul.steps.effects import Pending, Start, Wait, Waiters
from simpul.steps.lifecycle.refusals import postpones_any_job, reason_of, refusal_in
from simpul.steps.lifecycle.run_states import Misfit, Status, Suspended, after
from simpul.tasks.runtime_client import RuntimeClient
from simpul.transport.call import Flow, Result, call

MEMORY_RETRY_S = 10.0
_REPEAT_DELAY_S = 1.0
EARLY_ENDS = (AlreadyDone, Suspended)
"""These end a function or a hook, and are no failure. Every further attempt would raise AlreadyDone, too."""
_log = logging.getLogger("simpul")


class DeliveryState:
    """The state machine of `Status`. It lets one request at a time decide whether the delivery continues."""

    status = Status.OPEN
    store_error: SimpulError | None = None
    """The error with which a step could not be stored."""
    misfit: str | None = None
    """Why this worker cannot run the job. Once it is set, the job is postponed whatever its function does."""
    rejection: str | None = None
    """Why a step that has outlasted the function cannot be stored, or why a retry would replay the same error."""
    repeats_in_place = False
    """Whether the misfit ends if this process calls the function again."""
    has_cleanup = False
    _misfit_delay_s = MISFIT_DELAY_S
    _code_wait: CodeWait | None = None
    _endless_retry: str | None = None
    """Why an uncounted Retry must count."""
    _refused_step: str | None = None
    """The step that has failed because Redis refused a write for lack of memory."""

    def __init__(self, attempt: Attempt, client: RuntimeClient, lock: threading.Lock, waiters: Waiters) -> None:
        self.steps_in_backoff: set[str] = set()
        """The steps that have failed in this run and await their next attempt. A suspension then counts as failed."""
        self._attempt = attempt
        self._client = client
        self._lock = lock
        self._waiters = waiters

    # -- suspension

    def require_open(self) -> None:
        """Raises Suspended, or the error with which a step could not be stored. Otherwise a handler would take that for
        a failure of the step, and undo its work while another worker continues the job.
        """
        if self.status is Status.SUSPENDED:
            raise Suspended
        if self.store_error is not None:
            raise self.store_error.with_traceback(None)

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
        yield Start(self._client, self._decide(requests, response))
        return cast(Result, (yield response))

    def _decide(self, requests: Flow[Result], response: Pending[Result]) -> Flow[None]:
        try:
            result = yield from requests
        except BaseException as error:
            self._respond(response, error)
        else:
            self._respond(response, result)

    def _respond(self, response: Pending[Result], outcome: Result | BaseException) -> None:
        self.status = after(self.status, "response")
        response.set(outcome)
        self._waiters.notify()

    def suspend(self) -> Suspended:
        """Notes that the delivery has ended."""
        self.status = after(self.status, "suspend")
        return Suspended()

    # -- misfits

    def await_fitting_code(self, reason: str) -> None:
        self.misfit, self._code_wait = self.misfit or reason, CodeWait()
        self._attempt.warn_once(
            "does not fit the code of this worker: %s. Its failure would undo or lose work, so it is retried every "
            "%g s without using an attempt. Deploy code that fits, or cancel the job.",
            reason.rstrip("."),
            MISFIT_DELAY_S,
        )

    def await_deploy(self, reason: str, delay_s: float, until: float) -> None:
        self.misfit, self._misfit_delay_s, self._code_wait = reason, delay_s, CodeWait(until)
        self._attempt.warn_once(
            "does not fit the code of this worker: %s. A deploy may be in progress, so it waits for another worker "
            "until an hour after it was enqueued. If the call is a mistake, cancel the job.",
            reason.rstrip("."),
        )

    def repeat_run(self, reason: str) -> None:
        """The run has left the branch of an earlier one by chance, so the next may fit."""
        if self.misfit is None:
            self.misfit, self._misfit_delay_s = reason, _REPEAT_DELAY_S
            self._attempt.warn_once(
                "runs again without using an attempt, because %s. If this repeats, lengthen the timer around it.",
                reason,
            )

    def repeat_in_place(self, reason: str) -> None:
        """The run has defined what its replay lacked, so the worker keeps the delivery and begins another run."""
        if self.misfit is None:
            self.misfit, self._misfit_delay_s = reason, _REPEAT_DELAY_S
            self.repeats_in_place = True

    def postpone_for_refusal(self, error: BaseException | None) -> Flow[None]:
        """Takes any error that has left the function or a hook."""
        attempt, refusal = self._attempt, refusal_in(error)
        if refusal is None or self.misfit is not None or attempt.members or attempt.message.is_settled:
            return
        if postpones_any_job(refusal) or attempt.is_in_saga or (yield from is_stored_in_saga(attempt)):
            self.await_fitting_code(reason_of(refusal))

    # -- paused and full topics

    def await_open_topic(self, error: BaseException) -> None:
        """For a retrying step, whose handlers expect only an error that has outlasted its attempts."""
        if self.misfit is None:
            self.misfit, self._misfit_delay_s = described(error), MEMORY_RETRY_S
            self._warn_of_closed_topic(error)

    def _warn_of_closed_topic(self, error: BaseException) -> None:
        text = "is in a saga, so it runs again every %g s without using an attempt, until it can enqueue: %s"
        self._attempt.warn_once(text, MEMORY_RETRY_S, described(error))

    def check_saga_for(self, error: BaseException | None) -> Flow[None]:
        """A job may meet a closed topic before its first call, and so before it has read its journal."""
        attempt = self._attempt
        if is_closed_topic(error, attempt) and not (
            attempt.is_in_saga or attempt.members or attempt.message.is_settled
        ):
            attempt.is_in_saga = yield from is_stored_in_saga(attempt)

    # -- ack or nack, in the order of the calls

    def on_step_error(self, name: str, error: BaseException) -> None:
        if is_lack_of_memory(error):
            self._refused_step = name

    def on_endless_retry(self, reason: str) -> None:
        """The Retry may also be a legitimate wait, so it must not start the cleanups of a saga."""
        if self._attempt.is_in_saga:
            self.await_fitting_code(reason)
        else:
            self._endless_retry = reason

    def raise_caught_cancel(self, *, is_async: bool) -> Flow[None]:
        """Call this when a function has returned. One that has noticed its cancel may have skipped work, and an ack
        would discard its cleanups. A coroutine always notices it.
        """
        cancel, has_cleanup = self._attempt.interruption, self.has_cleanup
        if not isinstance(cancel, JobCancelled) or self._attempt.message.is_settled:
            return
        if not is_async and not isinstance(self._attempt.noticed_interruption, JobCancelled):
            return
        if not has_cleanup:  # an earlier run may have stored one
            with suppress(SimpulError):  # the ack reports a lost delivery or an outage
                reply = yield call(journal_request(self._attempt))
                cleanups = msgspec.json.decode(reply.body, type=RunJournal).cleanups or ()
                has_cleanup = any(cleanup.message is not None for cleanup in cleanups)
        if has_cleanup:
            raise cancel

    def override_outcome(self, error: BaseException | None) -> None:
        """Call this when the function or the hooks have ended, and their steps too. Raises what counts instead."""
        if self.misfit is not None and not isinstance(error, (Suspended, KeyboardInterrupt, GeneratorExit)):
            if isinstance(error, Exception) and refusal_in(error) is None and not self.repeats_in_place:
                self._attempt.warn_once("was already postponed when it raised %s.", described(error))
            raise Misfit(self.misfit)
        if not isinstance(error, Exception) or isinstance(error, Reject):
            return
        if self.rejection is not None:
            raise Reject(self.rejection) from error
        if self._endless_retry is not None and isinstance(error, Retry):
            raise Retry(error.delay, self._endless_retry, pause_key=error.pause_key) from error
        if self._attempt.is_in_saga and is_closed_topic(error, self._attempt):
            self._warn_of_closed_topic(error)
            raise Retry(MEMORY_RETRY_S, described(error), count_attempt=False) from error
        if self._refused_step is not None and is_lack_of_memory(error):
            _log.warning(
                "%s runs its step %r again in %g s, without using an attempt, because Redis is nearly full",
                self._attempt,
                self._refused_step,
                MEMORY_RETRY_S,
            )
            raise Retry(MEMORY_RETRY_S, count_attempt=False) from error

    def on_early_end(self, reason: BaseException) -> None:
        """Call this instead of raising one of `EARLY_ENDS`."""
        attempt = self._attempt
        if isinstance(reason, AlreadyDone):
            in_job_context(attempt.message, lambda: _log.info("%s needs no work: %s", attempt, reason.detail))
        else:
            attempt.ending = "backoff" if self.steps_in_backoff else "unfinished"
        free_locals(reason)

    def raise_if_misfit(self) -> None:
        """Call this after the hooks, which must see a postponement as a normal return."""
        if self.misfit is not None and not self._attempt.message.is_settled:
            raise MisfitRetry(self.misfit, self._misfit_delay_s, self._code_wait)


def journal_request(attempt: Attempt) -> StepsRequest:
    """Without `scoped`, a node would take this worker for one that does not know scoped names."""
    return StepsRequest(scoped=True, **delivery_of(attempt.message))


def is_stored_in_saga(attempt: Attempt) -> Flow[bool]:
    """For a run that may not have read its journal. If Redis cannot say, the job is assumed to be in a saga."""
    try:
        reply = yield call(journal_request(attempt))
    except SimpulError as error:
        return error.retry != "no"  # otherwise the delivery is lost
    journal = msgspec.json.decode(reply.body, type=RunJournal)
    return bool(journal.in_saga or journal.cleanups or journal.postpone_ms)


def is_closed_topic(error: BaseException | None, attempt: Attempt) -> bool:
    """Whether waiting helps. It may not if the job's own topic is full, because the job takes up room there."""
    if isinstance(error, BaseExceptionGroup):
        return all(is_closed_topic(member, attempt) for member in error.exceptions)
    if isinstance(error, TopicFull):
        return error.topic != attempt.message.topic
    return isinstance(error, TopicPaused)


def is_lack_of_memory(error: BaseException) -> bool:
    if isinstance(error, BaseExceptionGroup):
        return all(map(is_lack_of_memory, error.exceptions))
    return isinstance(error, (StoreNearlyFull, StoreOutOfMemory))
