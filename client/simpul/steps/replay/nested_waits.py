"""Refuses the repeat of a wait that has returned inside a step, also in a replay, which skips that step.

A wait that is named after its signals is not stored below its step. So a helper with `wait_for("approved")` would give
one approval to each of its calls. The first run sees the repeated name. For later runs, the wait stores an entry.
"""

from __future__ import annotations

from collections import defaultdict

from simpul.steps.lifecycle.activities import Activity, RunningSteps
from simpul.steps.replay.reached_calls import ReachedCalls
from simpul.steps.storage.control_entries import ReturnedWaitEntry
from simpul.steps.storage.journal import Journal
from simpul.transport.call import Flow


class NestedWaits:
    def __init__(self, journal: Journal, reached: ReachedCalls, running: RunningSteps) -> None:
        self._journal = journal
        self._reached = reached
        self._running = running
        self._entries: dict[str, list[str]] = defaultdict(list)
        """The names of the entries of earlier runs, by the hash of their wait."""
        self._outside_steps: dict[int, str] = {}
        """The waits outside of steps that were not cancelled, by the numbers of their calls."""

    def on_loaded(self) -> None:
        for name, entry in self._journal.control_entries.items():
            if isinstance(entry, ReturnedWaitEntry):
                self._entries[entry.wait_hash].append(name)

    def has_returned_before(self, wait: Activity) -> bool:
        """Whether it has returned inside another step that this run has called."""
        if not self._entries:
            return False
        names = self._entries.get(ReturnedWaitEntry.hash_of(wait.name), [])
        if wait.parents and _entry_of(wait).name in names:
            return False
        return any(self._reached.includes_step_around(name, wait) for name in names)

    def on_call(self, wait: Activity) -> None:
        if not wait.parents:
            self._outside_steps[wait.number] = wait.name

    def on_cancelled(self, wait: Activity) -> None:
        self._outside_steps.pop(wait.number, None)

    def on_return(self, wait: Activity) -> Flow[None]:
        """A concurrent call of the wait outside of steps is made in every run, so the wait then needs no entry."""
        is_in_running_step = bool(wait.parents) and wait.parents[-1] in self._running
        if not is_in_running_step or wait.name in self._outside_steps.copy().values():
            return
        entry = _entry_of(wait)
        if entry.name not in self._journal.positions:
            yield from self._journal.writer.store_marker(wait, entry)


def _entry_of(wait: Activity) -> ReturnedWaitEntry:
    return ReturnedWaitEntry.of(wait.parents[-1].name, wait.name)
