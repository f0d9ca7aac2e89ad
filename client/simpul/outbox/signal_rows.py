"""The rows of signals. `signal-rows.ts` has the same format.

A signal's row has no `task`, so a relay that knows only jobs leaves it in the table. Its id is not that of its job,
or such a relay would delete it with the job's row. All signals to one job share an id, so one lookup finds them.
"""

from __future__ import annotations

import hashlib
import secrets
from typing import Any

import msgspec

from simpul.api_types import STEP_BYTES_MAX
from simpul.common.payload import encode_whole, to_json
from simpul.outbox.clock import row_clock
from simpul.outbox.lookup import Queue
from simpul.outbox.rows import DEPTH_MAX, SIGNAL_ID_PREFIX, Row, SignalNames, is_too_deep, require_names

ID_DIGITS = 39
NONCE_DIGITS = 16
"""Django finds these rows by ranges of ids. They are decimal, because collations differ in the order of letters."""


class StoredSignal(SignalNames, omit_defaults=True, kw_only=True):
    """The JSON in the row of a signal."""

    subscription: str | None = None
    job_task: str | None = None
    """The task of a job whose row may get a new id, so that the signal can follow it."""
    data: msgspec.Raw | msgspec.UnsetType = msgspec.UNSET
    """It is missing if only the transformer of a TypeScript client could write the data."""
    transformed: msgspec.Raw | msgspec.UnsetType = msgspec.UNSET
    """The data for a job that was enqueued with a transformer. A relay passes it on unread."""


def stored_signal(row: Row) -> StoredSignal:
    """Raises ValueError if the row cannot be read."""
    return msgspec.json.decode(row.job, type=StoredSignal)


def signal_row_id(job_id: str) -> str:
    """The id of the rows of all signals to this job. It leaves out the topic, which an operator may rename."""
    digest = hashlib.sha256(job_id.encode()).digest()
    return f"{SIGNAL_ID_PREFIX}{int.from_bytes(digest[:16]):0{ID_DIGITS}}"


def new_signal_row(queue: Queue, job_id: str, name: str, data: Any, job_task: str | None = None) -> Row:
    """Raises TypeError or ValueError for a signal that the cluster would never accept, while the caller can still roll
    back.
    """
    names = {"topic": queue.name, "job's id": job_id, "name": name}
    if queue.subscription is not None:
        names["subscription"] = queue.subscription
    require_names("signal", names)
    encoded = encode_whole(data)
    if len(encoded) > STEP_BYTES_MAX:
        raise ValueError(
            f"The signal {name!r} has {len(encoded)} bytes as JSON, and the limit is {STEP_BYTES_MAX}. "
            "Store large data elsewhere, and pass its id."
        )
    if is_too_deep(msgspec.json.decode(encoded)):
        raise ValueError(f"The signal {name!r} is nested deeper than {DEPTH_MAX} levels. Flatten its data.")
    signal = StoredSignal(
        name=name, job_id=job_id, subscription=queue.subscription, job_task=job_task, data=msgspec.Raw(encoded)
    )
    nonce = f"{secrets.randbelow(10**NONCE_DIGITS):0{NONCE_DIGITS}}"
    return Row(queue.name, signal_row_id(job_id), to_json(signal).decode(), row_clock().next_time(), nonce)
