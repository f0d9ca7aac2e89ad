"""Limits how much of a Redis server's memory publishes and puts may fill, and how much long leases may fill.

The memory that publishes and puts leave free is for locks and consumers. The memory that long leases leave free is for
short ones, which free it within a minute. So a client that takes very many locks for a day does not block the others.

Cache values are evicted before anything is refused. With the default limit of 85 %, evictable ones go from 75 %
down to 73 %, and writes of them are skipped from 80 %. So they never take the memory that a publish needs.

At `maxmemory`, Redis refuses every write, even one that would later free memory. So a node refuses requests that make
the data grow before that point. It asks Redis for its memory use once a second, and also after sending a hundredth of
`maxmemory`, so that a fast publisher is noticed in time.
"""

import math
from collections.abc import Callable

from simpul_server.error_registry import LongLeaseRefused, StoreNearlyFull
from simpul_server.errors import SimpulError
from simpul_server.limits import LEASE_MS_SHORT
from simpul_server.store.connection.incarnation import fields_of

RESUMES_POINTS_BELOW = 5
"""Publishes and puts are accepted again when memory use is this many percentage points below the limit. Without this
gap, each consumed message would let one new one in, and most requests would be refused."""
EVICTS_POINTS_BELOW = 10
"""Eviction begins this many percentage points below the limit, but not before half of the limit is reached."""
EVICTED_POINTS = 2
"""How many percentage points eviction frees beyond that, so that it works in batches."""
_WRITING_NODES = 3
"""So many nodes can write evictable values at full speed between two polls without reaching the limit."""
_REFRESH_EVERY = 0.01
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
        self._request_info = request_info
        self._refuse = refuse
        self._left = math.inf
        """How many more bytes may be sent; infinite without `maxmemory`."""
        self._until_refresh = math.inf
        self._evicts_percent = max(percent_max - EVICTS_POINTS_BELOW, percent_max / 2)
        self._evictable_room = self._evictable_share = math.inf
        """The room for evictable values at the last poll, and how much of it this node may begin to fill before the
        next."""
        self._evictable_in_flight = self._evictable_since_poll = 0
        self.points_above: float | None = None
        """Percentage points by which memory use was above the limit at the last poll: negative below it, None without
        `maxmemory`."""
        self.free_bytes = math.inf
        """The memory that was free at the last poll, but at least a hundredth of `maxmemory`."""
        self.excess_bytes = 0.0
        """How many bytes eviction should free; 0 if it need not run."""
        self.is_eviction_near = False
        """Whether half of the memory is in use at which eviction begins."""
        self.is_eviction_exhausted = False
        """Whether eviction found nothing to evict. It stays set until memory use is below the eviction threshold."""
        self.on_update: Callable[[], None] = lambda: None
        """Called whenever the memory use was read."""

    @property
    def refusal(self) -> SimpulError | None:
        """The error for requests that exceed the limit now."""
        return None if self._left > 0 else self._refuse(self.percent_max, self._resumes_percent)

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

    def take(self, size: int) -> None:
        """Call this before sending `size` bytes that Redis will keep. Raises `refusal`."""
        if self._left <= 0:
            raise self._refuse(self.percent_max, self._resumes_percent)
        self.count(size)

    def count(self, size: int) -> None:
        """Count bytes that are stored even above the limit, so that the next poll comes in time."""
        self._left -= size
        self._until_refresh -= size
        if self._until_refresh < 0:
            self._poll()

    def _poll(self) -> None:
        if self._until_refresh < math.inf:  # only one request at a time
            self._until_refresh = math.inf
            self._request_info()

    def update(self, info: bytes) -> None:
        found = fields_of(info)
        maxmemory = int(found.get("maxmemory") or 0)
        self._evictable_since_poll = 0
        if maxmemory:
            # This uses the same rule as Redis: buffers for replicas and for the AOF do not count.
            used = int(found.get("used_memory") or 0) - int(found.get("mem_not_counted_for_evict") or 0)
            self._update(used, maxmemory)
        else:
            self._left = self._until_refresh = self._evictable_room = self._evictable_share = math.inf
            self.free_bytes = math.inf
            self.points_above, self.excess_bytes, self.is_eviction_near = None, 0.0, False
        if not self.excess_bytes:
            self.is_eviction_exhausted = False
        self.on_update()

    def _update(self, used: int, maxmemory: int) -> None:
        point = maxmemory / 100
        percent = self.percent_max if self._left > 0 else self._resumes_percent
        self._left = maxmemory * percent / 100 - used
        self._evictable_room = self._resumes_percent * point - used
        self._evictable_share = (self.percent_max * point - used) / _WRITING_NODES
        self._until_refresh = maxmemory * _REFRESH_EVERY
        self.points_above = 100 * used / maxmemory - self.percent_max
        self.free_bytes = max(maxmemory - used, point)
        evicts_from = self._evicts_percent * point
        self.is_eviction_near = used >= evicts_from / 2
        self.excess_bytes = used - evicts_from + EVICTED_POINTS * point if used > evicts_from else 0.0
