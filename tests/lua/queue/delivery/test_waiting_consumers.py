"""Waiting consumers: which one a message wakes, and that the message is reserved for it."""

from collections.abc import Callable
from typing import Any

import pytest

from tests.lua.queue.delivery.waiting_consumers import CHANNEL, park, woken
from tests.lua.runner import SESSION, SESSION_MS, Message, Runner, published_on


def test_one_consumer_is_woken_for_each_message_in_arrival_order(run: Runner) -> None:
    park(run, 1, 2, 3)
    with published_on(run, CHANNEL) as messages:
        run.publish("a")
    assert woken(messages) == [1]
    with published_on(run, CHANNEL) as messages:
        run.publish("b")
    assert woken(messages) == [2]
    with published_on(run, CHANNEL) as messages:
        run.publish("c", "d", "e")
    assert woken(messages) == [3]


def test_a_later_consumer_does_not_get_a_message_reserved_for_a_woken_one(run: Runner) -> None:
    park(run, 1)
    run.publish("a")
    assert run.consume_ids(9) == []
    run.publish("b")
    assert run.consume_ids(9) == ["a"], "one of the two is reserved"
    assert [delivery.id for delivery in run.park(1)] == ["b"]


def test_a_woken_consumer_that_finds_no_message_stays_first_in_the_queue(run: Runner) -> None:
    park(run, 1, 2)
    run.publish("a")
    run.purge("ready")
    park(run, 1)
    with published_on(run, CHANNEL) as messages:
        run.publish("b")
    assert woken(messages) == [1]


def test_a_consumer_that_polls_again_keeps_its_position(run: Runner) -> None:
    park(run, 1, 2)
    park(run, 1)
    with published_on(run, CHANNEL) as messages:
        run.publish("a")
    assert woken(messages) == [1]


def test_an_unclaimed_reservation_is_offered_to_the_next_consumer(run: Runner) -> None:
    park(run, 1, 2)
    run.publish("a")
    run.pass_time(1_001)
    with published_on(run, CHANNEL) as messages:
        run.process_due()
    assert woken(messages) == [2]
    assert [delivery.id for delivery in run.park(2)] == ["a"]
    assert [delivery.id for delivery in run.consume(1)] == []


def test_a_woken_consumer_that_does_not_poll_is_removed_from_the_queue(run: Runner) -> None:
    park(run, 1)
    run.publish("a")
    run.pass_time(1_001)
    assert run.process_due().fields[1] == -1
    assert run.counted()["waiting_consumers"] == 0
    assert run.consume_ids(1) == ["a"]


def test_a_consumer_of_a_dead_node_is_skipped(run: Runner) -> None:
    park(run, 1, session="dead")
    run.pass_time(SESSION_MS + 1)
    park(run, 2)
    with published_on(run, CHANNEL) as messages:
        run.publish("a")
    assert woken(messages) == [2]
    assert run.counted()["waiting_consumers"] == 1


def test_consumers_of_dead_nodes_are_skipped_a_thousand_at_a_time(run: Runner) -> None:
    park(run, 1)
    run.redis.zadd(
        run.key("waiting_consumers", "topic"), {f"dead:{number}": 1 + number / 10_000 for number in range(1_001)}
    )
    run.publish("a")
    assert run.counted()["waiting_consumers"] == 2


def test_a_consumer_that_waits_for_the_rate_is_woken_when_it_allows(run: Runner) -> None:
    run.configure(rate_per_s=1)
    run.publish("a")
    run.ack(run.receipt())
    run.process_due()
    park(run, 1)
    run.publish("b")
    left_ms, *_ = run.due_topics().fields
    assert 0 < left_ms <= 1_000
    run.pass_time(left_ms + 1)
    with published_on(run, CHANNEL) as messages:
        run.process_due()
    assert woken(messages) == [1]


EVENTS = ("delay", "lapse", "nack", "undeliver", "kick", "resume", "concurrency", "key", "withdraw")


