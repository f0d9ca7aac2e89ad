"""Keeps the draining of a backlog within the memory of Redis, without refusing a consume, ack or nack.

What the end of a message must store is reserved when it is published (lua/queue/lib/reserve.lua). All else is optional:

    above the limit for publishes    large results and tracebacks are dropped
    above the drain margin, too      only tiny results and errors are stored, and outcomes of request ids expire early
                                     if they would otherwise take more than a share of the free memory
    above twice that margin          only the first bytes of an error are stored
"""

import math
from collections import defaultdict

from simpul_server.api.names import RequestIdentity
from simpul_server.keys import Partition
from simpul_server.limits import DRAIN_MARGIN_POINTS, SMALL_RESULT_BYTES_MAX, TINY_TEXT_BYTES_MAX
from simpul_server.queue.records import RESULT_DROPPED
from simpul_server.runtime.clock import steady_s
from simpul_server.store.connection.memory_limit import MemoryLimit
from simpul_server.store.scripts.script_call import Script
from simpul_server.store.scripts.scripts import Scripts

_OUTCOME_BYTES = 256
"""About how much memory the outcome of a request id needs."""
_DELIVERY_BYTES = 50
"""About how much more it needs for each message that the request delivers."""
_OUTCOME_SHARE = 0.1
"""The share of the free memory that the outcomes of one node may take above the drain margin."""
_RESERVE_BYTES = 450
"""About how much memory a message reserves, at most."""
_ERROR_HEAD_BYTES = 16
_ELLIPSIS = b"..."
_PUBLISH = Script("queue.publish")


class _ByteRate:
    """Bytes per second, as an exponential moving average over a second."""

    def __init__(self) -> None:
        self._per_s = self._updated_at = 0.0

    def add(self, size: int) -> float:
        """Count these bytes, and return the rate."""
        now = steady_s()
        self._per_s = self._per_s * math.exp(self._updated_at - now) + size
        self._updated_at = now
        return self._per_s


class QueueMemory:
    def __init__(self, scripts: Scripts) -> None:
        self._scripts = scripts
        self._outcome_rates: defaultdict[MemoryLimit, _ByteRate] = defaultdict(_ByteRate)

    def reserves(self, partition: Partition, messages: int) -> bytes:
        """The argument `reserves` for a script that publishes this many messages, whose reserves are counted. Without
        `maxmemory` there is no limit to keep."""
        limit = self._scripts.memory_limit(partition)
        if limit.points_above is None or not self._scripts.accepts(_PUBLISH, "reserves"):
            return b""
        if not self._scripts.is_nearly_full(partition):
            limit.count(messages * _RESERVE_BYTES)
        return b"1"

    def drain_identity(self, partition: Partition, identity: RequestIdentity, deliveries: int = 0) -> RequestIdentity:
        """The identity for a call that begins, extends or ends deliveries. It begins at most `deliveries`."""
        size = _OUTCOME_BYTES + deliveries * _DELIVERY_BYTES
        if not identity.fingerprint or self._count(partition, size) < DRAIN_MARGIN_POINTS:
            return identity
        limit = self._scripts.memory_limit(partition)
        keep_ms = math.ceil(1000 * _OUTCOME_SHARE * limit.free_bytes / self._outcome_rates[limit].add(size))
        keep_ms = min(keep_ms, identity.keep_ms or self._scripts.outcome_keep_ms)
        return RequestIdentity(identity.key_suffix, identity.fingerprint, keep_ms)

    def results_when_nearly_full(self, partition: Partition, results: list[bytes]) -> list[bytes]:
        """The results, with RESULT_DROPPED in place of those for which there is no room."""
        size = sum(len(result) for result in results if len(result) <= SMALL_RESULT_BYTES_MAX)
        bytes_max = (
            SMALL_RESULT_BYTES_MAX if self._count(partition, size) < DRAIN_MARGIN_POINTS else TINY_TEXT_BYTES_MAX
        )
        return [result if len(result) <= bytes_max else RESULT_DROPPED for result in results]

    def error_when_nearly_full(self, partition: Partition, error: bytes) -> bytes:
        """The error, or its beginning if there is no room for it."""
        points = self._count(partition, len(error))
        bytes_max = TINY_TEXT_BYTES_MAX if points < 2 * DRAIN_MARGIN_POINTS else _ERROR_HEAD_BYTES
        if points < DRAIN_MARGIN_POINTS or len(error) <= bytes_max:
            return error
        return error[: bytes_max - len(_ELLIPSIS)].decode(errors="ignore").encode() + _ELLIPSIS

    def _count(self, partition: Partition, size: int) -> float:
        """Count optional data, so that the node polls the memory in time. Returns by how many percentage points Redis
        is above the limit for publishes."""
        limit = self._scripts.memory_limit(partition)
        if limit.points_above is None:
            return -math.inf
        limit.count(size)
        return limit.points_above
