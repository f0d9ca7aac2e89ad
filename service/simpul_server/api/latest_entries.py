"""Recent entries of an audit log. Each action of each key has a share of the capacity, so that no key can push out the
entries of others, or its own other actions."""

from collections import deque
from itertools import chain
from typing import Generic, Protocol, TypeVar


class _Entry(Protocol):
    at: str
    key: str | None
    action: str


Entry = TypeVar("Entry", bound=_Entry)


class _Bucket(Generic[Entry]):
    """The entries of one action of one key."""

    def __init__(self) -> None:
        self.entries: deque[tuple[Entry, int]] = deque()
        self.size_bytes = 0


class LatestEntries(Generic[Entry]):
    def __init__(self, bytes_max: int) -> None:
        self._bytes_max = bytes_max
        self._size_bytes = 0
        self._buckets: dict[tuple[str | None, str], _Bucket[Entry]] = {}

    def add(self, entry: Entry, size_bytes: int) -> None:
        """Add an entry. If the capacity is exceeded, remove the oldest entries of the largest buckets."""
        bucket = self._buckets.setdefault((entry.key, entry.action), _Bucket())
        bucket.entries.append((entry, size_bytes))
        bucket.size_bytes += size_bytes
        self._size_bytes += size_bytes
        while self._size_bytes > self._bytes_max:
            name, largest = max(self._buckets.items(), key=lambda item: item[1].size_bytes)
            _, removed_bytes = largest.entries.popleft()
            largest.size_bytes -= removed_bytes
            self._size_bytes -= removed_bytes
            if not largest.entries:
                del self._buckets[name]

    def newest_first(self) -> list[Entry]:
        entries = chain.from_iterable(bucket.entries for bucket in self._buckets.values())
        return sorted((entry for entry, _ in entries), key=lambda entry: entry.at)[::-1]
