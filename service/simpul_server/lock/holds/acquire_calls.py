"""The script calls of one acquire request, and the record of what they have left in Redis.

For a free lock, `Acquisition` only calls `try_next`, which runs the script `lock.acquire`. For a held lock it goes on
to `queued`, which runs `lock.wait`. A request for several locks also renews the groups that it has while it asks for
the next. If the request fails or its client disconnects, all its grants and wait queue entries are rolled back.
"""

import asyncio
import math
from collections.abc import Awaitable, Iterator, Sequence
from contextlib import contextmanager
from functools import partial
from hashlib import blake2b
from typing import Any, Protocol

from simpul_server.api.names import NOT_REPEATED, RequestIdentity, encode_name, own_identity
from simpul_server.api.scope import Access
from simpul_server.error_registry import OutcomeUnknown
from simpul_server.errors import SimpulError
from simpul_server.limits import LEASE_MS_SHORT, LOCK_WAIT_S_MAX
from simpul_server.lock.context import LockContext
from simpul_server.lock.holds.endings import Withdrawn, leave_queues, release_holds, withdraw
from simpul_server.lock.holds.hold import RENEW, Hold, LeaseResult, call_and_record_leases
from simpul_server.lock.lock_keys import Group, tokens_of
from simpul_server.lock.waiting.parked_requests import SESSION_MS
from simpul_server.lock.waiting.queued_request import QueuedRequest
from simpul_server.runtime import system_calls
from simpul_server.runtime.clock import steady_s
from simpul_server.store.connection.congestion import CallPriority
from simpul_server.store.scripts.script_call import Script
from simpul_server.store.scripts.script_reply import Reply

ACQUIRE = Script("lock.acquire", priority=CallPriority.NEW_REQUEST)
WAIT = Script("lock.wait")

_RENEWED_AFTER = 1 / 3
"""The fraction of a lease after which the node renews it while the request is taking further groups."""
_KEPT_BEYOND_WAIT_MS = 60_000
"""How long after its timeout a request for several groups can still find the stored outcomes of its calls."""
_NO_WAITER_ID = b"0"
_DEFAULT_MODE = b""
"""The script argument `mode` of an exclusive lock. An empty argument need not be sent."""
_ROLLBACK_FAILED = "some of the locks were granted, and Redis did not respond when they were released again"


class AcquireFields(Protocol):
    """Fields that requests for one lock and for several have in common."""

    owner: str
    ttl_ms: int
    timeout: float
    request_id: str | None


def asks_for_long_lease(request: AcquireFields) -> bool:
    """Whether the request has the memory class LONG_LEASE, which a nearly full Redis refuses."""
    return request.ttl_ms > LEASE_MS_SHORT


