"""The semaphore checker: the permits in use never exceed the limit.

The model follows Hazelcast's Jepsen tests and adds leases: an unreleased permit is free once its lease can have ended.
`take` has the values owner, token, permits, limit and ttl_ms. `give` has owner and token. Each owner name is used for
one hold only. Renewals are left to beliefs.py, and so are events with the value `overlaps`.
"""

from typing import NamedTuple

from tests.chaos.checkers.lease import lease_end_ms
from tests.chaos.checkers.linearize import Undecided, linearize
from tests.chaos.history import Event, History, Violation, by_target, conflict, select

RULE = "permits"


class Taken(NamedTuple):
    owner: str
    token: int
    permits: int
    lease_end_ms: float


def permits(state: frozenset[Taken], event: Event) -> frozenset[Taken] | None:
    """Apply one event. The state is the set of unreleased holds, including those whose lease may have ended."""
    owner = str(event.values["owner"])
    if event.operation == "give":
        given = [one for one in state if (one.owner, one.token) == (owner, event.values["token"])]
        return state - frozenset(given) if given else None
    if event.outcome == "unknown":
        # No client relies on this take, and applying it could only forbid more.
        return None
    wanted = int(event.values["permits"])
    running = sum(one.permits for one in state if event.completed_ms < one.lease_end_ms)
    if running + wanted > int(event.values["limit"]):
        return None
    return state | {Taken(owner, int(event.values["token"]), wanted, lease_end_ms(event))}


def is_a_semaphore(history: History) -> list[Violation]:
    """Check that the takes and gives are linearizable under the `permits` model."""
    found = []
    in_order = (event for event in select(history, "take", "give") if not event.values.get("overlaps"))
    for resource, events in by_target(in_order).items():
        try:
            stuck = linearize(events, frozenset[Taken](), permits)
        except Undecided as why:
            found.append(conflict(f"{RULE} undecided", f"{resource}: gave up after {why}", *events[:1]))
            continue
        if stuck is not None:
            out = sum(one.permits for one in stuck.state)
            says = f"{resource}: no order of the operations allows this one with {out} permits not released"
            found.append(conflict(RULE, says, stuck.event))
    return found
