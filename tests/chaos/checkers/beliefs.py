"""Checkers of what owners may assume about semaphores and re-entrant locks, based on the responses alone.

A hold is an owner and a token. `enter` and `take` add an entry to it, `leave` and `give` remove one, and `prolong`
renews it. An owner may send several of these at a time, but only one release. A re-entrant lock has one permit.
"""

import math
from collections.abc import Iterable, Iterator
from typing import NamedTuple

from tests.chaos.checkers.lease import lease_end_ms
from tests.chaos.history import Event, History, Violation, by_target, conflict, losses, select

ENTRIES, RELEASES, RENEWAL = ("enter", "take"), ("leave", "give"), "prolong"


class Belief(NamedTuple):
    """An interval in which an owner may count on its permits. `since` is the event that begins it."""

    since: Event
    permits: int
    start_ms: float
    end_ms: float


def _by_hold(events: list[Event]) -> Iterable[list[Event]]:
    found: dict[tuple[str, str, int], list[Event]] = {}
    for event in events:
        if "token" in event.values:
            found.setdefault((event.target, event.values["owner"], event.values["token"]), []).append(event)
    return found.values()


def _beliefs(events: list[Event], *, has_losses: bool) -> Iterator[Belief]:
    """Yield the intervals of one hold. They do not overlap.

    While a lease runs, the owner counts on the hold if it has more confirmed entries than it has sent releases, or if
    its latest release has reported that entries are left.
    """
    moments = [(event.completed_ms, True, event) for event in events if event.outcome == "ok"]
    moments += [(event.invoked_ms, False, event) for event in events if event.operation in RELEASES]
    moments.sort(key=lambda moment: (moment[0], not moment[1]))
    entries, permits, ends_ms, has_reported_entries, has_open_release = 0, 1, 0.0, False, False
    for at, (now_ms, is_answer, event) in enumerate(moments):
        if not is_answer:
            has_open_release |= event.outcome == "unknown"
            if has_open_release and has_losses:
                return  # Redis may have lost the outcome, and then each retry releases another entry
            entries, has_reported_entries = entries - (event.asked_ms == event.invoked_ms), False
        elif event.operation in RELEASES:
            has_reported_entries = event.values.get("holds", 0) > 0 and not has_open_release
        else:
            entries += event.operation in ENTRIES
            permits, ends_ms = event.values.get("permits", permits), max(ends_ms, lease_end_ms(event))
        end_ms = min(ends_ms, moments[at + 1][0] if at + 1 < len(moments) else math.inf)
        if (entries > 0 or has_reported_entries) and now_ms < end_ms:
            yield Belief(event, permits, now_ms, end_ms)


def beliefs_fit_the_limit(history: History) -> list[Violation]:
    """Check that the owners never count on more permits at one moment than there are."""
    found, has_losses = [], bool(losses(history))
    for resource, events in by_target(select(history, *ENTRIES, *RELEASES, RENEWAL)).items():
        limit = max(event.values.get("limit", 1) for event in events)
        beliefs = [belief for own in _by_hold(events) for belief in _beliefs(own, has_losses=has_losses)]
        running: list[Belief] = []
        for belief in sorted(beliefs, key=lambda one: one.start_ms):
            running = [*(one for one in running if one.end_ms > belief.start_ms), belief]
            if (permits := sum(one.permits for one in running)) > limit:
                says = f"{resource}: at {belief.start_ms:.2f} ms its owners count on {permits} permits of {limit}"
                found.append(conflict("too many holders", says, *(one.since for one in running)))
    return found


def no_entry_is_lost(history: History) -> list[Violation]:
    """Check that a release reports at least the entries that were confirmed to its owner and not released.

    A hold is not checked once Redis may have lost data, because older data has a lower count.
    """
    found, lost = [], losses(history)
    for own in _by_hold(select(history, "enter", "leave")):
        entries, began_ms = select(own, "enter", outcome="ok"), min(event.asked_ms for event in own)
        releases = [event for event in select(own, "leave") if event.asked_ms == event.invoked_ms]
        for left in select(own, "leave", outcome="ok"):
            if any(began_ms <= one.completed_ms and one.invoked_ms <= left.completed_ms for one in lost):
                break
            confirmed = [event for event in entries if event.completed_ms < left.asked_ms]
            least = len(confirmed) - sum(event.invoked_ms <= left.completed_ms for event in releases)
            if left.values.get("holds", least) < least:
                says = f"{left.target}: {left.values['owner']} has {least} entries left, but the response has fewer"
                found.append(conflict("entry lost", says, *confirmed, left))
    return found
