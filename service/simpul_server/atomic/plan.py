"""Converts a group of operations into the keys and arguments of one script call. Redis is not called here."""

from collections.abc import Callable
from typing import Any

from msgspec import Raw

from simpul_server.api.names import encode_name
from simpul_server.api.payload import check_payload
from simpul_server.atomic.fields import (
    AckMessage,
    AtomicRequest,
    CheckLock,
    GroupOperation,
    IncrementValue,
    InvalidateKey,
    PublishMessage,
    PutValue,
)
from simpul_server.cache.notes import checked_notes
from simpul_server.error_registry import FieldInvalid, PayloadTooLarge, TagNotShared
from simpul_server.keys import Keys, Partition, hash_part
from simpul_server.limits import ATOMIC_BYTES_MAX
from simpul_server.lock.lock_keys import LockKeys
from simpul_server.queue.delivery import receipt_format
from simpul_server.queue.delivery.ack_results import checked_result
from simpul_server.queue.publishing import outgoing
from simpul_server.queue.topics import Topic

_SHARED_KEYS = 6
"""Number of keys that come before those of the operations."""
_NO_TTL_MS = 0
_KEYS_OF_HOLD = 3
"""Number of keys of a lock that describe its holders. They are the first ones."""
_PAYLOAD_FIELDS = ("data", "value", "notes", "result", "result_notes")

Packed = tuple[str, bytes]
"""An operation as text (lua/atomic/apply.lua), and its payload."""


