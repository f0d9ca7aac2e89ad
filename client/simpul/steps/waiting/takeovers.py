"""Delays a call that seems to have been moved by a deploy, until the other branches have replayed what precedes it.

An entry may be unreached only because its own branch is slower. `replay/moves.py` has the rule for moved calls.
"""

from __future__ import annotations

import math

from simpul.steps.lifecycle.activities import Activity
from simpul.steps.lifecycle.run import Run
from simpul.steps.replay.moves import Moves
from simpul.steps.replay.replay_check import ReplayCheck
from simpul.steps.storage.control_entries import MoveEntry
from simpul.steps.storage.journal import Journal
from simpul.steps.waiting.idleness import Idleness
from simpul.transport.call import Flow


class Takeovers:
    def __init__(self, run: Run, journal: Journal, moves: Moves, idleness: Idleness, replay_check: ReplayCheck) -> None:
        self._run = run
        self._journal = journal
        self._moves = moves
        self._idleness = idleness
        self._replay_check = replay_check
        self._has_waited = False

    def stored_name(self, call: Activity) -> Flow[str | None]:
        """The name of the entry that this call takes over, or has taken over before."""
        if (stored_name := self._moves.stored_name(call)) is not None:
            return stored_name
        if self._journal.was_begun(call.name) or (candidate := self._moves.candidate_for(call)) is None:
            return None
        yield from self.let_branches_replay(call, self._journal.positions.get(candidate.first_entry, math.inf))
        stored_name = self._moves.take_over(call)
        if stored_name is not None and call.parents:
            yield from self._journal.writer.store_marker(call, MoveEntry(call.name), stored_name)
        return stored_name

    def let_branches_replay(self, call: Activity, position: float = math.inf) -> Flow[None]:
        """Blocking code waits only once, unless another thread has made a call."""
        if call.task is not None or self._replay_check.has_other_threads or not self._has_waited:
            self._has_waited = True
            yield from self._idleness.until_caught_up(call, position)
            yield from self._run.delivery.until_decided()
            self._run.delivery.require_open()
