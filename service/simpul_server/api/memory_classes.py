"""Who gives way when Redis runs short of memory: the cache first, then new work. Work that has begun can always finish.

Each operation names its class in its decorator, and everything else follows from that:

* `invoke` puts the level of a request's class into REFUSED_FROM. The node refuses by nothing else.
* Above `maxmemory`, Redis decides. tests/lua/memory_rules.py checks the scripts against the classes.
* The table in docs/reference/memory.md is generated.
"""

import math
from collections.abc import Callable
from contextvars import ContextVar
from dataclasses import dataclass, replace
from enum import IntEnum
from typing import Any, NamedTuple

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


class SpecialCase(NamedTuple):
    """The requests of an operation that have another class than the rest."""

    condition: str
    """Which requests these are, for the manual."""
    memory: "MemoryClass"
    applies: Callable[[Any], bool] | None
    """The condition, given the decoded request. None if it depends on stored data. Then the operation itself calls its
    script without `needs_memory`."""


@dataclass(frozen=True)
class MemoryClass:
    name: str
    behaviour: str
    """What happens to a request when memory is short, for the manual."""
    refused_from: Level | None = None
    """The level from which a node refuses the calls that store the request's data (`Script.needs_memory`)."""
    exempt_bytes: int = 0
    """A request of up to this size is work that has begun."""
    passes_above_maxmemory: bool = False
    """Whether Redis must run its scripts there (lua/lib/memory.lua). Otherwise Redis must be able to refuse them."""
    special_case: SpecialCase | None = None

    def unless(
        self, condition: str, other: "MemoryClass", applies: Callable[[Any], bool] | None = None
    ) -> "MemoryClass":
        return replace(self, special_case=SpecialCase(condition, other, applies))


CACHE = MemoryClass("cache", "never refused: values are evicted, then writes are skipped and fills get no lease")
NEW_WORK = MemoryClass("new work", "refused from {limit} %, but only if eviction cannot make room", Level.LIMIT)
LONG_LEASE = MemoryClass("long lease", "refused from `SIMPUL_LEASE_MEMORY_PERCENT`, by default 95 %", Level.LIMIT)
"""Its level is that of a second limit, which lock/holds/claim.py applies once for all calls of a request."""
FOLLOW_UP = MemoryClass(
    "follow-up",
    f"refused from {{critical}} %, but only if the request has more than {SMALL_REQUEST_BYTES_MAX // 1024} KiB",
    Level.CRITICAL,
    exempt_bytes=SMALL_REQUEST_BYTES_MAX,
    passes_above_maxmemory=True,
)
ADMINISTRATION = MemoryClass("administration", "passes below `maxmemory`")
BEGUN = MemoryClass("work that has begun", "always passes", passes_above_maxmemory=True)
ENDING = MemoryClass(
    "the end of work", "always passes; [optional data](#optional-data) may be dropped", passes_above_maxmemory=True
)
STORES_NOTHING = MemoryClass("stores nothing", "always passes")

ALL = (CACHE, NEW_WORK, LONG_LEASE, FOLLOW_UP, ADMINISTRATION, BEGUN, ENDING, STORES_NOTHING)

REFUSED_FROM: ContextVar[Level | None] = ContextVar("refused_from", default=Level.LIMIT)
"""That level for the present request. What a node stores by itself, such as the tick of a schedule, is new work."""
