"""The parts of a chord that have returned. Each counts once, however often its task runs."""

from __future__ import annotations

from contextlib import suppress
from typing import NamedTuple
from uuid import uuid4

from simpul import OperationRefused, Simpul, VersionMismatch
from simpul.celery.values import Stored, key_part

_CLAIM_S = 30.0
"""After how many seconds another worker may call the body, if the one that was to do so has died."""


class Part(NamedTuple):
    task_id: str
    position: int | None
    """Its place in the header. The same task may stand at two."""
    outcome: Stored


class Chord:
    """All keys have the chord's id in braces, so that a group of operations can change several.

    Every method may be called again after an error.
    """

    def __init__(self, client: Simpul, prefix: str, group_id: str, ttl: float | None) -> None:
        self._client = client
        self._stem = f"{prefix}chord:{{{key_part(str(group_id))}}}:"
        self._ttl = ttl
        self._size, self._shape, self._added, self._returned, self._slots, self._claim = (
            self._stem + name for name in ("size", "shape", "added", "returned", "slots", "claim")
        )
        self._counters = self._size, self._added, self._returned
        self._claimant = uuid4().hex

    def set_size(self, size: int) -> None:
        """Celery calls this before it sends the last task of the header."""
        self._client.put(self._size, size, ttl=self._ttl)

    def set_shape(self, header: Stored) -> None:
        """Keep a header that has groups in it. Its results are not a flat list."""
        self._client.put(self._shape, header, ttl=self._ttl)

    def shape(self) -> Stored | None:
        header: Stored | None = self._client.get(self._shape, strong=True)
        return header

    def grow(self, task_id: str) -> None:
        """Wait for one more task."""
        self._count_once(self._added, self._added_mark_of(task_id))

    def record(self, part: Part) -> bool:
        """Keep the outcome of a part. Returns whether all parts have returned."""
        slot = self._client.increment(self._slots, ttl=self._ttl)
        return self._count_once(self._returned, self._mark_of(part), (f"{self._stem}slot:{slot}", part))

    def claim(self) -> list[Part] | None:
        """The parts in order, for the one caller that is to call the body and `finish`. None for the others."""
        while not self._try_to_claim():
            pass
        if not self._is_complete():
            self._client.invalidate(self._claim)
            return None
        parts: list[Part] = list(self._client.get_many(self._slot_keys(), type=Part, strong=True).values())
        return sorted(parts, key=lambda part: (part.position is None, part.position or 0))

    def finish(self, parts: list[Part]) -> None:
        """Forget the chord. Without its size it is not complete, so a part that runs again calls nothing."""
        self._client.invalidate(
            *(*self._counters, self._shape, self._slots, self._claim),
            *self._slot_keys(),
            *map(self._mark_of, parts),
            *(self._added_mark_of(part.task_id) for part in parts),
        )

    def _count_once(self, counter: str, mark: str, *values: tuple[str, Part]) -> bool:
        """Adds 1 to the counter unless the mark exists. Returns whether all parts have returned."""
        try:
            with self._client.atomic() as step:
                for key in self._counters:
                    step.increment(key, int(key == counter), ttl=self._ttl)  # adding 0 reads it
                step.put(mark, True, ttl=self._ttl, if_version=0)
                for key, value in values:
                    step.put(key, value, ttl=self._ttl)
        except OperationRefused:
            if self._client.entry(mark) is None:
                raise
            return self._is_complete()
        return _have_all_returned(*(result.value for result in step.results[: len(self._counters)]))

    def _is_complete(self) -> bool:
        counts = self._client.get_many(self._counters, strong=True)
        return _have_all_returned(*(counts.get(key, 0) for key in self._counters))

    def _try_to_claim(self) -> bool:
        with suppress(VersionMismatch):
            self._client.put(self._claim, self._claimant, ttl=_CLAIM_S, if_version=0)
            return True
        other = self._client.entry(self._claim)
        if other is not None and other.value != self._claimant:
            self._client.changes({self._claim: other.version}, wait=_CLAIM_S)
        return other is not None and other.value == self._claimant

    def _slot_keys(self) -> list[str]:
        """A part that ran again has left its second slot empty."""
        return [f"{self._stem}slot:{slot}" for slot in range(1, self._client.get(self._slots, 0, strong=True) + 1)]

    def _mark_of(self, part: Part) -> str:
        return f"{self._stem}part:{key_part(str(part.task_id))}:{part.position}"

    def _added_mark_of(self, task_id: str) -> str:
        return f"{self._stem}added:{key_part(str(task_id))}"


def _have_all_returned(size: int, added: int, returned: int) -> bool:
    """The size is 0 until the whole header is known."""
    return size > 0 and returned == size + added
