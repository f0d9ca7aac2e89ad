"""Logs the start and the end of each attempt at DEBUG level, without its arguments or its result."""

import logging
from collections.abc import Iterator
from contextlib import contextmanager

from simpul.common.clock import steady_s
from simpul.error import JobCancelled
from simpul.queue.message import Attempt, in_job_context

job_log = logging.getLogger("simpul.jobs")
_ENDINGS = {"done": "finished", "failed": "failed", "unfinished": "suspended"}


@contextmanager
def logging_attempt(attempt: Attempt) -> Iterator[None]:
    job_log.debug("%s: attempt %d started", attempt, attempt.message.attempt)
    began_at = steady_s()
    try:
        yield
    except BaseException:
        _log_end(attempt, "cancelled" if isinstance(attempt.interruption, JobCancelled) else "failed", began_at)
        raise
    _log_end(attempt, _ENDINGS[attempt.ending], began_at)


def _log_end(attempt: Attempt, ending: str, began_at: float) -> None:
    values = attempt, attempt.message.attempt, ending, steady_s() - began_at
    in_job_context(attempt.message, lambda: job_log.debug("%s: attempt %d %s after %.3f s", *values))
