"""Replace the estimated cost of an allowed request by the real one."""

from typing import Annotated

import msgspec
from msgspec import UNSET, Meta, UnsetType

from simpul_server.api.caller import PRESENT, Caller
from simpul_server.api.memory_classes import BEGUN
from simpul_server.api.names import Name, RequestIdentity, encode_name, identity_of, request_id_of
from simpul_server.api.operation import Example, operation
from simpul_server.api.response_guarantees import CHANGED
from simpul_server.api.scope import Need
from simpul_server.cache.context import CacheContext
from simpul_server.cache.rate_limits.rate_limit import ADMISSION_BYTES, EXAMPLE_ADMITTED_MS, place_of_count
from simpul_server.error_registry import FieldMissing, RequestIdReused
from simpul_server.limits import PER_MS_MAX, RATE_MAX
from simpul_server.store.scripts.script_call import Script

CORRECT_RATE_LIMIT = Script("cache.correct_rate_limit")
REFUND_RATE_LIMIT = Script("cache.refund_rate_limit")
_TIME_MS_MAX = 2**52
"""Sums of such a time and a duration are still exact in Lua."""


class CorrectRateLimitRequest(msgspec.Struct, forbid_unknown_fields=True):
    """Which cost to correct, and by how much."""

    key: Name
    """What is limited, as in /cache/rate-limit."""
    per_ms: Annotated[int, Meta(ge=1, le=PER_MS_MAX)]
    """Length of the window in milliseconds."""
    admitted_ms: Annotated[int, Meta(ge=0, le=_TIME_MS_MAX)]
    """From the response that allowed the cost; 0 if that had none."""
    change: Annotated[int, Meta(ge=-RATE_MAX, le=RATE_MAX)]
    """The real cost minus the estimated one."""
    request_id: Name | None = None
    """Required, here or as `Idempotency-Key`. Use one id for each cost, so that it is corrected once."""
    name: Name | None = None
    """The name of a limit in /cache/rate-limits."""
    admission_id: Name | UnsetType = UNSET
    """The `request_id` of the allowed request. After a refund, a request with that id counts again."""


class RateLimitCorrected(msgspec.Struct):
    """How the count has changed."""

    applied: int
    """The part of `change` that was made; 0 for a refund that comes too late."""


@operation(
    CHANGED,
    name="correctRateLimit",
    memory=BEGUN,
    needs=(Need("cache:write", "key"),),
    examples=(
        Example(
            {"key": "model", "per_ms": 60_000, "admitted_ms": EXAMPLE_ADMITTED_MS, "change": 50, "request_id": "fix-7"},
            RateLimitCorrected(50),
        ),
    ),
)
async def correct_rate_limit(
    caches: CacheContext, request: CorrectRateLimitRequest, caller: Caller = PRESENT
) -> RateLimitCorrected:
    """Replace the estimated cost of an allowed request by the real one."""
    if request.request_id is None:
        raise FieldMissing(field="request_id")
    name = encode_name("name", request.name) if request.name else b""
    place = place_of_count(caches, request.key, request.per_ms, name)
    # With or without `admission_id`, it is the same correction.
    correction = msgspec.structs.replace(request, admission_id=UNSET)
    identity = identity_of(CORRECT_RATE_LIMIT.name, correction, request.request_id)
    admission_id = None if request.admission_id is UNSET else _stored_id(request.admission_id, caller)
    admission_outcomes = [place.partition.outcome + admission_id] if admission_id and request.change < 0 else []
    reply = await caches.scripts.call(
        REFUND_RATE_LIMIT if admission_outcomes else CORRECT_RATE_LIMIT,
        place,
        # Only the outcome prevents a second refund, so a client cannot shorten its lifetime.
        RequestIdentity(identity.key_suffix, identity.fingerprint),
        keys=admission_outcomes,
        per_ms=request.per_ms,
        admitted_ms=request.admitted_ms,
        change=request.change,
    )
    if reply.code == "request_id_reused":
        raise RequestIdReused(request_id=request.request_id)
    memory = caches.scripts.memory_limit(place.partition)
    if memory.points_above is not None:
        memory.meter.count(ADMISSION_BYTES)
    return RateLimitCorrected(reply.applied)


def _stored_id(admission_id: str, caller: Caller) -> bytes:
    """The id under which the admission's outcome is stored. Each client of an API key has its own ids."""
    encoded = encode_name("admission_id", admission_id)
    return request_id_of(caller.access.client, admission_id).encode() if caller.access.client else encoded
