"""Measures how full a Redis server is, and applies the rule of api/memory_classes.py to writes.

At `maxmemory`, Redis refuses every write, even one that would later free memory. So a node stops new work before that
point. It asks Redis for its memory use once a second, and also after sending a hundredth of `maxmemory`, so that a fast
publisher is noticed in time.

With the default limit of 85 %, evictable values are evicted from 75 %. A write that meets the limit waits for eviction,
and is refused only if that cannot make room. A second instance limits long leases, which wait for nothing.
"""

import asyncio
import math
from collections.abc import Callable
from contextlib import suppress

from simpul_server.api.memory_classes import POINTS_ABOVE_LIMIT, Level
from simpul_server.error_registry import LongLeaseRefused, StoreNearlyFull
from simpul_server.errors import SimpulError
from simpul_server.limits import LEASE_MS_SHORT
from simpul_server.store.connection.incarnation import fields_of

RESUMES_POINTS_BELOW = 5
"""New work is accepted again when memory use is this many percentage points below the limit. Without this gap, each
consumed message would let one new one in, and most requests would be refused."""
EVICTS_POINTS_BELOW = 10
"""Eviction begins this many percentage points below the limit, but not before half of the limit is reached."""
CACHE_POINTS = 5
"""Evictable values may take this much up to the limit, because evicting less would free next to nothing. They may also
exceed the point where eviction begins by as much, while it catches up."""
EVICTED_POINTS = 2
"""How many percentage points eviction frees beyond what it must, so that it works in batches."""
EVICTION_WAIT_S = 5.0
"""How long a write waits for eviction."""
OVERDRAFT_POINTS = 1
"""By how much the writes of steps through one node may raise the memory use above `maxmemory`."""
_STORED_PER_SENT = 4
"""Redis may need this many times the size of a call, with records, reserves and the outcome."""
_WRITING_NODES = 3
"""So many nodes can write evictable values at full speed between two polls without reaching the limit."""
LOCK_BYTES = 512
"""About how many bytes a lock needs besides its name, owner and metadata."""


def refuse_to_store(limit_percent: int, resumes_percent: int) -> SimpulError:
    return StoreNearlyFull(limit_percent=limit_percent, resumes_percent=resumes_percent)


def refuse_long_lease(limit_percent: int, resumes_percent: int) -> SimpulError:
    return LongLeaseRefused(limit_percent=limit_percent, resumes_percent=resumes_percent, lease_ms=LEASE_MS_SHORT)


