"""Grant the free locks of several concurrent acquires with one request and one script call.

Each acquire keeps its own request id, and its grant is stored as that of a single request. So the client can send any
of them again by itself, whether it was left undone or its outcome is unknown.
"""

from functools import partial
from typing import Annotated, ClassVar

import msgspec
from msgspec import Meta

from simpul_server.api.caller import Caller
from simpul_server.api.names import RequestIdentity, encode_name, request_id_of
from simpul_server.api.operation import combined_form_of
from simpul_server.api.scope import Need, NeedOfEach
from simpul_server.error_registry import OutcomeUnknown
from simpul_server.lock.acquire import AcquireRequest, Granted, encode_options
from simpul_server.lock.context import LockContext
from simpul_server.lock.fields import COMBINED_CALLS_MAX, identity_without_timeout
from simpul_server.lock.holds.endings import withdraw
from simpul_server.lock.holds.hold import Hold, LeaseResult, record_leases
from simpul_server.lock.lock_keys import LockKeys, lock_keys
from simpul_server.runtime import system_calls
from simpul_server.runtime.clock import steady_s
from simpul_server.store.connection.congestion import Rank
from simpul_server.store.scripts.multi_call_requests import promises_no_change
from simpul_server.store.scripts.script_call import Script

ACQUIRE_COMBINED = Script("lock.acquire_combined", rank=Rank.BEGINNING)
_NO_WAITER = b"0"


class CombinedAcquire(AcquireRequest):
    """One of the acquires. It has the same fields as a single one, and so the same fingerprint."""

    NEEDS: ClassVar = (Need("lock:use", "resource"),)


class CombinedAcquiresRequest(msgspec.Struct, forbid_unknown_fields=True):
    """Acquires that are independent of each other. None of them waits."""

    request_id: ClassVar = None
    ttl_ms: ClassVar = 0
    """For the memory class: the script grants no long lease."""

    calls: Annotated[list[CombinedAcquire], Meta(min_length=1, max_length=COMBINED_CALLS_MAX)]


class CombinedGrants(msgspec.Struct):
    granted: list[Granted | None]
    """One for each acquire, in order; null for one that must be sent by itself."""

    def count_undone(self) -> int:
        return self.granted.count(None)


class _Attempt(msgspec.Struct):
    """An acquire that is passed to the script."""

    position: int
    call: CombinedAcquire
    lock: LockKeys
    owner: bytes
    identity: RequestIdentity
    token: int | None = None
    """None until the script has replied; 0 if it has not granted the lock."""


@combined_form_of(
    "/lock/acquire",
    field="calls",
    needs=(NeedOfEach("calls"),),
    is_offered=LockContext.may_combine,
    count_undone=CombinedGrants.count_undone,
)
async def acquire_combined(locks: LockContext, request: CombinedAcquiresRequest, caller: Caller) -> CombinedGrants:
    """Grant the plain locks that are free."""
    granted: list[Granted | None] = [None] * len(request.calls)
    attempts = _attempts_of(locks, request.calls, caller.access.client) if locks.may_combine() else []
    if not attempts:
        return CombinedGrants(granted)
    caller_id = system_calls.token().encode()
    try:
        await _grant_and_record(locks, attempts, caller_id)
    except BaseException as error:
        if not promises_no_change(error):
            _roll_back_later(locks, attempts, caller_id)
        raise
    caller.on_response_lost(partial(_roll_back_later, locks, attempts, caller_id))
    for attempt in attempts:
        call, token = attempt.call, attempt.token
        # If an operator has already ended a hold, the single request finds that by its id.
        if token and not locks.forced.has_ended(attempt.lock.lock, token):
            granted[attempt.position] = Granted(
                resource=call.resource, owner=call.owner, mode="exclusive", token=token, ttl_ms=call.ttl_ms, waited_ms=0
            )
    return CombinedGrants(granted)


def _attempts_of(locks: LockContext, calls: list[CombinedAcquire], client: str) -> list[_Attempt]:
    """The plain acquires whose leases this node may confirm. Raises the errors of invalid fields."""
    attempts = []
    for position, call in enumerate(calls):
        is_plain = not encode_options(call) and call.mode == "exclusive"
        if not is_plain or call.request_id is None or not locks.delegation.covers(call.ttl_ms):
            continue
        if client:
            call.request_id = request_id_of(client, call.request_id)
        lock, owner = lock_keys(locks.keys, call.resource), encode_name("owner", call.owner)
        attempts.append(_Attempt(position, call, lock, owner, identity_without_timeout("lock.acquire", call)))
    return attempts


async def _grant_and_record(locks: LockContext, attempts: list[_Attempt], caller_id: bytes) -> None:
    """Sets the token of each attempt. Raises OutcomeUnknown, and store errors."""
    scripts = locks.scripts
    generation, sent_at = scripts.generation, steady_s()
    keys: list[bytes] = []
    items: list[bytes | int] = []
    for attempt in attempts:
        lock, identity, partition = attempt.lock, attempt.identity, attempt.lock.partition
        waiters, outcome = partition.waiters + lock.name_in_keys, partition.outcome + identity.key_suffix
        highest_token, latest_ms = locks.tokens.floor(partition, generation), scripts.trusted_time.latest_ms(partition)
        keys += partition.fence, partition.tokens, lock.lock, waiters, partition.lock_events, outcome
        items += attempt.owner, attempt.call.ttl_ms, highest_token, latest_ms, identity.fingerprint

    reply = await scripts.call(ACQUIRE_COMBINED, attempts[0].lock, keys=keys, items=items, caller=caller_id)
    are_confirmed = True
    for attempt, token in zip(attempts, reply.tokens, strict=True):
        attempt.token = token
        if token:
            result = LeaseResult(reply, [Hold(attempt.lock, token, attempt.call.ttl_ms)], sent_at, generation)
            are_confirmed &= record_leases(locks, attempt.owner, result)
    if not are_confirmed:
        raise OutcomeUnknown(reason="this node may not confirm the leases that Redis granted")


def _roll_back_later(locks: LockContext, attempts: list[_Attempt], caller_id: bytes) -> None:
    """Withdraws what may have been granted. A grant stays if the retry of its acquire has received it."""
    for attempt in attempts:
        if attempt.token == 0:
            continue
        withdrawal = partial(
            withdraw,
            locks,
            (attempt.lock,),
            attempt.identity,
            owner=attempt.owner,
            waiter=_NO_WAITER,
            caller=caller_id,
            tokens=[attempt.token] if attempt.token else [],
        )
        locks.waiting.rollbacks.start(locks.waiting.withdrawals.run(attempt.lock.partition, _NO_WAITER, withdrawal))
