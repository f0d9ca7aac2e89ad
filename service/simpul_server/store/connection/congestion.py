"""Limits how many calls may be in flight to Redis, to keep their latency low.

Redis replies in order, so each call waits for all calls before it. More concurrent calls add latency for every caller,
and no throughput. The window adapts to the speed of Redis, like that of TCP adapts to the network. It doubles
after each round of fast replies. Otherwise it shrinks to the number of calls that Redis completed within ROUND_S_MAX.
The node's own calls are not limited by it. Calls that finish work get twice the window of those that start work.

A call that was sent cannot be cancelled, and Redis may become slow at any moment. So the window never grows beyond
what keeps Redis busy over its distance, however fast it replies.

The distance counts as part of the latency, so a Redis that is more than LONG_ROUND_S away looks fully loaded. That is
deliberate, and so is the small window after a quiet time. In a simulation, windows that subtracted the distance or
rested at CALLS_NEARBY_MAX starved some nodes, and turned clean refusals of a slow Redis into unknown outcomes.
"""

from enum import IntEnum

ROUND_S_MAX = 0.2
"""The longest acceptable time from a call to its reply when Redis is fully loaded, in seconds."""
LONG_ROUND_S = ROUND_S_MAX / 2
"""From this time on, Redis may be fully loaded."""
CALLS_MIN = 4
CALLS_NEARBY_MAX = 40
"""The largest window for a Redis nearby. One that slows to 50 calls a second completes twice as many within 2 s."""
CALLS_PER_S = 20_000
"""A distant Redis gets a window that allows this rate."""
USED_S = 1.0
"""A window that was not needed for this many seconds shrinks, because the current speed of Redis is then unknown."""
_UNKNOWN = float("inf")


class Rank(IntEnum):
    """Which calls have priority when Redis is slow."""

    OWN = 0
    """The node needs the call for its work in the cluster, or to finish a request that has begun."""
    ENDING = 1
    """A client releases, acknowledges or renews something. Refusing the call would cause more work."""
    BEGINNING = 2
    """A client wants something new. If the call is refused, the client can retry later."""
    BULK = 3
    """One of many calls of a request or task that goes to all partitions. Refusing it would leave the work half done,
    so it is never held back. It takes no room in the window, or a few such requests would shut out all others."""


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
        """By rank: how many calls may be in flight before the next one is held back."""

    @property
    def is_full(self) -> bool:
        """Whether Redis was fully loaded in the last round."""
        return self._per_s < _UNKNOWN

    def measured(self, calls: int, took_s: float, now_s: float) -> None:
        """Adapt the window at the end of a round, in which Redis completed `calls` calls."""
        if 2 * calls < self._size and took_s <= LONG_ROUND_S and now_s <= self._used_until_s:
            self._per_s = _UNKNOWN
            self._used = max(self._used, calls)
            return
        per_s = calls / max(took_s, 0.001)
        self._per_s = per_s if took_s > LONG_ROUND_S else _UNKNOWN
        size, self._used = self._size, max(self._used, calls)
        if now_s > self._used_until_s:
            # An earlier measurement may no longer be valid.
            size, self._used, self._used_until_s = min(size, 2 * self._used), calls, now_s + USED_S
        elif 2 * calls >= size:
            size *= 2
        size_max = max(CALLS_NEARBY_MAX, CALLS_PER_S * self.round_trip_s)
        size = max(CALLS_MIN, int(min(size, size_max, per_s * ROUND_S_MAX)))
        if size != self._size:
            self._size = size
            self.room = self._room()

    def capacity_in(self, seconds: float) -> float:
        """How many calls Redis completes in this time if it is fully loaded. Otherwise there is no limit."""
        return self._per_s * seconds

    def _room(self) -> tuple[int, int, int, int]:
        limit = self._calls_max
        return limit, min(2 * self._size, limit), min(self._size, limit), limit
