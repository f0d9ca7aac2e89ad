"""The grants and wait queue entries that one acquire request has in Redis, and the calls that change them.

The locks of a request are divided into groups, one for each partition. `Acquisition` uses this class to ask for the
next group, to renew the groups that it already has, and to roll everything back if the request fails.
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

ACQUIRE = Script("lock.acquire", priority=CallPriority.NEW_REQUEST)
WAIT = Script("lock.wait")

_RENEWED_AFTER = 1 / 3
"""The fraction of a lease after which the node renews it while the request is taking further groups."""
_KEPT_BEYOND_WAIT_MS = 60_000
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
    def __init__(
        self,
        context: LockContext,
        groups: tuple[Group, ...],
        request: AcquireFields,
        identity: RequestIdentity,
        mode: str,
        *,
        detail: bytes = b"",
        is_reentrant: bool = False,
    ) -> None:
        """Prepare the request without calling Redis. Raises FieldInvalid, LongLeaseRefused.

        `detail` has the encoded options of a request for a single lock (see lua/lock/lib/grant).
        """
        self._context = context
        self.groups = groups
        self.request = request
        self._identity = identity
        self._mode = mode
        self._detail = detail
        self._is_reentrant = is_reentrant
        self._owner = encode_name("owner", request.owner)
        has_request_id = identity.fingerprint != b""
        self._caller_id = system_calls.token().encode() if has_request_id else b""
        """Identifies this attempt of the request. A retry has the same request id but another caller id, so that
        withdrawing one attempt does not revoke a grant that the other has received.
        """
        self._waiter = b"0"
        """The request's id in the wait queues. A retry has the same id, whichever node it goes to."""
        self.taken: list[LeaseResult] = []
        """For each group that the request holds, the latest script result for its leases."""
        self.is_next_group_pending = False
        """Whether Redis may have a grant or wait queue entries for the next group, which a rollback must remove."""
        self.positions: dict[bytes, int] = {}
        """The request's last position in each lock's wait queue, which is reported if the wait times out."""
        takes_several_locks = len(groups) > 1 or len(groups[0]) > 1
        if takes_several_locks or is_reentrant:
            self.identify()
        if asks_for_long_lease(request):
            for locks in groups:
                text_bytes = sum(len(lock.name_in_keys) + len(self._owner) + len(detail) for lock in locks)
                context.scripts.reserve_long_leases(locks[0].partition, len(locks), text_bytes)

    @property
    def next_group(self) -> Group:
        return self.groups[len(self.taken)]

    def identify(self) -> None:
        """Derive the request's waiter id, and generate a request id if the client has sent none.

        Every request that waits, is re-entrant or takes several locks needs these ids. If a script's reply is lost,
        they let the node find the grant again, or roll it back.
        """
        keep_ms = round(self.request.timeout * 1000) + _KEPT_BEYOND_WAIT_MS if len(self.groups) > 1 else SESSION_MS
        has_request_id = self._identity.fingerprint != b""
        if not has_request_id:
            self._identity = own_identity(keep_ms)
            self._caller_id = self._waiter = self._identity.fingerprint
            return
        self._identity.keep_ms = max(self._context.outcome_keep_ms, keep_ms)
        names = b"\n".join(lock.name_in_keys for locks in self.groups for lock in locks)
        self._waiter = blake2b(names + b"\n\n" + self._identity.key_suffix, digest_size=16).hexdigest().encode()

    # Asking for the next group

    def may_join_at_once(self) -> bool:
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

    async def try_next(self) -> LeaseResult:
        """Ask for the next group without joining its queues."""
        locks = self.next_group
        self.is_next_group_pending = True
        waiting = self._context.waiting
        waiting.count_try(locks, 1)
        try:
            while True:
                result = await self._call(ACQUIRE, locks)
                reply = result.reply
                gives_up_behind_waiters = reply.code == "lock_held" and self.request.timeout <= 0 and reply.waiting
                if not gives_up_behind_waiters:
                    break
                can_share = reply.mode == "shared" and self._mode == "shared"
                is_blocked_by_holders = reply.mode and not can_share
                # The lock may be available, but have waiters. A hand-over removes the waiters of dead nodes, and
                # returns how many are left. If none is left, the request tries again.
                if is_blocked_by_holders or await waiting.hand_over(locks[reply.number - 1]):
                    break
        finally:
            waiting.count_try(locks, -1)
        self.is_next_group_pending = False
        return result

    @contextmanager
    def queued(self, deadline: float, access: Access) -> Iterator[QueuedRequest[LeaseResult]]:
        """Register the request on this node as a waiter for the next group. Raises NodeStopping, LockWaitersFull."""
        locks, waiting, waiter = self.next_group, self._context.waiting, self._waiter

        def ask(wait_ms: int) -> Awaitable[LeaseResult]:
            return self._call(
                WAIT, locks, waiter=waiter, session=waiting.session, session_ms=SESSION_MS, wait_ms=wait_ms
            )

        is_standby = self.request.timeout >= LOCK_WAIT_S_MAX
        queued = QueuedRequest(
            waiting, locks, ask, deadline, owner=self._owner, waiter=waiter, access=access, is_standby=is_standby
        )
        self.is_next_group_pending = True
        try:
            yield queued
        finally:
            self.is_next_group_pending = queued.leave()

    async def _call(self, script: Script, locks: Group, **more: Any) -> LeaseResult:
        """Call `lock.acquire` or `lock.wait`. Raises NoDelegation, LeaseNotCovered, OutcomeUnknown, or store errors.

        If the reply names a hold that an operator has force-released, this releases it in Redis and calls again.
        """
        context = self._context
        if context.scripts.may_evict(locks[0].partition):
            more["guard"] = 1
        result = await call_and_record_leases(
            context,
            script,
            locks,
            self._identity,
            owner=self._owner,
            mode=b"" if self._mode == "exclusive" else self._mode,
            ttl_ms=self.request.ttl_ms,
            detail=self._detail,
            caller=self._caller_id,
            has_new_token=True,
            undo=self._undo,
            may_prove=self._is_reentrant,
            **more,
        )
        # Only a retry or a re-entrant request can find an earlier hold, and both have a caller id.
        may_be_earlier_hold = self._caller_id and result.holds
        if not may_be_earlier_hold:
            return result
        forced = self._ended_by_force(result.holds)
        if not forced:
            return result
        for hold in forced:
            await release_holds(context, (hold.keys,), self._owner, (hold.token,), whole=True)
        if self.request.request_id is None and self._is_reentrant and script is ACQUIRE:
            # The next call needs a new request id, because the outcome under the old id refers to the ended hold.
            self._identity = NOT_REPEATED
            self.identify()
        return await self._call(script, locks, **more)

    def _ended_by_force(self, holds: Sequence[Hold]) -> list[Hold]:
        """Return those of the holds that an operator has force-released.

        A failover can bring such a hold back into Redis, where a retry or a re-entrant request finds it.
        """
        return [hold for hold in holds if self._context.forced.has_ended(hold.keys.lock, hold.token)]

    # Renewing the groups that the request already holds

    def renewal_in_s(self) -> float:
        if not self.taken:
            return math.inf
        first_end_at = min(result.sent_at + result.ttl_ms / 1000 for result in self.taken)
        return first_end_at - self.request.ttl_ms / 1000 * (1 - _RENEWED_AFTER) - steady_s()

    def may_have_lost_some(self, *, has_waited: bool) -> bool:
        """Whether leases that were taken first may have ended, through a loss of data or because time has passed."""
        # If all leases are shorter than requested, this is a retry, for which Redis only reports the remaining times.
        is_repeat = all(result.ttl_ms < self.request.ttl_ms for result in self.taken)
        return self._spans_generations() or (not is_repeat and (has_waited or self.renewal_in_s() <= 0))

    def _spans_generations(self) -> bool:
        return any(result.generation != self._context.scripts.generation for result in self.taken)

    async def renew(self) -> bool:
        """Renew the leases of all groups taken so far. Returns False if one of them has ended.

        If a new generation begins meanwhile, Redis may have lost data, so all leases are renewed again.
        """
        while True:
            results = await asyncio.gather(*(self._renew(*_locks_and_tokens(result.holds)) for result in self.taken))
            if not all(result.is_ok for result in results):
                return False
            self.taken = results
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
            places = await leave_queues(self._context, locks, owner=self._owner, waiter=self._waiter)
            self.positions.update({lock.lock: place for lock, place in zip(locks, places, strict=False) if place})

    def _needs_rollback(self) -> bool:
        """Whether Redis may have a grant or wait queue entries of this request."""
        return bool(self.taken) or self.is_next_group_pending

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
        to_withdraw = [_locks_and_tokens(result.holds) for result in self.taken]
        held_groups = len(self.taken)
        has_request_id = self._identity.fingerprint != b""
        if self.is_next_group_pending and has_request_id:
            to_withdraw.append((self.next_group, []))
        self.taken, self.is_next_group_pending = [], False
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
        if (await self._withdraw(*_locks_and_tokens(holds))).hold_stays:
            raise OutcomeUnknown(reason="the owner has taken or released the hold since this request took it")

    async def _withdraw(self, locks: Group, tokens: Sequence[int]) -> Withdrawn:
        return await withdraw(
            self._context,
            locks,
            self._identity,
            tokens=tokens,
            owner=self._owner,
            caller=self._caller_id,
            waiter=self._waiter,
        )


def _locks_and_tokens(holds: Sequence[Hold]) -> tuple[Group, list[int]]:
    return tuple(hold.keys for hold in holds), [hold.token for hold in holds]
