"""A message of kombu as the data of a message in a topic."""

from __future__ import annotations

import base64
import time
from datetime import datetime
from typing import Any

import msgspec
from kombu import compression
from kombu.utils import json

Envelope = dict[str, Any]

HANDOVER_S = 10.0
"""How many seconds before its ETA a task goes to a worker. The worker starts it on time, and `inspect` shows it."""
DELAY_S_MAX = 30 * 24 * 3600.0
"""A task that comes too early is delayed again."""
_MESSAGE_BYTES_MAX = 1024 * 1024


def pack(envelope: Envelope) -> msgspec.Raw:
    """The encoder is that of kombu, because it keeps the types of dates and ids in headers.

    A body that is too large is compressed, in the way that every Celery worker understands. The first message of a
    chain contains all later tasks, and these are very much alike.
    """
    data = msgspec.Raw(json.dumps(envelope))
    if len(data) <= _MESSAGE_BYTES_MAX or envelope["headers"].get("compression"):
        return data
    body, properties = envelope["body"], envelope["properties"]
    if properties["body_encoding"] == "base64":
        body = base64.b64decode(body)
    body, method = compression.compress(body, "zlib")
    compressed = {
        "body": base64.b64encode(body).decode(),
        "headers": {**envelope["headers"], "compression": method},
        "properties": {**properties, "body_encoding": "base64"},
    }
    return msgspec.Raw(json.dumps(envelope | compressed))


def unpack(data: msgspec.Raw) -> Envelope:
    """Raises ValueError for data that kombu has not published."""
    envelope = json.loads(bytes(data))
    if not isinstance(envelope, dict) or not isinstance(envelope.get("properties"), dict):
        raise ValueError("this is not a message of Celery")  # noqa: TRY004 - as for data that is no JSON
    return envelope


def is_task(envelope: Envelope) -> bool:
    """Tasks of protocol 1 have no headers, but differ from events and replies by these properties."""
    return "task" in envelope["headers"] or {"correlation_id", "reply_to"} <= envelope["properties"].keys()


def eta(envelope: Envelope) -> datetime | None:
    try:
        return datetime.fromisoformat(envelope["headers"]["eta"])
    except (KeyError, TypeError, ValueError):
        return None  # the worker reports an invalid ETA


def delay_of(envelope: Envelope) -> float:
    """For how many seconds no worker needs the message."""
    due = eta(envelope)
    if due is None or due.tzinfo is None:  # only the worker knows which time zone is meant
        return 0.0
    return min(max(due.timestamp() - time.time() - HANDOVER_S, 0.0), DELAY_S_MAX)
