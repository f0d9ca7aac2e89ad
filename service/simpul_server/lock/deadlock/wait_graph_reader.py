"""Reads holders and waiters of locks from Redis, but only for the locks that a search reaches."""

import asyncio
from collections.abc import Callable, Collection, Iterable, Iterator, Mapping
from typing import NamedTuple

from simpul_server.errors import SimpulError
from simpul_server.keys import Keys
from simpul_server.lock.deadlock.graph import Hold, Wait, WaitQueue
from simpul_server.lock.deadlock.wait_reports import ReportedWait
from simpul_server.lock.lock_keys import LockKeys
from simpul_server.runtime.time_slices import TimeSlice
from simpul_server.store.scripts.script_call import Script
from simpul_server.store.scripts.script_reply import Reply
from simpul_server.store.scripts.scripts import Scripts

BLOCKERS = Script("lock.blockers")
_BEHIND_ALL = "inf"
"""The place after which to list no waiters. An empty last argument is not sent, which would list them all again."""
_READ_AT_ONCE = 100
"""Number of wait queues that are read at once. A larger number would delay the calls of clients."""


class Head(NamedTuple):
    """How much of a wait queue a caller needs."""

    length: int
    """Number of waiters in the first page. Each further page is twice as long."""
    is_enough: Callable[[WaitQueue], bool]
    """Whether to stop, given all holders and the waiters that were read so far."""


HOLDERS_ONLY = Head(0, lambda _: True)


class WaitGraphReader:
    """Reads wait queues. `now_ms` is the Redis TIME of the last read."""

    def __init__(self, scripts: Scripts, keys: Keys) -> None:
        self._scripts = scripts
        self._keys = keys
        self.now_ms = 0
        self.lines_read = 0

    def keys_of(self, resource: str) -> LockKeys:
        return LockKeys(self._keys, resource)

    async def read(
        self, resources: Iterable[str], errors: list[SimpulError] | None = None, *, heads: Mapping[str, Head] = {}
    ) -> dict[bytes, WaitQueue]:
        """The wait queues of these locks, by the key of the lock. Those of the locks in `heads` may be cut short.

        Raises store errors, or adds them to `errors` and leaves their locks out.
        """
        queues: dict[bytes, WaitQueue] = {}
        places = [(self.keys_of(resource), heads.get(resource)) for resource in resources]
        for batch in (places[at : at + _READ_AT_ONCE] for at in range(0, len(places), _READ_AT_ONCE)):
            reads = (self._read_queue(place, head) for place, head in batch)
            found = await asyncio.gather(*reads, return_exceptions=True)
            for (place, _), result in zip(batch, found, strict=True):
                if isinstance(result, WaitQueue):
                    queues[place.lock] = result
                elif isinstance(result, SimpulError) and errors is not None:
                    errors.append(result)
                else:
                    raise result
        self.lines_read += len(queues)
        return queues

    async def explore(
        self, owners: Iterable[bytes], waits_of: Callable[[bytes], Collection[ReportedWait]], errors: list[SimpulError]
    ) -> tuple[dict[bytes, WaitQueue], dict[bytes, str]]:
        """Locks for which these owners wait, locks for which their blockers wait, and so on, together with the resource
        of each lock.

        `waits_of` returns the known waits of an owner. A lock that cannot be read is left out, and its error is added
        to `errors`.
        """
        graph: dict[bytes, WaitQueue] = {}
        locks: dict[str, bytes] = {}
        visited: set[bytes] = set()
        next_, turn = set(owners), TimeSlice()
        while next_:
            visited |= next_
            # Sorted, so that the same waits are always read in the same order.
            theirs = sorted({resource for owner in next_ for wait in waits_of(owner) for resource in wait.resources})
            fresh = [resource for resource in theirs if resource not in locks]
            locks.update((resource, self.keys_of(resource).lock) for resource in fresh)
            graph.update(await self.read(fresh, errors))
            blockers: set[bytes] = set()
            for resource in theirs:
                if locks[resource] in graph:
                    blockers.update(_blocking_owners(graph[locks[resource]], next_))
                if turn.is_over:
                    await turn.yield_to_loop()
            next_ = {blocker for blocker in blockers - visited if waits_of(blocker)}
        return graph, {lock: resource for resource, lock in locks.items()}

    async def _read_queue(self, place: LockKeys, head: Head | None) -> WaitQueue:
        holds: list[Hold] = []
        waits: list[Wait] = []
        cursor = "0"
        after = "" if head is HOLDERS_ONLY else "0"
        page_size = head.length if head else 0
        while True:
            reply: Reply = await self._scripts.call(
                BLOCKERS, place, cursor=cursor, after=after or _BEHIND_ALL, waiters_max=page_size
            )
            cursor, after, self.now_ms = reply.cursor, reply.after, reply.now_ms
            holds += (
                Hold(hold.owner, hold.token, hold.mode, hold.permits, hold.expires_in_ms) for hold in reply.holders
            )
            waits += (Wait(wait.waiter, wait.place, wait.owner, wait.mode, wait.permits) for wait in reply.waiters)
            if cursor:
                continue
            # A hash that is read in pages may show a field twice.
            queue = WaitQueue(tuple({hold.token: hold for hold in holds}.values()), tuple(waits), reply.limit)
            if not after or (head and head.is_enough(queue)):
                return queue
            page_size *= 2


def _blocking_owners(queue: WaitQueue, owners: Collection[bytes]) -> Iterator[bytes]:
    last = max((at for at, wait in enumerate(queue.waits) if wait.owner in owners), default=-1)
    if last >= 0:
        yield from (hold.owner for hold in queue.holds)
        yield from (wait.owner for wait in queue.waits[:last])
