"""Decides what happens to a job that raises an error after it has got a stored failure, which every retry replays."""

from __future__ import annotations

from collections.abc import Iterator
from dataclasses import dataclass

from simpul.error import AlreadyDone
from simpul.queue.failure import Reject, Retry, described, stored_failure_in
from simpul.steps.lifecycle.activities import Activity
from simpul.steps.lifecycle.run import Run
from simpul.steps.storage.journal import Journal
from simpul.tasks.failed_step import record_advice

_STALLED_S = 24 * 3600
"""A job that has only postponed itself for this long after a stored failure may be doing so because of that failure."""
_NAMES_MAX = 3
"""The reason of a dead letter has only 512 bytes."""


@dataclass(frozen=True)
class FailedCall:
    step: Activity
    error: BaseException


@dataclass(frozen=True)
class StoredError(FailedCall):
    entry_name: str
    next: str
    """The call to which the job went on."""

    @property
    def reason(self) -> str:
        return (
            f"step {self.step.name} is not retried, because the job went on to {self.next} after its error. Rerun from "
            f'"{self.entry_name}" if that has undone nothing; a rerun repeats all later steps. To retry before a '
            f"handler runs, use retrying(). {described(self.error)}"
        )


class StoredErrors:
    """The errors that this run has stored or replayed."""

    def __init__(self, run: Run, journal: Journal) -> None:
        self._run = run
        self._journal = journal
        self._errors: list[StoredError] = []

    def add(self, stored: StoredError) -> None:
        self._errors.append(stored)

    def on_end(self, error: BaseException | None, unstored: list[FailedCall]) -> None:
        """Also frees the errors, which refer to the job's frames."""
        if self._errors and isinstance(error, Exception) and not isinstance(error, AlreadyDone):
            self._on_job_error(error, unstored)
        self._errors.clear()

    def _on_job_error(self, error: Exception, unstored: list[FailedCall]) -> None:
        delivery = self._run.delivery
        source = None if isinstance(error, Reject) else self._source_of(error)
        if source is not None and not any(map(self._may_succeed_in_retry, unstored)):
            delivery.rejection = delivery.rejection or source.reason
            if len(self._final_entries()) > 1:
                self._advise()
        elif isinstance(error, Retry) and not error.count_attempt:
            if self._may_repeat_for_ever(unstored):
                delivery.on_endless_retry(self._errors[-1].reason)
        elif stored_failure_in(error) is None:
            self._advise()  # nothing shows whether the error is due to a stored failure, so the job keeps its retries

    def _advise(self) -> None:
        names = self._final_entries()
        if not names:
            return
        listed = ", ".join(f'"{name}"' for name in names[:_NAMES_MAX])
        more = f" and {len(names) - _NAMES_MAX} more" if len(names) > _NAMES_MAX else ""
        advice = (
            f"Every attempt replays the caught failures {listed}{more}. To retry such steps, use retrying() or "
            "children(). A rerun from a failure repeats all later steps."
        )
        record_advice(self._run.attempt, advice)

    def _final_entries(self) -> list[str]:
        """Without cancelled steps, and those that have succeeded in a later call."""
        failures = self._journal.failures
        return [
            stored.entry_name
            for stored in self._errors
            if isinstance(stored.error, Exception)
            and not (stored.entry_name in failures and failures[stored.entry_name].is_cancellation)
            and stored.step.name not in self._journal.positions
        ]

    def _source_of(self, error: BaseException) -> StoredError | None:
        sources = set(map(id, _sources_of(error)))
        return next((stored for stored in self._errors if id(stored.error) in sources), None)

    def _may_succeed_in_retry(self, call: FailedCall) -> bool:
        if not isinstance(call.error, Exception) or call.step.parents:
            return False
        return self._source_of(call.error) is None or self._is_retry_of_own_work(call)

    def _is_retry_of_own_work(self, call: FailedCall) -> bool:
        """A step in a handler, such as a fallback, asks for a retry. It has not merely passed on a stored error."""
        is_retry = isinstance(call.error, Retry) and not call.step.has_nested
        return is_retry and not any(call.error is stored.error for stored in self._errors)

    def _may_repeat_for_ever(self, unstored: list[FailedCall]) -> bool:
        """Nothing shows whether an uncounted Retry outside of the handler is due to the stored failure, or a quota."""
        return not any(map(self._is_retry_of_own_work, unstored)) and self._journal.unchanged_s > _STALLED_S


def _sources_of(error: BaseException) -> Iterator[BaseException]:
    """An error and those for which it stands. One that merely happened in a handler is a failure of its own."""
    pending, seen = list[BaseException | None]([error]), set[int]()
    while pending:
        if (source := pending.pop()) is not None and id(source) not in seen:
            seen.add(id(source))
            yield source
            pending += [source.__cause__, source.__context__ if isinstance(source, Retry) else None]
            pending += source.exceptions if isinstance(source, BaseExceptionGroup) else ()
