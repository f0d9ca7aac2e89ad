"""Keeps the copies in the near cache valid. It subscribes to invalidations, asks Redis for the version counters of
partitions, and compares suspect copies.

Partitions that nobody reads are left out. If nobody reads the near cache, it costs nothing at all: its copies are no
longer served, the subscription ends, and the next read checks them again.
"""

import asyncio
from collections.abc import Callable, Sequence

from simpul_server.cache.near.near_cache import NearCache
from simpul_server.keys import Keys, Partition
from simpul_server.limits import FILL_MS_MAX
from simpul_server.runtime import background
from simpul_server.runtime.clock import steady_s
from simpul_server.runtime.failure_log import FailureLog
from simpul_server.store.scripts.script_call import Script
from simpul_server.store.scripts.scripts import Scripts

FIND_STALE = Script("cache.find_stale")

ROUNDS = 4
"""Number of rounds within the time for which a copy may be served."""
COMPARED_MAX = 500
"""Number of copies of one partition that are compared after a loss of messages. The others are dropped, and read again
when needed."""
SUBSCRIBED_S = FILL_MS_MAX / 1000
"""The subscription to invalidations ends when nobody has read for so long. No reader waits longer for a value."""


class AntiEntropy(background.Daemon, work="near cache keeper"):
    def __init__(
        self,
        scripts: Scripts,
        keys: Keys,
        near: NearCache,
        *,
        subscribe: Callable[[], None],
        unsubscribe: Callable[[], None],
    ) -> None:
        self._scripts = scripts
        self._partitions = keys.partitions
        self._near = near
        self._subscribe = subscribe
        self._unsubscribe = unsubscribe
        self._wanted = asyncio.Event()
        self._is_idle = True
        self._has_waiting_readers = False
        """Whether a reader has begun to wait since the last round."""
        self.repairs = 0
        self._failures = FailureLog("revalidating the near cache")

    def request_check(self, number: int) -> None:
        """Request a round soon, because no copy of this partition could be served."""
        if self._is_idle or self._near.freshness.is_suspect(number):
            self._wanted.set()

    def keep_subscribed(self) -> None:
        """Stay subscribed for the next SUBSCRIBED_S at least, because a reader waits for one."""
        self._has_waiting_readers = True
        if self._is_idle:
            self._wanted.set()

    def begin(self) -> None:
        """Start over: invalidations are received from now on. Copies that were read recently are compared at once."""
        self._near.turn_on()
        self._wanted.set()

    async def _run(self) -> None:
        while True:
            await self._wanted.wait()
            self._subscribe()
            await self._renew_while_read()
            self._unsubscribe()

    async def _renew_while_read(self) -> None:
        pause_s = self._near.freshness.bound_s / ROUNDS
        while True:
            self._wanted.clear()
            is_read = await self.round()
            self._is_idle, self._has_waiting_readers = not (is_read or self._has_waiting_readers), False
            try:
                async with asyncio.timeout(SUBSCRIBED_S if self._is_idle else pause_s):
                    await self._wanted.wait()
            except TimeoutError:
                if self._is_idle:
                    return

    async def round(self) -> bool:
        """Renew the partitions in use. Returns whether another round is needed, because copies were read since the last
        one."""
        freshness, now = self._near.freshness, steady_s()
        if not freshness.is_on:
            return False
        freshness.overdue(now)
        in_use = any(freshness.used)
        await asyncio.gather(*(self._revalidate(self._partitions[number]) for number in freshness.to_renew(now)))
        return in_use

    async def _revalidate(self, partition: Partition) -> None:
        # After a failure the copies stop being served. The next reader requests another round.
        with self._failures.attempt(f"partition {partition.number}"):
            await self.compare(partition, COMPARED_MAX if self._near.freshness.is_suspect(partition.number) else 0)

    async def compare(self, partition: Partition, limit: int) -> None:
        """Ask Redis for the partition's counter, and for suspect copies also which of them are current."""
        near, number = self._near, partition.number
        stamp = near.stamp_request(number)
        copies = near.copies(number, limit)
        counter, is_current = await self._find_stale(partition, copies)
        if not near.freshness.is_suspect(number):
            near.on_reply(number, counter, stamp)
            return
        self.repairs += 1
        current = {key: version for (key, version), same in zip(copies.items(), is_current, strict=True) if same}
        near.compared(number, counter, stamp, current)

    async def _find_stale(self, partition: Partition, copies: dict[bytes, int]) -> tuple[int, Sequence[int]]:
        reply = await self._scripts.call(FIND_STALE, partition, keys=[*copies], items=[*copies.values()])
        return reply.counter, reply.is_current
