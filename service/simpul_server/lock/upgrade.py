"""Convert a shared hold to an exclusive one."""

import asyncio
from functools import partial
from hashlib import blake2b
from typing import Annotated, Literal

import msgspec
from msgspec import Meta

from simpul_server.api.caller import PRESENT, Caller
from simpul_server.api.memory_classes import BEGUN
from simpul_server.api.names import Name, RequestId
from simpul_server.api.operation import Example, operation
from simpul_server.api.response_guarantees import LEASE
from simpul_server.api.scope import Access, Need
from simpul_server.error_registry import (
    LeaseNotCovered,
    LockDeadlock,
    LockHeld,
    LockHoldExceeded,
    LockLost,
    LockModeMismatch,
    LockNotHeld,
    LockQuarantine,
    LockReleased,
    LockWaitersFull,
    NoDelegation,
    NodeStopping,
    TokenStale,
)
from simpul_server.limits import LOCK_WAIT_S_DEFAULT, LOCK_WAIT_S_MAX
from simpul_server.lock.context import LockContext
from simpul_server.lock.fields import LeaseMs, Token, identity_without_timeout
from simpul_server.lock.holds.endings import leave_queues
from simpul_server.lock.holds.hold import LeaseResult, client_ms
from simpul_server.lock.holds.mode_change import ModeChange
from simpul_server.lock.waiting.parked_requests import SESSION_MS
from simpul_server.lock.waiting.queued_request import WAITS, QueuedRequest
from simpul_server.runtime.clock import steady_s
from simpul_server.store.connection.congestion import CallPriority
from simpul_server.store.scripts.script_call import Script

UPGRADE = Script("lock.upgrade", priority=CallPriority.NEW_REQUEST)


class UpgradeRequest(msgspec.Struct, forbid_unknown_fields=True):
    """Which shared hold to upgrade."""

    resource: Name
    owner: Name
    token: Token
    """Fencing token of the shared hold."""
    ttl_ms: LeaseMs | None = None
    """Length of the exclusive lease in milliseconds, from the upgrade on. Without it: the length of the shared lease.
    The exclusive lease never ends earlier than the shared one."""
    timeout: Annotated[
        float,
        Meta(
            ge=0,
            le=LOCK_WAIT_S_MAX,
            description="Seconds to wait until the other holders have released the lock. 0 means not to wait.",
        ),
    ] = LOCK_WAIT_S_DEFAULT
    request_id: RequestId | None = None


class Upgraded(msgspec.Struct, kw_only=True):
    """The hold is now exclusive."""

    upgraded: Literal[True] = True
    """Always true. A refusal has `false`."""
    resource: str
    owner: str
    mode: Literal["exclusive"] = "exclusive"
    token: int
    """Fencing token of the exclusive hold. The earlier token still renews and releases the hold."""
    ttl_ms: int
    waited_ms: int


_TOKEN = 68_719_476_737


@operation(
    LEASE,
    name="upgradeLock",
    memory=BEGUN,
    needs=(Need("lock:use", "resource"),),
    errors=(
        LockHeld,
        LockDeadlock,
        LockNotHeld,
        TokenStale,
        LockLost,
        LockModeMismatch,
        LockHoldExceeded,
        LockQuarantine,
        LockReleased,
        LockWaitersFull,
        NoDelegation,
        LeaseNotCovered,
        NodeStopping,
    ),
    refusal={"upgraded": False},
    has_fixed_outcome_ttl=True,
    examples=(
        Example(
            {"resource": "r1", "owner": "alice", "token": _TOKEN, "timeout": 2},
            Upgraded(resource="r1", owner="alice", token=_TOKEN + 1, ttl_ms=30_000, waited_ms=0),
        ),
    ),
)
async def upgrade(locks: LockContext, request: UpgradeRequest, caller: Caller = PRESENT) -> Upgraded:
    """Convert a shared hold to an exclusive one, waiting up to `timeout` seconds for the other readers.

    If the upgrade is not granted, the shared hold stays. If the caller has disconnected when it is granted, the
    exclusive hold stays until its lease ends.

    Raises also OutcomeUnknown, RequestIdReused.
    """
    return await _Upgrade(locks, request).run(caller)


class _Upgrade:
    """One upgrade request. If it has to wait, it waits on this node and is first in the queue."""

    def __init__(self, context: LockContext, request: UpgradeRequest) -> None:
        self._context = context
        self._request = request
        self._change = change = ModeChange(context, request, identity_without_timeout("lock.upgrade", request))
        name = b"upgrade\n" + change.keys.name_in_keys + b"\n" + change.identity.key_suffix
        self._waiter = blake2b(name, digest_size=16).hexdigest().encode()
        """Id of the request in the queue. A retry has the same id, whichever node it goes to."""
        self._waiting_since: float | None = None

    async def run(self, caller: Caller) -> Upgraded:
        result = await self._call(0)
        if result.reply.code == WAITS and self._request.timeout > 0:
            result = await caller.wait(self._wait(caller.access))
        if not result.is_ok:
            raise self._change.refusal(result.reply, "shared")
        request, (hold,) = self._request, result.holds
        return Upgraded(
            resource=request.resource,
            owner=request.owner,
            token=hold.token,
            ttl_ms=hold.ttl_ms,
            waited_ms=0 if self._waiting_since is None else client_ms(result.sent_at - self._waiting_since),
        )

    async def _call(self, wait_ms: int) -> LeaseResult:
        """Call the script that upgrades the hold. Raises what `ModeChange.call` raises."""
        return await self._change.call(
            UPGRADE,
            issues_token=True,
            ttl_ms=self._request.ttl_ms or b"",
            waiter=self._waiter,
            session=self._context.waiting.session,
            session_ms=SESSION_MS,
            wait_ms=wait_ms,
        )

    async def _wait(self, access: Access) -> LeaseResult:
        """Wait for the other readers. Raises what `_call` raises, LockWaitersFull, NodeStopping."""
        context, locks = self._context, (self._change.keys,)
        self._waiting_since = steady_s()
        deadline = asyncio.get_running_loop().time() + self._request.timeout
        who = {"owner": self._change.owner, "waiter": self._waiter}
        queued = QueuedRequest(context.waiting, locks, self._call, deadline, **who, access=access, is_standby=False)
        leaving = partial(leave_queues, context, locks, **who)
        try:
            result = await queued.wait_for_result(deadline)
        except BaseException:
            if queued.leave():
                context.waiting.rollbacks.start(leaving())
            raise
        # A script that refuses does not remove the place in the queue, for example if the hold ended during the wait.
        if queued.leave() and (result is None or not result.is_ok):
            await leaving()
        return result or await self._call(0)
