"""A message as published, and as read."""

import msgspec
from msgspec import UNSET, UnsetType

from simpul_server.api.names import Name
from simpul_server.queue.fields import (
    Coalesce,
    DelayMs,
    DeliverAtMs,
    Headers,
    KeepFinishedMs,
    MaxDelayMs,
    Priority,
    TtlMs,
)


class OutgoingMessage(msgspec.Struct, forbid_unknown_fields=True):
    """One message of a batch."""

    data: msgspec.Raw
    """The message: any JSON, kept byte for byte."""
    id: Name | None = None
    """Id of the message. Without it, the message gets one. If the id is already in the topic, or was published within
    its `dedup_ms`, the message is not stored again."""
    delay_ms: DelayMs | None = 0
    priority: Priority | None = 0
    ttl_ms: TtlMs | None = None
    key: Name | None = None
    """Ordering key. Messages with the same key are delivered one at a time, in order."""
    headers: Headers | None = None
    """Headers for the consumer: strings by name, next to the payload."""
    keep_finished_ms: KeepFinishedMs | UnsetType | None = UNSET
    deliver_at_ms: DeliverAtMs | UnsetType | None = UNSET
    coalesce: Coalesce | UnsetType | None = UNSET
    max_delay_ms: MaxDelayMs | UnsetType | None = UNSET
    notes: msgspec.Raw | UnsetType = UNSET


class Message(msgspec.Struct, omit_defaults=True):
    """A published message. Fields that were not given are left out."""

    ts: float
    """Time of the publication, in seconds since 1970 by the clock of Redis."""
    data: msgspec.Raw
    """The payload, byte for byte."""
    priority: int = 0
    """From 0 to 9; 9 is delivered first."""
    key: str | None = None
    """Ordering key."""
    headers: msgspec.Raw | None = None
    """Headers: strings by name, next to the payload."""
    notes: msgspec.Raw | UnsetType = UNSET
