"""Keeps the outcomes of rate limits from crowding the cache and the queues out of Redis.

Clients ask for an outcome to outlive their last retry by a minute, in case a duplicate arrives late. For a rate limit,
such a duplicate only counts once more, and never lets more calls pass. So our clients permit a shorter lifetime, which
a node uses under heavy traffic.
"""

import math

from simpul_server.api.names import REQUEST_ID_MIN_TTL_MS, RequestIdentity
from simpul_server.runtime.clock import steady_s
from simpul_server.store.connection.memory_limit import MemoryLimit

PERCENT_MAX = 5
"""How much of `maxmemory` one node's outcomes of about the last minute may take before their lifetime is shortened."""
KEEP_MS_MIN = 10_000
_DECAY_S = 60
_OUTCOME_BYTES = 210
"""With its key and its expiry, on Redis 7. Redis 8 and Valkey 9 need less."""
_BYTES_PER_CALL = 6


class RateOutcomes:
    def __init__(self) -> None:
        self._recent: dict[MemoryLimit, tuple[float, float]] = {}
        """For each primary: the bytes of this node's recent outcomes, and when they were last counted."""

    def fitted(self, identity: RequestIdentity, memory: MemoryLimit) -> RequestIdentity:
        """Shortens the lifetime of a request's outcome, if outcomes take too much memory and its client permits it."""
        permitted_ms = REQUEST_ID_MIN_TTL_MS.get()
        maxmemory = memory.meter.maxmemory
        if permitted_ms and maxmemory and 100 * self._recent_bytes(memory, steady_s()) > PERCENT_MAX * maxmemory:
            identity.keep_ms = min(identity.keep_ms, max(permitted_ms, KEEP_MS_MIN))
        return identity

    def count(self, identity: RequestIdentity, memory: MemoryLimit, calls: int = 1) -> None:
        """Counts the outcome of a request that has charged a cost. A request without an id has none."""
        if identity.fingerprint:
            now = steady_s()
            self._recent[memory] = self._recent_bytes(memory, now) + _OUTCOME_BYTES + calls * _BYTES_PER_CALL, now

    def _recent_bytes(self, memory: MemoryLimit, now: float) -> float:
        """Older outcomes weigh less. At a steady rate, the result is the bytes of one minute."""
        size, counted_at = self._recent.get(memory, (0.0, now))
        return size * math.exp((counted_at - now) / _DECAY_S)
