"""Keeps the two sweeps of a relay apart: they check different rows, and publish those of an ordering key in order."""

from __future__ import annotations

from collections import deque
from collections.abc import AsyncIterator, Awaitable, Callable, Collection, Iterable, Sequence
from contextlib import suppress

import msgspec

from simpul.outbox.rows import Row

_SEARCHED_KEYS_MAX = 20
"""For the database, searching the rows for this many keys costs about as much as returning them all."""
_LOOKUPS_MAX = 100
"""How many older rows a sweep looks up in the cluster. Further ones count as unpublished."""

Search = Callable[["Selection", list[str]], AsyncIterator[Row]]
"""Yields the unsettled rows of a selection whose jobs contain one of the texts, oldest first."""
HasJob = Callable[[str], Awaitable[bool]]
"""Whether the cluster has the job with this id."""


class Selection:
    """The rows of one topic that a sweep checks: those that are due by `before`, and that `other` lacks.

    `other` is the selection of the relay's other sweep, if that is busy with the topic.
    """

    def __init__(self, topic: str, ids: Iterable[str], before: float | None, other: Selection | None = None) -> None:
        taken = set(other.ids if other else ())
        self.topic = topic
        self.before = before
        self.ids: list[str] = [id for id in ids if id not in taken]
        self.unsettled = set(self.ids)
        """The ids of the rows that the sweep has yet to check, or has left unpublished."""
        self.other = other
        self._waiting_keys: set[str] = set()
        self._lookups_left = _LOOKUPS_MAX
        self._rows_by_key: dict[str, deque[tuple[str, float]]] = {}
        """For the relay's later sweeps: the id and `enqueued_at` of the rows that may be unpublished, oldest first."""
        self._has_all_keys = False

    async def waiting(self, rows: Sequence[Row], search: Search, has_job: HasJob) -> set[Row]:
        """The rows that must stay due, because `other` has an older, unpublished row of their ordering key.

        Only an older row makes another wait. Otherwise two sweeps could wait for each other for ever.
        """
        if self.other is None:
            return set()
        keys = {row: key for row in rows if (key := row.stored_job().key)}
        await self.other._load(set(keys.values()), search)
        waiting = set()
        for row, key in keys.items():
            if key in self._waiting_keys or await self._is_behind(self.other, key, row.enqueued_at, has_job):
                self._waiting_keys.add(key)
                waiting.add(row)
        return waiting

    async def _is_behind(self, other: Selection, key: str, enqueued_at: float, has_job: HasJob) -> bool:
        rows = other._rows_by_key.get(key)
        while rows:
            id, other_enqueued_at = rows[0]
            if other_enqueued_at >= enqueued_at:
                return False
            if id in other.unsettled:
                self._lookups_left -= 1
                if self._lookups_left < 0 or not await has_job(id):
                    return True
            rows.popleft()
        return False

    async def _load(self, keys: Collection[str], search: Search) -> None:
        """Reads the rows of these keys, unless it has done so. A search also finds a `key` among a job's arguments."""
        new_keys = [key for key in keys if key not in self._rows_by_key]
        if not new_keys or self._has_all_keys or not self.unsettled:
            return
        reads_all = len(self._rows_by_key) + len(new_keys) > _SEARCHED_KEYS_MAX
        texts = ['"key":"'] if reads_all else [f'"key":{msgspec.json.encode(key).decode()}' for key in new_keys]
        found = {key: deque[tuple[str, float]]() for key in new_keys}
        async for row in search(self, texts):
            with suppress(ValueError):  # this selection's own sweep reports a row that cannot be read
                key = row.stored_job().key
                if key and (reads_all or key in found):
                    found.setdefault(key, deque()).append((row.id, row.enqueued_at))
        self._rows_by_key |= found
        self._has_all_keys = reads_all


class Selections:
    """The selections of a relay's running sweeps. Each topic has at most two."""

    def __init__(self) -> None:
        self._running: list[Selection] = []

    def add(self, topic: str, ids: Iterable[str], before: float | None) -> Selection:
        other = next((selection for selection in self._running if selection.topic == topic), None)
        selection = Selection(topic, ids, before, other)
        if selection.ids:
            self._running.append(selection)
        return selection

    def remove(self, selection: Selection) -> None:
        self._running.remove(selection)
        selection.other = None  # overlapping sweeps would keep a chain of all their selections alive
