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
from simpul_server.lock.holds.endings import release_holds
from simpul_server.lock.lock_keys import grouped, lock_keys
from simpul_server.store.lua_build.lua_header import OK
from simpul_server.store.scripts.multi_call_requests import all_at_once

NOT_HELD: Literal["lock_not_held"] = "lock_not_held"
ReleaseOutcome = Literal["released", "lock_not_held", "token_stale"]
"""Outcome of releasing one hold."""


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


@operation(
    RELEASED,
    name="releaseLock",
    memory=ENDING,
    needs=(Need("lock:use", "resource"),),
    upkeep_lane="locks",
    errors=(LockNotHeld, TokenStale),
    refusal={"released": False},
    examples=(Example({"resource": "r1", "owner": "alice"}, Released()),),
)
async def release(locks: LockContext, request: ReleaseRequest) -> Released:
    """Release a lock. With `token`, end only the hold with this token.

    A re-entrant hold ends when it was released as often as it was taken, or at once with `all`. Raises LockNotHeld,
    TokenStale, RequestIdReused.
    """
    group = (lock_keys(locks.keys, request.resource),)
    identity, owner = identity_of("lock.release", request, request.request_id), encode_name("owner", request.owner)
    locks.waiting.expect_release(group[0])
    (ending,) = await release_holds(locks, group, owner, (request.token,), identity, whole=request.all is True)
    if ending.outcome != OK:
        raise _refusal(locks, ending.outcome, request.owner, request.resource, request.token)
    return Released(holds=ending.holds) if ending.holds >= 0 else Released()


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
    identity, owner = identity_of("lock.release", request, request.request_id), encode_name("owner", request.owner)
    endings = await all_at_once(
        release_holds(locks, group, owner, [tokens.get(lock.resource) for lock in group], identity, whole=True)
        for group in groups
    )
    codes = {
        lock.resource: ending.outcome
        for group, ended in zip(groups, endings, strict=True)
        for lock, ending in zip(group, ended, strict=True)
    }
    outcomes: dict[str, ReleaseOutcome] = {resource: _OUTCOMES[codes[resource]] for resource in request.resources}
    for resource in request.resources:
        if codes[resource] != OK:
            token = tokens.get(resource)
            raise _refusal(locks, codes[resource], request.owner, resource, token, outcomes=outcomes)
    return ReleasedAll(outcomes)


_OUTCOMES: Mapping[str, ReleaseOutcome] = {OK: "released", NOT_HELD: NOT_HELD, "token_stale": "token_stale"}


def _refusal(
    context: LockContext, code: str, owner: str, resource: str, token: int | None, **about: Any
) -> SimpulError:
    if code == NOT_HELD:
        not_held = LockNotHeld(owner=owner, resource=resource, **about)
        return context.with_reason(not_held, resource, owner, token)
    return TokenStale(owner=owner, resource=resource, token=token, **about)
