"""Keeps the draining of a backlog within the memory of Redis, without refusing a consume, ack or nack.

What the end of a message must store is reserved when it is published (lua/queue/lib/reserve.lua). All else is optional:

    above the limit for publishes    large results and tracebacks are dropped
    above the drain margin, too      only tiny results and errors are stored, and outcomes of request ids expire soon
    above twice that margin          outcomes expire at once, so that no rate of requests can fill Redis
"""

import math

from simpul_server.api.names import RequestIdentity
from simpul_server.keys import Partition
from simpul_server.limits import (
    DRAIN_MARGIN_POINTS,
    DRAIN_OUTCOME_KEEP_MS,
    SMALL_RESULT_BYTES_MAX,
    TINY_TEXT_BYTES_MAX,
)
from simpul_server.queue.records import RESULT_DROPPED
from simpul_server.store.scripts.script_call import Script
from simpul_server.store.scripts.scripts import Scripts

_OUTCOME_BYTES = 256
"""About how much memory the outcome of a request id needs."""
_RESERVE_BYTES = 450
"""About how much memory a message reserves."""
_ELLIPSIS = b"..."
_PUBLISH = Script("queue.publish")


class QueueMemory:
    def __init__(self, scripts: Scripts) -> None:
        self._scripts = scripts

    def reserves(self, partition: Partition, messages: int) -> bytes:
        """The argument `reserves` for a script that publishes this many messages, whose reserves are counted. Without
        `maxmemory` there is no limit to keep."""
        limit = self._scripts.memory_limit(partition)
        if limit.points_above is None or not self._scripts.accepts(_PUBLISH, "reserves"):
            return b""
        if not self._scripts.is_nearly_full(partition):
            limit.count(messages * _RESERVE_BYTES)
        return b"1"

    def drain_identity(self, partition: Partition, identity: RequestIdentity) -> RequestIdentity:
        """The identity for a call that begins, extends or ends deliveries."""
        if not identity.fingerprint or (points := self._count(partition, _OUTCOME_BYTES)) < DRAIN_MARGIN_POINTS:
            return identity
        keep_ms = DRAIN_OUTCOME_KEEP_MS if points < 2 * DRAIN_MARGIN_POINTS else 1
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
        if len(error) <= TINY_TEXT_BYTES_MAX or self._count(partition, len(error)) < DRAIN_MARGIN_POINTS:
            return error
        return error[: TINY_TEXT_BYTES_MAX - len(_ELLIPSIS)].decode(errors="ignore").encode() + _ELLIPSIS

    def _count(self, partition: Partition, size: int) -> float:
        """Count optional data, so that the node polls the memory in time. Returns by how many percentage points Redis
        is above the limit for publishes."""
        limit = self._scripts.memory_limit(partition)
        if limit.points_above is None:
            return -math.inf
        limit.count(size)
        return limit.points_above
