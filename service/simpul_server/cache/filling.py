"""Reads of a value that may have to be made first: one caller in the whole cluster makes it, and the others wait.

One script decides who fills the key (lua/cache/get_or_lease.lua). It writes the lease's token into the key itself. So
any write or removal of the key ends the lease, and a late filler is refused.

The message that publishes the write wakes the waiting readers. If the filler does not come back, the end of its lease
wakes them.
"""

import asyncio
import logging
import math
from collections.abc import Callable, Iterator
from contextlib import contextmanager
from typing import Protocol

from msgspec import UNSET

from simpul_server.api.caller import Caller
from simpul_server.cache.fields import Consistency
from simpul_server.cache.key_names import KeyNames
from simpul_server.cache.near.near_cache import Entry, NearCache
from simpul_server.cache.near.read_coalescing import ReadCoalescer
from simpul_server.cache.near.reading import Reader
from simpul_server.cache.value import FoundValue, MissingValue, answer_of
from simpul_server.cache.watching import Watches
from simpul_server.error_registry import StoreDiskFailed, StoreOutOfMemory, StoreTooFewReplicas
from simpul_server.errors import SimpulError
from simpul_server.keys import Partition
from simpul_server.runtime import system_calls
from simpul_server.runtime.clock import steady_s
from simpul_server.runtime.keyed_waiters import KeyedWaiters
from simpul_server.runtime.loop_turns import SharedTurns
from simpul_server.runtime.wakeup import Wakeup
from simpul_server.store.scripts.script_reply import Reply

log = logging.getLogger("simpul.cache")

WOKEN_PER_TURN = 32
"""Number of readers that continue in one turn of the event loop. Thousands may wait for one key."""
LEASE_END_S = 0.005
"""Margin after which a lease counts as ended, because the clocks of Redis and this node differ by up to
milliseconds."""


class ReadOptions(Protocol):
    """The fields of a GetRequest that matter here."""

    consistency: Consistency
    min_version: int | None
    stale_ms: int | None
    fill_ms: int | None
    wait_ms: int | None


class WaitingReaders:
    """Limits how many readers wait on this node, for all keys together."""

    def __init__(self, most: int, on_full: Callable[[], None]) -> None:
        """`on_full` is called for each reader that may not wait."""
        self.number = 0
        self.most = most
        self._on_full = on_full

    def has_room(self) -> bool:
        """Whether one more reader may wait."""
        if self.number < self.most:
            return True
        self._on_full()
        return False

    @contextmanager
    def one_more(self) -> Iterator[None]:
        """Count a reader while it waits."""
        self.number += 1
        try:
            yield
        finally:
            self.number -= 1


