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
"""The interval at which a request for several locks tries to take them without having been woken.

Each queue notifies its first waiter only once. That notification is wasted if the lock then goes to a hold that was
restored after a data loss, or if the request was dropped from another queue meanwhile.
"""


class _HasReply(Protocol):
    @property
    def reply(self) -> Reply: ...


Result = TypeVar("Result", bound=_HasReply)

Attempt = Callable[[int], Awaitable[Result]]
"""A function that calls Redis once for a waiting request. It can safely be repeated.

It takes the locks if they are available to this request. Otherwise it joins the wait queues for the given number of
milliseconds, or stays in them, and the reply is that of lua/lock/wait.
"""


_FirstCall = Literal["unknown", "refused", "executed"]
"""The outcome of a request's first call to Redis. Only `refused` proves that it has joined no queue."""


class _Place(NamedTuple):
    position: int
    left_ms: int
    behind: bytes = b""


_PLACES_OF_UPGRADE = (_Place(position=1, left_ms=1),)
"""The queue entry that is assumed for an upgrade, whose reply lists none because an upgrade is always first.

`left_ms=1` makes the node call `lock.hand_over` at once, which reports when the remaining holds end.
"""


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
        """Register the request as a waiter on this node. Raises NodeStopping, LockWaitersFull.

        `deadline` is a time on the event loop's clock. `access` has the client's permissions.
        """
        self._waiting = waiting
        self._locks = locks
        self._call = call
        self._deadline = deadline
        self._recheck_at = math.inf
        self._first_call: _FirstCall = "unknown"
        self._parked = waiting.park(locks, waiter, owner, access, is_standby=is_standby)
        self._parked.wake()  # so that `wait_for_result` calls Redis at once, which joins the queues

    def leave(self) -> bool:
        """Stop waiting, and return whether the request must also be withdrawn from the queues in Redis.

        No withdrawal is needed if the request never joined them, or if a retry on this node still uses its entries.
        """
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
            self._parked.is_queued = False  # the next session renewal will wake the request again
            return None
        self._first_call = "executed"
        if result.reply.code == "lock_quarantine":
            # This is a retry of a request that was granted before Redis lost data. Its grant is valid again after the
            # quarantine, so each session renewal wakes it to ask again.
            self._parked.is_queued = False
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