@pytest.mark.parametrize("event", EVENTS)
def test_whatever_makes_a_message_available_wakes_a_consumer(run: Runner, event: str) -> None:
    receipt = ""
    if event == "delay":
        run.publish(Message("a", delay_ms=1_000))
    elif event == "kick":
        run.publish(Message("a", delay_ms=60_000))
    elif event == "resume":
        run.configure(paused_out=True)
        run.publish("a")
    elif event == "withdraw":
        park(run, 9)
        run.publish("a")
    else:
        run.configure(concurrency=1)
        run.publish(Message("a", key="k"), Message("b", key="k" if event == "key" else ""))
        receipt = run.receipt(1_000)
    park(run, 1)
    if event in ("delay", "lapse"):
        run.pass_time(1_001)
    acts: dict[str, Callable[[], object]] = {
        "delay": run.process_due,
        "lapse": run.process_due,
        "nack": lambda: run.nack(receipt),
        "undeliver": lambda: run.undeliver(receipt),
        "kick": lambda: run.kick("delayed"),
        "resume": lambda: run.configure(paused_out=""),
        "concurrency": lambda: run.ack(receipt),
        "key": lambda: run.ack(receipt),
        "withdraw": lambda: run.withdraw_taker(9),
    }
    with published_on(run, CHANNEL) as messages:
        acts[event]()
    assert woken(messages) == [1]
    assert len(run.park(1)) == 1


def test_no_consumer_is_woken_while_the_concurrency_limit_is_reached(run: Runner) -> None:
    run.configure(concurrency=1)
    run.publish("a")
    receipt = run.receipt()
    park(run, 1, 2)
    with published_on(run, CHANNEL) as messages:
        run.publish("b", "c")
    assert messages == []
    with published_on(run, CHANNEL) as messages:
        run.ack(receipt)
    assert woken(messages) == [1]


@pytest.mark.parametrize("limit", ["rate_per_s", "rate", "key_rate"])
def test_a_consumer_that_waits_for_the_rate_is_woken_at_its_time(run: Runner, limit: str) -> None:
    run.configure(key_concurrency=2, **{limit: 1})
    run.publish(Message("a", key="k"), Message("b", key="k"))
    run.consume(1)
    park(run, 1)
    left_ms = run.due_topics().fields[0]
    assert 0 <= left_ms <= 1_001
    run.pass_time(1_001)
    with published_on(run, CHANNEL) as messages:
        run.process_due()
    assert woken(messages) == [1]


def test_a_delivery_that_uses_up_the_rate_plans_the_wake_up_of_the_next_consumer(run: Runner) -> None:
    run.configure(rate=1, per_ms=100)
    park(run, 1, 2)
    run.process_due()
    run.publish("a", "b")
    assert [delivery.id for delivery in run.park(1)] == ["a"]
    assert run.due_topics().fields[0] <= 101


def test_a_delivery_does_not_postpone_a_message_held_back_by_its_key_rate(run: Runner) -> None:
    run.configure(key_rate=1, key_concurrency=2, per_ms=600_000)
    run.publish(Message("a", key="k"), Message("held", key="k"), "other")
    run.process_due()
    assert run.consume_ids(9, 3_600_000) == ["a", "other"]
    assert run.due_topics().fields[0] <= 60_000


@pytest.mark.parametrize("limit", [{"concurrency": 1}, {"paused_out": True}])
def test_the_rate_schedules_no_wake_up_while_another_limit_blocks_delivery(run: Runner, limit: dict[str, Any]) -> None:
    run.configure(rate_per_s=100)
    run.publish("a", "b")
    run.consume(1, 60_000)
    run.configure(**limit)
    park(run, 1)
    run.pass_time(1_000)
    run.process_due()
    assert run.due_topics().fields[0] > 50_000


def test_a_consumer_that_stops_waiting_is_removed_from_the_queue(run: Runner) -> None:
    park(run, 1, 2)
    assert run.consume(1, consumer_id=f"{SESSION}:1") == []
    with published_on(run, CHANNEL) as messages:
        run.publish("a")
    assert woken(messages) == [2]


def test_the_consumer_queue_leaves_no_keys_behind(run: Runner) -> None:
    park(run, 1)
    run.publish("a")
    run.ack(run.park(1, visibility_ms=1_000)[0].receipt)
    run.pass_time(SESSION_MS)
    run.process_due()
    assert run.kinds() == set()
