"""A request that waits on this node, in the queues of its locks, until it can take all of them."""

import asyncio
import logging
import math
from collections.abc import Awaitable, Callable
from typing import Generic, Literal, NamedTuple, Protocol, TypeVar

from simpul_server.api.scope import Access
from simpul_server.errors import SimpulError
from simpul_server.lock.lock_keys import Group
from simpul_server.lock.waiting.parked_requests import SESSION_MS, Waiting
from simpul_server.store.scripts.script_reply import Reply

log = logging.getLogger("simpul.lock")

WAITS = "lock_held"
_RECHECK_INTERVAL_S = SESSION_MS / 1000
"""Interval at which a request for several locks checks by itself whether it can take them.

A queue announces a turn only once. The request would miss its turn if the lock then went to a holder from before a loss
of data, or if the place in another queue was lost meanwhile.
"""


class _HasReply(Protocol):
    @property
    def reply(self) -> Reply: ...


Result = TypeVar("Result", bound=_HasReply)

Attempt = Callable[[int], Awaitable[Result]]
"""Takes the locks if it is the request's turn in all queues. Otherwise joins the queues for the given number of ms, or
keeps the places there.

It can safely be repeated. If the locks are not taken, the reply is that of lua/lock/wait.
"""


_FirstCall = Literal["unknown", "refused", "executed"]
"""The outcome of a request's first call to Redis. Only `refused` proves that it has joined no queue."""


class _Place(NamedTuple):
    position: int
    left_ms: int
    behind: bytes = b""


_PLACES_OF_UPGRADE = (_Place(position=1, left_ms=1),)
"""The reply to an upgrade has no places, because an upgrade is first in the queue. The hand-over that starts in 1 ms
finds out when the other readers are gone."""


class QueuedRequest(Generic[Result]):
    def __init__(
        self,
        waiting: Waiting,
        locks: Group,
        call: Attempt[Result],
        deadline: float,
        *,
        owner: bytes,
        waiter: bytes,
        access: Access,
        is_standby: bool,
    ) -> None:
        """`deadline` is a time of the event loop. `access` belongs to the client. Raises NodeStopping,
        LockWaitersFull."""
        self._waiting = waiting
        self._locks = locks
        self._call = call
        self._deadline = deadline
        self._recheck_at = math.inf
        self._first_call: _FirstCall = "unknown"
        self._parked = waiting.park(locks, waiter, owner, access, is_standby=is_standby)
        self._parked.wake()  # it joins its queues at once

    def leave(self) -> bool:
        """Stop waiting. Returns whether the request must be withdrawn. That is not so if its first call changed
        nothing, or if a retry of it waits on this node in the same places."""
        is_last_in_its_places = self._waiting.leave(self._parked)
        may_be_queued = self._first_call != "refused" or self._parked.shares_places
        return is_last_in_its_places and may_be_queued

    async def wait_for_result(self, until: float) -> Result | None:
        """Wait for the grant of all locks, or for a refusal, and return that result.

        Returns None if there is no result at the time `until`. It can then be called again.

        Raises LockDeadlock, NodeStopping, and store errors on the first call to Redis.
        """
        while True:
            is_woken = await self._parked.wait(min(until, self._recheck_at))
            if not is_woken and until <= self._recheck_at:
                return None
            result = await self._attempt()
            if result is not None:
                return result

    async def _attempt(self) -> Result | None:
        """Call Redis once. Returns None if the request must keep waiting."""
        now = asyncio.get_running_loop().time()
        self._recheck_at = now + _RECHECK_INTERVAL_S if len(self._locks) > 1 else math.inf
        wait_ms = max(1, round((self._deadline - now) * 1000))
        try:
            result = await self._call(wait_ms)
        except SimpulError as error:
            if self._first_call != "executed":
                self._first_call = "refused" if error.changed_nothing else "unknown"
                raise
            log.debug("will retry the wait for %r: %s", self._locks[0].lock, error.detail)
            self._parked.is_queued = False  # so the session renewal wakes it again, once a second
            return None
        self._first_call = "executed"
        if result.reply.code == "lock_quarantine":
            self._parked.is_queued = False  # a repeated request, whose grant is valid again after the quarantine
            return None
        if result.reply.code != WAITS:
            return result
        places = getattr(result.reply, "places", _PLACES_OF_UPGRADE)
        positions = [place.position for place in places]
        self._waiting.joined(self._parked, tuple(positions), places[0].behind)
        for lock, place in zip(self._locks, places, strict=True):
            if place.left_ms:
                self._waiting.hand_over_in(lock.lock, place.left_ms)
        return None