class Plan:
    """The keys and arguments of a group. Operations are added one by one, in order, because checking a payload takes
    time."""

    def __init__(self, keys: Keys, request: AtomicRequest, ids: list[str], topic_named: Callable[[str], Topic]) -> None:
        """`ids` are the ids of the messages that the group publishes. Raises PayloadTooLarge."""
        self._keys = keys
        self._ids = iter(ids)
        self._topic_named = topic_named
        self._first: tuple[str, bytes] | None = None
        self._targets: dict[tuple[str, ...], int] = {}
        self._places: dict[bytes, str] = {}
        self.keys: list[bytes] = []
        self.args: list[Any] = []
        # Checked before the operations themselves, because checking those takes time.
        size_bytes = sum(map(_payload_bytes, request.operations))
        if size_bytes > ATOMIC_BYTES_MAX:
            raise PayloadTooLarge(field="operations", size_bytes=size_bytes, limit_bytes=ATOMIC_BYTES_MAX)

    def add(self, number: int, operation: GroupOperation) -> None:
        """Add an operation. Raises FieldInvalid, TagNotShared, PayloadTooLarge."""
        self.args += self._packed(number, operation)

    def payload(self, number: int) -> bytes:
        """The payload of an added operation."""
        payload: bytes = self.args[_payload_index(number)]
        return payload

    def replace_payload(self, number: int, payload: bytes) -> None:
        self.args[_payload_index(number)] = payload

    @property
    def partition(self) -> Partition:
        assert self._first is not None  # noqa: S101 - a group has an operation
        return self._keys.partition_of(self._first[1])

    def _packed(self, number: int, operation: GroupOperation) -> Packed:
        at = f"operations[{number}]"
        if isinstance(operation, CheckLock):
            return self._check(at, number, operation)
        if isinstance(operation, AckMessage):
            return self._ack(at, number, operation)
        if isinstance(operation, PublishMessage):
            return self._publish(at, number, operation)
        if isinstance(operation, PutValue):
            return self._put(at, number, operation)
        if isinstance(operation, IncrementValue):
            return f"increment {self._value(at, number, operation, operation.by)}", b""
        return self._invalidate(at, number, operation)

    def _check(self, at: str, number: int, operation: CheckLock) -> Packed:
        self._share_tag(f"{at}.resource", operation.resource)
        self._require_unique(f"{at}.resource", number, "lock", operation.resource)
        owner = operation.owner or ""
        if operation.owner is not None:
            encode_name(f"{at}.owner", owner)
        part = self._part(LockKeys(self._keys, operation.resource).keys[:_KEYS_OF_HOLD])
        return f"check {part} {operation.token} {owner}", b""

    def _ack(self, at: str, number: int, operation: AckMessage) -> Packed:
        part = self._topic_part(at, operation.topic)
        named = receipt_format.parse(f"{at}.receipt", operation.receipt)
        self._require_unique(f"{at}.receipt", number, "message", operation.topic, named.id)
        result = checked_result(f"{at}.result", operation.result, f"{at}.result_notes", operation.result_notes)
        return f"ack {part} {named.delivery} {named.generation} {named.id}", result

    def _publish(self, at: str, number: int, operation: PublishMessage) -> Packed:
        part = self._topic_part(at, operation.topic)
        message_id = next(self._ids)
        if operation.id is not None:
            encode_name(f"{at}.id", operation.id)
        self._require_unique(f"{at}.id", number, "message", operation.topic, message_id)
        options = outgoing.options_of(f"{at}.", operation) or outgoing.PublishOptions()
        sizes = f"{len(options.key.encode())} {len(options.headers.encode())}"
        act = f"publish {part}" if options.keep_ms is None else f"job {part} {options.keep_ms}"
        delay_ms = outgoing.delay_of(f"{at}.", operation)
        text = (
            f"{act} {delay_ms} {options.priority} {options.ttl_ms} {sizes} {options.key}{options.headers}{message_id}"
        )
        return text, outgoing.payload_of(f"{at}.", operation)

    def _put(self, at: str, number: int, operation: PutValue) -> Packed:
        if_version = "" if operation.if_version is None else operation.if_version
        text = self._value(at, number, operation, if_version)
        value = check_payload(f"{at}.value", operation.value)
        if notes := checked_notes(f"{at}.", operation.notes, value):
            return f"noted {text}", b"%d %s%s" % (len(notes), notes, value)
        return f"put {text}", value

    def _value(self, at: str, number: int, operation: PutValue | IncrementValue, given: int | str) -> str:
        """The text of an operation on a value, after its action. `given` is its version or its summand."""
        key = self._cache_key(at, number, operation.key)
        of = self._keys.partition_of(key)
        tags = operation.tags if isinstance(operation.tags, list) else []
        named = (of.tag + encode_name(f"{at}.tags[{place}]", tag) for place, tag in enumerate(tags))
        tag_keys = tuple(dict.fromkeys(named))
        part = self._part((of.cache + key, of.names, *tag_keys))
        return f"{part} {operation.ttl_ms or _NO_TTL_MS} {given} {len(tag_keys)} {operation.key}"

    def _invalidate(self, at: str, number: int, operation: InvalidateKey) -> Packed:
        key = self._cache_key(at, number, operation.key)
        return f"invalidate {self._part((self._keys.partition_of(key).cache + key,))}", b""

    def _cache_key(self, at: str, number: int, name: str) -> bytes:
        key = self._share_tag(f"{at}.key", name)
        self._require_unique(f"{at}.key", number, "key", name)
        return key

    def _topic_part(self, at: str, name: str) -> str:
        self._share_tag(f"{at}.topic", name)
        topic = self._topic_named(name)
        part = self._places.get(topic.ready)
        if part is None:
            part = self._places[topic.ready] = self._part(topic.queue_keys)
        return part

    def _part(self, keys: tuple[bytes, ...]) -> str:
        """Add keys, and return the position of the first of them in KEYS, counted from 1."""
        self.keys += keys
        return str(_SHARED_KEYS + len(self.keys) - len(keys) + 1)

    def _share_tag(self, field: str, name: str) -> bytes:
        encoded = encode_name(field, name)
        if self._first is None:
            self._first = field, encoded
        first_field, first = self._first
        # The same partition is not enough. Two tags may share a partition by chance, and the group would work only by
        # chance.
        tag = hash_part(first)
        if hash_part(encoded) != tag:
            raise TagNotShared(
                field=field,
                name=name,
                other_field=first_field,
                other_name=first.decode(),
                example=f"{{{tag.decode()}}}:{name}",
            )
        return encoded

    def _require_unique(self, field: str, number: int, *target: str) -> None:
        """Check that no earlier operation has the same target. All operations happen at one moment, so none can
        build on another."""
        before = self._targets.setdefault(target, number)
        if before != number:
            raise FieldInvalid(field=field, reason=f"names the same {target[0]} as operations[{before}]")


def _payload_index(number: int) -> int:
    """Each operation has two arguments: its text, and then its payload."""
    return 2 * number + 1


def _payload_bytes(operation: GroupOperation) -> int:
    """The size of an operation's payload and notes."""
    given = (getattr(operation, field, None) for field in _PAYLOAD_FIELDS)
    return sum(len(part) for part in given if isinstance(part, Raw))
