"""Decides what happens to a job that does not fit this worker's code: its task is unknown, its arguments or an entry of
an earlier run have another form, or Simpul refuses one of its calls.

A cleanup cannot be taken back. So a job whose failure would undo work waits for a worker whose code fits. A job that
newer code may have enqueued waits, too, but only until that deploy must be over.
"""

from __future__ import annotations

import sys

from simpul.api_types import RunJournal
from simpul.error import IdTaken, SimpulError
from simpul.queue.failure import UnknownArgument, UnknownTask
from simpul.steps.lifecycle.activities import Activity
from simpul.steps.lifecycle.refusals import postpones_any_job, reason_of, refusal_in
from simpul.steps.lifecycle.run import Run
from simpul.steps.storage.control_entries import InvalidResultEntry
from simpul.transport.call import Flow

_DEPLOY_S = 3600
"""This long after a job was enqueued, all workers have the code that enqueued it. A misfit then counts as a mistake."""
_DELAY_S_MIN, _DELAY_S_MAX = 1.0, 60.0


class Misfits:
    """The methods for errors raise Misfit. If they return, the error is a failure of the job like any other."""

    def __init__(self, run: Run) -> None:
        self._run = run
        self._earlier_steps: set[str] = set()
        self._would_be_undone = False
        self._age_s = 0.0
        """The time since the job was enqueued, by the clock of Redis."""

    def on_loaded(self, stored: RunJournal) -> None:
        self._earlier_steps = {step.name for step in stored.steps}
        holds_cleanup = any(not cleanup.released for cleanup in stored.cleanups or ())
        self._would_be_undone = holds_cleanup or bool(stored.in_saga and stored.steps)
        if stored.now_ms:
            self._age_s = stored.now_ms / 1000 - self._run.attempt.message.published_at

    def on_cleanup(self) -> None:
        self._would_be_undone = True

    # -- refusals. `Run` sees those that leave the function.

    def is_postponed_by(self, error: BaseException | None) -> bool:
        """Call this once the journal is loaded."""
        refusal = refusal_in(error)
        is_in_saga = self._would_be_undone or self._run.attempt.is_in_saga
        return refusal is not None and (is_in_saga or postpones_any_job(refusal))

    def on_refusal(self, step: Activity, error: BaseException | None) -> None:
        """Takes any error of a step, before a handler around the step can take it for a failure of its work."""
        if (refusal := refusal_in(error)) is not None and self.is_postponed_by(refusal):
            raise self._run.postpone_misfit(reason_of(refusal), step.parents)

    def on_call(self, call: Activity) -> None:
        """A handler of all errors must not undo work for a refusal. But programs are meant to handle IdTaken."""
        if (handled := sys.exception()) is not None and not isinstance(refusal_in(handled), IdTaken):
            self.on_refusal(call, handled)

    # -- entries of earlier runs

    def on_entry_error(self, step: Activity, error: Exception) -> None:
        if step.name in self._earlier_steps and self._would_be_undone:
            raise self._run.postpone_misfit(reason_of(error), step.parents)

    def on_replay_error(self, step: Activity, error: Exception) -> None:
        self.on_refusal(step, error)
        if InvalidResultEntry(step.name).name not in self._earlier_steps:
            self.on_entry_error(step, error)

    # -- the task and its arguments

    def on_call_error(self, error: Exception, load_journal: Flow[None]) -> Flow[None]:
        try:
            yield from load_journal
        except SimpulError as refusal:
            if refusal.retry == "no":
                return
            self._would_be_undone = True  # in an outage, assume that it holds cleanups
        if self._would_be_undone:
            raise self._run.postpone_misfit(reason_of(error), ())
        if refusal_in(error) is None and self._may_be_from_newer_code(error) and self._age_s < _DEPLOY_S:
            delay_s = min(max(self._age_s / 2, _DELAY_S_MIN), _DELAY_S_MAX)
            until = self._run.attempt.message.published_at + _DEPLOY_S
            self._run.delivery.await_deploy(reason_of(error), delay_s, until)
            raise self._run.unwind(())

    def _may_be_from_newer_code(self, error: Exception) -> bool:
        """An invalid value is more often bad input, which must not block its key. But a dead child fails its parent."""
        attempt = self._run.attempt
        headers = attempt.message.headers
        is_child = "parent-id" in headers and "dead-topic" not in headers
        is_unknown = isinstance(error, (UnknownTask, UnknownArgument))
        return not attempt.is_drained and (is_unknown or is_child or attempt.cleanup_of is not None)
