"""The items of a run that wait for a request. Like the stream in Redis, the buffer keeps the newest."""

from __future__ import annotations

from collections import deque
from typing import NamedTuple

import msgspec

from simpul.api_types import STREAM_BYTES_MAX, EmittedItem

GAP = EmittedItem(kind="gap")
_BATCH_BYTES = 32 * 1024
_ITEM_BYTES = 40
"""What an item counts beside its value and its step. So a batch has fewer than 1000 items."""


class _Entry(NamedTuple):
    items: tuple[EmittedItem, ...]
    size: int


class StreamBuffer:
    """Its owner holds a lock around each change."""

    def __init__(self) -> None:
        self._entries = deque[_Entry]()
        self._bytes = 0
        self.has_overflowed = False
        """Whether items were dropped since the last batch."""
        self.added_count = 0

    def __len__(self) -> int:
        return len(self._entries)

    @property
    def has_full_batch(self) -> bool:
        return self._bytes >= _BATCH_BYTES

    def add(self, item: EmittedItem) -> None:
        self._append(_Entry((item,), _size_of(item)))

    def request_batch(self) -> None:
        """Causes a request even without items, for which a flush waits as for an item."""
        self._append(_Entry(items=(), size=0))

    def _append(self, entry: _Entry) -> None:
        self._entries.append(entry)
        self._bytes += entry.size
        self.added_count += 1
        while self._bytes > STREAM_BYTES_MAX:
            self._bytes -= self._entries.popleft().size
            self.has_overflowed = True

    def take_batch(self) -> list[EmittedItem]:
        items = [GAP] if self.has_overflowed else []
        self.has_overflowed = False
        batch_bytes = 0
        while self._entries and batch_bytes < _BATCH_BYTES:
            entry = self._entries.popleft()
            batch_bytes += entry.size
            items += entry.items
        self._bytes -= batch_bytes
        return items

    def clear(self) -> None:
        self._entries.clear()
        self._bytes = 0


def _size_of(item: EmittedItem) -> int:
    step_bytes = len(msgspec.json.encode(item.step)) if item.step else 0
    value_bytes = 0 if item.value is msgspec.UNSET else len(item.value)
    return _ITEM_BYTES + step_bytes + value_bytes
