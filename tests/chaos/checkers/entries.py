"""Re-entrant lock checkers: there is one owner at a time, and it must leave as often as it entered.

The models follow Hazelcast's Jepsen tests and add leases. `enter` has the values owner, token, ttl_ms and `holds`,
which is the depth afterwards. `leave` has owner, token and `holds`. An `enter` with an unknown outcome may deepen an
existing hold. It is never modelled as a first entry, because no client has its token.

The models need an owner that sends one request at a time and repeats none. The events of other owners have the value
`overlaps`, and only beliefs.py judges them.
"""

from collections.abc import Callable
from functools import partial
from typing import NamedTuple

from tests.chaos.checkers.lease import lease_end_ms
from tests.chaos.checkers.linearize import Undecided, linearize
from tests.chaos.history import Event, History, Violation, by_target, conflict, losses, select


class Entered(NamedTuple):
    """The model's state: the owner, its depth, and the earliest end of its lease."""

    owner: str | None = None
    token: int = 0
    depth: int = 0
    lease_end_ms: float = 0.0
    highest: int = 0


def reentrant(state: Entered, event: Event, *, counts: bool) -> Entered | None:
    """Apply one event. `counts` says that reported depths are exact. After a data loss they may be too high."""
    if event.operation == "leave":
        return _leave(state, event, counts=counts)
    if event.outcome == "unknown":
        # The new lease is unknown. Keeping the old, shorter one allows more histories.
        return state._replace(depth=state.depth + 1) if state.owner == event.values["owner"] else None
    return _enter(state, event, counts=counts)


def _is_wrong(answered: int, right: int, *, counts: bool) -> bool:
    """Return whether a reported depth is wrong. A depth that is too low would release a lock that is still in use."""
    return answered < right or (counts and answered > right)


def _leave(state: Entered, event: Event, *, counts: bool) -> Entered | None:
    if (state.owner, state.token) != (event.values["owner"], event.values["token"]):
        return None
    left = int(event.values.get("holds", 0)) if event.outcome == "ok" else state.depth - 1
    if _is_wrong(left, state.depth - 1, counts=counts):
        return None
    return state._replace(depth=left) if left else Entered(highest=state.highest)


def _enter(state: Entered, event: Event, *, counts: bool) -> Entered | None:
    owner, token, holds = str(event.values["owner"]), int(event.values["token"]), int(event.values["holds"])
    ends_ms = lease_end_ms(event)
    if holds > 1:
        if (state.owner, state.token) != (owner, token) or _is_wrong(holds, state.depth + 1, counts=counts):
            return None
        return state._replace(depth=holds, lease_end_ms=max(state.lease_end_ms, ends_ms))
    if state.owner is not None and event.completed_ms < state.lease_end_ms:
        return None
    return Entered(owner, token, 1, ends_ms, max(state.highest, token))


def reentrant_fenced(state: Entered, event: Event, *, counts: bool) -> Entered | None:
    """Like `reentrant`, but each new hold must also have a higher token than all earlier holds."""
    is_new = event.operation == "enter" and event.outcome == "ok" and int(event.values["holds"]) == 1
    if is_new and int(event.values["token"]) <= state.highest:
        return None
    return reentrant(state, event, counts=counts)


def is_a_reentrant_mutex(history: History) -> list[Violation]:
    return _check("re-entrant mutex", history, reentrant)


def is_a_fenced_reentrant_mutex(history: History) -> list[Violation]:
    return _check("re-entrant mutex with tokens", history, reentrant_fenced)


def _check(rule: str, history: History, step: Callable[..., Entered | None]) -> list[Violation]:
    found = []
    judge = partial(step, counts=not losses(history))
    in_order = (event for event in select(history, "enter", "leave") if not event.values.get("overlaps"))
    for resource, events in by_target(in_order).items():
        try:
            stuck = linearize(events, Entered(), judge)
        except Undecided as why:
            found.append(conflict(f"{rule} undecided", f"{resource}: gave up after {why}", *events[:1]))
            continue
        if stuck is not None:
            state = stuck.state
            inside = f"{state.owner} is in {state.depth} times" if state.owner else "nobody is in"
            says = f"{resource}: no order of the operations allows this one while {inside}"
            found.append(conflict(rule, says, stuck.event))
    return found
