"""Classifies and logs what keeps the rows of an outbox from reaching the cluster."""

from __future__ import annotations

import logging
import sys
from collections.abc import Sequence
from http import HTTPStatus

from simpul.error import NoAnswer, SimpulError
from simpul.outbox.rows import Row

_log = logging.getLogger("simpul")


def log_bad_row(row: Row) -> None:
    _log.error("%s could not be published, and stays in the outbox", row.label(), exc_info=sys.exception())


def warn_unpublished(rows: Sequence[Row], problem: str) -> None:
    others = f", with {len(rows) - 1} more," if len(rows) > 1 else ""
    _log.warning("%s%s stays in the outbox for a worker to publish: %s", rows[0].label(), others, problem)


def described(error: BaseException) -> str:
    """An error in one line. Those of database drivers have several."""
    return " ".join(f"{type(error).__name__}: {error}".split())


def is_outage(error: Exception) -> bool:
    """Whether the cluster is unavailable, as opposed to refusing one request."""
    return isinstance(error, NoAnswer) or (isinstance(error, SimpulError) and error.status >= 500)


def affects_all_rows(error: Exception) -> bool:
    """Such rows stay due, for a later sweep or for a relay with another API key."""
    return isinstance(error, SimpulError) and (
        is_outage(error) or error.retry != "no" or error.status in (HTTPStatus.UNAUTHORIZED, HTTPStatus.FORBIDDEN)
    )
