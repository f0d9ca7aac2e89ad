"""The callers that wait at a barrier, in batches that each need one replication offset. This module does no I/O."""

import asyncio
from collections import deque
from dataclasses import dataclass
from math import inf
from weakref import WeakSet

from simpul_server.error_registry import OutcomeUnknown

Waiter = asyncio.Future[None]


@dataclass(slots=True)
class _Batch:
    waiters: list[Waiter]
    since_s: float
    offset: float
    """The offset that the replicas must reach. It is infinite until it has been read."""


class Waiters:
    """A queue of batches, which are released in order."""

    def __init__(self) -> None:
        self._loop = asyncio.get_running_loop()
        self.unbatched: list[Waiter] = []
        """Those that wait for the next round to begin."""
        self._batches: deque[_Batch] = deque()
        self._renewals: WeakSet[Waiter] = WeakSet()

    def create(self, *, is_renewal: bool) -> Waiter:
        """Returns a waiter that is not queued yet."""
        waiter: Waiter = self._loop.create_future()
        if is_renewal:
            self._renewals.add(waiter)
        return waiter

    @property
    def has_batches(self) -> bool:
        return bool(self._batches)

    @property
    def lacks_offset(self) -> bool:
        """Whether a waiter still needs a round to read its offset."""
        return bool(self.unbatched) or any(batch.offset == inf for batch in self._batches)

    def add_batch(self, waiters: list[Waiter], offset: float = inf) -> None:
        self._batches.append(_Batch(waiters, self._loop.time(), offset))

    def begin_round(self) -> None:
        """Put the unbatched waiters into a batch. Later ones need the offset of a later round."""
        if self.unbatched:
            self.add_batch(self.unbatched)
            self.unbatched = []

    def set_missing_offsets(self, offset: int) -> None:
        """A batch keeps its first offset, so that its callers do not wait for later writes.

        All batches are scanned, because one that came with its offset may follow one that has none.
        """
        for batch in self._batches:
            if batch.offset == inf:
                batch.offset = offset

    def release_up_to(self, offset: float) -> bool:
        """Release the oldest batches that need no more than this offset. Returns whether there was one."""
        batches, count = self._batches, len(self._batches)
        while batches and batches[0].offset <= offset:
            _release(batches.popleft().waiters)
        return len(batches) < count

    def release_renewals_up_to(self, offset: float) -> None:
        for batch in self._batches:
            if batch.offset <= offset:
                _release([waiter for waiter in batch.waiters if waiter in self._renewals])

    def has_batch_older_than(self, age_s: float) -> bool:
        return bool(self._batches) and self._loop.time() - self._batches[0].since_s > age_s

    def fail_older_than(self, age_s: float, reason: str) -> None:
        """The last batch stays, without waiters, so that its release shows when the replicas confirm again."""
        while self.has_batch_older_than(age_s):
            _fail(self._batches[0].waiters, reason)
            if len(self._batches) == 1:
                return
            self._batches.popleft()

    def fail_all(self, reason: str) -> None:
        _fail(self.unbatched, reason)
        for batch in self._batches:
            _fail(batch.waiters, reason)


def _release(waiters: list[Waiter]) -> None:
    for waiter in waiters:
        if not waiter.done():
            waiter.set_result(None)


def _fail(waiters: list[Waiter], reason: str) -> None:
    for waiter in waiters:
        if not waiter.done():
            waiter.set_exception(OutcomeUnknown(reason=reason))
    waiters.clear()
