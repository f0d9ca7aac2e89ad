"""Separates transient errors, which are retried, from those that need a change."""

from collections.abc import Iterator
from contextlib import contextmanager

from simpul import SimpulError

PAUSE_S = 0.5
"""Seconds between two attempts while the cluster is unavailable."""


class Unavailable(ConnectionError):
    """The cluster cannot serve a request now. Celery retries, as after any lost connection."""


def is_transient(error: BaseException) -> bool:
    return isinstance(error, SimpulError) and error.retry != "no"


@contextmanager
def as_lost_connection() -> Iterator[None]:
    """Raises Unavailable instead of a transient error."""
    try:
        yield
    except SimpulError as error:
        if is_transient(error):
            raise Unavailable(str(error)) from error
        raise
