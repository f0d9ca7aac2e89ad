"""Runs a program from event to event, one delivery at a time, and records its effects."""

import math
import uuid
from collections.abc import Generator, Iterator, Mapping, Sequence
from dataclasses import dataclass, field
from itertools import cycle
from typing import Any

from tests.harness.support import HttpNode, wait_until
from tests.job_programs.races.program import Program, signal_fields
from tests.job_programs.races.trial import HOUR_MS
from tests.job_programs.single_runs import Worker

_RUNS_MAX = 200


@dataclass
class Ledger:
    effects: list[tuple[int, str]] = field(default_factory=list)
    """The hour and name of each execution of a step."""
    end: str = "waiting"
    """Or "done", "failed" or "worker exited"."""
    runs: list[list[str]] = field(default_factory=list)
    """The calls that returned in each run."""

    def before(self, hour: float) -> list[tuple[int, str]]:
        return sorted(effect for effect in self.effects if effect[0] < hour)


class _Recording:
    def __init__(self, program: Program, node: HttpNode, workers: Sequence[Worker]) -> None:
        self._program, self._node, self._workers = program, node, cycle(workers)
        self._topic = f"compared-{uuid.uuid4().hex[:8]}"
        self._children_topic = f"{self._topic}-children"
        self._child_ends: dict[str, int] = {}
        self._hour = 0
        self.ledger = Ledger()

    def record(self) -> Iterator[int]:
        """Yields the hour at which it continues, after the node's background work."""
        data = {"task": "program", "args": [self._program.body], "kwargs": {}}
        self._node.ok("/queue/publish", topic=self._topic, id="job", data=data, keep_finished_ms=HOUR_MS)
        while True:
            for name, hour in self._program.signals.items():
                if hour == self._hour:
                    self._node.ok("/queue/signal", topic=self._topic, id="job", **signal_fields(name))
            found = yield from self._settle()
            if self.ledger.end != "waiting" or (next_hour := self._next_event(found)) is None:
                break
            yield next_hour
            self._hour = next_hour
        for topic in (self._topic, self._children_topic):
            assert self._node.post("/queue/delete", {"topic": topic, "force": True}).status in (200, 404)

    def _settle(self) -> Generator[int, None, Any]:
        """Runs the job until it is not ready, if a worker is there in this hour."""
        while True:
            yield from self._play_children()
            found = self._node.ok("/queue/find", topic=self._topic, id="job")
            if self.ledger.end == "waiting" and found.get("attempts"):
                self.ledger.end = "done" if found["state"] == "done" else "failed"
            is_due = found["state"] == "ready" or found.get("until_ms", math.inf) <= found["now_ms"] + 2
            if self.ledger.end != "waiting" or not is_due or self._hour % self._program.worker_interval:
                return found
            self._run()

    def _run(self) -> None:
        assert len(self.ledger.runs) < _RUNS_MAX, "the job never rests"
        earlier = [name for _, name in self.ledger.effects]
        run = next(self._workers).run_once(url=self._node.url, topic=self._topic, effects=earlier)
        if run is None:
            self.ledger.end = "worker exited"
            return
        self.ledger.effects += [(self._hour, name) for name in run["effects"][len(earlier) :]]
        self.ledger.runs.append(run["outcomes"])

    def _play_children(self) -> Iterator[int]:
        """A child ends after the hours in its argument, also while its parent has no worker."""
        topic = self._children_topic
        for child in self._node.ok("/queue/consume", topic=topic, max=100)["messages"]:
            if child["id"] in self._child_ends:
                self._node.ok("/queue/ack", topic=topic, receipt=child["receipt"])
                yield self._hour  # the node wakes the parent
            else:
                (hours,) = child["message"]["data"]["args"]
                self._child_ends[child["id"]] = self._hour + hours
                self._node.ok("/queue/nack", topic=topic, receipt=child["receipt"], delay_ms=hours * HOUR_MS)

    def _next_event(self, found: Any) -> int | None:
        """The timers come from the journal, so one that is too short or too long shows in the ledger."""
        hours = [*self._program.signals.values(), *self._child_ends.values()]
        for step in found["journal"]["steps"] if found.get("journal") else ():
            if step["state"] in ("sleeping", "waiting", "retrying") and step.get("until_ms"):
                hours.append(round((step["until_ms"] - found["message"]["ts"] * 1000) / HOUR_MS))
        interval = self._program.worker_interval
        hours.append(math.ceil(self._hour / interval) * interval)
        return min((hour for hour in hours if hour > self._hour), default=None)


def _advance(node: HttpNode, hours: int) -> None:
    """Also waits for the node's background work. The added milliseconds cover the rounding of timers."""
    if not node.ok("/test/advance", ms=hours * HOUR_MS + 2)["is_done"]:
        wait_until(lambda: node.ok("/test/advance", ms=2)["is_done"], "the node's background work")


def _record_together(recordings: Sequence[_Recording], node: HttpNode) -> None:
    """The recordings share each move of the clock, because that costs more than a run."""
    now, due_at = 0, {recording.record(): 0 for recording in recordings}
    while due_at:
        hour = min(due_at.values())
        _advance(node, hour - now)
        now = hour
        for events in [events for events in due_at if due_at[events] == now]:
            try:
                due_at[events] = next(events)
            except StopIteration:
                del due_at[events]


def ledgers_of(program: Program, node: HttpNode, setups: Mapping[str, Sequence[Worker]]) -> dict[str, Ledger]:
    """Runs one job for each setup. The next of its workers takes over at each suspension."""
    recordings = {name: _Recording(program, node, workers) for name, workers in setups.items()}
    _record_together(list(recordings.values()), node)
    return {name: recording.ledger for name, recording in recordings.items()}
