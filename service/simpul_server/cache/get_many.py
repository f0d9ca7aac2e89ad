"""Read several values."""

import asyncio
from typing import Annotated, Literal

import msgspec
from msgspec import UNSET, Meta, UnsetType

from simpul_server.api.names import Name, encode_names
from simpul_server.api.operation import Example, operation
from simpul_server.api.response_guarantees import READ
from simpul_server.api.scope import Need
from simpul_server.cache.context import CacheContext
from simpul_server.cache.fields import Consistency, MaxAge
from simpul_server.cache.near.near_cache import Entry
from simpul_server.cache.value import ValueSource
from simpul_server.error_registry import FieldInvalid
from simpul_server.keys import Partition
from simpul_server.limits import MGET_BYTES_MAX, MGET_MAX


class GetManyRequest(msgspec.Struct, forbid_unknown_fields=True):
    """Which values to read, and how fresh."""

    keys: Annotated[list[Name], Meta(max_length=MGET_MAX)]
    """Keys of the values. The values may have 32 MiB together."""
    consistency: Consistency = "local"
    max_age_ms: MaxAge | UnsetType = UNSET


class CacheEntry(msgspec.Struct):
    """One of the values."""

    value: msgspec.Raw
    """The value, byte for byte as it was stored; null if there is none."""
    found: bool
    version: int | UnsetType = UNSET
    source: ValueSource | UnsetType = UNSET
    absent: Literal[True] | UnsetType = UNSET
    fresh_ms: int | UnsetType = UNSET


class GetManyDone(msgspec.Struct):
    """The values that were read."""

    entries: list[CacheEntry]
    """One entry for each key, in the order of `keys`."""


_NULL = msgspec.Raw(b"null")


@operation(
    READ,
    name="getValues",
    needs=(Need("cache:read", "keys"),),
    path="/cache/mget",
    examples=(
        Example(
            {"keys": ["k1", "k2"]},
            GetManyDone([CacheEntry(msgspec.Raw(b"1"), True, 68_719_476_737, "redis"), CacheEntry(_NULL, False)]),
        ),
    ),
)
async def get_many(caches: CacheContext, request: GetManyRequest) -> GetManyDone:
    """Read several values.

    All values of one partition are read at the same moment.
    """
    entries = await read_entries(caches, request)
    if (size_bytes := sum(len(entry.value) for entry in entries if entry.found)) > MGET_BYTES_MAX:
        reason = f"the values have {size_bytes} bytes, and a response may have {MGET_BYTES_MAX}; request fewer keys"
        raise FieldInvalid(field="keys", reason=reason)
    return GetManyDone(entries)


async def read_entries(caches: CacheContext, request: GetManyRequest) -> list[CacheEntry]:
    found: list[CacheEntry | None] = [None] * len(request.keys)
    to_read: dict[Partition, list[tuple[int, bytes]]] = {}
    is_local = request.consistency == "local"
    for position, key in enumerate(encode_names("keys", request.keys)):
        partition = caches.keys.partition_of(key)
        entry_key = partition.cache + key
        entry = caches.near.get(entry_key, partition.number, None, request.max_age_ms) if is_local else None
        if entry is not None:
            found[position] = _to_cache_entry(caches, request, entry, "local")
        else:
            to_read.setdefault(partition, []).append((position, entry_key))
    if len(to_read) == 1:  # a single call needs no task
        await _read_into(caches, found, *to_read.popitem(), request)
    elif to_read:
        await asyncio.gather(
            *(_read_into(caches, found, partition, wanted, request) for partition, wanted in to_read.items())
        )
    return [entry or CacheEntry(_NULL, False) for entry in found]


async def _read_into(
    caches: CacheContext,
    found: list[CacheEntry | None],
    partition: Partition,
    wanted: list[tuple[int, bytes]],
    request: GetManyRequest,
) -> None:
    entries = await caches.reader.read(
        partition, [entry_key for _, entry_key in wanted], is_strong=request.consistency == "strong"
    )
    for (position, _), entry in zip(wanted, entries, strict=True):
        if entry is not None:
            found[position] = _to_cache_entry(caches, request, entry, "redis")


def _to_cache_entry(caches: CacheContext, request: GetManyRequest, entry: Entry, source: ValueSource) -> CacheEntry:
    if not entry.value:
        return CacheEntry(_NULL, False, UNSET, UNSET, True)
    fresh_ms = UNSET if request.max_age_ms is UNSET else caches.near.fresh_ms(entry, is_copy=source == "local")
    return CacheEntry(msgspec.Raw(entry.value), True, entry.version, source, UNSET, fresh_ms)
