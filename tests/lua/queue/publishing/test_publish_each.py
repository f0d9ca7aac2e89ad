"""queue.publish_each: each request gets the reply of queue.publish, or is left to that script."""

import pytest

from tests.lua.queue.publishing.fan_out import subscribe
from tests.lua.runner import KEEP_MS, SESSION, Message, Runner, published_on


def test_messages_are_stored_in_order_each_with_its_own_attributes(run: Runner) -> None:
    messages = "m1", Message("late", delay_ms=5_000), "m2", Message("urgent", priority=5), "m1"
    assert run.publish_each(*messages) == ("ok", [1, 1, 1, 1, 0])
    assert run.topics() == {"topic"}
    assert run.consume_ids(9) == ["urgent", "m1", "m2"]
    run.pass_time(5_001)
    assert run.consume_ids(9) == ["late"]


def test_a_duplicate_of_a_dead_letter_is_reported_as_dead(run: Runner) -> None:
    run.publish("dead")
    run.hand_back(run.receipt(), reason="buried")
    assert run.publish_each("new", "dead") == ("ok", [1, -1])


def test_a_retry_through_queue_publish_returns_its_own_outcome(run: Runner) -> None:
    run.publish("there")
    assert run.publish_each("m1", "m2", "there", ids="a b") == ("ok", [1, 1, 0])
    assert KEEP_MS - 10_000 < run.redis.pttl(run.key("outcome", "a")) <= KEEP_MS
    run.ack(*(delivery.receipt for delivery in run.consume(9)))
    assert (run.publish("m1", request_id="a"), run.publish("there", request_id="b")) == (("ok", [1]), ("ok", [0]))
    assert run.counts() == (0, 0, 0)


@pytest.mark.parametrize("ids", ["ak", "aa"], ids=["of an earlier request", "of each other"])
def test_nothing_is_done_if_one_request_is_a_retry(run: Runner, ids: str) -> None:
    run.publish("first", request_id="k")
    before = run.snapshot()
    assert run.publish_each("m1", "m2", ids=ids) == ("ok", [])
    assert run.snapshot() == before


@pytest.mark.parametrize(
    "settings", [{"paused_in": True}, {"max_length": 2}, {"max_length": 2, "overflow": "drop_oldest"}, {}], ids=str
)
def test_nothing_is_done_if_one_would_be_refused_or_drop_a_message(run: Runner, settings: dict[str, object]) -> None:
    if settings:
        run.publish("first")
        run.configure(**settings)
    else:
        subscribe(run, "s")
    before = run.snapshot()
    assert run.publish_each("m1", "m2", ids="ab") == ("ok", [])
    assert run.snapshot() == before


def test_one_consumer_is_woken_for_each_message(run: Runner) -> None:
    for number in (1, 2, 3):
        run.park(number)
    with published_on(run, f"simpul:test:wake:{SESSION}") as woken:
        run.publish_each("m1", "m2")
    assert woken == [f"{SESSION}:{number}".encode() for number in (1, 2)]
