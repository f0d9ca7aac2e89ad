"""Sequential models of a lock. They follow Hazelcast's Jepsen tests and add leases.

A model is an initial state and a step function. Leases add one rule: an acquire may follow an unreleased hold if it can
have happened after that hold's lease ended.
"""

from collections.abc import Callable
from typing import NamedTuple

from tests.chaos.checkers.lease import lease_end_ms, token_of
from tests.chaos.checkers.linearize import Undecided, linearize
from tests.chaos.history import Event, History, Violation, by_target, conflict, select


class Mutex(NamedTuple):
    """The model's state: the holder and its token, or None, and the earliest end of the lease."""

    owner: str | None = None
    token: int | None = None
    lease_end_ms: float = 0.0
    highest: int = 0
    held_since: float = -1.0
    """The invocation time of the last grant or renewal. It identifies that event in a violation."""


def owner_aware(state: Mutex, event: Event) -> Mutex | None:
    """Allow one owner at a time. Only the owner renews and releases, and an operator may force a release.

    Among events with an unknown outcome, only releases are tried. An unknown acquire or renewal could only forbid more,
    and each one would double the search.
    """
    if event.operation == "force_release":
        is_meant = (state.owner, state.token) == (event.values["owner"], event.values["token"])
        return Mutex(highest=state.highest) if is_meant else state
    return _acquire(state, event) if event.operation == "acquire" else _by_the_owner(state, event)


def _acquire(state: Mutex, event: Event) -> Mutex | None:
    if event.outcome == "unknown" or (state.owner is not None and event.completed_ms < state.lease_end_ms):
        return None
    token = int(event.values["token"])
    return Mutex(event.client, token, lease_end_ms(event), max(state.highest, token), event.invoked_ms)


def _by_the_owner(state: Mutex, event: Event) -> Mutex | None:
    if (state.owner, state.token) != (event.client, event.values["token"]):
        return None
    if event.operation == "release":
        return Mutex(highest=state.highest)
    if event.outcome == "unknown":
        return None
    ends_ms = max(state.lease_end_ms, lease_end_ms(event))
    return state._replace(token=token_of(event), lease_end_ms=ends_ms, held_since=event.invoked_ms)


def fenced(state: Mutex, event: Event) -> Mutex | None:
    """Like `owner_aware`, but each grant must also have a higher token than all earlier grants."""
    if event.operation == "acquire" and event.outcome == "ok" and event.values["token"] <= state.highest:
        return None
    return owner_aware(state, event)


def is_an_owner_aware_mutex(history: History) -> list[Violation]:
    """Check that the exclusive locks are linearizable under the `owner_aware` model."""
    return _check("owner-aware mutex", history, owner_aware)


def is_a_fenced_mutex(history: History) -> list[Violation]:
    """Check that the exclusive locks are linearizable under the `fenced` model."""
    return _check("mutex with tokens", history, fenced)


def _check(rule: str, history: History, step: Callable[[Mutex, Event], Mutex | None]) -> list[Violation]:
    found = []
    for resource, events in by_target(select(history, "acquire", "renew", "release", "force_release")).items():
        if any(event.values.get("mode", "exclusive") != "exclusive" for event in events):
            continue
        try:
            stuck = linearize(events, Mutex(), step)
        except Undecided as why:
            # An undecided search is reported, so that it is not mistaken for a valid history.
            found.append(conflict(f"{rule} undecided", f"{resource}: gave up after {why}", *events[:1]))
            continue
        if stuck is not None:
            held = [e for e in events if e.invoked_ms == stuck.state.held_since and e.client == stuck.state.owner]
            says = f"{resource}: no order of the operations allows this one while {stuck.state.owner or 'nobody'} holds"
            found.append(conflict(rule, says, *held, stuck.event))
    return found
