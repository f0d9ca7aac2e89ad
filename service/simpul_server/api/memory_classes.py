"""Who gives way when Redis runs short of memory: the cache first, then new work. Work that has begun can always finish.

Each operation names its class in its decorator. The table in docs/reference/memory.md is generated from these
declarations, and tests/cluster/overload/test_memory_classes.py runs each of them at each level.
"""

import math
from contextvars import ContextVar
from dataclasses import dataclass, replace
from enum import IntEnum

from simpul_server.api.request import Request
from simpul_server.limits import SMALL_REQUEST_BYTES_MAX, SMALL_RESULT_BYTES_MAX, TINY_TEXT_BYTES_MAX


class Level(IntEnum):
    """How full a Redis primary is with data that cannot be evicted. store/connection/memory_limit.py measures it."""

    NORMAL = 0
    LIMIT = 1
    """At the limit for new work."""
    SHORT = 2
    CRITICAL = 3
    """Durable jobs begin one at a time (see queue/delivery/admit.py)."""
    FULL = 4
    """At `maxmemory`, where Redis itself refuses a script whose first write needs memory."""
    OVERDRAWN = 5
    """No measurement reports this. The writes of steps reach it when the `Overdraft` has no credit left."""


POINTS_ABOVE_LIMIT = {Level.LIMIT: 0, Level.SHORT: 5, Level.CRITICAL: 10}
"""Where a level begins, in percentage points of `maxmemory` above the limit for new work."""

OPTIONAL_BYTES_MAX = {Level.NORMAL: math.inf, Level.LIMIT: SMALL_RESULT_BYTES_MAX} | dict.fromkeys(
    (Level.SHORT, Level.CRITICAL, Level.FULL), TINY_TEXT_BYTES_MAX
)
"""The largest result, traceback, progress or journal of a completed job that is kept. Larger ones are dropped."""
ERROR_BYTES_MAX = {Level.SHORT: TINY_TEXT_BYTES_MAX, Level.CRITICAL: 16, Level.FULL: 16}
"""The length to which the error of a nack is cut."""


@dataclass(frozen=True)
class MemoryClass:
    name: str
    behaviour: str
    """What happens to a request when memory is short, for the manual."""
    refused_from: Level | None = None
    """The level from which a node refuses the calls that store the request's data (`Script.needs_memory`)."""
    exceptions: tuple[tuple[str, "MemoryClass"], ...] = ()
    """The forms of an operation that give way later than its class does, each with its condition."""

    def unless(self, condition: str, other: "MemoryClass") -> "MemoryClass":
        return replace(self, exceptions=(*self.exceptions, (condition, other)))


CACHE = MemoryClass("cache", "never refused: values are evicted, then writes are skipped and fills get no lease")
NEW_WORK = MemoryClass("new work", "refused from {limit} %, but only if eviction cannot make room", Level.LIMIT)
LONG_LEASE = MemoryClass("long lease", "refused from `SIMPUL_LEASE_MEMORY_PERCENT`, by default 95 %")
FOLLOW_UP = MemoryClass(
    "follow-up",
    f"refused from {{critical}} %, but only if the request has more than {SMALL_REQUEST_BYTES_MAX // 1024} KiB",
    Level.CRITICAL,
)
ADMINISTRATION = MemoryClass("administration", "passes below `maxmemory`")
BEGUN = MemoryClass("work that has begun", "always passes")
ENDING = MemoryClass("the end of work", "always passes; [optional data](#optional-data) may be dropped")
STORES_NOTHING = MemoryClass("stores nothing", "always passes")

ALL = (CACHE, NEW_WORK, LONG_LEASE, FOLLOW_UP, ADMINISTRATION, BEGUN, ENDING, STORES_NOTHING)

REFUSED_FROM: ContextVar[Level | None] = ContextVar("refused_from", default=Level.LIMIT)
"""That level for the present request. What a node stores by itself, such as the tick of a schedule, is new work."""


def refused_from(memory: MemoryClass, request: Request) -> Level | None:
    """A write from a step is work that has begun. Its job holds memory, and frees that only after the write."""
    if request.is_in_step:
        return Level.OVERDRAWN
    return None if memory is FOLLOW_UP and len(request.body) <= SMALL_REQUEST_BYTES_MAX else memory.refused_from
