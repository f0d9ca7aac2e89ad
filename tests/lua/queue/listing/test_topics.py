"""queue.topics: a topic is listed from when it has anything until nothing of it is left."""

from collections.abc import Callable
from typing import Any

import pytest

from tests.lua import groups
from tests.lua.queue.publishing.fan_out import fan, subscribe, unsubscribe
from tests.lua.runner import SESSION, Message, Runner, published_on

BEGINNINGS: dict[str, Callable[[Runner], Any]] = {
    "a message": lambda run: run.publish("m"),
    "several messages": lambda run: run.publish("m", "n"),
    "a delayed message": lambda run: run.publish(Message("m", delay_ms=1_000)),
    "a message with a priority": lambda run: run.publish(Message("m", priority=1)),
    "a message of a group": lambda run: groups.apply(run, groups.publish("m")),
    "a message that moved here": lambda run: run.move_in(("m~1", Message("m"))),
    "a setting": lambda run: run.configure(max_deliveries=3),
    "a consumer that waits": lambda run: run.park(),
}


@pytest.mark.parametrize("beginning", BEGINNINGS)
def test_a_topic_is_listed_once_it_has_any_data_and_stays_listed_after_process_due(run: Runner, beginning: str) -> None:
    BEGINNINGS[beginning](run)
    assert run.topics() == {"topic"}
    run.pass_time(1_001)
    for _ in range(2):
        run.process_due()
        assert run.topics() == {"topic"}
    assert run.due_topics().fields[1:] == [], "only due topics are reported to the partition owner"


def test_a_topic_is_unlisted_when_empty_and_listed_again_when_reused(run: Runner) -> None:
    for _ in range(2):
        run.publish("m")
        run.ack(run.receipt(visibility_ms=100))
        run.pass_time(101)
        assert run.due_topics().fields[1:] == [run.key("ready", "topic")]
        run.process_due()
        assert run.topics() == set()
        assert run.kinds() == set()


def test_a_deleted_topic_is_not_listed_and_one_that_comes_after_it_is(run: Runner) -> None:
    run.publish("m")
    run.configure(max_deliveries=3)
    run.purge("topic")
    assert run.topics() == set()
    run.publish("m")
    assert run.topics() == {"topic"}


def publish_and_purge(run: Runner) -> None:
    run.publish("m")
    run.purge("ready")


def subscribe_and_unsubscribe(run: Runner) -> None:
    subscribe(run, "a")
    unsubscribe(run, "a")
    run.purge("topic", topic="topic\1a")


@pytest.mark.parametrize("end", [publish_and_purge, subscribe_and_unsubscribe])
def test_a_topic_that_is_emptied_without_a_delivery_is_forgotten(run: Runner, end: Callable[[Runner], None]) -> None:
    end(run)
    assert run.due_topics().fields[1:] == [run.key("ready", "topic")]
    run.process_due()
    assert (run.topics(), run.kinds()) == (set(), set())


@pytest.mark.parametrize("leaves", [True, False], ids=["who leaves", "whose node is gone"])
def test_a_topic_that_only_had_a_waiting_consumer_is_forgotten(run: Runner, leaves: bool) -> None:
    run.park()
    if leaves:
        assert run.consume(1, consumer_id=f"{SESSION}:1") == []
    left_ms = run.due_topics().fields[0]
    assert 60_000 < left_ms <= 120_000, "a consumer waits for a minute at most"
    run.pass_time(left_ms + 1)
    run.process_due()
    assert (run.topics(), run.kinds()) == (set(), set())


def test_a_topic_and_its_subscriptions_are_listed_before_anything_is_published(run: Runner) -> None:
    subscribe(run, "a", "b")
    assert run.topics() == {"topic", "topic\1a", "topic\1b"}
    fan(run, "m")
    unsubscribe(run, "b", "1")
    run.purge("topic", topic="topic\1b", is_forced="1")
    assert run.topics() == {"topic", "topic\1a"}


def test_a_consumer_waiting_on_a_deleted_topic_is_woken_by_the_next_message(run: Runner) -> None:
    run.park()
    assert run.purge("topic").code == "ok"
    with published_on(run, f"simpul:test:wake:{SESSION}") as messages:
        run.publish("n")
    assert len(messages) == 1
    assert [delivery.id for delivery in run.park()] == ["n"]


def test_a_consumer_waiting_on_a_just_forgotten_topic_is_woken(run: Runner) -> None:
    run.publish(Message("m", priority=1))
    run.ack(run.receipt(visibility_ms=100))
    run.pass_time(101)
    assert run.park() == []
    with published_on(run, f"simpul:test:wake:{SESSION}") as messages:
        run.publish("n")
    assert len(messages) == 1
