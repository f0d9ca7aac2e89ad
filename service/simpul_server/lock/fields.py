"""Fields shared by several lock operations."""

from collections.abc import Mapping, Sequence
from typing import Annotated, Any, Literal

import msgspec
from msgspec import Meta

from simpul_server.api.names import Name, RequestIdentity, identity_of
from simpul_server.error_registry import FieldInvalid
from simpul_server.limits import (
    INTEGER_MAX,
    LEASE_MS_MAX,
    LEASE_MS_MIN,
    LOCK_RESOURCES_MAX,
    LOCK_WAIT_S_DEFAULT,
    LOCK_WAIT_S_MAX,
)

LockMode = Literal["exclusive", "shared", "semaphore"]
"""`exclusive` for one holder, `shared` for many readers, `semaphore` for a number of permits."""
LeaseMs = Annotated[int, Meta(ge=LEASE_MS_MIN, le=LEASE_MS_MAX, description="Length of the lease in milliseconds.")]
Token = Annotated[int, Meta(ge=1, le=INTEGER_MAX, description="Fencing token of a grant.")]
WaitS = Annotated[
    float, Meta(ge=0, le=LOCK_WAIT_S_MAX, description="Seconds to wait for the lock. 0 means not to wait.")
]
MultiLockMode = Literal["exclusive", "shared"]
"""`exclusive` for one holder, `shared` for many readers."""
Resources = Annotated[
    list[Name],
    Meta(min_length=1, max_length=LOCK_RESOURCES_MAX, extra_json_schema={"uniqueItems": True}),
]
Tokens = Annotated[dict[str, Token], Meta(description="Fencing token of each lock, by the name of the lock.")]

REQUEST_TEXTS = {
    "resource": "Name of the lock.",
    "owner": "Name of the lock's owner. Use the same name to renew and release the lock.",
}
RESPONSE_TEXTS = {
    "resource": "Name of the lock.",
    "owner": "Name of the lock's owner.",
    "mode": "Mode in which the lock is held.",
    "token": "Fencing token of the hold. Each new holder of a lock gets a higher token.",
    "tokens": "Fencing token of each hold, by name of the lock.",
    "ttl_ms": "Length of the lease in milliseconds. By your own clock, you hold the lock until the "
    "time at which you sent the request + `waited_ms` + `ttl_ms`.",
    "waited_ms": "Milliseconds that the request waited for the lock.",
    "holds": "Number of times that the owner has taken the lock and not yet released it. Only for a re-entrant hold.",
    "permits": "Number of permits that are held. Only for a semaphore.",
    "limit": "Total number of permits of the semaphore.",
}
"""Meaning of a field in every request or response that has it, unless the field has its own description."""


def check_tokens(resources: Sequence[str], tokens: Mapping[str, int]) -> None:
    """Check that there is exactly one token for each resource. Raises FieldInvalid."""
    wanted = set(resources)
    unknown = next((name for name in tokens if name not in wanted), None)
    if unknown is not None:
        raise FieldInvalid(field="tokens", reason=f"names {unknown}, which is not among the resources")
    absent = next((name for name in resources if name not in tokens), None)
    if absent is not None:
        raise FieldInvalid(field="tokens", reason=f"has no token for {absent}")


def identity_without_timeout(operation: str, request: Any) -> RequestIdentity:
    """Return the identity by which a retry of a lock request is recognized. Raises FieldInvalid.

    The identity ignores `timeout`, so a retry may have a different one. A client can then wait for the rest of its time
    at another node, or use a timeout of 0 to learn whether it got the lock meanwhile.
    """
    normalized = msgspec.structs.replace(request, timeout=LOCK_WAIT_S_DEFAULT) if request.request_id else request
    return identity_of(operation, normalized, request.request_id)
