"""The state machine of an acquire request, from its first attempt to its response.

A request for one free lock tries once, and is done: `trying` -> `held`. If the lock is held, the request waits in the
lock's wait queue in Redis: `trying` -> `waiting` -> `held`. After a timeout, a last try decides.

The other states are for a request with several locks. Those of one partition form a *group*, and one script call grants
all of them or none. A single lock is a group of one. The request takes its groups one after the other:

* `trying`: it asks for the next group without waiting.
* `waiting`: it waits in the wait queues of that group.
* `checking`: it has got the last of several groups, and verifies that the earlier leases still run.
* `restarting`: an earlier lease has ended during a wait or the check, so it releases all locks and starts over.

This module decides what happens next. `AcquireCalls` makes the calls to Redis.
"""

import asyncio
from typing import Literal, TypeGuard

from simpul_server.api.caller import Caller
from simpul_server.error_registry import LockLost
from simpul_server.errors import SimpulError
from simpul_server.lock.holds.acquire_calls import AcquireCalls
from simpul_server.lock.holds.hold import Hold, LeaseResult, client_ms
from simpul_server.lock.holds.refusals import refusal
from simpul_server.lock.lock_keys import LockKeys
from simpul_server.runtime.clock import steady_s
from simpul_server.store.scripts.script_reply import Reply

State = Literal["trying", "waiting", "checking", "restarting", "held", "refused"]
Event = Literal[
    "granted", "granted_part", "granted_last", "busy", "timed_out", "denied", "valid", "lost", "rolled_back"
]
"""`granted` is for a request's only group. With several, the last is `granted_last` and the others `granted_part`."""

_GRANTS: dict[Event, State] = {"granted": "held", "granted_part": "trying", "granted_last": "checking"}
TRANSITIONS: dict[State, dict[Event, State]] = {
    "trying": {**_GRANTS, "busy": "waiting", "denied": "refused"},
    "waiting": {**_GRANTS, "timed_out": "trying", "lost": "restarting", "denied": "refused"},
    "checking": {"valid": "held", "lost": "restarting"},
    "restarting": {"rolled_back": "trying"},
}
"""The state that follows each event. A request ends `held` or `refused`, or with an error in any state."""

_TEMPORARY_REFUSALS = ("lock_held", "lock_quarantine")
"""The refusals after which a request may wait. A quarantine is a pause of all grants after a data loss."""
_LOSSES_MAX = 3
"""How many times in a row the final check may find an ended lease before the request fails with LockLost. A wait resets
the count.
"""


