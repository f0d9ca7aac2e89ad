"""One run of a worker's function, wherever it runs: in a thread, a task, a child process or a test."""

from __future__ import annotations

import logging
from collections.abc import Awaitable, Callable
from contextlib import AbstractAsyncContextManager, AsyncExitStack, ExitStack
from contextvars import ContextVar
from typing import Any, NamedTuple

from simpul.api_types import PROGRESS_BYTES_MAX
from simpul.error import AlreadyDone, JobCancelled, TimeLimitExceeded
from simpul.function_checks import finished
from simpul.owner import process_owner
from simpul.payload import encode
from simpul.queue.failure import Failure, Reject, Retry, described, failure_of, why_to_retry
from simpul.queue.message import Delivered
from simpul.transport import tracing

_log = logging.getLogger("simpul")


class BatchEnd(NamedTuple):
    """How the jobs of a batch have ended."""

    id: str
    total: int
    failed: int
    """How many became dead letters, or were cancelled or removed."""


class RunningJob:
    """The job that this code runs for. Made by `current_job`. None of its methods waits, so none is awaited."""

    def __init__(self, message: Delivered) -> None:
        self.message = message
        """The message of the job."""
        self.id = message.id
        self.topic = message.topic
        self.attempt = message.attempt
        """1 for the first attempt."""
        self.key = message.key
        self.headers = message.headers
        self.worker = message._consumer or process_owner()
        """The name under which the worker is listed."""

    @property
    def batch(self) -> BatchEnd | None:
        """For the `then` job of a batch: how its jobs have ended. None for any other job."""
        if "batch-total" not in self.headers:
            return None
        return BatchEnd(self.headers["batch"], int(self.headers["batch-total"]), int(self.headers["batch-failed"]))

    @property
    def is_cancelled(self) -> bool:
        """Whether somebody has cancelled the job. The worker learns of that within a second."""
        return isinstance(self._interruption(), JobCancelled)

    def check(self) -> None:
        """Raises JobCancelled once the job is cancelled, and TimeLimitExceeded once its time is over."""
        if (interruption := self._interruption()) is not None:
            raise interruption.with_traceback(None)

    def progress(self, value: Any) -> None:
        """Tell how far the work is, as a value that JSON can represent. `Job.status` and the console show it.

        The worker sends the latest value in the background, so you may call this often. Raises what `check` raises.
        """
        self.check()
        raw = encode(value)
        if len(raw) > PROGRESS_BYTES_MAX:
            raise ValueError(f"progress: {len(raw)} bytes of JSON are more than {PROGRESS_BYTES_MAX}")
        self._tell_progress(raw)

    def _interruption(self) -> JobCancelled | TimeLimitExceeded | None:
        return self.message._interruption

    def _tell_progress(self, raw: bytes) -> None:
        self.message._progress = raw


_current: ContextVar[RunningJob] = ContextVar("simpul_job")


def current_job() -> RunningJob:
    """The job, or the message of `topic.worker`, that this code runs for. Raises LookupError outside of any."""
    try:
        return _current.get()
    except LookupError:
        raise LookupError(
            "There is no current job: no worker has called this function. Use enqueue(), and in tests simpul.drain()."
        ) from None


def run(function: Callable[[Any], Any], job: RunningJob) -> None:
    """Calls a worker's function. If it raises AlreadyDone, the message counts as handled, because every further attempt
    would raise that, too.
    """
    token = _current.set(job)
    try:
        with tracing.handling(job.message):
            try:
                with ExitStack() as stack:
                    for hook in vars(job.message)["_client"]._hooks.around_job:
                        stack.enter_context(hook(job))
                    finished(function, function(job.message))
            except AlreadyDone as done:
                _log.info("%r needs no work: %s", job.message, done.detail)
    finally:
        _current.reset(token)


async def run_async(function: Callable[[Any], Awaitable[Any]], job: RunningJob) -> None:
    """The same for an async function."""
    token = _current.set(job)
    try:
        with tracing.handling(job.message):
            try:
                async with AsyncExitStack() as stack:
                    for hook in vars(job.message)["_client"]._hooks.around_job:
                        if isinstance(manager := hook(job), AbstractAsyncContextManager):
                            await stack.enter_async_context(manager)
                        else:
                            stack.enter_context(manager)
                    await function(job.message)
            except AlreadyDone as done:
                _log.info("%r needs no work: %s", job.message, done.detail)
    finally:
        _current.reset(token)


def cancel(message: Delivered) -> JobCancelled:
    """Lets the function of a message find out that it is cancelled."""
    message._interruption = JobCancelled(f"{message.id} of {message.topic} is cancelled.", "Stop its work.")
    return message._interruption


def logged_failure(message: Delivered, error: BaseException) -> Failure:
    """Logs what a function has raised. This happens in its own process, where handlers of the log get the error."""
    if isinstance(message._interruption, JobCancelled):
        _log.info("%r is cancelled, and its function has stopped", message)
    elif message.is_settled:
        _log.warning("%r is settled, and its function raised after that", message, exc_info=error)
    elif isinstance(error, Retry):
        pause = "" if error.delay is None else f" after {error.delay} s"
        why = why_to_retry(error)
        _log.info("%r was not handled: Retry%s%s", message, pause, f": {why}" if why else "")
    elif isinstance(error, Reject):
        _log.info("%r was not handled: Reject: %s", message, error.reason)
    else:
        _log.warning("%r was not handled: %s", message, described(error), exc_info=error)
    return failure_of(error)
