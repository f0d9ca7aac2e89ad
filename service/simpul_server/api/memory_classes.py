"""Memory classes, which say what happens to a request when Redis runs short of memory.

Cache values are evicted first, and then new work is refused. Work that has begun can always finish. Each operation
names its class in its decorator, and everything else follows from that:

* `invoke` sets REFUSED_FROM to the level from which the request's class is refused, and the store checks only that.
* Above `maxmemory`, Redis itself refuses scripts. tests/lua/memory_rules.py checks the scripts against the classes.
* The table in docs/reference/memory.md is generated.
"""

import math
from collections.abc import Callable
from contextvars import ContextVar
from dataclasses import dataclass, replace
from enum import IntEnum
from typing import Any, NamedTuple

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
    """A level that is never measured. It marks the writes of steps, which pass until `MemoryCredit` is used up."""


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
    """Tests whether a decoded request is such a case.

    It is None if that depends on stored data. The operation itself then calls its script without `needs_memory`.
    """


@dataclass(frozen=True)
class MemoryClass:
    name: str
    behaviour: str
    """What happens to a request when memory is short, for the manual."""
    refused_from: Level | None = None
    """The level from which a node refuses the calls that store the request's data (`Script.needs_memory`)."""
    exempt_bytes: int = 0
    """A request body of up to this size is never refused, because it counts as work that has begun."""
    passes_above_maxmemory: bool = False
    """Whether the scripts must run even above `maxmemory` (lua/lib/memory.lua), where Redis refuses other writes."""
    special_case: SpecialCase | None = None

    def unless(
        self, condition: str, other: "MemoryClass", applies: Callable[[Any], bool] | None = None
    ) -> "MemoryClass":
        return replace(self, special_case=SpecialCase(condition, other, applies))

    def exempt_work_in_progress(self, request: Request) -> None:
        """Let the current request's writes pass if it comes from a job's step, or is within `exempt_bytes`.

        They then pass even when new work is refused. A job whose step makes a write can finish, and free its own
        memory, only after that write.
        """
        if request.is_in_step:
            REFUSED_FROM.set(Level.OVERDRAWN)
        elif len(request.body) <= self.exempt_bytes:
            REFUSED_FROM.set(None)

    def apply_special_case(self, decoded: Any) -> None:
        """Give the current request the class of `special_case`, if its fields make it such a case."""
        case = self.special_case
        if case and case.applies and case.applies(decoded):
            REFUSED_FROM.set(case.memory.refused_from)


CACHE = MemoryClass("cache", "never refused: values are evicted, then writes are skipped and fills get no lease")
NEW_WORK = MemoryClass("new work", "refused from {limit} %, but only if eviction cannot make room", Level.LIMIT)
LONG_LEASE = MemoryClass("long lease", "refused from `SIMPUL_LEASE_MEMORY_PERCENT`, by default 95 %", Level.LIMIT)
"""The class of long leases. Their separate memory limit is checked once per request, by `AcquireCalls`."""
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
"""The level from which the current request's writes are refused, or None if they always pass.

The default treats the node's own writes, such as the tick of a schedule, as new work.
"""
