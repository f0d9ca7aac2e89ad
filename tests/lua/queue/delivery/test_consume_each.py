"""queue.consume_each: each request gets the reply of queue.consume, or is left to that script."""

from itertools import permutations

import pytest

from simpul_server.queue.records import last_delivery
from tests.lua.queue.publishing.fan_out import A, fan, subscribe
from tests.lua.runner import Delivered, Message, Reply, Runner, deliveries_of


def served(reply: Reply) -> list[Delivered]:
    assert reply.code == "ok", reply
    return deliveries_of(reply.fields)


def test_the_first_requests_get_the_messages_each_as_its_own_consumer(run: Runner) -> None:
    run.publish("m1", Message("m2", priority=5))
    assert [delivery.id for delivery in served(run.consume_each("ann", "bob", "cat", ids="abc"))] == ["m2", "m1"]
    consumers = {row[0]: last_delivery(row[2]).consumer for row in run.peek("inflight")}
    assert consumers == {b"m2": "ann", b"m1": "bob"}
    assert not run.redis.exists(run.key("outcome", "c")), "nothing was done for it"


def test_a_retry_through_queue_consume_returns_its_own_message(run: Runner) -> None:
    run.publish("m1", "m2", "m3", "m4")
    first, _, third = served(run.consume_each("c1", "c1", "c1", ids="a c"))
    assert (run.consume(request_id="a"), run.consume(request_id="c")) == ([first], [third])
    assert run.counts() == (1, 0, 3)


def test_nothing_is_done_if_one_request_is_a_retry(run: Runner) -> None:
    run.publish("m1", "m2", "m3")
    run.consume(request_id="b")
    before = run.snapshot()
    assert run.consume_each("c1", "c1", ids="ab") == ("ok", [])
    assert run.snapshot() == before


@pytest.mark.parametrize("order", list(permutations(range(3))), ids=str)
def test_messages_requeued_one_by_one_keep_their_order(run: Runner, order: tuple[int, ...]) -> None:
    run.publish("m1", "m2", "m3", "m4")
    taken = served(run.consume_each("c1", "c2", "c3", ids="abc"))
    assert [run.undeliver(taken[at].receipt, request_id="abc"[at]) for at in order] == [1, 1, 1]
    assert [(delivery.id, delivery.attempt) for delivery in run.consume(9)] == [
        (f"m{number}", 1) for number in (1, 2, 3, 4)
    ]


def test_topic_limits_and_messages_reserved_for_woken_consumers_are_respected(run: Runner) -> None:
    run.park()
    run.publish("m1", "m2", "m3")
    assert len(served(run.consume_each("c1", "c2", "c3"))) == 2
    run.configure(concurrency=4)
    run.publish("m4", "m5", "m6")
    assert len(served(run.consume_each("c1", "c2", "c3"))) == 1


def test_timed_out_deliveries_are_redelivered(run: Runner) -> None:
    run.publish("m1", "m2")
    run.consume_each("c1", "c2", visibility_ms=1_000)
    run.pass_time(1_002)
    assert [(delivery.id, delivery.attempt) for delivery in served(run.consume_each("c1", "c2"))] == [
        ("m1", 2),
        ("m2", 2),
    ]


@pytest.mark.parametrize("ids", ["", "ab"])
def test_a_subscription_is_served_with_its_shared_payloads(run: Runner, ids: str) -> None:
    assert run.consume_each("c1", "c2", topic=A, ids=ids) == ("subscription_unknown", [])
    subscribe(run, "a")
    fan(run, Message("m1", b"1"), Message("m2", b"2"), to=("a",))
    assert [delivery.data for delivery in served(run.consume_each("c1", "c2", topic=A, ids=ids))] == [b"1", b"2"]
