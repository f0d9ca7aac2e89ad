"""Groups of operations that are applied atomically."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import dataclass
from typing import Any, Unpack

import msgspec

from simpul.api_types import (
    AckMessage,
    AtomicDone,
    AtomicRequest,
    CheckLock,
    IncrementValue,
    InvalidateKey,
    MessagePublished,
    PublishMessage,
    PutValue,
)
from simpul.common.arguments.argument_names import explains_arguments
from simpul.common.arguments.require_list import require_list
from simpul.common.payload import encode, encode_whole
from simpul.common.payload.zone_notes import zone_notes
from simpul.common.seconds import Seconds, to_ms
from simpul.lock.hold import Hold
from simpul.queue.message import Delivered, Source
from simpul.queue.publish_options import PublishOptions, outgoing, takes_publish_options
from simpul.transport.call import Call, call
from simpul.transport.non_finite import require_finite
from simpul.transport.request_id import new_request_id
from simpul.worker.checks.duplicate_ids import warn_of_own_id
from simpul.worker.hooks import Hooks


@dataclass
class _Named:
    name: str
    subscription: str | None = None


@explains_arguments
class Group:
    """A group of operations. They are sent together when the `with` block ends, or not at all if it ends with an error.

    All names must have the same part in braces, for example {shop}:orders and {shop}:state.
    """

    def __init__(self, hooks: Hooks) -> None:
        self._hooks = hooks
        self._operations: list[CheckLock | AckMessage | PublishMessage | PutValue | IncrementValue | InvalidateKey] = []
        self._acked: list[Delivered] = []
        self._topics: dict[str, Source] = {}
        """The topics to which messages are published."""
        self.results: list[Any] = []
        """The result of each operation in order, once the block has ended. docs/reference/api.md describes its
        fields."""

    def check(self, held: Hold) -> None:
        """Apply the group only if these locks are still held."""
        for name, token in held.tokens.items():
            self._operations.append(CheckLock(resource=name, token=token, owner=held.owner))

    def ack(self, message: Delivered, result: Any = None) -> None:
        """Acknowledge a message, with its `result`. The group is applied only if this delivery is still valid.

        Raises ValueError for a message of a subscription.
        """
        if message.subscription is not None:
            raise ValueError("A group cannot acknowledge messages of a subscription: ack() this one by itself.")
        raw = msgspec.UNSET if result is None else msgspec.Raw(encode(result))
        self._acked.append(message)
        self._operations.append(AckMessage(topic=message.topic, receipt=message.receipt, result=raw))

    @takes_publish_options
    def publish(
        self, topic: str | Source, data: Any, *, id: str | None = None, **options: Unpack[PublishOptions]
    ) -> None:
        """Publish a message to `topic`, or to the topic of this name, with the arguments of `Topic.publish`."""
        source: Source = _Named(topic) if isinstance(topic, str) else topic
        message = outgoing(source.name, data, self._hooks, id=id, **options)
        self._topics[source.name] = source
        self._operations.append(PublishMessage(topic=source.name, **msgspec.structs.asdict(message)))

    def put(
        self,
        key: str,
        value: Any,
        *,
        ttl: Seconds | None = None,
        if_version: int | None = None,
        tags: Sequence[str] = (),
    ) -> None:
        """Store a value, with the arguments of `Simpul.put`. With `if_version`, the group is applied only if the key
        has that version.
        """
        self._operations.append(
            PutValue(
                key=key,
                value=msgspec.Raw(encode_whole(value)),
                notes=zone_notes(value) or msgspec.UNSET,
                ttl_ms=None if ttl is None else to_ms(ttl),
                if_version=if_version,
                tags=require_list("tags", tags) or None,
            )
        )

    def increment(self, key: str, by: int = 1, *, ttl: Seconds | None = None, tags: Sequence[str] = ()) -> None:
        """Add to an integer, with the arguments of `Simpul.increment`. Additions by other programs never conflict with
        this one.
        """
        require_finite("by", by)
        self._operations.append(
            IncrementValue(
                key=key,
                by=by,
                ttl_ms=None if ttl is None else to_ms(ttl),
                tags=require_list("tags", tags) or None,
            )
        )

    def invalidate(self, key: str) -> None:
        """Remove the value of `key`."""
        self._operations.append(InvalidateKey(key=key))

    def _call(self) -> Call | None:
        if not self._operations:
            return None
        return call(AtomicRequest(operations=self._operations, request_id=new_request_id()))

    def _written_keys(self) -> list[str]:
        writes = (PutValue, IncrementValue, InvalidateKey)
        return [operation.key for operation in self._operations if isinstance(operation, writes)]

    def _done(self, body: bytes) -> None:
        self.results = msgspec.json.decode(body, type=AtomicDone).results
        for operation, result in zip(self._operations, self.results, strict=False):
            if isinstance(operation, PublishMessage) and isinstance(result, MessagePublished) and result.duplicate:
                warn_of_own_id(operation.topic, result.id)
