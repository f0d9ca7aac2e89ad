"""Release one lock, or several in one request.

One script call releases the locks of one partition atomically. The calls for several partitions run concurrently.
"""

from collections.abc import Mapping
from typing import Any, Literal

import msgspec
from msgspec import UNSET, UnsetType

from simpul_server.api.memory_classes import ENDING
from simpul_server.api.names import Name, RequestId, encode_name, identity_of
from simpul_server.api.operation import Example, operation, variant_of
from simpul_server.api.response_guarantees import RELEASED
from simpul_server.api.scope import Need
from simpul_server.error_registry import LockNotHeld, TokenStale
from simpul_server.errors import SimpulError
from simpul_server.lock.context import LockContext
from simpul_server.lock.fields import Resources, Token, Tokens, check_tokens
from simpul_server.lock.holds.endings import NOT_REENTRANT, release_holds
from simpul_server.lock.lock_keys import grouped, lock_keys
from simpul_server.store.lua_build.lua_header import OK
from simpul_server.store.scripts.multi_call_requests import all_at_once


class ReleaseRequest(msgspec.Struct, forbid_unknown_fields=True):
    """Which hold to release."""

    resource: Name
    owner: Name
    token: Token | None = None
    """Ends only the hold with this token. Without it, ends whichever hold the owner has."""
    request_id: RequestId | None = None
    all: bool | UnsetType = UNSET
    """Whether to end a re-entrant hold completely, however often it was taken."""


class Released(msgspec.Struct):
    """The hold has ended, or was released once if it is re-entrant."""

    released: Literal[True] = True
    """Always true. A refusal has `false`."""
    holds: int | UnsetType = UNSET
    """Number of times the owner still holds the lock. Only for a re-entrant hold."""


@operation(
    RELEASED,
    name="releaseLock",
    memory=ENDING,
    needs=(Need("lock:use", "resource"),),
    upkeep_lane="locks",
    errors=(LockNotHeld, TokenStale),
    refusal={"released": False},
    has_fixed_outcome_ttl=True,
    examples=(Example({"resource": "r1", "owner": "alice"}, Released()),),
)
async def release(locks: LockContext, request: ReleaseRequest) -> Released:
    """Release a lock. With `token`, end only the hold with this token.

    A re-entrant hold ends when it was released as often as it was taken, or at once with `all`. Raises LockNotHeld,
    TokenStale, RequestIdReused.
    """
    group = (lock_keys(locks.keys, request.resource),)
    identity = identity_of("lock.release", request, request.request_id)
    owner = encode_name("owner", request.owner)
    locks.waiting.expect_release(group[0])  # wakes the next waiter early if it is on this node, to save a round trip
    (ending,) = await release_holds(locks, group, owner, (request.token,), identity, completely=request.all is True)
    if ending.outcome != OK:
        raise _refusal(locks, ending.outcome, request.owner, request.resource, request.token)
    return Released() if ending.holds == NOT_REENTRANT else Released(holds=ending.holds)


def _refusal(
    context: LockContext, code: str, owner: str, resource: str, token: int | None, **fields: Any
) -> SimpulError:
    """The error for a hold that was not released. It has the operator's reason if the hold was force-released."""
    if code == "lock_not_held":
        not_held = LockNotHeld(owner=owner, resource=resource, **fields)
        return context.with_reason(not_held, resource, owner, token)
    return TokenStale(owner=owner, resource=resource, token=token, **fields)


ReleaseOutcome = Literal["released", "lock_not_held", "token_stale"]
"""Outcome of releasing one hold."""
_OUTCOME_BY_CODE: Mapping[str, ReleaseOutcome] = {
    OK: "released",
    "lock_not_held": "lock_not_held",
    "token_stale": "token_stale",
}


class ReleaseAllRequest(msgspec.Struct, forbid_unknown_fields=True):
    """Which holds to release."""

    resources: Resources
    """Names of the locks."""
    owner: Name
    tokens: Tokens | None = None
    """Ends only the holds with these tokens, by name of the lock. Without it, ends whichever holds the owner has."""
    request_id: RequestId | None = None


class ReleasedAll(msgspec.Struct):
    """All of the holds have ended."""

    outcomes: dict[str, ReleaseOutcome]
    """Outcome for each hold, by name of the lock."""
    released: Literal[True] = True
    """Always true. A refusal has `false`."""


@variant_of(
    "/lock/release",
    field="resources",
    instead_of="resource",
    needs=(Need("lock:use", "resources"),),
    examples=(
        Example({"resources": ["r1", "r2"], "owner": "alice"}, ReleasedAll({"r1": "released", "r2": "released"})),
    ),
)
async def release_all(locks: LockContext, request: ReleaseAllRequest) -> ReleasedAll:
    """Release several locks. A re-entrant hold ends completely, however often it was taken.

    If one of the locks was not held, the others are still released. Then LockNotHeld or TokenStale is raised. Also
    raises RequestIdReused.
    """
    groups, tokens = grouped(locks.keys, request.resources), request.tokens or {}
    if request.tokens is not None:
        check_tokens(request.resources, request.tokens)
    identity = identity_of("lock.release", request, request.request_id)
    owner = encode_name("owner", request.owner)
    endings_by_group = await all_at_once(
        release_holds(locks, group, owner, [tokens.get(lock.resource) for lock in group], identity, completely=True)
        for group in groups
    )
    codes = {
        lock.resource: ending.outcome
        for group, endings in zip(groups, endings_by_group, strict=True)
        for lock, ending in zip(group, endings, strict=True)
    }
    outcomes: dict[str, ReleaseOutcome] = {
        resource: _OUTCOME_BY_CODE[codes[resource]] for resource in request.resources
    }
    for resource in request.resources:
        if codes[resource] != OK:
            token = tokens.get(resource)
            raise _refusal(locks, codes[resource], request.owner, resource, token, outcomes=outcomes)
    return ReleasedAll(outcomes)
