"""How far each branch of a run has come through the entries that earlier runs have stored.

A branch is a task or a thread. A new task begins at the place of the one that has created it.
"""

from __future__ import annotations

import math
from contextvars import ContextVar

import msgspec

from simpul.steps.lifecycle.activities import WAIT_FOR_ANY, Activity
from simpul.steps.storage.journal import Journal


class Place(msgspec.Struct, frozen=True):
    """Each field is an index among the earlier steps, or -1 if there was no such call."""

    last_call: float = -1
    """Of the last call outside of steps that has returned. It is infinite for a new call."""
    last_pause: float = -1
    """Of the last stored sleep or wait that has returned."""


_START = Place()
_place: ContextVar[tuple[object, Place]] = ContextVar("simpul_place", default=(None, _START))


class BranchPlaces:
    def __init__(self, journal: Journal) -> None:
        self._journal = journal
        self._indexes: dict[str, int] = {}
        self._run_token = object()
        """A thread of a pool may still have its place in another run."""

    def on_loaded(self) -> None:
        self._indexes = {name: index for index, name in enumerate(self._journal.earlier_steps)}

    def index_of(self, entry_name: str) -> float:
        return self._indexes.get(entry_name, math.inf)

    def of_caller(self) -> Place:
        run_token, place = _place.get()
        return place if run_token is self._run_token else _START

    def on_return(self, call: Activity) -> None:
        place = self.of_caller()
        last_call, last_pause = place.last_call, place.last_pause
        if not call.parents:
            last_call = self.index_of(call.name)
        if call.kind in ("sleep", "wait", WAIT_FOR_ANY):
            last_pause = self._indexes.get(call.name, last_pause)
        _place.set((self._run_token, Place(last_call, last_pause)))
