"""The linearizability checker: it searches for an order of the operations that a sequential model allows.

The algorithm is from Wing and Gong ("Testing and Verifying Concurrent Objects", 1993). It remembers visited
configurations, as in Lowe ("Testing for linearizability", 2017).
"""

import math
from collections.abc import Callable, Hashable
from dataclasses import dataclass
from typing import Generic, TypeVar

from tests.chaos.history import Event

State = TypeVar("State", bound=Hashable)

CONFIGURATIONS_MAX = 100_000
"""The search gives up after this many configurations."""


class Undecided(Exception):
    """The search gave up, so the history may be valid or invalid."""


@dataclass(frozen=True)
class Stuck(Generic[State]):
    """The state after the longest valid order, and the completed operation that cannot follow it."""

    state: State
    event: Event


def linearize(events: list[Event], first: State, step: Callable[[State, Event], State | None]) -> Stuck[State] | None:
    """Return None if the events are linearizable, or else where the search got stuck. Raises Undecided.

    An event with an unknown outcome may take effect at any time after its invocation, or never. Refused events are
    ignored. `step` returns the state after an event, or None if the model forbids the event.
    """
    ops = sorted((e for e in events if e.outcome != "refused"), key=_latest_ms)
    answered = sum(1 << at for at, event in enumerate(ops) if event.outcome == "ok")
    seen = {(0, first)}
    stack = [(0, first)]
    best, best_done = (0, first), -1
    while stack:
        done, state = stack.pop()
        if answered & ~done == 0:
            return None
        if len(seen) > CONFIGURATIONS_MAX:
            raise Undecided(f"{CONFIGURATIONS_MAX} configurations of {len(ops)} operations")
        count = (done & answered).bit_count()
        if count > best_done:
            best, best_done = (done, state), count
        # Candidates are pushed in reverse, so that the one that completed first is tried first.
        for at in reversed(_candidates(ops, done)):
            after = step(state, ops[at])
            if after is None:
                continue
            next_one = (done | 1 << at, after)
            if next_one not in seen:
                seen.add(next_one)
                stack.append(next_one)
    done, state = best
    return Stuck(state, next(ops[at] for at in range(len(ops)) if not done >> at & 1))


def _latest_ms(event: Event) -> float:
    return event.completed_ms if event.outcome == "ok" else math.inf


def _candidates(ops: list[Event], done: int) -> list[int]:
    """Return the operations that may come next: those invoked before the first remaining one completed."""
    waiting = [at for at in range(len(ops)) if not done >> at & 1]
    bound_ms = _latest_ms(ops[waiting[0]])
    return [at for at in waiting if ops[at].asked_ms <= bound_ms]
