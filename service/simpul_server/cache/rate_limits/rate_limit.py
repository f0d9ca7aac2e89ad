"""Limit how often something may happen."""

from typing import Annotated

import msgspec
from msgspec import UNSET, Meta, UnsetType

from simpul_server.api.memory_classes import BEGUN, NEW_WORK, REFUSED_FROM
from simpul_server.api.names import Name, RequestId, encode_name, identity_of
from simpul_server.api.operation import Example, operation
from simpul_server.api.response_guarantees import ADMITTED
from simpul_server.api.scope import Need
from simpul_server.cache.context import CacheContext
from simpul_server.error_registry import FieldInvalid, RequestIdReused, StoreNearlyFull
from simpul_server.keys import Place
from simpul_server.limits import LEASE_MS_SHORT, PER_MS_MAX, RATE_MAX
from simpul_server.store.connection.congestion import CallPriority
from simpul_server.store.scripts.script_call import Script

RATE_LIMIT = Script("cache.rate_limit", priority=CallPriority.NEW_REQUEST)
ADMISSION_BYTES = 400
"""About how much memory an admission needs at most, with a new log and the outcome of a request id."""
EXAMPLE_ADMITTED_MS = 1_763_890_000_123
_NAME_MARK = b"\1"
"""Separates the key from the name of a limit. Neither can contain it."""


class RateLimitRequest(msgspec.Struct, forbid_unknown_fields=True):
    """What to count, and how much of it is allowed."""

    key: Name
    """What is limited, such as a customer. It has one count for each `per_ms`, apart from the value of this key."""
    limit: Annotated[int, Meta(ge=1, le=RATE_MAX)]
    """How much is allowed in any window. Another limit applies at once, to the same count."""
    per_ms: Annotated[int, Meta(ge=1, le=PER_MS_MAX)]
    """Length of the window in milliseconds."""
    cost: Annotated[int, Meta(ge=0, le=RATE_MAX)] = 1
    """How much this request counts, at most `limit`. With 0, it only reads `remaining`."""
    request_id: RequestId | None = None
    reserve_within_ms: Annotated[int, Meta(ge=0, le=PER_MS_MAX)] | UnsetType = UNSET
    """If the cost does not fit now, reserves the earliest time at which it does, unless that is further ahead than
    this. The response comes at once: wait for its `delay_ms` before you act."""


class RateVerdict(msgspec.Struct):
    """Whether the request is within the limit."""

    allowed: bool
    """Whether the cost was counted. If not, nothing was."""
    remaining: int
    """How much the window allows after this request, at the reserved time if there is one."""
    retry_after_ms: int
    """Milliseconds until this cost is allowed, unless others use the room first; 0 if it was allowed."""
    delay_ms: int | UnsetType = UNSET
    """Only with `reserve_within_ms`: milliseconds until the reserved time; 0 if there is nothing to wait for."""
    admitted_ms: int | UnsetType = UNSET
    """Only if a cost was counted: the time at which it counts, for /cache/correct-rate-limit."""


def place_of_count(caches: CacheContext, key: str, per_ms: int, name: bytes = b"") -> Place:
    """All counts of a key are in its partition, whatever their names."""
    encoded_key = encode_name("key", key)
    suffix = _NAME_MARK + name if name else b""
    return Place(caches.keys.partition_of(encoded_key), b"%d:%b%b" % (per_ms, encoded_key, suffix))


def check_cost(field: str, cost: int, limit: int) -> None:
    if cost > limit:
        raise FieldInvalid(field=field, reason=f"is above the limit of {limit}, so it would never be allowed")


@operation(
    ADMITTED,
    name="rateLimit",
    # A short window frees its memory soon, as a short lease does.
    memory=NEW_WORK.unless(
        "for a count that exists, or with `per_ms` of up to a minute",
        BEGUN,
        lambda request: request.per_ms <= LEASE_MS_SHORT,
    ),
    needs=(Need("cache:write", "key"),),
    errors=(StoreNearlyFull,),
    examples=(
        Example(
            {"key": "api:ada", "limit": 100, "per_ms": 60_000},
            RateVerdict(True, 99, 0, admitted_ms=EXAMPLE_ADMITTED_MS),
        ),
    ),
)
async def rate_limit(caches: CacheContext, request: RateLimitRequest) -> RateVerdict:
    """Count a request against a limit for a sliding window, or say when there is room for it."""
    check_cost("cost", request.cost, request.limit)
    place = place_of_count(caches, request.key, request.per_ms)
    memory = caches.scripts.memory_limit(place.partition)
    # Only the script knows whether the count exists, so it gets the verdict.
    memory_refusal = memory.refusal if memory.refuses(REFUSED_FROM.get()) else None
    identity = identity_of(RATE_LIMIT.name, request, request.request_id)
    reply = await caches.scripts.call(
        RATE_LIMIT,
        place,
        identity if request.reserve_within_ms else caches.rate_outcomes.fitted(identity, memory),
        limit=request.limit,
        per_ms=request.per_ms,
        cost=request.cost,
        is_short_of_memory=1 if memory_refusal else b"",
        reserve_within_ms=request.reserve_within_ms or b"",
        with_time=1,
    )
    if reply.code == "request_id_reused":
        raise RequestIdReused(request_id=request.request_id)
    if memory_refusal and not reply.is_ok:
        raise memory_refusal
    if reply.is_allowed and request.cost and memory.meter.maxmemory:
        memory.meter.count(ADMISSION_BYTES)
        caches.rate_outcomes.count(identity, memory)
    delay_ms = UNSET if request.reserve_within_ms is UNSET else reply.delay_ms
    admitted_ms = reply.admitted_ms or UNSET
    return RateVerdict(bool(reply.is_allowed), reply.remaining, reply.retry_after_ms, delay_ms, admitted_ms)
