"""What a job's own code can find out about the job."""

from __future__ import annotations

from contextvars import ContextVar
from typing import Any, NamedTuple

from simpul.api_types import PROGRESS_BYTES_MAX
from simpul.common.payload import encode
from simpul.error import JobCancelled
from simpul.queue.message import Attempt, Delivered, cancelled, task_name_of


class BatchEnd(NamedTuple):
    """How the jobs of a batch have ended."""

    id: str
    total: int
    failed: int
    """How many became dead letters, or were cancelled or removed."""


class RunningJob:
    """The job that this code runs for. Made by `current_job`. None of its methods waits, so none is awaited."""

    def __init__(self, attempt: Attempt) -> None:
        self._attempt, message = attempt, attempt.message
        self.message = message
        """The message of the job."""
        self.id = message.id
        self.topic = message.topic
        self.attempt = message.attempt
        """1 for the first attempt."""
        self.key = message.key
        self.headers = message.headers
        self.worker = attempt.worker_name
        """The name under which the worker is listed."""

    @property
    def task(self) -> str | None:
        """The name of the task. None for a message that calls none."""
        return task_name_of(self.message)

    @property
    def batch(self) -> BatchEnd | None:
        """For the `then` job of a batch: how its jobs have ended. None for any other job."""
        if "batch-total" not in self.headers:
            return None
        return BatchEnd(self.headers["batch"], int(self.headers["batch-total"]), int(self.headers["batch-failed"]))

    @property
    def is_cancelled(self) -> bool:
        """Whether somebody has cancelled the job. The worker is notified within a second."""
        return isinstance(self._attempt.poll_interruption(), JobCancelled)

    def check(self) -> None:
        """Raises JobCancelled once the job is cancelled, and TimeLimitExceeded once its time limit has passed."""
        if (interruption := self._attempt.poll_interruption()) is not None:
            raise interruption.with_traceback(None)

    def progress(self, value: Any) -> None:
        """Report how far the work is, as a value that JSON can represent. `Job.status` and the console show it.

        The worker sends the latest value in the background, so you may call this often. Raises what `check` raises.
        """
        self.check()
        raw = encode(value)
        if len(raw) > PROGRESS_BYTES_MAX:
            raise ValueError(f"progress: {len(raw)} bytes of JSON are more than {PROGRESS_BYTES_MAX}")
        self._attempt.report_progress(raw)


_current: ContextVar[RunningJob] = ContextVar("simpul_job")


def current_job() -> RunningJob:
    """The job, or the message of `topic.worker`, that this code runs for. Raises LookupError outside of any."""
    try:
        return _current.get()
    except LookupError:
        raise LookupError(
            "There is no current job: no worker has called this function. Use enqueue(), and in tests simpul.drain()."
        ) from None


def make_current(attempt: Attempt) -> RunningJob:
    """Sets the current job, in a context that ends with the attempt."""
    job = RunningJob(attempt)
    _current.set(job)
    return job


def cancel(message: Delivered) -> JobCancelled:
    """The error for a message that is found to be cancelled. If it is the current job, the worker is notified."""
    job = _current.get(None)
    return job._attempt.cancel() if job is not None and job.message is message else cancelled(message)
