"""Checkers of results, progress, cancel and batches. The promises: docs/guarantees.md#jobs.

Beside the events of messages.py: `ack` has `result`, and `extend` has `progress` and `cancelling`. `find` and `cancel`
have `id` and `state`; `find` also has `result` and `progress`. `heartbeat` has `consumer` and the `ids` that it named.
The publish of a batch's last message has `members`, and its deliveries have `headers`.
"""

from collections.abc import Iterator
from itertools import combinations

from tests.chaos.checkers.messages import TASKS, Delivery, Message, Topic, at_least_ms, job_topics
from tests.chaos.history import Event, History, Violation, conflict

SOON_MS = 1_000.0
"""The time in which a waiting request is notified of an end or a cancel."""
RECOVERY_MS = 1_000.0
"""A fault may delay notices for this long after its end, because nodes connect again."""


def _jobs(history: History) -> Iterator[tuple[Topic, Message]]:
    return ((topic, one) for topic in job_topics(history) for one in topic.messages.values() if one.publishes)


def _about(topic: Topic, one: Message, operation: str) -> list[Event]:
    return [event for event in topic.of(operation) if event.values["id"] == one.id]


def _done(events: list[Event], *states: str) -> list[Event]:
    """Return the acknowledged events. With `states`, only those whose answer has one of them."""
    return [one for one in events if one.outcome == "ok" and (not states or one.values.get("state") in states)]


def _cancels_tried(topic: Topic, one: Message) -> list[Event]:
    return [event for event in _about(topic, one, "cancel") if event.outcome != "refused"]


def _final_ends(topic: Topic, one: Message) -> list[Event]:
    """Return the acknowledged requests that ended a message for good. A dead letter can be redriven."""
    return [*_done(one.tried("ack")), *_done([*_about(topic, one, "cancel"), *one.tried("nack")], "cancelled")]


def _runs_until_ms(delivery: Delivery, one: Message) -> float:
    """Return the earliest time at which a delivery can have ended."""
    acks = (ack for ack in one.tried("ack") if ack.values["receipt"] == delivery.event.values["receipt"])
    return min([delivery.ends_ms, *(ack.asked_ms for ack in acks)])


def _is_calm(topic: Topic, at_ms: float) -> bool:
    """Return whether no fault can delay a notice that was sent at this time."""
    return not any(
        fault.invoked_ms <= at_ms + SOON_MS and at_ms <= fault.completed_ms + RECOVERY_MS for fault in topic.faults
    )


def every_job_ends(history: History) -> list[Violation]:
    """Check that each message that was published after the last loss is acked, unless it was cancelled or expired."""
    return [
        conflict("job never ends", f"{topic.name}: {one.id} was published and never acked", *one.publishes)
        for topic, one in _jobs(history)
        if _done(one.publishes) and not topic.may_have_lost_data(_begun_ms(topic, one), float("inf"))
        if not (one.tried("ack") or _cancels_tried(topic, one) or one.value("ttl_ms"))
    ]


def an_end_is_found_while_it_is_kept(history: History) -> list[Violation]:
    """Check that after an acknowledged ack or cancel every find answers that end, with the result of the ack."""
    found = []
    for topic, one in _jobs(history):
        keep_ms = at_least_ms(one.publishes[0].values.get("keep_finished_ms", 0))
        for end in _final_ends(topic, one):
            wanted = "done" if end.operation == "ack" else "cancelled", end.values.get("result")
            for find in _answered_finds(topic, one, after=end):
                shown = find.values.get("state"), find.values.get("result")
                if shown != wanted and (find.outcome == "ok" or find.completed_ms < end.asked_ms + keep_ms):
                    says = f"{topic.name}: {one.id} ended as {wanted}, and was found as {shown}"
                    found.append(conflict("end not found", says, end, find))
    return found


def progress_does_not_go_back(history: History) -> list[Violation]:
    """Check that a find shows the progress of an acknowledged extension, or one that may be later."""
    found = []
    for topic, one in _jobs(history):
        reports = [event for event in one.tried("extend") if "progress" in event.values]
        for report in _done(reports):
            later = {e.values["progress"] for e in reports if e.outcome != "ok" or e.completed_ms > report.asked_ms}
            for find in _done(_answered_finds(topic, one, after=report)):
                if find.values.get("progress") not in later and not topic.redrive(report.asked_ms, find.completed_ms):
                    says = f"{topic.name}: {one.id} was found without its latest progress"
                    found.append(conflict("progress lost", says, report, find))
    return found


def _answered_finds(topic: Topic, one: Message, after: Event) -> list[Event]:
    """Return the finds that began after a request was answered, and that no loss of data separates from it."""
    return [
        find
        for find in _about(topic, one, "find")
        if (find.outcome == "ok" or find.code == "message_unknown") and find.invoked_ms > after.completed_ms
        if not topic.may_have_lost_data(after.asked_ms, find.completed_ms)
    ]


def a_waiting_find_returns_when_the_job_ends(history: History) -> list[Violation]:
    return [
        conflict("end reported late", f"{topic.name}: a find still waited for {one.id} after its end", end, find)
        for topic, one in _jobs(history)
        for end in _final_ends(topic, one)
        for find in _about(topic, one, "find")
        if find.invoked_ms < end.completed_ms < find.completed_ms - SOON_MS and _is_calm(topic, end.completed_ms)
    ]


