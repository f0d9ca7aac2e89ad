"""Add to an integer."""

import msgspec
from msgspec import UNSET, UnsetType

from simpul_server.api.memory_classes import NEW_WORK
from simpul_server.api.names import Name, RequestId
from simpul_server.api.operation import Example, operation
from simpul_server.api.response_guarantees import STORED
from simpul_server.api.scope import Need
from simpul_server.cache.context import CacheContext
from simpul_server.cache.fields import FOR_EVER_MS, Lifetime, Summand, Tags
from simpul_server.error_registry import KeyAbsent, StoreNearlyFull, ValueNotInteger
from simpul_server.store.scripts.script_call import Script

INCREMENT = Script("cache.increment", needs_memory=True)


class IncrementRequest(msgspec.Struct, forbid_unknown_fields=True):
    """Which value to add to, and how much."""

    key: Name
    by: Summand = 1
    ttl_ms: Lifetime | None = None
    """Lifetime in milliseconds, if there was no value. An existing value keeps its lifetime."""
    tags: Tags | UnsetType = UNSET
    """Tags of this value, which replace its earlier tags. Without any, it keeps those."""
    request_id: RequestId | None = None
    must_exist: bool | UnsetType = UNSET
    """Refuses a missing value instead of counting it as 0."""


class Incremented(msgspec.Struct):
    """The sum is stored."""

    value: int
    """The sum."""
    version: int


@operation(
    STORED,
    name="incrementValue",
    memory=NEW_WORK,
    needs=(Need("cache:write", "key"), Need("cache:write", "tags")),
    errors=(KeyAbsent, ValueNotInteger, StoreNearlyFull),
    examples=(Example({"key": "visits", "by": 2}, Incremented(2, 68_719_476_737)),),
)
async def increment(caches: CacheContext, request: IncrementRequest) -> Incremented:
    """Add to an integer. A missing value counts as 0."""
    reply = await caches.call_on_tagged(
        INCREMENT,
        request,
        by=request.by,
        ttl_ms=request.ttl_ms or FOR_EVER_MS,
        must_exist=int(bool(request.must_exist)),
    )
    if reply.code == "key_absent":
        raise KeyAbsent(key=request.key)
    if reply.code == "value_not_integer":
        raise ValueNotInteger(key=request.key)
    caches.wrote_key(request.key, reply.version)
    return Incremented(reply.value, reply.version)
