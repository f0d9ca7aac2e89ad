"""GET /cache/{key}: the value itself, with its version."""

from typing import Annotated

import msgspec
from msgspec import Meta

from simpul_server.api.names import Name
from simpul_server.api.read import Versioned, read
from simpul_server.api.response_guarantees import READ
from simpul_server.api.scope import Need
from simpul_server.cache.context import CacheContext
from simpul_server.cache.fields import Consistency
from simpul_server.cache.get import GetRequest, get
from simpul_server.cache.value import MissingValue
from simpul_server.error_registry import KeyAbsent
from simpul_server.limits import INTEGER_MAX


class ReadValueRequest(msgspec.Struct, forbid_unknown_fields=True):
    """Which value to read, and how fresh."""

    key: Name
    consistency: Consistency = "local"
    """`local` accepts the copy of this node. `strong` asks Redis."""
    min_version: Annotated[int, Meta(ge=0, le=INTEGER_MAX)] = 0
    """Version of a write that must be seen; 0 for none."""


@read(
    "/cache/{key}",
    name="readValue",
    needs=(Need("cache:read", "key"),),
    guarantee=READ,
    errors=(KeyAbsent,),
    example={"x": 1},
    is_brief=True,
)
async def read_value(caches: CacheContext, request: ReadValueRequest) -> Versioned:
    """Read the value of a key, as it was stored."""
    get_request = GetRequest(request.key, consistency=request.consistency, min_version=request.min_version or None)
    found = await get(caches, get_request)
    if isinstance(found, MissingValue):
        raise KeyAbsent(key=request.key)
    return Versioned(bytes(found.value), found.version)
