"""Lets a call keep its entry when a deploy puts it into a new step, or takes it out of one.

A call without an entry takes over one whose name differs only by enclosing steps, if the run has not reached that
entry. Inside a step, the call stores a `MoveEntry`. Without that, a replay that skips the step would find the entry
unreached, and give it to a second call.

An unreached entry may also belong to a call that the job no longer makes. If the journal suggests that, the job stops.
"""

from __future__ import annotations

import threading
from collections import defaultdict
from functools import cached_property
from itertools import chain
from typing import NamedTuple

import msgspec

from simpul.steps.lifecycle.activities import Activity
from simpul.steps.replay.branch_places import BranchPlaces
from simpul.steps.replay.reached_calls import ReachedCalls
from simpul.steps.storage.control_entries import FailureEntry, MoveEntry
from simpul.steps.storage.entries import kind_of
from simpul.steps.storage.journal import Journal
from simpul.steps.storage.scoped_names import depth_of, differ_by_wrapping, last_part


class StoredCall(NamedTuple):
    name: str
    kind: str
    is_nested: bool
    first_entry: str
    """Its name, or that of its first caught failure."""


class DoubtfulMove(Exception):
    """Nobody can tell whether an entry belongs to a call."""


class Moves:
    def __init__(self, journal: Journal, reached: ReachedCalls, places: BranchPlaces) -> None:
        self._journal = journal
        self._reached = reached
        self._places = places
        self._lock = threading.Lock()
        self._stored_names: dict[str, str] = {}
        """By the name of each call that has taken over an entry, in this run or an earlier one."""

    @property
    def has_any(self) -> bool:
        return bool(self._stored_names)

    def on_loaded(self) -> None:
        for name, entry in self._journal.control_entries.items():
            result = self._journal.earlier_steps[name].result
            if isinstance(entry, MoveEntry) and isinstance(stored_name := msgspec.json.decode(result or b"null"), str):
                self._add(entry.call, stored_name)

    def stored_name(self, call: Activity) -> str | None:
        """The entry that a call of this name has taken over before."""
        return self._stored_names.get(call.name)

    def is_moved(self, stored_name: str) -> bool:
        return len(self._reached.names_of(stored_name)) > 1

    def is_taken(self, call: Activity) -> bool:
        """Whether the entry with the call's name belongs to a call inside a step that this run has called."""
        _, *later_names = self._reached.names_of(call.name)
        if any(self._reached.includes(name, call) for name in later_names):
            return True
        # The program itself may use the separator in a name.
        is_nested_entry = not call.parents and self._journal.earlier_steps[call.name].nested
        return bool(is_nested_entry) and self._reached.includes_step_around(call.name, call)

    def candidate_for(self, call: Activity) -> StoredCall | None:
        """Takes a call that has no entry of its own. A doubtful candidate is returned only if there is no other."""
        if not call.parents and not self._journal.has_nested:
            return None  # without an index of the whole journal
        namesakes = self._by_last_part.get(last_part(call.name), ())
        candidates = [stored for stored in namesakes if self._may_take_over(call, stored)]
        likely = (stored for stored in candidates if not self._is_doubtful(call, stored))
        return next(chain(likely, candidates), None)

    def take_over(self, call: Activity) -> str | None:
        """Returns the name of the entry, unless another call has reached it meanwhile. Raises DoubtfulMove."""
        with self._lock:
            stored = self.candidate_for(call)
            if stored is None:
                return None
            if self._is_doubtful(call, stored):
                raise DoubtfulMove(
                    f"the call {call.name!r} may be the one that is stored as {stored.name!r}. If it is not, give it "
                    "another name. If it is, keep it in its old place until the older jobs have ended"
                )
            self._add(call.name, stored.name)
            return stored.name

    def _add(self, call_name: str, stored_name: str) -> None:
        self._stored_names[call_name] = stored_name
        self._reached.on_moved(stored_name, call_name)

    def _may_take_over(self, call: Activity, stored: StoredCall) -> bool:
        if stored.kind != call.kind or not (stored.is_nested or call.parents):
            return False
        if not any(differ_by_wrapping(name, call.name) for name in self._reached.names_of(stored.name)):
            return False
        is_enclosing = any(step.name == stored.name for step in call.parents)
        return not is_enclosing and not self._reached.includes(stored.name, call)

    def _is_doubtful(self, call: Activity, stored: StoredCall) -> bool:
        is_before_pause = self._places.index_of(stored.first_entry) < self._places.of_caller().last_pause
        return is_before_pause or self._is_one_of_several(call, stored)

    def _is_one_of_several(self, call: Activity, stored: StoredCall) -> bool:
        """Whether the call could just as well have left another step: `charge` either `bill ada` or `bill bob`."""
        depth = depth_of(stored.name)
        if depth <= depth_of(call.name):
            return False
        namesakes = {other.name for other in self._by_last_part[last_part(call.name)]}
        others = (namesakes | self._reached.called_names()).difference(self._reached.names_of(stored.name))
        return any(depth_of(other) == depth and differ_by_wrapping(other, call.name) for other in others)

    @cached_property
    def _by_last_part(self) -> dict[str, list[StoredCall]]:
        calls = defaultdict(list)
        for name, step in self._journal.earlier_steps.items():
            entry = self._journal.control_entries.get(name)
            if entry is None:
                calls[last_part(name)].append(StoredCall(name, kind_of(step), bool(step.nested), name))
            elif isinstance(entry, FailureEntry) and entry.number == 1:
                is_nested = last_part(entry.step) != entry.step
                calls[last_part(entry.step)].append(StoredCall(entry.step, "step", is_nested, name))
        return calls
