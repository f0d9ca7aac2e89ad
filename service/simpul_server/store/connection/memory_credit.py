"""A limited credit with which the writes from the steps of durable jobs may exceed `maxmemory`.

A job frees its memory only when it finishes, and for that its writes must succeed. Freed memory renews the credit. So
jobs that finish make room for the next ones, while a step that writes without end is stopped.
"""

from simpul_server.store.connection.memory_meter import MemoryMeter

CREDIT_POINTS = 1
"""By how many percentage points the writes of steps through one node may raise the memory use above `maxmemory`."""
_STORED_PER_SENT = 4
"""The estimated bytes that Redis stores for each byte of a call, including records, reserves and the outcome."""


class MemoryCredit:
    def __init__(self, meter: MemoryMeter) -> None:
        self._meter = meter
        self._drawn = self._drawn_since_poll = 0
        """The credit in use, in bytes: as measured at the last poll, and as estimated for the writes since then."""

    def has_credit(self) -> bool:
        if self._drawn + self._drawn_since_poll <= self._meter.bytes_of(CREDIT_POINTS):
            return True
        if self._drawn_since_poll:
            self._meter.poll()
        return False

    def draw(self, size: int) -> bool:
        """Count a call of this size, if there is credit. Returns whether there was."""
        if not self.has_credit():
            return False
        self._drawn_since_poll += size * _STORED_PER_SENT
        return True

    def on_poll(self, growth_bytes: int) -> None:
        drawn = self._drawn + min(growth_bytes, self._drawn_since_poll)
        is_above_maxmemory = self._meter.used > self._meter.maxmemory > 0
        self._drawn = max(drawn, 0) if is_above_maxmemory else 0
        self._drawn_since_poll = 0
