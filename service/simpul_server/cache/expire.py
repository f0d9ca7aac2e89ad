"""Set a new lifetime for a value."""

import msgspec
from msgspec import UNSET, UnsetType

from simpul_server.api.memory_classes import NEW_WORK
from simpul_server.api.names import Name, RequestId
from simpul_server.api.operation import Example, operation
from simpul_server.api.response_guarantees import STORED
from simpul_server.api.scope import Need
from simpul_server.cache.context import CacheContext
from simpul_server.cache.fields import FOR_EVER_MS, Lifetime, Tags
from simpul_server.error_registry import KeyAbsent, StoreNearlyFull, TagKeysWanted
from simpul_server.store.scripts.script_call import Script

EXPIRE = Script("cache.expire", needs_memory=True)


class ExpireRequest(msgspec.Struct, forbid_unknown_fields=True):
    """Which value, and when it expires."""

    key: Name
    ttl_ms: Lifetime | None = None
    """Lifetime in milliseconds from now. Without it, the value stays until it is removed."""
    tags: Tags | UnsetType = UNSET
    """Tags of this value, which replace its earlier tags. Without any, it keeps those."""
    request_id: RequestId | None = None


class ExpirySet(msgspec.Struct):
    """The value has the new lifetime."""

    version: int
    """New version of the value."""


@operation(
    STORED,
    name="expireValue",
    memory=NEW_WORK,
    needs=(Need("cache:write", "key"), Need("cache:write", "tags")),
    errors=(KeyAbsent, StoreNearlyFull, TagKeysWanted),
    examples=(Example({"key": "k", "ttl_ms": 60_000}, ExpirySet(68_719_476_737)),),
)
async def expire(caches: CacheContext, request: ExpireRequest) -> ExpirySet:
    """Set a new lifetime for a value: shorter, longer or unlimited."""
    reply = await caches.call_on_tagged(EXPIRE, request, ttl_ms=request.ttl_ms or FOR_EVER_MS)
    if reply.code == "key_absent":
        raise KeyAbsent(key=request.key)
    caches.wrote_key(request.key, reply.version)
    return ExpirySet(reply.version)
