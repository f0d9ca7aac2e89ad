"""At-least-once delivery checkers. They are Jepsen's total-queue checker with visibility timeouts.

Every acknowledged publish is delivered and acked. No unpublished or acked message is delivered. A message is
redelivered only after its visibility timeout, a nack, a redrive or a data loss. Every refusal has a cause.
"""

from itertools import combinations

from tests.chaos.checkers.excuses import UnobservedDeliveries, may_undo
from tests.chaos.checkers.messages import Delivery, Message, Topic, at_least_ms, topics
from tests.chaos.history import Event, History, Violation, conflict

EXPIRED_CODES = ("receipt_expired", "receipt_superseded")


def no_acknowledged_message_is_lost(history: History) -> list[Violation]:
    """Check that each acknowledged publish is acked at least once, unless a data loss can have removed its message.

    An ack with an unknown outcome counts, because it may have removed the message.
    """
    found = []
    for topic in topics(history):
        for one in topic.messages.values():
            answered = [e for e in one.publishes if e.outcome == "ok" and _outlasts_losses(topic, one, e)]
            if answered and not one.tried("ack"):
                fate = "delivered, but never acked" if one.deliveries else "never delivered"
                last = [delivery.event for delivery in one.deliveries[-1:]]
                says = f"{topic.name}: {one.id} was acknowledged and {fate}"
                found.append(conflict("message lost", says, answered[0], *last))
    return found


def _outlasts_losses(topic: Topic, message: Message, publish: Event) -> bool:
    """A delivery after the last loss that can have undone the publish shows that Redis has kept the message."""
    ends_ms = [loss.completed_ms for loss in topic.lost if may_undo(loss, publish)]
    return not ends_ms or any(delivery.asked_ms > max(ends_ms) for delivery in message.deliveries)


def no_unexpected_delivery(history: History) -> list[Violation]:
    """Check that each delivery matches a publish, does not follow an ack, and has a unique receipt."""
    return [
        found
        for topic in topics(history)
        for one in topic.messages.values()
        for found in (*_unpublished_deliveries(topic, one), *_deliveries_after_ack(topic, one))
    ]


def _unpublished_deliveries(topic: Topic, one: Message) -> list[Violation]:
    found = []
    receipts: dict[str, Event] = {}
    for event in (delivery.event for delivery in one.deliveries):
        name = f"{topic.name}: {one.id}"
        if not one.publishes or event.completed_ms < one.asked_ms:
            found.append(conflict("message out of nowhere", f"{name} was delivered and not published", event))
            continue
        for field in ("data", "key"):
            if one.value(field) != event.values.get(field):
                says = f"{name} came with another {field}: {event.values.get(field)!r}"
                found.append(conflict("message changed", says, one.publishes[0], event))
        known = receipts.setdefault(str(event.values["receipt"]), event)
        if known is not event:
            found.append(conflict("receipt given twice", f"{name} came twice with one receipt", known, event))
    return found


def _deliveries_after_ack(topic: Topic, one: Message) -> list[Violation]:
    """Report a delivery after an ack. A retried publish is no excuse, because it has the same request id."""
    for ack in one.tried("ack"):
        for delivery in one.deliveries:
            is_late = ack.outcome == "ok" and delivery.asked_ms > ack.completed_ms
            if is_late and not topic.may_have_lost_data(ack.invoked_ms, delivery.received_ms):
                says = f"{topic.name}: {one.id} was delivered after it had been acked"
                return [conflict("acked message delivered", says, ack, delivery.event)]
    return []


def duplicates_have_a_reason(history: History) -> list[Violation]:
    """Check that a message in flight is not redelivered, that attempts rise, and that dead letters stay dead."""
    found = []
    for topic in topics(history):
        for one in topic.messages.values():
            for first, second in combinations(one.deliveries, 2):
                if not topic.may_have_lost_data(
                    min(first.asked_ms, second.asked_ms), max(first.received_ms, second.received_ms)
                ):
                    found += _check_pair(topic, one, first, second)
            found += _check_dead_letters(topic, one)
    return found


def _check_pair(topic: Topic, one: Message, first: Delivery, second: Delivery) -> list[Violation]:
    name = f"{topic.name}: {one.id}"
    if second.received_ms < first.ends_ms and first.received_ms < second.ends_ms:
        early, late = sorted((first, second), key=lambda delivery: delivery.asked_ms)
        says = f"{name} was delivered again {early.ends_ms - late.received_ms:.2f} ms before its visibility ended"
        return [conflict("delivered in flight", says, early.event, late.event)]
    for early, late in ((first, second), (second, first)):
        falls = early.received_ms < late.asked_ms and early.attempt >= late.attempt
        if falls and not topic.redrive(early.asked_ms, late.received_ms):
            says = f"{name} was delivered for the {late.attempt}. time after the {early.attempt}."
            return [conflict("attempts do not rise", says, early.event, late.event)]
    return []


