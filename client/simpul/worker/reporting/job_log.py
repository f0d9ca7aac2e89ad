"""Logs the start and the end of each attempt at DEBUG level, without its arguments or its result."""

import logging
from contextlib import ExitStack

from simpul.common.clock import steady_s
from simpul.error import JobCancelled
from simpul.queue.message import Attempt, in_job_context

job_log = logging.getLogger("simpul.jobs")
_ENDINGS = {
    "done": "finished",
    "failed": "failed",
    "misfit": "failed",
    "backoff": "suspended",
    "unfinished": "suspended",
}


def logging_attempt(attempt: Attempt) -> ExitStack:
    """A context manager around an attempt. `@contextmanager` would fail on an error that is a frozen dataclass."""
    number, began_at = attempt.message.attempt, steady_s()

    def log_end(kind: type[BaseException] | None, *_error: object) -> None:
        if kind is None:
            ending = _ENDINGS[attempt.ending]
        else:
            ending = "cancelled" if isinstance(attempt.interruption, JobCancelled) else "failed"
        values = attempt, number, ending, steady_s() - began_at
        in_job_context(attempt.message, lambda: job_log.debug("%s: attempt %d %s after %.3f s", *values))

    job_log.debug("%s: attempt %d started", attempt, number)
    stack = ExitStack()
    stack.push(log_end)
    return stack
