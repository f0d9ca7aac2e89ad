"""End holds of other owners, for operators. The cluster decides it first, and then Redis ends the holds.

The decision names the exact holds, by owner and token, that existed when it was requested. So it can be applied
repeatedly without ending later holds. If a node dies between decision and release, a repeat of the request completes
it.
"""

import logging
from typing import Literal

import msgspec

from simpul_server.api.caller import Caller
from simpul_server.api.memory_classes import ENDING
from simpul_server.api.names import Name, RequestId, encode_name
from simpul_server.api.operation import Example, operation
from simpul_server.api.response_guarantees import RELEASED
from simpul_server.api.scope import Need
from simpul_server.decisions.replicated.commands import ForceRelease
from simpul_server.error_registry import DecisionUnknown, NoSuchHold, NotCommitted, OutcomeUnknown, RequestIdReused
from simpul_server.errors import SimpulError
from simpul_server.keys import COUNTER_BITS
from simpul_server.lock.context import LockContext
from simpul_server.lock.events.lock_state import LockState
from simpul_server.lock.fields import Token
from simpul_server.lock.inspect import state_of
from simpul_server.lock.lock_keys import LockKeys
from simpul_server.store.scripts.script_call import Script
from simpul_server.store.scripts.script_reply import Reply

log = logging.getLogger("simpul.lock")

FORCE_RELEASE = Script("lock.force_release")
_HOLDS_LOGGED_MAX = 3
Holds = tuple[tuple[str, int], ...]


class ForceReleaseRequest(msgspec.Struct, forbid_unknown_fields=True):
    """Which holds to end. Without `owner` and `token`, all current holds of the lock."""

    resource: Name
    reason: Name
    """Reason in your words. It is kept, and the holder gets it."""
    owner: Name | None = None
    """Ends only the holds of this owner."""
    token: Token | None = None
    """Ends only the hold with this token."""
    request_id: RequestId | None = None


class EndedHold(msgspec.Struct):
    """A hold that was ended."""

    owner: str
    """Owner that held the lock."""
    token: int
    """Fencing token of the hold."""


class ForceReleased(msgspec.Struct, kw_only=True):
    """The holds that the cluster decided to end."""

    released: Literal[True] = True
    """Always true. A refusal has `false`."""
    resource: str
    holds: list[EndedHold]
    """Holds that were ended."""
    more: bool
    """Whether there are other holds. If so, send the request again."""


@operation(
    RELEASED,
    name="forceReleaseLock",
    memory=ENDING,
    needs=(Need("lock:force", "resource"),),
    proxy_rule="closed",
    errors=(NoSuchHold, NotCommitted, DecisionUnknown),
    refusal={"released": False},
    removal_targets=("resource", "owner"),
    has_fixed_outcome_ttl=True,
    examples=(
        Example(
            {"resource": "r1", "reason": "its host is gone"},
            ForceReleased(resource="r1", holds=[EndedHold("alice", 68_719_476_737)], more=False),
        ),
    ),
)
async def force_release(locks: LockContext, request: ForceReleaseRequest, caller: Caller) -> ForceReleased:
    """End holds of other owners. The cluster records the decision with its reason, and then Redis ends the holds.

    Ends all holds of the lock, 100 at a time, or those of `owner`, or the one with `token`.

    Raises store errors if nothing was decided yet. Raises OutcomeUnknown if it was decided but not completed.
    A repeat with the same request id then completes it.
    """
    place = LockKeys(locks.keys, request.resource)
    for field in ("owner", "reason", "request_id"):
        given = getattr(request, field)
        if given is not None:
            encode_name(field, given)
    await locks.decisions.confirm_read()
    generation = locks.scripts.generation
    known = locks.forced.of_request(request.resource, request.request_id)
    if known is None:
        holds, more = await _holds_to_end(locks, request)
        command = ForceRelease(request.resource, holds, request.reason)
        await locks.decisions.propose(command, request.request_id, by=caller.access.key_id)
    elif (known.resource, known.reason) == (request.resource, request.reason):
        holds, more = known.holds, False
    else:
        raise RequestIdReused(request_id=request.request_id)
    try:
        ended, upgraded = await _end(locks, place, holds, request.reason)
        # If a jump of the clock hides the hold, this read awaits the generation.
        state = None if ended else await state_of(locks, request.resource)
        if upgraded:
            # These holds had a new token when they ended. Decide on that token too, so that no node restores them with
            # it.
            await locks.decisions.propose(ForceRelease(request.resource, upgraded, request.reason))
            holds = tuple({**dict(holds), **dict(upgraded)}.items())
    except SimpulError as error:
        # It was decided, so no node renews these holds any more, whatever Redis has.
        raise OutcomeUnknown(
            reason=f"the force-release was committed, but ending the hold failed: {error.code}"
        ) from error
    # If a generation has begun meanwhile, the decision has kept the hold from being restored.
    may_have_ended_before = known is None and locks.scripts.generation == generation
    if may_have_ended_before and request.token and state and not _may_be_forgotten(locks, state, request.token):
        raise _no_such_hold(request)
    await locks.catch_up.everywhere()  # the holder may ask any node, which must know the reason
    return ForceReleased(resource=request.resource, holds=[EndedHold(*hold) for hold in holds], more=more)


async def _holds_to_end(locks: LockContext, request: ForceReleaseRequest) -> tuple[Holds, bool]:
    """The holds that the request names, and whether there are more. Raises NoSuchHold."""
    state = await state_of(locks, request.resource)
    holds = tuple(
        (hold.owner, hold.token)
        for hold in state.holders
        if request.owner in (None, hold.owner) and request.token in (None, hold.token)
    )
    if holds:
        return holds, state.more and request.token is None
    if request.owner is not None and request.token is not None and _may_be_forgotten(locks, state, request.token):
        # A missing node may bring the hold back. The decision prevents that.
        return ((request.owner, request.token),), False
    raise _no_such_hold(request)


def _may_be_forgotten(locks: LockContext, state: LockState, token: int) -> bool:
    """Whether Redis may have lost the hold with this token, and its lease may still run."""
    return bool(state.forgotten_ms) and token >> COUNTER_BITS < locks.scripts.generation


def _no_such_hold(request: ForceReleaseRequest) -> NoSuchHold:
    named = [f"{field} {getattr(request, field)}" for field in ("owner", "token") if getattr(request, field)]
    return NoSuchHold(resource=request.resource, named=" and ".join(named) or "anybody")


async def _end(locks: LockContext, place: LockKeys, holds: Holds, reason: str) -> tuple[int, Holds]:
    """End the holds in Redis. Returns how many of them Redis still had, and those that were upgraded since, with their
    new token."""
    shown = ", ".join(f"{owner} (token {token})" for owner, token in holds[:_HOLDS_LOGGED_MAX])
    more_holds = f" and {len(holds) - _HOLDS_LOGGED_MAX} more" if len(holds) > _HOLDS_LOGGED_MAX else ""
    log.warning("force-release of %s: %s%s: %s", place.name_in_keys.decode(), shown, more_holds, reason)
    owners = [(encode_name("owner", owner), token) for owner, token in holds]
    reply: Reply = await locks.scripts.call(
        FORCE_RELEASE, place, items=[word for hold in owners for word in hold], reason=reason.encode()
    )
    return reply.ended, tuple((hold.owner, hold.token) for hold in reply.upgraded)
