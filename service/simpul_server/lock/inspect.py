"""Show the state of a lock: its holders and its waiters."""

from typing import Annotated

import msgspec
from msgspec import UNSET, Meta

from simpul_server.api.names import Name
from simpul_server.api.read import read
from simpul_server.api.scope import Need
from simpul_server.limits import LOCK_HISTORY_MAX
from simpul_server.lock.context import LockContext
from simpul_server.lock.events.entries import LockEvent, read_entry, with_inferred
from simpul_server.lock.events.lock_state import LockHistory, LockState, LockWaiter
from simpul_server.lock.holders import LockHolder, read_holders
from simpul_server.lock.lock_keys import lock_keys
from simpul_server.store.connection.congestion import CallPriority
from simpul_server.store.scripts.script_call import Script
from simpul_server.store.scripts.script_reply import Reply

INSPECT = Script("lock.inspect", priority=CallPriority.NEW_REQUEST, works_without_leader=True)
HISTORY = Script("lock.history")
HISTORY_CALLS_MAX = 8


class InspectRequest(msgspec.Struct, forbid_unknown_fields=True):
    """Which lock to show."""

    resource: Name
    history: Annotated[int, Meta(ge=0, le=LOCK_HISTORY_MAX)] = 0
    """Number of recent events to show; 0 shows none."""


@read(
    "/lock/{resource}",
    name="getLock",
    needs=(Need("lock:read", "resource"),),
    example=LockState(
        resource="r1",
        mode="exclusive",
        holder_count=1,
        holders=[LockHolder("alice", "exclusive", 68_719_476_737, 21_000, held_ms=309_000)],
        more=False,
        waiter_count=1,
        waiters=[LockWaiter("bob", "exclusive", 1, 2_400)],
    ),
    is_brief=True,
)
async def inspect(locks: LockContext, request: InspectRequest) -> LockState:
    """Show who holds a lock now, who waits for it, and its recent events."""
    state = await state_of(locks, request.resource)
    if request.history:
        state.history = await _history(locks, request.resource, request.history)
    return state


async def state_of(locks: LockContext, resource: str, *, is_brief: bool = False) -> LockState:
    """State of a lock. With `is_brief`, it has only the first holder. Raises FieldInvalid."""
    keys = lock_keys(locks.keys, resource)
    reply: Reply = await locks.scripts.call(INSPECT, keys, bytes_max=int(is_brief))
    holders = read_holders(reply.mode, reply.holders)
    for holder in holders:
        holder.held_ms = locks.tokens.grant_times.age_ms(keys.partition, holder.token)
    return LockState(
        resource,
        reply.mode or None,
        reply.count,
        holders,
        more=reply.count > len(holders),
        waiter_count=reply.waiting,
        waiters=[
            LockWaiter(waiter.owner, waiter.mode, place, waiter.waits_ms)
            for place, waiter in enumerate(reply.waiters, 1)
        ],
        limit=reply.limit or UNSET,
        forgotten_ms=reply.forgotten_ms or UNSET,
    )


async def _history(locks: LockContext, resource: str, most: int) -> LockHistory:
    """The latest events of a lock, from at most 2 * LOCK_EVENTS_MAX events of all locks in its partition."""
    keys = lock_keys(locks.keys, resource)
    found: list[LockEvent] = []
    before: bytes = b""
    for _ in range(HISTORY_CALLS_MAX):
        reply: Reply = await locks.scripts.call(HISTORY, keys, before=before, most=most - len(found))
        entries, before = (read_entry(raw, keys.partition.lock) for raw in reply.entries), reply.before
        found += [entry.event for entry in entries if entry.event]
        if not before or len(found) >= most:
            break
    since_ms = int(reply.since.partition("-")[0]) if reply.since else None
    return LockHistory(with_inferred(found), more=bool(before), recorded_since_ms=since_ms)
