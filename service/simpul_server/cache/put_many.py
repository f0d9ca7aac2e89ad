"""Store several values."""

from collections.abc import Awaitable
from typing import Annotated, Any, ClassVar, NamedTuple

import msgspec
from msgspec import UNSET, Meta, UnsetType

from simpul_server.api.memory_classes import CACHE, NEW_WORK
from simpul_server.api.names import Name, RequestId, encode_name, identity_of
from simpul_server.api.operation import Example, operation
from simpul_server.api.payload import check_payload
from simpul_server.api.response_guarantees import STORED
from simpul_server.api.scope import Need, NeedOfEach
from simpul_server.cache.context import CacheContext
from simpul_server.cache.evictable_writes import Skipped, stored_size, write_or_skip
from simpul_server.cache.fields import FOR_EVER_MS, Lifetime, Version
from simpul_server.cache.notes import checked_notes
from simpul_server.error_registry import FieldInvalid, PayloadTooLarge, RequestIdReused, StoreNearlyFull
from simpul_server.keys import Partition
from simpul_server.limits import MPUT_MAX
from simpul_server.runtime.time_slices import TimeSlice
from simpul_server.store.connection.congestion import CallPriority
from simpul_server.store.scripts.multi_call_requests import all_at_once
from simpul_server.store.scripts.script_call import Script
from simpul_server.store.scripts.script_reply import Reply

PUT_MANY = Script("cache.put_many", needs_memory=True, priority=CallPriority.BULK)
PUT_MANY_WITH_NOTES = Script("cache.put_many_with_notes", needs_memory=True, priority=CallPriority.BULK)


class PutItem(msgspec.Struct, forbid_unknown_fields=True):
    """One of several values."""

    NEEDS: ClassVar = (Need("cache:write", "key"),)

    key: Name
    value: msgspec.Raw
    ttl_ms: Lifetime | None = None
    if_version: Version | None = None
    notes: msgspec.Raw | UnsetType = UNSET
    """Notes of `value`, as `notes` in /cache/put."""


class PutManyRequest(msgspec.Struct, forbid_unknown_fields=True):
    """Several values. Each is stored or refused on its own."""

    items: Annotated[list[PutItem], Meta(max_length=MPUT_MAX)]
    """The values, each with a different key."""
    request_id: RequestId | None = None
    evictable: bool | UnsetType = UNSET
    """The values can be computed again: they may be evicted, or not stored at all, when memory is short. Each needs a
    `ttl_ms`."""


class PutResult(msgspec.Struct):
    """Result for one of the values."""

    ok: bool
    """Whether the value is stored or skipped."""
    version: int
    """Version of the value. If it was not stored, the version that the key has instead; 0 if the key does not exist."""
    skipped: Skipped | UnsetType = UNSET


class PutManyDone(msgspec.Struct):
    """Result for each value."""

    ok: bool
    """Whether all values are stored or skipped."""
    results: list[PutResult]
    """One result for each value, in the order of the request."""


class _Item(NamedTuple):
    position: int
    """Position in the request."""
    entry_key: bytes
    value: bytes
    ttl_ms: int
    if_version: int | bytes
    notes: bytes


_VERSION = 68_719_476_737


@operation(
    STORED,
    name="putValues",
    memory=NEW_WORK.unless("`evictable`", CACHE, lambda request: request.evictable is True),
    needs=(NeedOfEach("items"),),
    path="/cache/mput",
    errors=(PayloadTooLarge, StoreNearlyFull),
    refusal={"ok": False},
    payload_field="items",
    examples=(
        Example(
            {"items": [{"key": "k1", "value": 1}, {"key": "k2", "value": 2}]},
            PutManyDone(ok=True, results=[PutResult(True, _VERSION), PutResult(True, _VERSION + 1)]),
        ),
    ),
)
async def put_many(caches: CacheContext, request: PutManyRequest) -> PutManyDone:
    """Store several values. Each is stored or refused on its own.

    The values of one partition are stored together, but each partition on its own. Raises OutcomeUnknown if
    only some partitions refused.
    """
    by_partition = await _checked(caches, request)
    is_evictable = request.evictable is True
    # All partitions get the same script, so that nothing is stored if the active scripts lack it.
    has_notes = any(item.notes is not UNSET for item in request.items)
    put_script = PUT_MANY_WITH_NOTES if has_notes else PUT_MANY
    # The fingerprints in stored outcomes ignore `evictable`.
    identity = identity_of("cache.mput", msgspec.structs.replace(request, evictable=UNSET), request.request_id)

    async def store(partition: Partition, items: list[_Item]) -> Reply:
        def call(script: Script, *, sends_values: bool = True, **flags: int) -> Awaitable[Reply]:
            keys = [item.entry_key for item in items]
            sent = items if sends_values else [item._replace(value=b"", notes=b"") for item in items]
            arguments = _arguments(sent, has_notes=has_notes)
            return caches.scripts.call(script, partition, identity, keys=keys, items=arguments, **flags)

        if is_evictable:
            size_bytes = sum(stored_size(item.entry_key, item.value) + len(item.notes) for item in items)
            reply = await write_or_skip(caches, put_script, partition, size_bytes, call)
        else:
            reply = await call(put_script)
        if not reply.is_ok:
            raise RequestIdReused(request_id=request.request_id)
        return reply

    replies = await all_at_once(store(partition, items) for partition, items in by_partition.items())
    wrote = caches.wrote_evictable if is_evictable else caches.wrote
    results: list[Any] = [None] * len(request.items)
    for (partition, items), reply in zip(by_partition.items(), replies, strict=True):
        for item, result in zip(items, reply.results, strict=True):
            if result.is_stored:
                wrote(partition, item.entry_key, result.version)
            is_skipped = result.is_stored and not result.version
            results[item.position] = PutResult(bool(result.is_stored), result.version, True if is_skipped else UNSET)
    return PutManyDone(all(result.ok for result in results), results)


def _arguments(items: list[_Item], *, has_notes: bool) -> list[int | bytes]:
    """The repeated arguments of the script."""
    if has_notes:
        return [part for item in items for part in (item.value, item.ttl_ms, item.if_version, item.notes)]
    return [part for item in items for part in (item.value, item.ttl_ms, item.if_version)]


async def _checked(caches: CacheContext, request: PutManyRequest) -> dict[Partition, list[_Item]]:
    by_partition: dict[Partition, list[_Item]] = {}
    seen: set[bytes] = set()
    turn = TimeSlice()
    for position, item in enumerate(request.items):
        key = encode_name(f"items[{position}].key", item.key)
        if key in seen:
            raise FieldInvalid(field=f"items[{position}].key", reason="is a duplicate")
        seen.add(key)
        value = check_payload(f"items[{position}].value", item.value)
        notes = b"" if item.notes is UNSET else checked_notes(f"items[{position}].", item.notes, value)
        if request.evictable is True and item.ttl_ms is None:
            raise FieldInvalid(
                field="evictable", reason=f"needs a ttl_ms for each value, and items[{position}] has none"
            )
        partition = caches.keys.partition_of(key)
        arguments = (value, item.ttl_ms or FOR_EVER_MS, b"" if item.if_version is None else item.if_version, notes)
        by_partition.setdefault(partition, []).append(_Item(position, partition.cache + key, *arguments))
        if turn.is_over:
            await turn.yield_to_loop()
    return by_partition
