"""End the holds of several concurrent releases with one request and one script call."""

from typing import Annotated, ClassVar

import msgspec
from msgspec import Meta

from simpul_server.api.names import Name, encode_name
from simpul_server.api.operation import combined_form_of
from simpul_server.api.scope import Need, NeedOfEach
from simpul_server.errors import SimpulError
from simpul_server.lock.context import LockContext
from simpul_server.lock.fields import COMBINED_CALLS_MAX, Token
from simpul_server.lock.lock_keys import lock_keys
from simpul_server.lock.release import Released, ReleaseRequest, release
from simpul_server.store.connection.congestion import Rank
from simpul_server.store.scripts.multi_call_requests import all_at_once
from simpul_server.store.scripts.script_call import Script

RELEASE_COMBINED = Script("lock.release_combined", rank=Rank.ENDING)


class CombinedRelease(msgspec.Struct, forbid_unknown_fields=True):
    """One of the releases. Its token makes a repeat harmless, so it needs no request id."""

    NEEDS: ClassVar = (Need("lock:use", "resource"),)

    resource: Name
    owner: Name
    token: Token


class CombinedReleasesRequest(msgspec.Struct, forbid_unknown_fields=True):
    """Releases that are independent of each other."""

    request_id: ClassVar = None

    calls: Annotated[list[CombinedRelease], Meta(min_length=1, max_length=COMBINED_CALLS_MAX)]


class CombinedEndings(msgspec.Struct):
    released: list[Released | None]
    """One for each release, in order; null for one that must be sent by itself."""

    def count_undone(self) -> int:
        return self.released.count(None)


@combined_form_of(
    "/lock/release",
    field="calls",
    needs=(NeedOfEach("calls"),),
    is_offered=LockContext.may_combine,
    count_undone=CombinedEndings.count_undone,
)
async def release_combined(locks: LockContext, request: CombinedReleasesRequest) -> CombinedEndings:
    """End the holds. Those that the script leaves, such as locks with waiters, are released one by one."""
    calls = request.calls
    if not locks.may_combine():
        return CombinedEndings([None] * len(calls))
    holds = [(lock_keys(locks.keys, call.resource), encode_name("owner", call.owner), call.token) for call in calls]
    keys: list[bytes] = []
    items: list[bytes | int] = []
    for lock, owner, token in holds:
        partition = lock.partition
        keys += partition.fence, lock.lock, partition.waiters + lock.name_in_keys, partition.lock_events
        items += owner, token

    first_lock = holds[0][0]
    reply = await locks.scripts.call(RELEASE_COMBINED, first_lock, keys=keys, items=items)
    for (lock, owner, token), is_released in zip(holds, reply.released, strict=True):
        if is_released:
            locks.leases.ended(lock.lock, owner, token, exits=1)
    released: list[Released | None] = [Released()] * len(calls)
    # If the client had to send these again, waiters would depend on its event loop, which may be blocked or stopped.
    if remaining := [position for position, is_released in enumerate(reply.released) if not is_released]:
        outcomes = await all_at_once(_release_alone(locks, calls[position]) for position in remaining)
        for position, outcome in zip(remaining, outcomes, strict=True):
            released[position] = outcome
    return CombinedEndings(released)


async def _release_alone(locks: LockContext, call: CombinedRelease) -> Released | None:
    """None after a refusal, which the client then gets from a single request. Raises OutcomeUnknown."""
    try:
        return await release(locks, ReleaseRequest(call.resource, call.owner, call.token))
    except SimpulError as error:
        if error.changed_nothing:
            return None
        raise
