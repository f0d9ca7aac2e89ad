"""Finds the step that has raised the error with which a run ends, so that the job's traceback names it."""

from __future__ import annotations

from simpul.common.exceptions.error_chain import error_chain
from simpul.error import JobCancelled
from simpul.queue.failure import stored_failure_in
from simpul.queue.message import Attempt
from simpul.tasks.failed_step import record_failed_step


class StepErrors:
    """Observes the steps of one run."""

    def __init__(self, attempt: Attempt) -> None:
        self._attempt = attempt
        self._errors: dict[str, BaseException] = {}
        """The errors that are not stored, by the names of their steps."""

    def on_step_start(self, name: str) -> None:
        self._errors.pop(name, None)  # the function tries this step again

    def on_step_error(self, name: str, error: BaseException) -> None:
        if isinstance(error, Exception) and stored_failure_in(error) is None:
            self._errors[name] = error

    def on_end(self, error: BaseException | None) -> None:
        """Also frees the errors, which refer to the function's frames."""
        is_cancelled = isinstance(self._attempt.interruption, JobCancelled)
        if self._errors and error is not None and not is_cancelled and (failed_step := self._step_of(error)):
            record_failed_step(self._attempt, failed_step)
        self._errors.clear()

    def _step_of(self, error: BaseException) -> str | None:
        """The step of the outermost error that has one. Of nested steps, the innermost has failed first."""
        errors = self._errors.copy()
        for linked in error_chain(error):
            for name, raised in errors.items():
                if raised is linked:
                    return name
        return None
