"""Delivery order checkers.

Messages with one key are delivered one at a time, in publish order. Higher priorities come first, and the oldest
message comes first within a priority. No consume returns nothing while a message is ready.
"""

from collections.abc import Iterator
from itertools import combinations

from tests.chaos.checkers.excuses import UnobservedDeliveries
from tests.chaos.checkers.messages import Delivery, Message, Topic, topics
from tests.chaos.history import Event, History, Violation, conflict


def messages_of_a_key_come_in_order(history: History) -> list[Violation]:
    """Check that a message is not delivered until the previous message of its key is acked or dead."""
    found = []
    for topic in topics(history):
        by_key: dict[object, list[Message]] = {}
        for one in topic.messages.values():
            if one.publishes and one.deliveries and one.value("key"):
                by_key.setdefault(one.value("key"), []).append(one)
        unobserved = UnobservedDeliveries()
        for key, of_key in by_key.items():
            for first, second in combinations(sorted(of_key, key=_asked), 2):
                found += _check_pair(topic, str(key), first, second, unobserved)
    return found


def _check_pair(
    topic: Topic, key: str, first: Message, second: Message, unobserved: UnobservedDeliveries
) -> list[Violation]:
    """Check two messages of one key. The publish of `first` was sent first."""
    one, other = _first(first), _first(second)
    if topic.may_have_lost_data(first.asked_ms, max(one.received_ms, other.received_ms)):
        return []
    if _was_settled(first, other.received_ms):
        return []
    shown = (one.event, other.event)
    if first.came_before(second) and not first.value("delay_ms"):
        attempts_left = topic.attempts_left(first, other.received_ms)
        if unobserved.explain(first.id, attempts_left, topic.unobserved_consumes(other.received_ms)):
            return []
        says = f"{topic.name}: {second.id} of key {key} was delivered before {first.id}, which came before it, was done"
        return [conflict("order of a key", says, first.publishes[0], second.publishes[0], *shown)]
    if not _may_have_left(topic, first, other.received_ms) and not _may_have_left(topic, second, one.received_ms):
        says = f"{topic.name}: {first.id} and {second.id} of key {key} were in flight at the same time"
        return [conflict("two of a key", says, *shown)]
    return []


def _asked(one: Message) -> tuple[float, int]:
    return one.asked_ms, int(one.publishes[0].values.get("place", 0))


def _first(one: Message) -> Delivery:
    return min(one.deliveries, key=lambda delivery: delivery.received_ms)


def _may_have_left(topic: Topic, one: Message, until_ms: float) -> bool:
    """Return whether the message may have been acked or dead by `until_ms`, which unblocks its key."""
    return _was_settled(one, until_ms) or topic.may_have_died(one, until_ms)


def _was_settled(one: Message, until_ms: float) -> bool:
    return any(event.invoked_ms <= until_ms for event in one.tried("ack", "bury"))


def no_message_is_overtaken(history: History) -> list[Violation]:
    """Check that no ready message is overtaken by a lower priority, or by a later message of the same priority."""
    found = []
    for topic in topics(history):
        everything = [
            (delivery.asked_ms, delivery.received_ms, one, delivery)
            for one in topic.messages.values()
            for delivery in one.deliveries
        ]
        unobserved = UnobservedDeliveries()
        for first, own in _waiting(topic):
            stored_ms, taken_ms = first.stored_ms, own.asked_ms
            for asked_ms, received_ms, second, passing in everything:
                if not (stored_ms < asked_ms and received_ms < taken_ms):
                    continue
                # A redelivered message goes to the head of its priority, so only first attempts count.
                is_behind = second.priority < first.priority or (
                    second.priority == first.priority and passing.attempt == 1 and first.came_before(second)
                )
                if is_behind and not _may_be_hidden(topic, first, passing.event, unobserved):
                    says = f"{topic.name}: {second.id} of priority {second.priority} was delivered before {first.id} of"
                    says += f" priority {first.priority}, which was ready"
                    found.append(conflict("overtaken", says, first.publishes[0], passing.event, own.event))
                    break
    return found


def no_empty_consume_while_ready(history: History) -> list[Violation]:
    """Check that no consume returns nothing while a message is ready.

    Topics with waiting consumers are skipped, because a message may be reserved for one of them.
    """
    found = []
    for topic in topics(history):
        consumes = topic.of("consume")
        if any(event.values.get("wait_ms") for event in consumes):
            continue
        # A retried consume returns nothing if its original delivery is no longer in flight.
        firsts = [event for event in consumes if event.outcome == "ok" and "asked_ms" not in event.values]
        empty = [event for event in firsts if "id" not in event.values]
        unobserved = UnobservedDeliveries()
        for one, own in _waiting(topic):
            for in_vain in _within(empty, one.stored_ms, own.asked_ms):
                if not _may_be_hidden(topic, one, in_vain, unobserved):
                    says = f"{topic.name}: a consumer got nothing while {one.id} was ready"
                    found.append(conflict("sent away", says, one.publishes[0], in_vain, own.event))
                    break
    return found


def _within(events: list[Event], since_ms: float, until_ms: float) -> Iterator[Event]:
    return (event for event in events if since_ms < event.invoked_ms and event.completed_ms < until_ms)


def _may_be_hidden(topic: Topic, one: Message, consume: Event, unobserved: UnobservedDeliveries) -> bool:
    """Return whether the message may have been in flight for another consumer, and was requeued after this consume."""
    others = topic.requeuing_consumes(one.asked_ms, _first(one).received_ms) + topic.leaving_consumes(consume)
    return unobserved.explain(one.id, 1, others)


def _waiting(topic: Topic) -> Iterator[tuple[Message, Delivery]]:
    """Yield each message that was ready or hidden from its publish until its first delivery, and that delivery."""
    for one in topic.messages.values():
        if not one.publishes or not one.deliveries or not one.is_plain:
            continue
        own = _first(one)
        since_ms, until_ms = one.asked_ms, own.received_ms
        moved = (topic.may_have_lost_data, topic.redrive)
        if own.attempt == 1 and not any(may_have(since_ms, until_ms) for may_have in moved):
            yield one, own
