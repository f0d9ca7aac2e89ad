"""Measures the memory use of a Redis server.

A node polls it once a second, and also after sending a hundredth of `maxmemory`, so that a fast publisher is noticed in
time.
"""

from collections.abc import Callable

from simpul_server.store.connection.incarnation import fields_of


class MemoryMeter:
    def __init__(self, request_info: Callable[[], None]) -> None:
        """`request_info` requests the memory section of INFO, which is passed to `update`."""
        self._request_info = request_info
        self._is_polling = False
        self.used = self.maxmemory = self.sent_since_poll = 0
        self.overtaken_bytes = 0
        """The size of the calls in flight on the connection for large writes. A poll does not wait for them."""

    def bytes_of(self, percent: float) -> float:
        return self.maxmemory * percent / 100

    def count(self, size: int) -> None:
        """Count bytes that Redis will keep."""
        self.sent_since_poll += size
        is_poll_due = 100 * self.sent_since_poll > self.maxmemory > 0
        if is_poll_due:
            self.poll()

    def poll(self) -> None:
        if not self._is_polling:
            self._is_polling = True
            self._request_info()

    def update(self, info: bytes) -> None:
        found = fields_of(info)
        self.maxmemory = int(found.get("maxmemory") or 0)
        # This uses the same rule as Redis: buffers for replicas and for the AOF do not count.
        self.used = int(found.get("used_memory") or 0) - int(found.get("mem_not_counted_for_evict") or 0)
        self.sent_since_poll, self._is_polling = self.overtaken_bytes, False