def no_delivery_after_a_cancel(history: History) -> list[Violation]:
    """Check that no delivery begins after an acknowledged cancel. The repeat of a consume may still answer with one."""
    found = []
    for topic, one in _jobs(history):
        for cancel in _done(_about(topic, one, "cancel"), "cancelled", "cancelling"):
            for delivery in one.deliveries:
                # A consume that waits was sent long before its delivery, which also follows the end of the last one.
                ran = (other.ends_ms for other in one.deliveries if other.attempt < delivery.attempt)
                is_after = max([delivery.asked_ms, *ran]) > cancel.completed_ms
                if is_after and not topic.may_have_lost_data(one.asked_ms, delivery.received_ms):
                    says = f"{topic.name}: {one.id} was cancelled, and then delivered"
                    found.append(conflict("delivered after cancel", says, cancel, delivery.event))
    return found


def a_worker_is_notified_of_a_cancel(history: History) -> list[Violation]:
    """Check that every later extension reports a cancel, and that a heartbeat does so soon.

    Only the workers of TASKS send heartbeats.
    """
    found = []
    for topic, one in _jobs(history):
        for cancel in _done(_about(topic, one, "cancel"), "cancelling"):
            for extend in _done(one.tried("extend")):
                is_silent = extend.asked_ms > cancel.completed_ms and not extend.values.get("cancelling")
                if is_silent and not topic.may_have_lost_data(cancel.asked_ms, extend.completed_ms):
                    says = f"{topic.name}: an extension of {one.id} did not report its cancel"
                    found.append(conflict("cancel not reported", says, cancel, extend))
            due_ms = cancel.completed_ms + SOON_MS
            beats = [beat for beat in topic.of("heartbeat") if beat.completed_ms <= due_ms]
            notified = {beat.values["consumer"] for beat in beats if one.id in beat.values["ids"]}
            for delivery in one.deliveries if topic.name == TASKS and _is_calm(topic, cancel.completed_ms) else ():
                if (
                    delivery.received_ms < due_ms < _runs_until_ms(delivery, one)
                    and delivery.event.client not in notified
                ):
                    says = f"{topic.name}: the worker of {one.id} was not notified of its cancel in time"
                    found.append(conflict("cancel reported late", says, delivery.event, cancel))
    return found


def a_key_has_one_worker(history: History) -> list[Violation]:
    """Check that deliveries of one ordering key do not overlap, whatever was cancelled."""
    found = []
    for topic in job_topics(history):
        keyed = [
            (one, each) for one in topic.messages.values() for each in one.deliveries if "key" in each.event.values
        ]
        for (one, first), (other, second) in combinations(keyed, 2):
            if first.event.values["key"] == second.event.values["key"] and _overlap(topic, one, first, other, second):
                says = f"{topic.name}: {one.id} and {other.id} have one key, and ran at the same time"
                found.append(
                    conflict("key freed early", says, first.event, second.event, *_about(topic, one, "cancel"))
                )
    return found


def _overlap(topic: Topic, one: Message, first: Delivery, other: Message, second: Delivery) -> bool:
    both_ms = max(first.received_ms, second.received_ms)
    is_overlap = both_ms < min(_runs_until_ms(first, one), _runs_until_ms(second, other))
    return is_overlap and not topic.may_have_lost_data(min(first.asked_ms, second.asked_ms), both_ms)


def _members(topic: Topic, then: Message) -> list[Message]:
    return [topic.messages[name] for name in then.publishes[0].values.get("members", ())]


def _begun_ms(topic: Topic, one: Message) -> float:
    """Return when the first request for a message was sent. For the last one of a batch, that opened the batch."""
    return min(message.asked_ms for message in (one, *_members(topic, one)))


def a_batch_is_followed_once(history: History) -> list[Violation]:
    """Check when the last message of a batch comes, and with which counts. `every_job_ends` checks that it comes."""
    found = []
    for topic, then in _jobs(history):
        for delivery in then.deliveries if then.value("members") else ():
            if not topic.may_have_lost_data(_begun_ms(topic, then), delivery.received_ms):
                found += [*_too_early(topic, then, delivery), *_twice(topic, then, delivery)]
                found += _miscounted(topic, then, delivery)
    return found


def _too_early(topic: Topic, then: Message, delivery: Delivery) -> Iterator[Violation]:
    for one in _members(topic, then):
        ends = [event.asked_ms for event in (*one.tried("ack", "bury"), *_cancels_tried(topic, one))]
        ends.append(one.asked_ms + at_least_ms(one.publishes[0].values.get("ttl_ms", float("inf"))))
        if min(ends) > delivery.received_ms and not topic.may_have_died(one, delivery.received_ms):
            says = f"{topic.name}: {then.id} was delivered before its member {one.id} had ended"
            yield conflict("batch ends early", says, *one.publishes, delivery.event)


def _twice(topic: Topic, then: Message, delivery: Delivery) -> Iterator[Violation]:
    before = then.deliveries[: then.deliveries.index(delivery)]
    running = [other.event for other in before if _overlap(topic, then, other, then, delivery)]
    acks = [ack for ack in _done(then.tried("ack")) if ack.completed_ms < delivery.asked_ms]
    for event in (*running, *acks):
        yield conflict("batch ends twice", f"{topic.name}: {then.id} was made ready again", event, delivery.event)


def _miscounted(topic: Topic, then: Message, delivery: Delivery) -> Iterator[Violation]:
    """A member counts at its first end. So one that was buried has failed, even if it was redriven and acked."""
    members, headers, at_ms = _members(topic, then), delivery.event.values["headers"], delivery.received_ms
    least = sum(not one.tried("ack") or bool(_done(one.tried("bury"))) for one in members)
    most = sum(
        not _done(one.tried("ack")) or bool(one.tried("bury")) or topic.may_have_died(one, at_ms) for one in members
    )
    if int(headers["batch-total"]) != len(members) or not least <= int(headers["batch-failed"]) <= most:
        says = f"{topic.name}: of {len(members)} members, {least} to {most} failed"
        yield conflict("batch miscounted", says, *then.publishes, delivery.event)
