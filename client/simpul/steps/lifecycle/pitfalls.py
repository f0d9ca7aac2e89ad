"""Reports the mistakes that a run can neither prevent nor undo, and names the step that has raised its error."""

from __future__ import annotations

from simpul.common.exceptions.error_chain import error_chain
from simpul.error import JobCancelled
from simpul.queue.failure import stored_failure_in
from simpul.queue.message import Attempt
from simpul.steps.lifecycle.activities import CHILDREN, Activity
from simpul.tasks.failed_step import record_failed_step


class Pitfalls:
    """Observes the steps of one run."""

    def __init__(self, attempt: Attempt) -> None:
        self._attempt = attempt
        self._errors: dict[str, BaseException] = {}
        """The errors that are not stored, by the names of their steps."""
        self._cancelled_children: str | None = None

    def on_step_cancelled(self, step: Activity) -> None:
        """The job's own code has cancelled its task."""
        if step.kind == CHILDREN:
            self._cancelled_children = step.name

    def warn_of_cancelled_children(self) -> None:
        if self._cancelled_children is not None:
            self._attempt.warn_once(
                "cancelled its call of the children %r, but they keep running until the job ends. To stop them, make "
                "that call in a job of its own, which then returns. To undo their work, use job.on_failure(). To let "
                "them run, do not cancel the call.",
                self._cancelled_children,
            )

    def on_step_start(self, name: str) -> None:
        if name == self._cancelled_children:
            self._cancelled_children = None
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
