"""Wait until values change."""

import asyncio
from typing import Annotated

import msgspec
from msgspec import UNSET, Meta, UnsetType

from simpul_server.api.caller import PRESENT, Caller
from simpul_server.api.memory_classes import STORES_NOTHING
from simpul_server.api.names import Name, encode_names
from simpul_server.api.operation import Example, operation
from simpul_server.api.response_guarantees import READ
from simpul_server.api.scope import Need
from simpul_server.cache.context import CacheContext
from simpul_server.cache.get_many import GetManyRequest, read_entries
from simpul_server.cache.near.reading import ValuesTooLarge
from simpul_server.error_registry import FieldInvalid, ReadersFull
from simpul_server.limits import FILL_MS_MAX, INTEGER_MAX, MGET_BYTES_MAX, MGET_MAX

_LARGE_VALUES_AT_ONCE = 8


class WaitForValuesRequest(msgspec.Struct, forbid_unknown_fields=True):
    """Which values to wait for."""

    keys: Annotated[list[Name], Meta(min_length=1, max_length=MGET_MAX)]
    """Keys of the values."""
    versions: Annotated[list[Annotated[int, Meta(ge=0, le=INTEGER_MAX)]], Meta(max_length=MGET_MAX)] | None = None
    """For each key the version that the caller knows, or 0 for no value. Without it: 0 for all."""
    wait_ms: Annotated[int, Meta(ge=0, le=FILL_MS_MAX)] = 0
    """Milliseconds to wait for the first change."""


class ChangedValue(msgspec.Struct):
    """A key whose version is not the known one."""

    key: str
    """Name of the value."""
    value: msgspec.Raw
    """The latest value, byte for byte as it was stored; null if there is none."""
    version: int
    """0 if there is no value."""
    notes: msgspec.Raw | UnsetType = UNSET


class ChangedValues(msgspec.Struct):
    """The values that have changed."""

    changed: list[ChangedValue]
    """Empty if the wait timed out or the node stops. Values beyond 32 MiB are left for the next request."""


@operation(
    READ,
    name="waitForValues",
    memory=STORES_NOTHING,
    needs=(Need("cache:read", "keys"),),
    errors=(ReadersFull,),
    examples=(Example({"keys": ["k1", "k2"]}, ChangedValues([ChangedValue("k1", msgspec.Raw(b"1"), 68_719_476_737)])),),
)
async def wait(caches: CacheContext, request: WaitForValuesRequest, caller: Caller = PRESENT) -> ChangedValues:
    """Read the values whose versions are not the known ones, and wait until there is one.

    A write or a removal ends the wait, for any number of readers. A value that expires is noticed by the next request.
    """
    versions = [0] * len(request.keys) if request.versions is None else request.versions
    if len(versions) != len(request.keys):
        raise FieldInvalid(field="versions", reason=f"has {len(versions)} versions for {len(request.keys)} keys")
    known = dict(zip(request.keys, versions, strict=True))
    names = {caches.keys.partition_of(key).cache + key: key.decode() for key in encode_names("keys", request.keys)}
    loop, readers = asyncio.get_running_loop(), caches.filler
    ends_at = loop.time() + request.wait_ms / 1000
    with readers.watches.watch(names) as watch:
        caches.anti_entropy.keep_subscribed()
        changed = await _changed(caches, known)
        while not changed and not readers.is_closing and (left_s := ends_at - loop.time()) > 0:
            if not readers.waiting.has_room():
                raise ReadersFull(limit=readers.waiting.limit)
            with readers.waiting.track():
                written = await caller.wait(watch.next_written(left_s))
            changed = await _changed(caches, {names[key]: known[names[key]] for key in sorted(written)})
    return ChangedValues(changed)


async def _changed(caches: CacheContext, known: dict[str, int]) -> list[ChangedValue]:
    try:
        return await _changed_among(caches, known, list(known))
    except ValuesTooLarge:
        pass
    keys, changed, size_bytes = list(known), list[ChangedValue](), 0
    for start in range(0, len(keys), _LARGE_VALUES_AT_ONCE):
        for value in await _changed_among(caches, known, keys[start : start + _LARGE_VALUES_AT_ONCE]):
            size_bytes += len(value.value) + len(value.notes or b"")
            if size_bytes > MGET_BYTES_MAX:
                return changed
            changed.append(value)
    return changed


async def _changed_among(caches: CacheContext, known: dict[str, int], keys: list[str]) -> list[ChangedValue]:
    entries = zip(keys, await read_entries(caches, GetManyRequest(keys, "strong")), strict=True)
    found = (ChangedValue(key, entry.value, entry.version or 0, entry.notes) for key, entry in entries)
    return [value for value in found if value.version != known[value.key]]
