"""A topic without settings keeps all its rules when consumers have waited, although it takes the fast paths."""

import pytest

from simpul_server.limits import MAX_DELIVERIES_DEFAULT
from tests.lua.runner import Delivered, Message, Runner

each_consumer = pytest.mark.parametrize("is_woken", [False, True])


def prepare(run: Runner, is_woken: bool) -> None:
    """With a delivery in flight, the topic's next due time is known."""
    run.park()
    run.publish("in flight")
    assert run.park(visibility_ms=50_000)
    if is_woken:
        run.park()


def take(run: Runner, is_woken: bool) -> Delivered:
    (delivered,) = run.park() if is_woken else run.consume()
    return delivered


@each_consumer
def test_a_higher_priority_comes_first(run: Runner, is_woken: bool) -> None:
    prepare(run, is_woken)
    run.publish("plain", Message("urgent", priority=1))
    assert take(run, is_woken).id == "urgent"


@each_consumer
def test_a_removed_message_is_passed_over(run: Runner, is_woken: bool) -> None:
    prepare(run, is_woken)
    run.publish("removed", "next", "last")
    assert run.call("queue.cancel", "topic", id="removed").code == "ok"
    assert run.publish("removed") == ("ok", [1])
    assert take(run, is_woken).id == "next"
    assert run.consume_ids(9) == ["last", "removed"]


@each_consumer
def test_an_ack_passes_the_ordering_key_on(run: Runner, is_woken: bool) -> None:
    prepare(run, is_woken)
    run.publish(Message("first", key="k"), Message("second", key="k"))
    run.ack(take(run, is_woken).receipt)
    assert run.consume_ids() == ["second"]


def test_a_message_past_its_ttl_expires_when_it_is_requeued(run: Runner) -> None:
    prepare(run, False)
    run.publish(Message("brief", ttl_ms=1_000))
    receipt = take(run, False).receipt
    run.pass_time(1_002)
    run.undeliver(receipt)
    assert (run.counts(), run.counted()["expired"]) == ((0, 0, 1), 1)


def test_a_message_whose_workers_vanished_is_delivered_alone_on_its_last_attempt(run: Runner) -> None:
    prepare(run, False)
    run.publish("poison")
    for _ in range(MAX_DELIVERIES_DEFAULT - 1):
        run.consume(visibility_ms=1_000)
        run.pass_time(1_002)
        run.process_due()
    assert take(run, False).attempt == -MAX_DELIVERIES_DEFAULT


def test_a_message_reserved_for_a_woken_consumer_is_not_delivered_to_others(run: Runner) -> None:
    prepare(run, True)
    run.publish("kept")
    assert (run.consume(), run.park(2)) == ([], [])
