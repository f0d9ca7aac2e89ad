"""Read several values."""

import asyncio
from itertools import starmap
from typing import Annotated, Literal

import msgspec
from msgspec import UNSET, Meta, UnsetType

from simpul_server.api.memory_classes import STORES_NOTHING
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
_MISSING = CacheEntry(_NULL, False)


@operation(
    READ,
    name="getValues",
    memory=STORES_NOTHING,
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
    keys = [
        (partition := caches.keys.partition_of(name), partition.cache + name)
        for name in encode_names("keys", request.keys)
    ]
    is_plain_strong = request.consistency == "strong" and request.max_age_ms is UNSET
    if is_plain_strong and any(partition is not keys[0][0] for partition, _ in keys):
        entries = await caches.cross_partition_reader.read(keys)
        if entries is not None:
            return [_to_cache_entry(caches, request, entry, "redis") for entry in entries]
    return await _read_by_partition(caches, request, keys)


async def _read_by_partition(
    caches: CacheContext, request: GetManyRequest, keys: list[tuple[Partition, bytes]]
) -> list[CacheEntry]:
    found = [_MISSING] * len(keys)
    to_read: dict[Partition, list[int]] = {}
    is_strong = request.consistency == "strong"
    for position, (partition, key) in enumerate(keys):
        entry = None if is_strong else caches.near.get(key, partition.number, None, request.max_age_ms)
        if entry is not None:
            found[position] = _to_cache_entry(caches, request, entry, "local")
        else:
            to_read.setdefault(partition, []).append(position)

    async def read(partition: Partition, positions: list[int]) -> None:
        entries = await caches.reader.read(partition, [keys[at][1] for at in positions], is_strong=is_strong)
        for position, entry in zip(positions, entries, strict=True):
            found[position] = _to_cache_entry(caches, request, entry, "redis")

    if len(to_read) == 1:  # a single call needs no task
        await read(*to_read.popitem())
    elif to_read:
        await asyncio.gather(*starmap(read, to_read.items()))
    return found


def _to_cache_entry(
    caches: CacheContext, request: GetManyRequest, entry: Entry | None, source: ValueSource
) -> CacheEntry:
    if entry is None:
        return _MISSING
    if not entry.value:
        return CacheEntry(_NULL, False, UNSET, UNSET, True)
    fresh_ms = UNSET if request.max_age_ms is UNSET else caches.near.fresh_ms(entry, is_copy=source == "local")
    return CacheEntry(msgspec.Raw(entry.value), True, entry.version, source, UNSET, fresh_ms)
