"""Orders the events that came while no worker ran the job, as a prompt worker would have seen them.

A node orders the sleeps and waits that it has stored. It cannot know which waits the job would have reached meanwhile,
nor which children and retries the job still awaits. All times are milliseconds by the clock of Redis.
"""

from __future__ import annotations

import math
from typing import NamedTuple

from simpul.api_types import RunJournal, Step
from simpul.steps.lifecycle.activities import Activity
from simpul.steps.storage.entries import is_open


class _Ready(NamedTuple):
    ready_ms: float
    started_ms: float
    position: int
    has_signal: bool


class Backlog:
    def __init__(self) -> None:
        self._reached_ms = math.inf
        """When a prompt worker would have been where this run is. Infinite once the run has caught up."""
        self._due_ms: dict[str, int] = {}
        self._first_step_ms = math.inf
        """The earliest of `_due_ms` for retries and children."""
        self._sent_ms: dict[str, float] = {}
        self._stored: dict[str, Step] = {}
        self._started_ms: dict[str, float] = {}

    def on_loaded(self, stored: RunJournal) -> None:
        if stored.backlog is None:
            return
        self._reached_ms = stored.backlog.reached_ms + 1  # new calls follow the other events of that millisecond
        self._due_ms = stored.backlog.due_ms
        self._first_step_ms = min((self.due_ms(step.name) for step in stored.steps if is_open(step)), default=math.inf)
        self._stored = {step.name: step for step in stored.steps}
        for position, signal in enumerate(stored.signals, 1):  # the fraction keeps the order within a millisecond
            self._sent_ms[signal.name] = signal.at_ms + position / 1000

    def on_call(self, name: str) -> None:
        stored = self._stored.get(name)
        self._started_ms.setdefault(name, stored.at_ms if stored else self._reached_ms)

    def on_outcome(self, step: Step) -> None:
        if step.state == "received":
            self.advance_to(self._sent_ms.get(step.signal or step.name, math.inf))
        else:
            self.advance_to(self.due_ms(step.name))

    def advance_to(self, event_ms: float) -> None:
        self._reached_ms = max(self._reached_ms, event_ms)

    def due_ms(self, name: str) -> float:
        return self._due_ms.get(name, math.inf)

    def has_event_before(self, name: str) -> bool:
        """Whether a signal, other children or another retry came while this step was open, and before it was due."""
        stored, due_ms = self._stored.get(name), self.due_ms(name)
        if stored is None:
            return False
        return self._first_step_ms < due_ms or any(stored.at_ms <= sent < due_ms for sent in self._sent_ms.values())

    def first_wait(self, calls: list[Activity], step: Activity | None) -> str | None:
        """The wait that must return before the other open `calls`, and before the retry or the children of `step`.

        There is none if a sleep or a timeout was ready first, because late children and retries beat those.
        """
        ready = [found for position, call in enumerate(calls) if (found := self._ready(position, call))]
        if not ready or not (first := min(ready)).has_signal:
            return None
        if step is not None:
            is_preferred = first.ready_ms < self.due_ms(step.name)
        else:  # among calls that began together, the node decides
            is_preferred = any(other.started_ms != first.started_ms for other in ready)
        return calls[first.position].name if is_preferred else None

    def _ready(self, position: int, call: Activity) -> _Ready | None:
        signals = [] if call.kind == "sleep" else self._stored.get(call.name, call).signals or [call.name]
        sent_ms = min((self._sent_ms.get(name, math.inf) for name in signals), default=math.inf)
        started_ms, due_ms = self._started_ms[call.name], self.due_ms(call.name)
        ready_ms = max(started_ms, min(sent_ms, due_ms))
        return _Ready(ready_ms, started_ms, position, sent_ms < due_ms) if ready_ms < math.inf else None
