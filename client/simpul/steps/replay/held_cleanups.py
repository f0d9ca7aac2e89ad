"""Matches a run's calls of `on_failure` to the stored cleanups. They have their own names, and are no steps."""

from __future__ import annotations

import threading

from simpul.api_types import Cleanup, Step
from simpul.steps.lifecycle.activities import Activity
from simpul.steps.replay.claims import Claims
from simpul.steps.replay.reached_calls import ReachedCalls
from simpul.steps.storage.journal import Journal


class HeldCleanups:
    def __init__(self, journal: Journal, reached: ReachedCalls) -> None:
        self._journal = journal
        self._reached = reached
        self._lock = threading.Lock()
        self._used = Claims()
        self._asked: set[str] = set()
        """The stored names that the calls of this run have got."""
        self._swapped: dict[str, str] = {}
        """For each cleanup that a call of another name has taken over, that name. It is free in the journal."""
        self._held: dict[str, Cleanup | None] = {}
        """Each with its entry of an earlier run, or None if this run has stored it."""

    def on_loaded(self) -> None:
        self._held = {name: cleanup for name, cleanup in self._journal.cleanups.items() if cleanup.message is not None}

    def is_held(self, name: str) -> bool:
        return name in self._held

    def on_stored(self, name: str) -> None:
        self._held[name] = None

    def on_dropped(self, names: list[str] | None = None) -> None:
        """By default, all were dropped."""
        for name in names or self._held.copy():
            self._held.pop(name, None)

    def reserve(self, cleanup: Activity, call_json: bytes) -> str:
        """Returns the name in the journal. A new name takes over a cleanup that a deploy seems to have renamed. If
        the run does ask for that one later, the two swap their names, and so the job holds both.
        """
        name = cleanup.name
        if not self._used.claim(name):
            raise ValueError(
                f"The cleanup {name!r} is used twice in this job. In a loop, add the item's id to the name."
            )
        with self._lock:
            if name in self._swapped:
                name = self._swapped[name]
            elif former_name := self.former_name(cleanup, call_json):
                self._swapped[former_name] = name
                name = former_name
            self._asked.add(name)
        return name

    def former_name(self, cleanup: Activity, call_json: bytes) -> str | None:
        """Of a held cleanup with the identical call, which this run has not reached."""
        if not self._journal.is_scoped or cleanup.name in self._journal.cleanups:
            return None
        for name, stored in self._held.copy().items():
            is_identical = stored is not None and stored.message is not None and bytes(stored.message.data) == call_json
            if is_identical and not self._is_reached(name, cleanup):
                return name
        return None

    def held_before(self, pivot: Activity, stored_pivot: Step) -> list[str]:
        """The held cleanups that a replayed pivot should have dropped.

        They follow a deploy which has made the step a pivot, or has added or renamed a cleanup before it.
        """
        return [
            name
            for name, stored in self._held.copy().items()
            if stored is None or (stored.at_ms <= stored_pivot.at_ms and self._is_reached(name, pivot))
        ]

    def _is_reached(self, name: str, asker: Activity) -> bool:
        return name in self._asked or self._reached.includes_step_around(name, asker)
