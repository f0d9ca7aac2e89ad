"""Extend the lifetime of a value."""

import msgspec
from msgspec import UNSET, UnsetType

from simpul_server.api.memory_classes import BEGUN
from simpul_server.api.names import Name, RequestId
from simpul_server.api.operation import Example, operation
from simpul_server.api.response_guarantees import STORED
from simpul_server.api.scope import Need
from simpul_server.cache.context import CacheContext
from simpul_server.cache.fields import Lifetime, Tags
from simpul_server.error_registry import KeyAbsent, TagKeysWanted
from simpul_server.store.scripts.script_call import Script

TOUCH = Script("cache.touch")


class TouchRequest(msgspec.Struct, forbid_unknown_fields=True):
    """Which value to keep, and for how long."""

    key: Name
    ttl_ms: Lifetime
    """Shortest remaining lifetime in milliseconds. The lifetime never becomes shorter than before."""
    tags: Tags | UnsetType = UNSET
    """Tags of this value from now on. Without any, it keeps its earlier tags."""
    request_id: RequestId | None = None


class Touched(msgspec.Struct):
    """The value stays."""

    version: int
    """Version of the value, which is unchanged."""
    left_ms: int | None
    """Remaining lifetime in milliseconds; null if it does not expire."""


@operation(
    STORED,
    name="touchValue",
    memory=BEGUN,
    needs=(Need("cache:write", "key"), Need("cache:write", "tags")),
    errors=(KeyAbsent, TagKeysWanted),
    examples=(Example({"key": "k", "ttl_ms": 60_000}, Touched(68_719_476_737, 60_000)),),
)
async def touch(caches: CacheContext, request: TouchRequest) -> Touched:
    """Extend the lifetime of a value."""
    reply = await caches.call_on_tagged(TOUCH, request, ttl_ms=request.ttl_ms)
    if reply.code == "key_absent":
        raise KeyAbsent(key=request.key)
    return Touched(reply.version, reply.left_ms if reply.left_ms >= 0 else None)
