"""Refuses writes to a Redis server that is nearly full, according to their class in api/memory_classes.py.

At `maxmemory`, Redis refuses even the writes of workers that would free memory by draining a queue. So a node stops new
work at a lower limit. A write that reaches this limit waits while cache values are evicted, and is refused only if that
cannot make room. A second `MemoryLimit` applies to long leases, which are refused without waiting.
"""

import asyncio
import math
from collections.abc import Callable
from contextlib import suppress

from simpul_server.api.memory_classes import POINTS_ABOVE_LIMIT, Level
from simpul_server.error_registry import LongLeaseRefused, StoreNearlyFull
from simpul_server.errors import SimpulError
from simpul_server.limits import LEASE_MS_SHORT
from simpul_server.store.connection.eviction_budget import EvictionBudget
from simpul_server.store.connection.memory_credit import MemoryCredit
from simpul_server.store.connection.memory_meter import MemoryMeter

RESUMES_POINTS_BELOW = 5
"""New work is accepted again when memory use is this many percentage points below the limit. Without this gap, each
consumed message would let one new one in, and most requests would be refused."""
EVICTION_WAIT_S = 5.0
"""How long a write waits for eviction."""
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
        self._refuse = refuse
        self.meter = MemoryMeter(request_info)
        self.eviction = EvictionBudget(self.meter, percent_max)
        self.credit = MemoryCredit(self.meter)
        self._room = math.inf
        """How many bytes were free below the limit when memory use was last read."""
        self._changed = asyncio.Event()
        self.level = Level.NORMAL
        """How full the server is. The level rises above NORMAL only when eviction cannot make room."""
        self.on_update: Callable[[], None] | None = None
        """The evictor's callback, which runs after each reading of memory use. It is None if nothing is evicted."""

    def _refuses_new_work(self) -> bool:
        return self.level is not Level.NORMAL

    def _has_room(self) -> bool:
        """Whether the bytes that were sent since memory use was last read leave room below the limit."""
        return self.meter.sent_since_poll < self._room

    def refuses(self, refused_from: Level | None) -> bool:
        """Whether memory use has reached the level from which a write is refused. With None, it is never refused."""
        return refused_from is not None and self.level >= refused_from

    @property
    def refusal(self) -> SimpulError | None:
        """The error for new work, if that is refused now."""
        return self._refuse(self.percent_max, self._resumes_percent) if self._refuses_new_work() else None

    @property
    def points_above(self) -> float | None:
        """Percentage points by which memory use is above the limit: negative below it, None without `maxmemory`."""
        meter = self.meter
        return 100 * meter.used / meter.maxmemory - self.percent_max if meter.maxmemory else None

    def take(self, size: int) -> None:
        """Count `size` bytes that Redis will keep, if there is room below the limit. Raises the refusal otherwise."""
        if self.meter.sent_since_poll >= self._room:  # `_has_room`, inlined because this is the hot path
            raise self._refuse(self.percent_max, self._resumes_percent)
        self.meter.count(size)

    async def take_at_limit(self, size: int, refused_from: Level | None) -> None:
        """Count a write that `take` has refused, unless memory use is at the level `refused_from` even after eviction.

        Raises the refusal in that case. If `refused_from` is None, the write always passes.
        """
        if refused_from is not None:
            await self.wait_for_eviction()
            if self.refuses(refused_from) or self._is_full_without_credit():
                raise self._refuse(self.percent_max, self._resumes_percent)
        self.meter.count(size)

    def _is_full_without_credit(self) -> bool:
        """Whether Redis is at `maxmemory`, and `MemoryCredit` has no credit.

        A write is then not even sent. It would enlarge a buffer in Redis, and the later release of that buffer would
        look like freed memory, and renew the credit.
        """
        return self.level is Level.FULL and not self.credit.has_credit()

    async def wait_for_eviction(self) -> None:
        """Return when there is room below the limit, or `level` says that there is none."""
        if self._refuses_new_work() or self._has_room():
            return
        with suppress(TimeoutError):
            async with asyncio.timeout(EVICTION_WAIT_S):
                while not self._refuses_new_work() and not self._has_room():
                    had_room_at_last_poll = self._room > 0
                    if had_room_at_last_poll:  # otherwise the evictor is running, and reads the memory use itself
                        self.meter.poll()
                    await self._changed.wait()
                return
        self.give_up_eviction()

    def update(self, info: bytes) -> None:
        used_before = self.meter.used
        self.meter.update(info)
        self.credit.on_poll(self.meter.used - used_before)
        self.eviction.on_poll()
        has_evictor = self.on_update is not None
        self._decide(eviction_may_make_room=has_evictor)
        if self.on_update is not None:
            self.on_update()

    def give_up_eviction(self) -> None:
        """Record that eviction cannot make room. If memory use is at the limit, new work is refused from now on."""
        self._decide(eviction_may_make_room=False)

    def _decide(self, *, eviction_may_make_room: bool) -> None:
        """Recompute the level, and wake the waiting writes. A refusal begins only if eviction cannot make room."""
        is_at_limit = self.meter.used >= self._limit_bytes()
        awaits_eviction = eviction_may_make_room and not self._refuses_new_work()
        self.level = self._level_at_limit() if is_at_limit and not awaits_eviction else Level.NORMAL
        self._room = self._limit_bytes() - self.meter.used
        self.eviction.update_limit(self._limit_bytes())
        self._changed.set()
        self._changed.clear()

    def _limit_bytes(self) -> float:
        percent = self._resumes_percent if self._refuses_new_work() else self.percent_max
        return self.meter.bytes_of(percent) if self.meter.maxmemory else math.inf

    def _level_at_limit(self) -> Level:
        meter = self.meter
        begins = {level: meter.bytes_of(self.percent_max + points) for level, points in POINTS_ABOVE_LIMIT.items()}
        begins[Level.FULL] = meter.maxmemory
        return max((level for level, used in begins.items() if meter.used >= used), default=Level.LIMIT)