class Filler:
    def __init__(self, reader: Reader, near: NearCache, key_names: KeyNames, waiting: WaitingReaders) -> None:
        self._reader = reader
        self._near = near
        self._key_names = key_names
        self.waiting = waiting
        self._parked: KeyedWaiters[Wakeup] = KeyedWaiters()
        self._lease_timers: dict[bytes, asyncio.TimerHandle] = {}
        """For each key, the timer that wakes its readers if the filler never stores a value."""
        self._reads: ReadCoalescer[tuple[bytes, int, int], tuple[Reply, Entry | None]] = ReadCoalescer()
        self._turns = SharedTurns(WOKEN_PER_TURN)
        self.watches = Watches(self._turns)
        """Readers that wait for any change of their keys. The same events wake them."""
        self.is_closing = False
        self.granted = 0
        self.refills_avoided = 0

    @property
    def parked(self) -> int:
        return self.waiting.number

    def heard(self, key: bytes) -> None:
        """Wake the readers of a key that was written or removed, or whose lease to fill has ended."""
        self.watches.heard(key)
        for woken in self._parked.pop(key):
            self._turns.call(woken.set)

    def ask_again(self) -> None:
        """Wake all waiting readers, because messages may have been missed."""
        self.watches.ask_again()
        for key in self._parked.awaited_keys():
            self.heard(key)

    def close(self) -> None:
        """Answer all waiting readers, because the node stops."""
        self.is_closing = True
        self.ask_again()

    async def get(
        self, partition: Partition, key: bytes, request: ReadOptions, caller: Caller
    ) -> FoundValue | MissingValue:
        """Return the value, or a token to fill it, or after waiting whatever is there. A reader does not wait if too
        many others do. Raises what the store raises.
        """
        loop = asyncio.get_running_loop()
        fill_ms, wait_ms = request.fill_ms or 0, request.wait_ms
        ends_at = loop.time() + (fill_ms if wait_ms is None else wait_ms) / 1000
        try:
            while True:
                woken = Wakeup()
                with self._parked.registered(woken, (key,)):
                    answer, left_ms = await self._ask(partition, key, request)
                    if left_ms is None or loop.time() >= ends_at or self.is_closing or not self.waiting.has_room():
                        return answer
                    self._cancel_lease_timer(key)
                    self._lease_timers[key] = loop.call_later(left_ms / 1000 + LEASE_END_S, self.heard, key)
                    with self.waiting.one_more():
                        await caller.wait(woken.wait(ends_at))
                if request.consistency == "local":
                    # Another reader that was woken may have the value already.
                    copy = self._near.get(key, partition.number, request.min_version)
                    if copy is not None:
                        return answer_of(copy, "local")
        finally:
            # Readers that were already woken need no timer: they set a new one if they wait again.
            if not self._parked.get(key):
                self._cancel_lease_timer(key)

    def _cancel_lease_timer(self, key: bytes) -> None:
        if timer := self._lease_timers.pop(key, None):
            timer.cancel()

    async def _ask(
        self, partition: Partition, key: bytes, request: ReadOptions
    ) -> tuple[FoundValue | MissingValue, int | None]:
        """Ask Redis for the value, together with other readers who accept the same.

        Returns the answer. If waiting is worthwhile, also returns for how many milliseconds another caller may still be
        making the value, otherwise None.
        """
        fill_ms, stale_ms = request.fill_ms or 0, request.stale_ms or 0
        (reply, entry), is_own = await self._reads.read(
            (key, fill_ms, stale_ms), lambda: self._read_or_fill(partition, key, fill_ms, stale_ms)
        )
        if reply.state == "fresh":
            assert entry is not None  # noqa: S101 - what the script promises
            return await self.refreshed(partition, key, request, answer_of(entry, "redis"), entry), None
        found: FoundValue | MissingValue = MissingValue() if entry is None else answer_of(entry, "redis", is_stale=True)
        if reply.state == "none":
            return found, None
        if reply.state == "granted" and is_own:
            self.granted += 1
            # The lease is stored under the key, so it adds the key's name.
            self._key_names.wrote(partition.number, reply.counter)
            found.fill_token = reply.token
            return found, None
        self.refills_avoided += 1
        if isinstance(found, MissingValue) and found.absent is UNSET:
            # A lease that was granted to another reader by this call has just begun.
            found.filling_ms = fill_ms if reply.state == "granted" else reply.left_ms
            return found, found.filling_ms
        return found, None

    async def _read_or_fill(
        self, partition: Partition, key: bytes, fill_ms: int, stale_ms: int
    ) -> tuple[Reply, Entry | None]:
        """Read the value, or get the lease to make it. Without the lease if Redis refuses writes: what it has can
        still be read."""
        try:
            return await self._reader.read_or_fill(partition, key, fill_ms=fill_ms, stale_ms=stale_ms)
        except (StoreOutOfMemory, StoreTooFewReplicas, StoreDiskFailed):
            return await self._reader.read_or_fill(partition, key, fill_ms=0, stale_ms=stale_ms)

    async def refreshed(
        self, partition: Partition, key: bytes, request: ReadOptions, answer: FoundValue | MissingValue, entry: Entry
    ) -> FoundValue | MissingValue:
        """Return the answer, with a token to fill if this reader should renew a value that ends soon.

        Each reader decides at random. The probability rises as the end comes nearer, and with the time that making the
        value takes. So usually one of many readers begins in time (Vattani, Chierichetti, Lowenstein: Optimal
        Probabilistic Cache Stampede Prevention, VLDB 2015, with beta = 1).

        If Redis cannot give the token now, the answer is still good, and a later reader tries again.
        """
        if not request.fill_ms or not entry.delta_ms:
            return answer
        if steady_s() - entry.delta_ms / 1000 * math.log(1.0 - system_calls.rng.random()) < entry.expires_at:
            return answer
        try:
            reply, _ = await self._reader.read_or_fill(partition, key, fill_ms=request.fill_ms, is_early=True)
        except SimpulError as error:
            log.debug("no lease to renew a value early: %s", error.detail)
            return answer
        if reply.state == "granted":
            self.granted += 1
            answer.fill_token = reply.token
        return answer
