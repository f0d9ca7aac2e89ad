"""Forget the count of a rate limit."""

from typing import Annotated, Literal

import msgspec
from msgspec import UNSET, Meta, UnsetType

from simpul_server.api.memory_classes import ENDING
from simpul_server.api.names import Name, RequestId, encode_name, identity_of
from simpul_server.api.operation import Example, operation
from simpul_server.api.response_guarantees import CHANGED
from simpul_server.api.scope import Need
from simpul_server.cache.context import CacheContext
from simpul_server.cache.rate_limits.rate_limit import place_of_count
from simpul_server.error_registry import RequestIdReused
from simpul_server.limits import PER_MS_MAX
from simpul_server.store.scripts.script_call import Script

RESET_RATE_LIMIT = Script("cache.reset_rate_limit")


class ResetRateLimitRequest(msgspec.Struct, forbid_unknown_fields=True):
    """Which count to forget."""

    key: Name
    """What is limited, as in /cache/rate-limit."""
    per_ms: Annotated[int, Meta(ge=1, le=PER_MS_MAX)]
    """Length of the window in milliseconds. The key's counts for other windows stay."""
    request_id: RequestId | None = None
    name: Name | UnsetType | None = UNSET
    """The name of a limit in /cache/rate-limits. Without it, only the count that has no name is forgotten."""


class RateLimitReset(msgspec.Struct):
    """There is no count now."""

    ok: Literal[True] = True
    """Always true, also if there was no count."""
    found: bool | UnsetType = UNSET
    """Whether there was a count."""


@operation(
    CHANGED,
    name="resetRateLimit",
    memory=ENDING,
    needs=(Need("cache:write", "key"),),
    examples=(Example({"key": "logins:ada", "per_ms": 900_000}, RateLimitReset(found=False)),),
)
async def reset_rate_limit(caches: CacheContext, request: ResetRateLimitRequest) -> RateLimitReset:
    """Forget the count of a rate limit, with its reservations."""
    name = encode_name("name", request.name) if request.name else b""
    place = place_of_count(caches, request.key, request.per_ms, name)
    identity = identity_of(RESET_RATE_LIMIT.name, request, request.request_id)
    reply = await caches.scripts.call(RESET_RATE_LIMIT, place, identity)
    if reply.code == "request_id_reused":
        raise RequestIdReused(request_id=request.request_id)
    return RateLimitReset(found=reply.found == "1" if reply.found else UNSET)