class MemoryLimit:
    """The limit for one server. `request_info` requests the memory section of INFO, which is passed to `update`."""

    def __init__(
        self,
        percent_max: int,
        request_info: Callable[[], None],
        refuse: Callable[[int, int], SimpulError] = refuse_to_store,
    ) -> None:
        self.percent_max = percent_max
        self._resumes_percent = percent_max - RESUMES_POINTS_BELOW
        self._evicts_percent = max(percent_max - EVICTS_POINTS_BELOW, percent_max / 2)
        self._request_info = request_info
        self._refuse = refuse
        self._used = self._maxmemory = 0
        self._pinned_bytes = 0.0
        """About how much of the used memory cannot be evicted. It is measured only above the eviction threshold."""
        self._sent_since_poll = self._evictable_since_poll = self._evictable_in_flight = 0
        self._overdraft = self._overdrawn_since_poll = 0
        """By how many bytes the writes of steps had raised the memory use at the last poll, less what was freed
        afterwards, and how much they may have added since."""
        self._is_polling = False
        self._room = self._evictable_room = self._evictable_share = math.inf
        """At the last poll: the room for new work, that for evictable values, and how much of the latter this node may
        begin to fill before the next."""
        self._changed = asyncio.Event()
        self.level = Level.NORMAL
        """It rises above NORMAL only when eviction cannot make room."""
        self.excess_bytes = 0.0
        """How many bytes eviction should free; 0 if it need not run."""
        self.on_update: Callable[[], None] | None = None
        """The evictor, which is called whenever the memory use was read. None: nothing is evicted."""

    # -- the state at the last poll

    @property
    def refusal(self) -> SimpulError | None:
        """The error for new work, if that is refused now."""
        return self._refuse(self.percent_max, self._resumes_percent) if self.level else None

    @property
    def points_above(self) -> float | None:
        """Percentage points by which memory use is above the limit: negative below it, None without `maxmemory`."""
        return 100 * self._used / self._maxmemory - self.percent_max if self._maxmemory else None

    @property
    def free_bytes(self) -> float:
        """The free memory, but at least a hundredth of `maxmemory`."""
        return max(self._maxmemory - self._used, self._bytes(1)) if self._maxmemory else math.inf

    @property
    def is_eviction_near(self) -> bool:
        """Whether half of the memory is in use at which eviction begins."""
        return self._used >= self._bytes(self._evicts_percent / 2) > 0

    @property
    def is_above_eviction_threshold(self) -> bool:
        return self._used > self._bytes(self._evicts_percent) > 0

    @property
    def is_eviction_exhausted(self) -> bool:
        """Whether the data that cannot be evicted is above the eviction threshold by itself."""
        return self._pinned_bytes > self._bytes(self._evicts_percent) > 0

    def _bytes(self, percent: float) -> float:
        return self._maxmemory * percent / 100

    # -- writes

    def take(self, size: int) -> None:
        """Count `size` bytes that Redis will keep, if there is room below the limit. Raises the refusal otherwise."""
        if self._sent_since_poll >= self._room:
            raise self._refuse(self.percent_max, self._resumes_percent)
        self.count(size)

    async def take_at_limit(self, size: int, refused_from: Level | None) -> None:
        """The same for a write that `take` has refused, and whose class is refused only from this level."""
        if refused_from is not None:
            await self.wait_for_eviction()
            # A write without credit is not even sent. It would grow a buffer of Redis, whose release would renew it.
            if self.level >= refused_from or (self.level is Level.FULL and not self._has_credit()):
                raise self._refuse(self.percent_max, self._resumes_percent)
        self.count(size)

    async def wait_for_eviction(self) -> None:
        """Return when there is room below the limit, or `level` says that there is none."""
        if self.level or self._sent_since_poll < self._room:
            return
        with suppress(TimeoutError):
            async with asyncio.timeout(EVICTION_WAIT_S):
                while not self.level and self._sent_since_poll >= self._room:
                    if self._room > 0:  # otherwise eviction runs, and polls by itself
                        self._poll()
                    await self._changed.wait()
                return
        self.give_up_eviction()

    def count(self, size: int) -> None:
        """Count bytes that are stored even above the limit, so that the next poll comes in time."""
        self._sent_since_poll += size
        if 100 * self._sent_since_poll > self._maxmemory > 0:
            self._poll()

    def overdraw(self, size: int) -> bool:
        """Whether a step's write may pass although Redis is at `maxmemory`. Freed memory renews the credit, so jobs
        that finish make room for the next, while a step that writes without end is stopped."""
        if not self._has_credit():
            return False
        self._overdrawn_since_poll += size * _STORED_PER_SENT
        return True

    def _has_credit(self) -> bool:
        if self._overdraft + self._overdrawn_since_poll <= self._bytes(OVERDRAFT_POINTS):
            return True
        if self._overdrawn_since_poll:
            self._poll()
        return False

    def has_room_for_evictable(self, size: int) -> bool:
        unseen = self._evictable_in_flight + self._evictable_since_poll
        if unseen < self._evictable_share and unseen + size <= self._evictable_room:
            return True
        if self._evictable_since_poll:
            self._poll()
        return False

    def begin_evictable(self, size: int) -> None:
        """Count an evictable write during its call. A poll that completes before `end_evictable` may not show it."""
        self._evictable_in_flight += size

    def end_evictable(self, size: int) -> None:
        self._evictable_in_flight -= size
        self._evictable_since_poll += size
        self.count(size)

    # -- measurements

    def _poll(self) -> None:
        if not self._is_polling:
            self._is_polling = True
            self._request_info()

    def update(self, info: bytes) -> None:
        found = fields_of(info)
        self._maxmemory = int(found.get("maxmemory") or 0)
        # This uses the same rule as Redis: buffers for replicas and for the AOF do not count.
        used = int(found.get("used_memory") or 0) - int(found.get("mem_not_counted_for_evict") or 0)
        overdraft = self._overdraft + min(used - self._used, self._overdrawn_since_poll)
        self._overdraft = max(overdraft, 0) if used > self._maxmemory > 0 else 0
        self._used, self._overdrawn_since_poll = used, 0
        self._sent_since_poll, self._evictable_since_poll, self._is_polling = 0, 0, False
        if not self.is_above_eviction_threshold:
            self._pinned_bytes = 0.0
        self._decide(may_rise=self.on_update is None)
        if self.on_update is not None:
            self.on_update()

    def update_cache_size(self, size_bytes: float) -> None:
        self._pinned_bytes = self._used - size_bytes
        self._decide(may_rise=False)

    def give_up_eviction(self) -> None:
        """Eviction has not made room. If memory use is at the limit, new work is refused from now on."""
        self._decide(may_rise=True)

    def _decide(self, *, may_rise: bool) -> None:
        """`may_rise`: whether the level may leave NORMAL."""
        if self._maxmemory:
            is_at_limit = self._used >= self._bytes(self._resumes_percent if self.level else self.percent_max)
            self.level = self._level_at_limit() if is_at_limit and (self.level or may_rise) else Level.NORMAL
            self._divide_room()
        else:
            self.level, self.excess_bytes = Level.NORMAL, 0.0
            self._room = self._evictable_room = self._evictable_share = math.inf
        self._changed.set()
        self._changed.clear()

    def _level_at_limit(self) -> Level:
        begins = {level: self._bytes(self.percent_max + points) for level, points in POINTS_ABOVE_LIMIT.items()}
        begins[Level.FULL] = self._maxmemory
        return max((level for level, used in begins.items() if self._used >= used), default=Level.LIMIT)

    def _divide_room(self) -> None:
        used, cache_points = self._used, self._bytes(CACHE_POINTS)
        limit = self._bytes(self._resumes_percent if self.level else self.percent_max)
        evicts_from = min(max(self._bytes(self._evicts_percent), self._pinned_bytes + cache_points), limit)
        self.excess_bytes = used - evicts_from + self._bytes(EVICTED_POINTS) if used >= evicts_from else 0.0
        self._room = limit - used
        self._evictable_room = min(evicts_from + cache_points, limit) - used
        self._evictable_share = self._room / _WRITING_NODES
