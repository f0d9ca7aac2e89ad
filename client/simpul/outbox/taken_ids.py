"""What becomes of a row whose id belongs to another job. Its caller has committed, so nobody can get `IdTaken`.

The job of another task gets a new id. A job of the same task is a duplicate, whatever its arguments.
"""

from __future__ import annotations

import hashlib
import logging

from simpul.outbox.rows import NAME_BYTES_MAX, Row, StoredJob
from simpul.tasks.taken_ids import PUBLISHED_BY, is_same_publisher

_DIGEST_DIGITS = 32
_log = logging.getLogger("simpul")


def id_with_task(task: str, job_id: str) -> str:
    """Every relay must choose the same id, so that the job runs once. `taken-ids.ts` computes the same value."""
    encoded = f"{task}:{job_id}".encode()
    if len(encoded) <= NAME_BYTES_MAX:
        return encoded.decode()
    start = encoded[: NAME_BYTES_MAX - _DIGEST_DIGITS].decode(errors="ignore")
    return start + hashlib.sha256(encoded).hexdigest()[:_DIGEST_DIGITS]


def log_new_id(row: Row, new_id: str) -> None:
    _log.warning("%s is published as %r, because its id belongs to another task or a message", row.label(), new_id)


def log_other_arguments(row: Row, job: StoredJob, published_by: str | None) -> None:
    """`published_by` is that of the existing job. A retry that repeats its own call is no error."""
    if not is_same_publisher(published_by, job.headers.get(PUBLISHED_BY)):
        _log.error(
            "%s is dropped from the outbox, because a job of %s with other arguments has its id. Give each call its "
            "own id.",
            row.label(),
            job.task,
        )
