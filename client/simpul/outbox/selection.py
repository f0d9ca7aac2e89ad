"""Keeps the two sweeps of a relay apart: they check different rows, and publish those of an ordering key in order."""

from __future__ import annotations

from collections.abc import Awaitable, Callable, Collection, Iterable, Sequence

from simpul.outbox.rows import KEY_START, KeyedRow, Row, grouped, key_text

_NAMED_KEYS_MAX = 20
"""For the database, searching the rows for this many keys costs about as much as listing all keys."""
_LOOKUPS_MAX = 100
"""How many older rows a sweep looks up in the cluster. Further ones count as unpublished."""

ListKeys = Callable[[str, list[str], float | None], Awaitable[Sequence[KeyedRow]]]
"""Lists the keys of a topic's rows that contain one of the texts and are due by a time, oldest first."""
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
        self._rows_by_key: dict[str | None, list[KeyedRow]] = {}
        """For the relay's later sweeps: the rows that may be unpublished, with the oldest last."""
        self._has_all_keys = False

    async def waiting(self, rows: Sequence[Row], list_keys: ListKeys, has_job: HasJob) -> set[Row]:
        """The rows that must stay due, because `other` has an older, unpublished row of their ordering key.

        Only an older row makes another wait. Otherwise two sweeps could wait for each other for ever.
        """
        if self.other is None:
            return set()
        keys = {row: key for row in rows if (key := row.stored_job().key)}
        await self.other._load(set(keys.values()), list_keys)
        waiting = set()
        for row, key in keys.items():
            if key in self._waiting_keys or await self._is_behind(self.other, key, row.enqueued_at, has_job):
                self._waiting_keys.add(key)
                waiting.add(row)
        return waiting

    async def _is_behind(self, other: Selection, key: str, enqueued_at: float, has_job: HasJob) -> bool:
        """Stops at the first older, unpublished row, and removes the rows before it."""
        rows = other._rows_by_key.get(key)
        while rows and rows[-1].enqueued_at < enqueued_at:
            if rows[-1].id in other.unsettled:
                self._lookups_left -= 1
                if self._lookups_left < 0 or not await has_job(rows[-1].id):
                    return True
            rows.pop()
        return False

    async def _load(self, keys: Collection[str], list_keys: ListKeys) -> None:
        """Lists the rows of these keys with one query, unless an earlier sweep has done so."""
        new_keys = [key for key in keys if key not in self._rows_by_key]
        if not new_keys or self._has_all_keys or not self.unsettled:
            return
        lists_all = len(self._rows_by_key) + len(new_keys) > _NAMED_KEYS_MAX
        texts = [KEY_START] if lists_all else [key_text(key) for key in new_keys]
        rows = await list_keys(self.topic, texts, self.before)
        found = grouped((row.key, row) for row in reversed(rows))
        # A text may also occur in the arguments of another key's row, and the list of that key would be incomplete.
        self._rows_by_key |= found if lists_all else {key: found.get(key, []) for key in new_keys}
        self._has_all_keys = lists_all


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
