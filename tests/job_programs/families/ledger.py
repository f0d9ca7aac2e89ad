"""Reads from a history whose effects happened in which order.

A job's first step stores a token, which it passes to its children and cleanups. A restart forgets that step. So each
effect is attributed to one life of one job, whenever the commands around it were sent.
"""

from __future__ import annotations

from collections.abc import Iterator
from dataclasses import dataclass, field

from tests.job_programs.history import Event
from tests.job_programs.runs import Run


@dataclass(eq=False)
class Life:
    """A job between two restarts, or a cleanup."""

    name: str
    id: str
    key: tuple[str, str] | None
    """Its topic and ordering key."""
    is_cleanup: bool
    owner: Life | None = None
    """Its parent, or the job that it undoes."""
    started: list[Life] = field(default_factory=list)
    """Its children and cleanups that have run."""
    runs: list[Run] = field(default_factory=list)

    def find(self, *kinds: str, **fields: object) -> list[Event]:
        return sorted(
            (event for run in self.runs for event in run.find(*kinds, **fields)), key=lambda event: event.index
        )

    @property
    def effects(self) -> list[Event]:
        """Where they begin and end. Nobody can wait for a worker that has lost its delivery, or given up a step."""
        awaited = {run.begin.receipt for run in self.runs if run.is_awaited}
        return [effect for effect in self.find("step", "step_end") if effect.receipt in awaited]

    @property
    def cleanups(self) -> list[Life]:
        return [life for life in self.started if life.is_cleanup]

    @property
    def children(self) -> list[Life]:
        return [life for life in self.started if not life.is_cleanup]

    @property
    def is_in_saga(self) -> bool:
        return bool(self.find("registered")) or (self.owner is not None and self.owner.is_in_saga)

    def paths(self) -> Iterator[tuple[Life, ...]]:
        """From this life to itself, and to everything that descends from it."""
        yield (self,)
        for life in self.started:
            yield from ((self, *path) for path in life.paths())


def lives_of(runs: list[Run]) -> list[Life]:
    """In the order in which they began. A run that has ended before it knew its token had no effect."""
    lives: dict[str, Life] = {}
    for run in runs:
        begin = run.begin
        is_cleanup = "cleanup" in begin.job
        token = begin.id if is_cleanup else next((life.token for life in run.find("life")), None)
        if token is None:
            continue
        if token not in lives:
            lives[token] = Life(begin.job, begin.id, (begin.topic, begin.key) if begin.key else None, is_cleanup)
            if begin.owner:
                lives[token].owner = lives[begin.owner]
                lives[begin.owner].started.append(lives[token])
        lives[token].runs.append(run)
    return list(lives.values())
