"""Convert an exclusive hold to a shared one."""

from typing import Literal

import msgspec

from simpul_server.api.memory_classes import ENDING
from simpul_server.api.names import Name, RequestId, identity_of
from simpul_server.api.operation import Example, operation
from simpul_server.api.response_guarantees import LEASE
from simpul_server.api.scope import Need
from simpul_server.error_registry import (
    LeaseNotCovered,
    LockLost,
    LockModeMismatch,
    LockNotHeld,
    LockQuarantine,
    NoDelegation,
    TokenStale,
)
from simpul_server.lock.context import LockContext
from simpul_server.lock.fields import Token
from simpul_server.lock.holds.mode_change import ModeChange
from simpul_server.store.connection.congestion import CallPriority
from simpul_server.store.scripts.script_call import Script

DOWNGRADE = Script("lock.downgrade", priority=CallPriority.COMPLETION)


class DowngradeRequest(msgspec.Struct, forbid_unknown_fields=True):
    """Which exclusive hold to downgrade."""

    resource: Name
    owner: Name
    token: Token
    """Fencing token of the exclusive hold."""
    request_id: RequestId | None = None


class Downgraded(msgspec.Struct, kw_only=True):
    """The hold is now shared."""

    downgraded: Literal[True] = True
    """Always true. A refusal has `false`."""
    resource: str
    owner: str
    mode: Literal["shared"] = "shared"
    token: int
    ttl_ms: int
    """Remaining milliseconds of the lease."""


_TOKEN = 68_719_476_737


@operation(
    LEASE,
    name="downgradeLock",
    memory=ENDING,
    needs=(Need("lock:use", "resource"),),
    upkeep_lane="locks",
    errors=(LockNotHeld, TokenStale, LockLost, LockModeMismatch, LockQuarantine, NoDelegation, LeaseNotCovered),
    refusal={"downgraded": False},
    has_fixed_outcome_ttl=True,
    examples=(
        Example(
            {"resource": "r1", "owner": "alice", "token": _TOKEN},
            Downgraded(resource="r1", owner="alice", token=_TOKEN, ttl_ms=21_000),
        ),
    ),
)
async def downgrade(locks: LockContext, request: DowngradeRequest) -> Downgraded:
    """Convert an exclusive hold to a shared one. It keeps its token and its lease."""
    change = ModeChange(locks, request, identity_of("lock.downgrade", request, request.request_id))
    result = await change.call(DOWNGRADE)
    if not result.is_ok:
        raise change.refusal(result.reply, "exclusive")
    (hold,) = result.holds
    return Downgraded(resource=request.resource, owner=request.owner, token=hold.token, ttl_ms=hold.ttl_ms)
