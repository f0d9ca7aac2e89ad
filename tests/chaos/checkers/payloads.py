"""Checkers for topics that exchange dead letters: every acknowledged payload must turn up in one of them.

Message ids collide between these topics, so only the payload identifies a message. `publish`, `consume` and `ack` have
the payload as `data`. A publish to subscriptions is one event for each subscription. The history must end with a drain
of all these topics.
"""

from collections import Counter

from tests.chaos.checkers.excuses import before_first
from tests.chaos.history import Event, History, Violation, conflict, losses, select

ORDERS, BILLS, RETURNS, LETTERS, GRAVES = LINKED_TOPICS = ("orders", "bills", "returns", "letters", "graves")


def every_payload_is_somewhere(history: History) -> list[Violation]:
    """Check that each payload published after the last data loss is acked in some topic, once for each subscription."""
    lost_until_ms = max((loss.completed_ms for loss in losses(history)), default=float("-inf"))
    acks = {
        (e.target, e.values["data"], e.values["receipt"])
        for e in _of_linked_topics(history, "ack")
        if e.outcome != "refused"
    }
    acked = Counter(data for _, data, _ in acks)
    deliveries = _of_linked_topics(history, "consume")
    found = []
    for event in _of_linked_topics(history, "publish"):
        data = event.values["data"]
        if event.outcome != "ok" or event.invoked_ms <= lost_until_ms or "duplicate" in event.values:
            continue
        acked[data] -= 1
        if acked[data] < 0:
            seen = [one for one in deliveries if one.values.get("data") == data][-1:]
            says = f"{data} was acknowledged in {event.target}, and is in none of {', '.join(LINKED_TOPICS)}"
            found.append(conflict("payload lost", says, event, *seen))
    return found


def no_payload_is_in_two_places(history: History) -> list[Violation]:
    """Check that a payload is not delivered again after all its copies were acked.

    The check ends when Redis loses data, or when a redrive may have been interrupted: see docs/reference/queue.md.
    """
    published = {(e.values["data"], e.target) for e in _of_linked_topics(history, "publish") if e.outcome != "refused"}
    copies = Counter(data for data, _ in published)
    acks: dict[str, list[Event]] = {}
    for event in _of_linked_topics(history, "ack"):
        if event.outcome == "ok":
            acks.setdefault(event.values["data"], []).append(event)
    found = []
    for event in _of_linked_topics(history, "consume"):
        before = [ack for ack in acks.get(str(event.values.get("data")), ()) if ack.completed_ms < event.asked_ms]
        if len(before) >= copies[event.values.get("data")] > 0:
            says = f"{event.values['data']} was acked in {before[0].target}, and then delivered in {event.target}"
            found.append(conflict("payload twice", says, before[0], event))
    return before_first([*losses(history), *select(history, "redrive", outcome="unknown")], found)


def _of_linked_topics(history: History, operation: str) -> list[Event]:
    return [event for event in select(history, operation) if event.target.partition("/")[0] in LINKED_TOPICS]
