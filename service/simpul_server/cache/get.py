"""Read a value."""

from typing import Annotated

import msgspec
from msgspec import UNSET, Meta, UnsetType

from simpul_server.api.caller import PRESENT, Caller
from simpul_server.api.memory_classes import CACHE, NEW_WORK
from simpul_server.api.names import Name, encode_name
from simpul_server.api.operation import Example, operation
from simpul_server.api.response_guarantees import READ
from simpul_server.api.scope import Need
from simpul_server.cache.context import CacheContext
from simpul_server.cache.fields import Consistency, MaxAge
from simpul_server.cache.value import FoundValue, MissingValue
from simpul_server.error_registry import FieldInvalid, StoreNearlyFull
from simpul_server.limits import CACHE_TTL_MS_MAX, FILL_MS_MAX, FILL_MS_MIN, INTEGER_MAX

MinVersion = Annotated[int, Meta(ge=1, le=INTEGER_MAX, description="Version of a write that must be seen.")]


class GetRequest(msgspec.Struct, forbid_unknown_fields=True):
    """Which value to read, and how fresh."""

    key: Name
    consistency: Consistency = "local"
    """`local` accepts the copy of this node. `strong` asks Redis."""
    min_version: MinVersion | None = None
    """Version of a write that must be seen, from the response to the put."""
    stale_ms: Annotated[int, Meta(ge=1, le=CACHE_TTL_MS_MAX)] | None = None
    """Accepts a value that expired at most this many milliseconds ago."""
    fill_ms: Annotated[int, Meta(ge=FILL_MS_MIN, le=FILL_MS_MAX)] | None = None
    """Requests a lease of this many milliseconds to compute the value, if there is none."""
    wait_ms: Annotated[int, Meta(ge=0, le=FILL_MS_MAX)] | None = None
    """Milliseconds to wait while another caller computes the value. Without it: `fill_ms`."""
    max_age_ms: MaxAge | UnsetType = UNSET
    refresh: bool | UnsetType = UNSET
    """With `fill_ms`: grants the lease at once, even if there is a value, and ends any lease but a refresh's."""


_VERSION = 68_719_476_737
_VALUE = msgspec.Raw(b'{"x":1}')


@operation(
    READ,
    name="getValue",
    memory=CACHE.unless("`refresh`", NEW_WORK),
    needs=(Need("cache:read", "key"), Need("cache:write", "key", when="fill_ms")),
    errors=(StoreNearlyFull,),
    examples=(
        Example({"key": "k"}, FoundValue(_VALUE, True, _VERSION, "local")),
        Example({"key": "k", "consistency": "strong"}, FoundValue(_VALUE, True, _VERSION, "redis")),
        Example({"key": "k", "fill_ms": 5000}, MissingValue(fill_token=str(_VERSION))),
    ),
)
async def get(caches: CacheContext, request: GetRequest, caller: Caller = PRESENT) -> FoundValue | MissingValue:
    """Read a value, from this node's near cache or, with `strong`, from Redis.

    Filler.get describes `fill_ms` and `stale_ms`.
    """
    key = encode_name("key", request.key)
    partition = caches.keys.partition_of(key)
    entry_key = partition.cache + key
    if request.refresh is True:
        if request.fill_ms is None:
            raise FieldInvalid(field="refresh", reason="needs fill_ms, the time in which you compute the new value")
        if refusal := caches.scripts.memory_limit(partition).refusal:
            raise refusal  # the put would be refused, or be skipped and remove the old value
        return await caches.filler.take_over(partition, entry_key, request.fill_ms)
    if request.fill_ms is not None and caches.scripts.is_nearly_full(partition):
        # A new value could not be stored, so no caller must wait for one.
        request = msgspec.structs.replace(request, fill_ms=None)
    if request.consistency == "local":
        entry = caches.near.get(entry_key, partition.number, request.min_version, request.max_age_ms)
        if entry is not None:
            if entry.value and request.fill_ms is None and request.max_age_ms is UNSET:
                return FoundValue(msgspec.Raw(entry.value), True, entry.version, "local")
            return await caches.filler.refreshed(partition, entry_key, request, entry, "local")
    if request.fill_ms is not None or request.stale_ms is not None:
        return await caches.filler.get(partition, entry_key, request, caller)
    found = await caches.reader.read_one(partition, entry_key, is_strong=request.consistency == "strong")
    return MissingValue() if found is None else caches.filler.fresh_response(request, found, "redis")