class AcquireCalls:
    """Makes the calls of one request. It takes `groups` in order, and `next_group` is the first that it lacks."""

    def __init__(
        self,
        context: LockContext,
        groups: tuple[Group, ...],
        request: AcquireFields,
        identity: RequestIdentity,
        mode: str,
        *,
        options: bytes = b"",
        is_reentrant: bool = False,
    ) -> None:
        """Prepare the request without calling Redis. Raises FieldInvalid, LongLeaseRefused.

        `options` are those of a request for a single lock, encoded for the scripts.
        """
        self._context = context
        self.groups = groups
        self.request = request
        self._identity = identity
        self._mode = mode
        self._options = options
        self._is_reentrant = is_reentrant
        self._owner = encode_name("owner", request.owner)
        has_request_id = identity.fingerprint != b""
        self._attempt_id = system_calls.token().encode() if has_request_id else b""
        """Identifies this attempt of a request that has a request id, from its client or from `assign_ids`. A retry has
        another attempt id, so that rolling back one attempt does not revoke a grant that the other has received.
        """
        self._waiter = _NO_WAITER_ID
        """The request's id in the wait queues, set by `assign_ids`. A retry has the same id on every node."""
        self.grants: list[LeaseResult] = []
        """For each group that the request holds, the latest script result for its leases."""
        self.is_next_group_pending = False
        """Whether Redis may have a grant or wait queue entries for the next group, which a rollback must remove."""
        self.positions: dict[bytes, int] = {}
        """The request's last position in each lock's wait queue, which is reported if the wait times out."""
        takes_several_locks = len(groups) > 1 or len(groups[0]) > 1
        if takes_several_locks or is_reentrant:
            self.assign_ids()
        if asks_for_long_lease(request):
            self._reserve_memory()

    @property
    def next_group(self) -> Group:
        return self.groups[len(self.grants)]

    # Asking for the next group

    async def try_next(self) -> LeaseResult:
        """Ask for the next group once, without joining its wait queues."""
        locks, waiting = self.next_group, self._context.waiting
        self.is_next_group_pending = True
        waiting.count_try(locks, 1)  # while this call is in flight, later requests on this node must not overtake it
        try:
            result = await self._call(ACQUIRE, locks)
            while result.reply.code == "lock_held" and await self._clear_dead_waiters(locks, result.reply):
                result = await self._call(ACQUIRE, locks)
        finally:
            waiting.count_try(locks, -1)
        self.is_next_group_pending = False
        return result

    async def _call(self, script: Script, locks: Group, **arguments: Any) -> LeaseResult:
        """Call `lock.acquire` or `lock.wait`. Raises NoDelegation, LeaseNotCovered, OutcomeUnknown, or store errors."""
        context = self._context
        if context.scripts.may_evict(locks[0].partition):
            arguments["guard"] = 1  # lets the scripts notice an evicted hold (see lua/lock/lib/eviction_guard.lua)
        result = await call_and_record_leases(
            context,
            script,
            locks,
            self._identity,
            owner=self._owner,
            mode=_DEFAULT_MODE if self._mode == "exclusive" else self._mode,
            ttl_ms=self.request.ttl_ms,
            detail=self._options,
            caller=self._attempt_id,  # the scripts' name for an attempt id
            issues_token=True,
            undo=self._undo,
            may_pass_quarantine=self._is_reentrant,
            **arguments,
        )
        # Only a retry or a re-entrant request can find an earlier hold, and both have an attempt id.
        may_be_earlier_hold = self._attempt_id and result.holds
        if may_be_earlier_hold and (forced := self._ended_by_force(result.holds)):
            await self._release_forced(script, forced)
            return await self._call(script, locks, **arguments)
        return result

    # Waiting

    @contextmanager
    def queued(self, deadline: float, access: Access) -> Iterator[QueuedRequest[LeaseResult]]:
        """Register the request on this node as a waiter for the next group. Raises NodeStopping, LockWaitersFull."""
        locks, waiting, waiter = self.next_group, self._context.waiting, self._waiter

        def call_wait_script(wait_ms: int) -> Awaitable[LeaseResult]:
            return self._call(
                WAIT, locks, waiter=waiter, session=waiting.session, session_ms=SESSION_MS, wait_ms=wait_ms
            )

        # A request with the longest timeout expects a long wait, so the report of blocked locks ignores it.
        is_standby = self.request.timeout >= LOCK_WAIT_S_MAX
        queued = QueuedRequest(
            waiting,
            locks,
            call_wait_script,
            deadline,
            owner=self._owner,
            waiter=waiter,
            access=access,
            is_standby=is_standby,
        )
        self.is_next_group_pending = True
        try:
            yield queued
        finally:
            self.is_next_group_pending = queued.leave()  # True if the request may still have entries in Redis

    def may_skip_first_try(self) -> bool:
        """Whether the request may skip `lock.acquire` and join the wait queue directly, which saves a script call.

        If other requests on this node already wait for the lock, `lock.acquire` would only be refused. It is still
        called in these cases:

        * The request is re-entrant, not exclusive, or for several locks, so the two scripts may decide differently.
        * Redis is busy. The node applies back pressure to `lock.acquire`, but not to `lock.wait`.
        * Responses wait for replicas. The request could then overtake earlier ones that are still in `lock.acquire` on
          other nodes.
        """
        context, lock = self._context, self.groups[0][0]
        if not context.waiting.may_follow_others(lock) or self.request.timeout <= 0:
            return False
        is_plain = self._mode == "exclusive" and not self._is_reentrant and self.groups == ((lock,),)
        return is_plain and context.scripts.is_immediate(ACQUIRE, lock.partition)

    def assign_ids(self) -> None:
        """Derive the request's waiter id, and generate a request id if the client has sent none.

        Every request that waits, is re-entrant or takes several locks needs these ids. If a script's reply is lost,
        they let the node find the grant again, or roll it back.
        """
        # Redis must remember the request at least as long as its wait queue entries can outlive this node.
        keep_ms = SESSION_MS
        if len(self.groups) > 1:
            keep_ms = round(self.request.timeout * 1000) + _KEPT_BEYOND_WAIT_MS
        has_request_id = self._identity.fingerprint != b""
        if not has_request_id:
            self._identity = own_identity(keep_ms)
            self._attempt_id = self._waiter = self._identity.fingerprint
            return
        self._identity.keep_ms = max(self._context.outcome_keep_ms, keep_ms)
        names = b"\n".join(lock.name_in_keys for locks in self.groups for lock in locks)
        self._waiter = blake2b(names + b"\n\n" + self._identity.key_suffix, digest_size=16).hexdigest().encode()

    # Special cases

    def _reserve_memory(self) -> None:
        """Count the memory that long leases take in Redis. Raises LongLeaseRefused."""
        for locks in self.groups:
            text_bytes = sum(len(lock.name_in_keys) + len(self._owner) + len(self._options) for lock in locks)
            self._context.scripts.reserve_long_leases(locks[0].partition, len(locks), text_bytes)

    async def _clear_dead_waiters(self, locks: Group, refusal: Reply) -> bool:
        """Remove the waiters of dead nodes if only waiters block a request that cannot wait.

        Returns True if the wait queue is empty now, so that another try can succeed.
        """
        if self.request.timeout > 0 or not refusal.waiting:
            return False
        can_share = refusal.mode == "shared" and self._mode == "shared"
        is_blocked_by_holders = refusal.mode and not can_share
        if is_blocked_by_holders:
            return False
        waiters_left = await self._context.waiting.hand_over(locks[refusal.number - 1])  # counted from 1
        return not waiters_left

    def _ended_by_force(self, holds: Sequence[Hold]) -> list[Hold]:
        """Return those of the holds that an operator has force-released.

        A failover can bring such a hold back into Redis, where a retry or a re-entrant request finds it.
        """
        return [hold for hold in holds if self._context.forced.has_ended(hold.keys.lock, hold.token)]

    async def _release_forced(self, script: Script, holds: Sequence[Hold]) -> None:
        """Release force-released holds in Redis too, so that `script` can be called again."""
        for hold in holds:
            await release_holds(self._context, (hold.keys,), self._owner, (hold.token,), completely=True)
        if self.request.request_id is None and self._is_reentrant and script is ACQUIRE:
            # The next call needs a new request id, because the outcome under the old id refers to the ended hold.
            self._identity = NOT_REPEATED
            self.assign_ids()

    # Renewing the groups that the request already holds

    def renewal_in_s(self) -> float:
        """Seconds until the leases that the request already has must be renewed."""
        if not self.grants:
            return math.inf
        first_end_at = min(result.sent_at + result.ttl_ms / 1000 for result in self.grants)
        return first_end_at - self.request.ttl_ms / 1000 * (1 - _RENEWED_AFTER) - steady_s()

    def may_have_lost_leases(self, *, has_waited: bool) -> bool:
        """Whether leases that were taken first may have ended, through a loss of data or because time has passed."""
        # If all leases are shorter than requested, this is a retry, for which Redis only reports the remaining times.
        is_retry = all(result.ttl_ms < self.request.ttl_ms for result in self.grants)
        return self._spans_generations() or (not is_retry and (has_waited or self.renewal_in_s() <= 0))

    def _spans_generations(self) -> bool:
        return any(result.generation != self._context.scripts.generation for result in self.grants)

    async def renew(self) -> bool:
        """Renew the leases of all groups taken so far. Returns False if one of them has ended.

        If a new generation begins meanwhile, Redis may have lost data, so all leases are renewed again.
        """
        while True:
            results = await asyncio.gather(*(self._renew(*_locks_and_tokens(result.holds)) for result in self.grants))
            if not all(result.is_ok for result in results):
                return False
            self.grants = results
            if not self._spans_generations():
                return True

    def _renew(self, locks: Group, tokens: Sequence[int]) -> Awaitable[LeaseResult]:
        return call_and_record_leases(
            self._context, RENEW, locks, NOT_REPEATED, owner=self._owner, tokens=tokens_of(tokens)
        )

    # Rollback

    async def leave_queues(self) -> None:
        """Leave the wait queues of the next group after a timeout, and record the request's positions in them.

        This revokes no grant. The request tries once more afterwards, and a lock that it gets then must stay even if
        Redis executes this call late.
        """
        if self.is_next_group_pending:
            locks = self.next_group
            positions = await leave_queues(self._context, locks, owner=self._owner, waiter=self._waiter)
            by_lock = zip(locks, positions, strict=False)  # there are no positions if the call has failed
            self.positions.update({lock.lock: position for lock, position in by_lock if position})

    def _needs_rollback(self) -> bool:
        """Whether Redis may have a grant or wait queue entries of this request."""
        return bool(self.grants) or self.is_next_group_pending

    def roll_back_later(self) -> None:
        """Start the rollback in the background, because the client has disconnected or the outcome is unknown."""
        if self._needs_rollback():
            self._context.waiting.rollbacks.start(self._withdraw_all())

    async def roll_back(self, because: SimpulError | None = None) -> None:
        """Release all grants and leave all wait queues. Raises OutcomeUnknown if a lock may still be held."""
        if self._needs_rollback() and not await self._withdraw_all():
            raise OutcomeUnknown(reason=_ROLLBACK_FAILED) from because

    async def _withdraw_all(self) -> bool:
        """Withdraw the request from every group that it has asked for. Returns False if a grant may still be held.

        A failed withdrawal is retried in the background, so the request must not ask for these locks again.
        """
        to_withdraw = [_locks_and_tokens(result.holds) for result in self.grants]
        held_groups = len(self.grants)
        has_request_id = self._identity.fingerprint != b""
        if self.is_next_group_pending and has_request_id:
            # The tokens of this group are unknown, so the script finds its grant by the request id.
            to_withdraw.append((self.next_group, []))
        self.grants, self.is_next_group_pending = [], False
        run = self._context.waiting.withdrawals.run
        are_withdrawn = await asyncio.gather(
            *(
                run(locks[0].partition, self._waiter, partial(self._withdraw, locks, tokens))
                for locks, tokens in to_withdraw
            )
        )
        # The pending group does not count. Either it was not granted, or the call that asked for it has already
        # reported an unknown outcome.
        return all(are_withdrawn[:held_groups])

    async def _undo(self, holds: Sequence[Hold]) -> None:
        """Roll back a grant that this node may not confirm to the client (see hold.py)."""
        if (await self._withdraw(*_locks_and_tokens(holds))).hold_stays:
            raise OutcomeUnknown(reason="the owner has taken or released the hold since this request took it")

    async def _withdraw(self, locks: Group, tokens: Sequence[int]) -> Withdrawn:
        return await withdraw(
            self._context,
            locks,
            self._identity,
            tokens=tokens,
            owner=self._owner,
            attempt_id=self._attempt_id,
            waiter=self._waiter,
        )


def _locks_and_tokens(holds: Sequence[Hold]) -> tuple[Group, list[int]]:
    return tuple(hold.keys for hold in holds), [hold.token for hold in holds]
