"""Limits how many calls may be in flight to Redis, to keep their latency low. That limit is the congestion window.

Redis replies in order, so each call waits for all calls before it. Once Redis is busy, more concurrent calls add
latency and no throughput. So the window adapts to the speed of Redis, as that of TCP adapts to the network. It doubles
after each round of fast replies (multiplexer.py measures the rounds). Otherwise it shrinks to the number of calls that
Redis completes within ROUND_S_MAX.

The window does not limit the node's own calls. Calls that finish work get twice the window of those that start work.

A call that was sent cannot be cancelled, and Redis may become slow at any moment. So however fast Redis replies, the
window grows only as far as is needed to keep it busy during a network round trip.

The round trip counts as part of the latency, so a Redis that is more than LONG_ROUND_S away looks fully loaded. That is
deliberate, and so is the small window after an idle period. A simulation tried subtracting the round trip, and keeping
an idle window at CALLS_NEARBY_MAX. Those variants starved some nodes, and turned clean refusals into unknown outcomes.

A Redis that waits for its disk is the exception, because more concurrent calls do add throughput there: they share an
fsync. The window then accepts longer rounds, and grows with their length. command_load.py recognizes that case.
"""

from enum import IntEnum

ROUND_S_MAX = 0.2
"""The longest acceptable time from a call to its reply when Redis is fully loaded, in seconds."""
LONG_ROUND_S = ROUND_S_MAX / 2
"""A round that takes longer than this suggests that Redis is fully loaded."""
CALLS_MIN = 4
CALLS_NEARBY_MAX = 40
"""The largest window if the round trip is short.

Even a Redis that slows to 50 calls a second completes twice this many calls within 2 s.
"""
CALLS_PER_S = 20_000
"""The call rate that the largest window allows if the round trip is long."""
DISK_ROUND_S_MAX = 0.8
"""Replaces ROUND_S_MAX while Redis waits for its disk."""
DISK_CALLS_PER_S = 5_000
"""The call rate that the largest window allows while Redis waits for its disk."""
USED_S = 1.0
"""A window that was not needed for this many seconds shrinks, because the current speed of Redis is then unknown."""
_UNKNOWN = float("inf")


class CallPriority(IntEnum):
    """Which calls have priority when Redis is slow."""

    INTERNAL = 0
    """The node needs the call for its work in the cluster, or to finish a request that has begun."""
    COMPLETION = 1
    """A client releases, acknowledges or renews something. Refusing the call would cause more work."""
    NEW_REQUEST = 2
    """A client wants something new. If the call is refused, the client can retry later."""
    BULK = 3
    """One of the many calls of a request or task that goes to all partitions.

    It is never held back, because refusing it would leave the work half done. It does not count against the window,
    because a few such requests would shut out all others.
    """


class CongestionWindow:
    def __init__(self, calls_max: int) -> None:
        self._calls_max = calls_max
        self._size = CALLS_MIN
        self.round_trip_s = _UNKNOWN
        """The lowest latency measured so far."""
        self._used = 0
        self._used_until_s = 0.0
        self._per_s = _UNKNOWN
        self.room = self._room()
        """For each `CallPriority`, the number of calls in flight from which a further call must wait or is refused."""

    @property
    def is_full(self) -> bool:
        """Whether Redis was fully loaded in the last round."""
        return self._per_s < _UNKNOWN

    def measured(self, calls: int, took_s: float, now_s: float, *, waits_for_disk: bool = False) -> None:
        """Adapt the window at the end of a round, in which Redis completed `calls` calls."""
        has_used_half = 2 * calls >= self._size
        was_long = took_s > LONG_ROUND_S
        is_use_outdated = now_s > self._used_until_s
        if not (has_used_half or was_long or is_use_outdated):
            self._per_s = _UNKNOWN
            self._used = max(self._used, calls)
            return
        per_s = calls / max(took_s, 0.001)
        self._per_s = per_s if was_long else _UNKNOWN
        size: float = self._size
        self._used = max(self._used, calls)
        if is_use_outdated:
            # An earlier measurement may no longer be valid.
            size, self._used, self._used_until_s = min(size, 2 * self._used), calls, now_s + USED_S
        elif has_used_half:
            size *= 2
        size_max = max(CALLS_NEARBY_MAX, CALLS_PER_S * self.round_trip_s)
        if waits_for_disk:
            size = min(size, max(size_max, DISK_CALLS_PER_S * took_s), self._disk_limit(per_s, took_s))
        else:
            size = min(size, size_max, per_s * ROUND_S_MAX)
        size = max(CALLS_MIN, int(size))
        if size != self._size:
            self._size = size
            self.room = self._room()

    def _disk_limit(self, per_s: float, took_s: float) -> float:
        """Only a long round shrinks the window. A short one with few calls has a low rate because of its fsync."""
        limit = per_s * DISK_ROUND_S_MAX
        return limit if took_s > DISK_ROUND_S_MAX / 2 else max(limit, self._size)

    def capacity_in(self, seconds: float) -> float:
        """How many calls Redis completes in this time if it is fully loaded. Otherwise there is no limit."""
        return self._per_s * seconds

    def _room(self) -> tuple[int, int, int, int]:
        limit = self._calls_max
        return limit, min(2 * self._size, limit), min(self._size, limit), limit
