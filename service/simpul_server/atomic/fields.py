"""Requests and responses of groups. The text below a field goes into the API document."""

from typing import Annotated, ClassVar, Literal

import msgspec
from msgspec import UNSET, Meta, UnsetType

from simpul_server.api.names import Name, RequestId
from simpul_server.api.scope import Need
from simpul_server.cache.fields import Lifetime, Summand, Tags, Version
from simpul_server.limits import ATOMIC_OPERATIONS_MAX
from simpul_server.lock.fields import Token
from simpul_server.queue.fields import Receipt
from simpul_server.queue.publishing.message import OutgoingMessage


class CheckLock(msgspec.Struct, tag_field="op", tag="lock.check", forbid_unknown_fields=True):
    """Check that the lock is held with this token."""

    NEEDS: ClassVar = (Need("lock:use", "resource"),)

    resource: Name
    """Name of the lock."""
    token: Token
    """Fencing token of the hold."""
    owner: Name | None = None
    """Owner that holds the lock. Required for a lock that can have several holders."""


class AckMessage(msgspec.Struct, tag_field="op", tag="queue.ack", forbid_unknown_fields=True):
    """Acknowledge a delivery."""

    NEEDS: ClassVar = (Need("queue:consume", "topic"),)

    topic: Name
    """Topic of the message."""
    receipt: Receipt
    """Receipt of the delivery."""
    result: msgspec.Raw | UnsetType = UNSET
    """Result of the job: any JSON. It is dropped if the message is not kept after its end."""
    result_notes: msgspec.Raw | UnsetType = UNSET
    """Notes of `result`, as `notes` in /queue/publish."""


class PublishMessage(OutgoingMessage, tag_field="op", tag="queue.publish", kw_only=True):
    """Publish a message."""

    NEEDS: ClassVar = (Need("queue:publish", "topic"),)

    topic: Name


class PutValue(msgspec.Struct, tag_field="op", tag="cache.put", forbid_unknown_fields=True):
    """Store a value."""

    NEEDS: ClassVar = (Need("cache:write", "key"), Need("cache:write", "tags"))

    key: Name
    """Key of the value."""
    value: msgspec.Raw
    """Any JSON. It is stored byte for byte."""
    ttl_ms: Lifetime | None = None
    """Lifetime in milliseconds. Without it, the value stays until it is removed."""
    if_version: Version | None = None
    """Stores only if the key has this version. 0: only if the key does not exist."""
    tags: Tags | UnsetType | None = UNSET
    """Tags of this value. An invalidation by any of them removes it."""
    notes: msgspec.Raw | UnsetType = UNSET
    """Notes of `value`, as `notes` in /cache/put."""


class IncrementValue(msgspec.Struct, tag_field="op", tag="cache.increment", forbid_unknown_fields=True):
    """Add to an integer."""

    NEEDS: ClassVar = (Need("cache:write", "key"), Need("cache:write", "tags"))

    key: Name
    """Key of the value. A missing value counts as 0."""
    by: Summand = 1
    ttl_ms: Lifetime | None = None
    """Lifetime in milliseconds, if there was no value. An existing value keeps its lifetime."""
    tags: Tags | UnsetType | None = UNSET
    """Tags of this value. They replace its earlier tags."""


class InvalidateKey(msgspec.Struct, tag_field="op", tag="cache.invalidate", forbid_unknown_fields=True):
    """Remove a value from Redis and from every near cache."""

    NEEDS: ClassVar = (Need("cache:write", "key"),)

    key: Name


GroupOperation = CheckLock | AckMessage | PublishMessage | PutValue | IncrementValue | InvalidateKey


class AtomicRequest(msgspec.Struct, forbid_unknown_fields=True):
    """A group of operations. All names in it share the same part in braces."""

    operations: Annotated[list[GroupOperation], Meta(max_length=ATOMIC_OPERATIONS_MAX)]
    """Operations to execute atomically. No two may concern the same lock, message or key."""
    request_id: RequestId | None = None


class LockChecked(msgspec.Struct, tag_field="op", tag="lock.check"):
    """The lock is held."""

    held: Literal[True] = True
    """Always true."""


class MessageAcked(msgspec.Struct, tag_field="op", tag="queue.ack"):
    """The delivery is acknowledged."""

    ack: Literal[True] = True
    """Always true."""


class MessagePublished(msgspec.Struct, tag_field="op", tag="queue.publish", omit_defaults=True):
    """The message is stored."""

    id: str
    """Id of the message."""
    duplicate: bool = False
    """Whether the topic already had a message with this id. If so, the new one was not stored."""


class ValuePut(msgspec.Struct, tag_field="op", tag="cache.put"):
    """The value is stored."""

    version: int
    """Version of the value."""


class ValueIncremented(msgspec.Struct, tag_field="op", tag="cache.increment"):
    """The sum is stored."""

    value: int
    """The sum."""


class KeyInvalidated(msgspec.Struct, tag_field="op", tag="cache.invalidate"):
    """The value is removed."""

    invalidated: int
    """1 if the key existed, otherwise 0."""


GroupResult = LockChecked | MessageAcked | MessagePublished | ValuePut | ValueIncremented | KeyInvalidated


class AtomicDone(msgspec.Struct):
    """All of the operations are done."""

    results: list[GroupResult]
    """One result for each operation, in the order of the request."""
    ok: Literal[True] = True
    """Always true. A refusal has `false`."""