class Acquisition:
    """Runs one acquire request. Each state has one action, which returns the event that selects the next state."""

    _last_refusal: Reply
    _deadline: float
    """When the wait ends, by the event loop's clock."""
    _waiting_since: float | None = None
    """When the first wait began, by `steady_s`."""
    _losses = 0

    def __init__(self, calls: AcquireCalls, caller: Caller) -> None:
        self._calls = calls
        self._caller = caller

    async def run(self) -> list[Hold]:
        """Take all locks and return the holds. On any failure, everything is rolled back.

        Raises the refusal if a lock is not granted, and LockLost if leases end while the last locks are taken.
        """
        calls, caller = self._calls, self._caller
        try:
            state: State
            if calls.may_skip_first_try() and caller.may_park():  # `may_park` checks the quota of waiting requests
                state = "waiting"
            else:
                state = await self._advance("trying", pause_at="waiting")
            if state == "waiting":
                state = await caller.wait(self._advance_from_waiting())
        except BaseException as error:
            if not _has_known_outcome(error):
                calls.roll_back_later()
                raise
            if not self._has_waited:
                # The call was refused, and the request has joined no wait queue, so this group needs no rollback.
                calls.is_next_group_pending = False
            await calls.roll_back(error)
            raise
        if state == "refused":
            lock = self._refused_lock()
            await calls.roll_back()
            raise refusal(lock.resource, self._last_refusal, calls.request.request_id, calls.positions.get(lock.lock))
        caller.on_response_lost(calls.roll_back_later)
        return [hold for result in calls.grants for hold in result.holds]

    async def _advance(self, state: State, pause_at: State | None = None) -> State:
        """Run the state machine until it reaches a final state or `pause_at`, and return that state."""
        while state in TRANSITIONS and state != pause_at:
            match state:
                case "trying":
                    event = self._event_after_try(await self._calls.try_next())
                case "waiting":
                    event = await self._wait()
                case "checking":
                    event = await self._check()
                case _:
                    event = await self._restart()
            state = TRANSITIONS[state][event]
        return state

    async def _advance_from_waiting(self) -> State:
        """Run the request from its first wait to its end. This part is cancelled if the client disconnects."""
        self._waiting_since = steady_s()
        self._deadline = asyncio.get_running_loop().time() + self._calls.request.timeout
        self._calls.assign_ids()
        return await self._advance("waiting")

    def _event_after_try(self, result: LeaseResult) -> Event:
        if result.holds:
            return self._record_grant(result)
        self._last_refusal = result.reply
        return "busy" if result.reply.code in _TEMPORARY_REFUSALS and self._may_wait() else "denied"

    def _may_wait(self) -> bool:
        if not self._has_waited:
            return self._calls.request.timeout > 0
        return asyncio.get_running_loop().time() < self._deadline

    async def _wait(self) -> Event:
        """Wait in the queues of the next group, and renew the earlier groups meanwhile."""
        calls, deadline = self._calls, self._deadline
        now = asyncio.get_running_loop().time
        self._losses = 0
        result = None
        with calls.queued(deadline, self._caller.access) as queued:
            while result is None and now() < deadline:
                result = await queued.wait_for_result(min(deadline, now() + calls.renewal_in_s()))
                if calls.renewal_in_s() <= 0 and not await calls.renew():
                    return "lost"
        if result is None:
            await calls.leave_queues()
            return "timed_out"
        if result.holds:
            return self._record_grant(result)
        self._last_refusal = result.reply
        return "denied"

    async def _check(self) -> Event:
        """Make sure that the groups which were taken first are still held."""
        if not self._calls.may_have_lost_leases(has_waited=self._has_waited) or await self._calls.renew():
            return "valid"
        self._losses += 1
        return "lost"

    async def _restart(self) -> Event:
        """Roll back all grants, because a lease has ended."""
        first = self._calls.grants[0].holds[0]
        await self._calls.roll_back()
        if self._losses == _LOSSES_MAX:
            raise LockLost(owner=self._calls.request.owner, resource=first.keys.resource, token=first.token)
        return "rolled_back"

    def _record_grant(self, result: LeaseResult) -> Event:
        calls = self._calls
        calls.grants.append(result)
        calls.is_next_group_pending = False
        if len(calls.groups) == 1:
            return "granted"
        return "granted_last" if len(calls.grants) == len(calls.groups) else "granted_part"

    def _refused_lock(self) -> LockKeys:
        """The lock that the last refusal names, or else the first of its group."""
        number = getattr(self._last_refusal, "number", 1)  # counted from 1
        return self._calls.next_group[number - 1]

    @property
    def _has_waited(self) -> bool:
        return self._waiting_since is not None

    @property
    def waited_ms(self) -> int:
        """Milliseconds from the start of the wait to the start of the first lease, or 0 without a wait."""
        if self._waiting_since is None:
            return 0
        return max(0, client_ms(min(result.sent_at for result in self._calls.grants) - self._waiting_since))


def _has_known_outcome(error: BaseException) -> TypeGuard[SimpulError]:
    """Whether it is certain what the failed call did in Redis. After a cancellation, for example, it is not."""
    if not isinstance(error, SimpulError):
        return False
    may_have_run = error.retry == "same-id"  # clients may retry such a request only with the same request id
    return not may_have_run
