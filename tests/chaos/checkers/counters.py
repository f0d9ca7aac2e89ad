"""Checkers for increments and conditional writes. Both kinds of request are repeated with their request id.

A history has one event for each request, however often it was sent. An `increment` adds 1 and has the sum as `value`.
A `swap` is a put with `if_version`. The checks end at the first data loss.
"""

from tests.chaos.checkers.excuses import before_first
from tests.chaos.history import Event, History, Violation, by_target, conflict, losses, select


def each_increment_counts_once(history: History) -> list[Violation]:
    """Check that a sum counts every increment that was answered before it, and no request more than once."""
    found = []
    for key, increments in by_target(select(history, "increment")).items():
        possible = [event for event in increments if event.outcome != "refused"]
        answered = [event for event in possible if event.outcome == "ok"]
        by_sum: dict[int, Event] = {}
        for event in answered:
            total = event.values["value"]
            least = 1 + sum(other.completed_ms < event.invoked_ms for other in answered)
            most = sum(other.invoked_ms <= event.completed_ms for other in possible)
            same = by_sum.setdefault(total, event)
            if same is not event:
                found.append(conflict("increment lost", f"{key}: two increments returned {total}", same, event))
            elif total < least:
                found.append(conflict("increment lost", f"{key} is {total} after {least} increments", event))
            elif total > most:
                found.append(conflict("increment repeated", f"{key} is {total} after {most} increments", event))
    return before_first(losses(history), found)


def one_writer_replaces_a_version(history: History) -> list[Violation]:
    """Check that at most one of the conditional writes over a version succeeds."""
    found = []
    winners: dict[tuple[str, int], Event] = {}
    for event in select(history, "swap", outcome="ok"):
        version = event.values["if_version"]
        winner = winners.setdefault((event.target, version), event)
        if winner is not event:
            says = f"{event.target}: two writes replaced version {version}"
            found.append(conflict("version replaced twice", says, winner, event))
    return before_first(losses(history), found)
