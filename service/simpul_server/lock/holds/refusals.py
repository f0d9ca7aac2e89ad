"""The errors for the refusals of scripts that grant a lock or change its mode."""

from collections.abc import Callable

from simpul_server.error_registry import (
    LimitMismatch,
    LockHeld,
    LockHoldersFull,
    LockQuarantine,
    LockReleased,
    LockWaitersFull,
    RequestIdReused,
)
from simpul_server.errors import SimpulError
from simpul_server.limits import LOCK_HOLDERS_MAX, LOCK_WAITERS_MAX
from simpul_server.lock.holders import read_holders
from simpul_server.store.scripts.script_reply import Reply


def refusal(resource: str, reply: Reply, request_id: str | None, position: int | None = None) -> SimpulError:
    """Build the error for a script's refusal. `position` is the request's last position in the wait queue."""
    make: dict[str, Callable[[], SimpulError]] = {
        "lock_held": lambda: _lock_held(resource, reply, position),
        "lock_quarantine": lambda: LockQuarantine(resource=resource, left_ms=reply.left_ms, holders=[]),
        "limit_mismatch": lambda: LimitMismatch(resource=resource, limit=reply.limit),
        "lock_released": lambda: LockReleased(resource=resource, token=reply.token),
        "lock_holders_full": lambda: LockHoldersFull(resource=resource, limit=LOCK_HOLDERS_MAX),
        "lock_waiters_full": lambda: LockWaitersFull(limit=LOCK_WAITERS_MAX, where=f"for {resource}"),
    }
    return make.get(reply.code, lambda: RequestIdReused(request_id=request_id))()


def _lock_held(resource: str, reply: Reply, position: int | None) -> LockHeld:
    error = LockHeld(
        resource=resource,
        held_mode=reply.mode or None,
        holder_count=reply.count,
        holders=read_holders(reply.mode, reply.holders),
        waiters=reply.waiting,
    )
    if reply.limit:
        error.fields["limit"] = reply.limit
    if position is not None:
        error.fields["position"] = position
    return error