def _check_dead_letters(topic: Topic, one: Message) -> list[Violation]:
    found = []
    for delivery in one.deliveries:
        if delivery.attempt > topic.max_deliveries:
            says = f"{topic.name}: {one.id} was delivered for the {delivery.attempt}. time"
            found.append(conflict("delivered too often", says, delivery.event))
        for bury in (event for event in one.tried("bury") if event.outcome == "ok"):
            since_ms, until_ms = bury.invoked_ms, delivery.received_ms
            if delivery.asked_ms > bury.completed_ms and not (
                topic.redrive(since_ms, until_ms) or topic.may_have_lost_data(since_ms, until_ms)
            ):
                says = f"{topic.name}: {one.id} was delivered though it was dead, and nobody had redriven it"
                found.append(conflict("dead letter delivered", says, bury, delivery.event))
    return found


def every_attempt_was_observed(history: History) -> list[Violation]:
    """Check that a delivery to a disconnected consumer does not count as an attempt."""
    found = []
    for topic in topics(history):
        unobserved = UnobservedDeliveries()
        for one in topic.messages.values():
            for last in sorted(one.deliveries, key=lambda delivery: delivery.received_ms):
                others = {d.event.values["receipt"] for d in one.deliveries if d.asked_ms <= last.received_ms}
                missing = last.attempt - len(others)
                if missing > 0 and not unobserved.explain(one.id, missing, topic.unobserved_consumes(last.received_ms)):
                    says = (
                        f"{topic.name}: {one.id} had attempt {last.attempt}, and no consume can have taken the others"
                    )
                    found.append(conflict("attempt of nobody", says, last.event))
    return found


def only_a_current_receipt_acts(history: History) -> list[Violation]:
    """Check that no request succeeds with a receipt that had expired or been superseded when it was sent."""
    found = []
    for topic in topics(history):
        for one in topic.messages.values():
            by_receipt = {delivery.event.values["receipt"]: delivery for delivery in one.deliveries}
            for event in (event for event in one.settled if event.outcome == "ok"):
                own = by_receipt.get(event.values["receipt"])
                if own is not None:
                    found += _check_receipt(topic, one, own, event)
    return found


def _check_receipt(topic: Topic, one: Message, own: Delivery, event: Event) -> list[Violation]:
    name = f"{topic.name}: {event.operation} of {one.id} by a receipt"
    if event.invoked_ms > own.over_ms:
        says = f"{name} {event.invoked_ms - own.over_ms:.2f} ms after its time"
        return [conflict("expired receipt taken", says, own.event, event)]
    for later in one.deliveries:
        # Real time decides which delivery is later, because a data loss may reset the attempt counter.
        is_later = later.asked_ms > own.received_ms and later.received_ms < event.invoked_ms
        # A data loss may undo the later delivery, which makes the earlier receipt valid again.
        if is_later and not topic.may_have_lost_data(later.asked_ms, event.completed_ms):
            says = f"{name} after it was delivered again"
            return [conflict("superseded receipt taken", says, own.event, later.event, event)]
    return []


def refusals_have_a_reason(history: History) -> list[Violation]:
    """Check that `already_acked` follows an ack, and that no receipt is refused while its delivery runs.

    This also holds across a restart or failover of Redis that keeps the data.
    """
    found = []
    for topic in topics(history):
        for one in topic.messages.values():
            by_receipt = {delivery.event.values["receipt"]: delivery for delivery in one.deliveries}
            for event in (event for event in one.settled if event.outcome == "refused"):
                own = by_receipt.get(event.values["receipt"])
                if own is None or topic.may_have_lost_data(own.asked_ms, event.completed_ms):
                    continue
                acked = any(ack.invoked_ms < event.completed_ms for ack in one.tried("ack"))
                if event.code == "already_acked" and not acked:
                    says = f"{topic.name}: {one.id} is said to be acked, and nobody had acked it"
                    found.append(conflict("refused without a reason", says, own.event, event))
                if event.code in EXPIRED_CODES and event.completed_ms < own.ends_ms:
                    says = f"{topic.name}: the delivery of {one.id} is said to be over, and ran"
                    found.append(conflict("refused without a reason", says, own.event, event))
    return found


def no_early_delivery(history: History) -> list[Violation]:
    """Check that no message is delivered before the delay of its publish or nack has passed."""
    found = []
    for topic in topics(history):
        for one in (one for one in topic.messages.values() if one.publishes):
            name = f"{topic.name}: {one.id}"
            due_ms = one.asked_ms + at_least_ms(int(one.publishes[0].values.get("delay_ms", 0)))
            for event in (delivery.event for delivery in one.deliveries):
                if event.completed_ms < due_ms and one.value("delay_ms"):
                    says = f"{name} came {due_ms - event.completed_ms:.2f} ms before its delay was over"
                    found.append(conflict("delivered early", says, one.publishes[0], event))
            for nack in (event for event in one.tried("nack") if event.outcome == "ok" and event.values["delay_ms"]):
                back_ms = nack.invoked_ms + at_least_ms(nack.values["delay_ms"])
                for again in one.deliveries:
                    comes_early = again.asked_ms > nack.completed_ms and again.received_ms < back_ms
                    if comes_early and not topic.may_have_lost_data(nack.invoked_ms, again.received_ms):
                        says = f"{name} came {back_ms - again.received_ms:.2f} ms before it was to come back"
                        found.append(conflict("delivered early", says, nack, again.event))
    return found
