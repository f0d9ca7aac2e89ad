"""Keeps the decompressed bytes of the large values that this process has read, because decompressing is slow.

An entry is used only if a read returns the same compressed bytes again. So it is never stale, and all caches of the
process can share the entries, whatever their cluster or API key.
"""

from __future__ import annotations

import sys
import threading
import zlib
from collections import OrderedDict
from typing import NamedTuple

BYTES_MAX = 16_000_000
ENTRY_BYTES_MAX = BYTES_MAX // 8
"""A larger value would displace too many others."""
_ENTRY_OVERHEAD_BYTES = 512
"""An upper bound for the headers of an entry's objects, and its place in the dictionary."""


class _Entry(NamedTuple):
    compressed: bytes
    decompressed: bytes
    size_bytes: int


class DecompressedValues:
    """Has at most one entry for each key, and evicts the oldest first."""

    def __init__(self) -> None:
        self._entries: OrderedDict[str, _Entry] = OrderedDict()
        self._size_bytes = 0
        self._writing = threading.Lock()
        """Nobody waits for this lock, because a signal handler or a forked child could wait forever."""

    def decompress(self, key: str, compressed: bytes) -> bytes:
        entry = self._entries.get(key)
        if entry is not None and entry.compressed == compressed:
            return entry.decompressed
        decompressed = zlib.decompress(compressed)
        size_bytes = sys.getsizeof(key) + len(compressed) + len(decompressed) + _ENTRY_OVERHEAD_BYTES
        if size_bytes <= ENTRY_BYTES_MAX and self._writing.acquire(blocking=False):
            try:
                self._store(key, _Entry(compressed, decompressed, size_bytes))
            finally:
                self._writing.release()
        return decompressed

    def _store(self, key: str, entry: _Entry) -> None:
        replaced = self._entries.pop(key, None)
        if replaced is not None:
            self._size_bytes -= replaced.size_bytes
        while self._entries and self._size_bytes + entry.size_bytes > BYTES_MAX:
            _, oldest = self._entries.popitem(last=False)
            self._size_bytes -= oldest.size_bytes
        self._size_bytes += entry.size_bytes
        self._entries[key] = entry
