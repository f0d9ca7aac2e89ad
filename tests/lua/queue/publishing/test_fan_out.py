"""Fan-out: every subscription of a topic gets each message once, and the payload is stored once for all."""

import msgspec
import pytest

from tests.lua.queue.publishing.fan_out import A, B, fan, payloads, subscribe
from tests.lua.runner import SESSION, Message, Runner, published_on


def test_a_duplicate_of_a_subscriptions_dead_letter_is_reported_as_dead(run: Runner) -> None:
    subscribe(run, "a", "b")
    fan(run, "m1", "m2")
    run.hand_back(run.consume(topic=B)[0].receipt, topic=B, reason="no such cat")
    assert fan(run, "m1", "m2", "m3").fields == [-1, 0, 1]


def test_ack_consume_releases_the_payload_and_a_retry_returns_the_next_payload_again(run: Runner) -> None:
    subscribe(run, "a", "b")
    fan(run, Message("m1", b"[1]"), Message("m2", b"[2]"))
    for topic in (A, B):
        (first,) = run.consume(topic=topic)
        once = run.ack_consume(first.receipt, topic=topic, request_id=f"r{topic}")
        assert once.fields[0] == [b"ok"]
        assert (once.fields[1], once.fields[4].partition(b" ")[2]) == (b"m2", b"[2]")
        assert run.ack_consume(first.receipt, topic=topic, request_id=f"r{topic}") == once
    assert payloads(run) == {b"m2": b"[2]", b"\1m2": b"2"}


def test_a_payload_is_stored_once_until_the_last_subscription_acknowledges(run: Runner) -> None:
    subscribe(run, "a", "b")
    fan(run, Message("m1", b"[1234]"))
    stored = b"".join(run.redis.dump(key) for key in run.redis.keys("*"))
    assert stored.count(b"[1234]") == 1
    run.ack(run.consume(topic=A)[0].receipt, topic=A)
    assert payloads(run) == {b"m1": b"[1234]", b"\1m1": b"1"}
    run.ack(run.consume(topic=B)[0].receipt, topic=B)
    assert payloads(run) == {}


@pytest.mark.parametrize("end", ["purge", "by name", "life", "dead"])
def test_every_way_to_end_a_message_deletes_its_payload(run: Runner, end: str) -> None:
    subscribe(run, "a")
    fan(run, Message("m1", b"[1]", ttl_ms=1_000 if end == "life" else 0), to=("a",))
    if end == "purge":
        run.purge("ready", topic=A)
    elif end == "by name":
        run.purge("", "m1", topic=A)
    elif end == "life":
        run.pass_time(2_000)
        run.process_due(A)
    else:
        run.hand_back(run.consume(topic=A)[0].receipt, topic=A, reason="bad")
        assert payloads(run) != {}
        run.purge("dead", topic=A)
    assert payloads(run) == {}


def test_nack_timeout_and_dead_lettering_in_one_subscription_do_not_affect_another(run: Runner) -> None:
    subscribe(run, "a", "b")
    fan(run, Message("m1", b"[1]"))
    run.hand_back(run.consume(topic=A)[0].receipt, topic=A)
    assert run.consume(1, 1_000, topic=A)[0].attempt == 2
    run.pass_time(2_000)
    run.process_due(A)
    (again,) = run.consume(topic=A)
    assert (again.attempt, again.data) == (3, b"[1]")
    run.hand_back(again.receipt, topic=A, reason="bad")
    assert run.peek("dead", topic=A)[0][3].endswith(b" [1]")
    assert run.consume(topic=B)[0].attempt == 1
    run.kick("dead", topic=A)
    assert [(delivery.attempt, delivery.data) for delivery in run.consume(topic=A)] == [(1, b"[1]")]


def test_all_subscriptions_get_a_message_or_none_does(run: Runner) -> None:
    subscribe(run, "a", "b")
    run.configure(topic=B, max_length=1)
    assert fan(run, "m1").code == "ok"
    before = run.snapshot()
    assert fan(run, "m2") == ("topic_full", [1])
    assert run.snapshot() == before
    run.configure(topic=B, paused_in=True, max_length=9)
    assert fan(run, "m2").code == "topic_paused"
    assert run.counts(A) == (1, 0, 0)


def test_the_largest_batch_reaches_the_most_subscriptions(run: Runner) -> None:
    names = tuple(f"s{number:02}" for number in range(16))
    subscribe(run, *names)
    messages = [f"m{number}" for number in range(1000)]
    assert fan(run, *messages, to=names) == ("ok", [1] * 1000)


def test_a_duplicate_of_one_subscriptions_message_needs_no_capacity_in_another(run: Runner) -> None:
    subscribe(run, "a", "b")
    run.configure(topic=B, max_length=1)
    fan(run, "m1")
    run.ack(run.consume(topic=B)[0].receipt, topic=B)
    run.configure(topic=B, max_length=2, overflow="drop_oldest")
    assert fan(run, "m2", "m3").fields == [1, 1]
    assert fan(run, "m1", "m2").fields == [0, 0]
    assert run.counted(B)["dropped"] == 0


def test_a_message_dropped_on_overflow_is_not_stored_again_by_the_same_publish(run: Runner) -> None:
    subscribe(run, "a", "b")
    run.configure(topic=A, max_length=1, overflow="drop_oldest")
    fan(run, "m1")
    run.ack(run.consume(topic=B)[0].receipt, topic=B)
    assert fan(run, Message("m2", b"[2]"), "m1").fields == [1, 0]
    assert payloads(run) == {b"m2": b"[2]", b"\1m2": b"2"}


def test_a_message_is_stored_once_by_request_and_by_id(run: Runner) -> None:
    subscribe(run, "a", "b")
    assert fan(run, "m1", request_id="r").fields == [1]
    run.ack(run.consume(topic=A)[0].receipt, topic=A)
    assert fan(run, "m1", request_id="r").fields == [1]
    assert fan(run, Message("m1", b"[other]")).fields == [0]
    assert run.counts(A) == (0, 0, 0)
    assert [delivery.data for delivery in run.consume(9, topic=B)] == [b"{}"]


def test_a_publish_with_an_outdated_subscription_list_gets_the_current_list(run: Runner) -> None:
    assert fan(run, "m1", to=("a",)) == ("topic_subscribed", [])
    subscribe(run, "a", "b")
    before = run.snapshot()
    assert run.publish("m1") == ("topic_subscribed", [b"a", b"b"])
    assert fan(run, "m1", to=("a",)) == ("topic_subscribed", [b"a", b"b"])
    assert fan(run, "m1", to=("b", "a")) == ("topic_subscribed", [b"a", b"b"])
    assert fan(run, "m1", to=("a", "b", "c")) == ("topic_subscribed", [b"a", b"b"])
    assert run.snapshot() == before


def test_a_consumer_that_waits_is_woken_in_each_subscription(run: Runner) -> None:
    subscribe(run, "a", "b")
    run.park(1, topic=A)
    run.park(2, topic=B)
    with published_on(run, f"simpul:test:wake:{SESSION}") as woken:
        fan(run, "m1")
    assert woken == [f"{SESSION}:1".encode(), f"{SESSION}:2".encode()]


def test_a_subscription_that_is_not_there_is_refused_by_every_script(run: Runner) -> None:
    before = run.snapshot()
    assert run.consume_raw(topic=A).code == "subscription_unknown"
    assert run.nack("m1", topic=A) == "subscription_unknown"
    assert run.extend("m1", 1_000, topic=A) == "subscription_unknown"
    assert run.purge("ready", topic=A).code == "subscription_unknown"
    assert run.kick("dead", topic=A).code == "subscription_unknown"
    assert run.configure(topic=A, max_deliveries=1).code == "subscription_unknown"
    assert run.snapshot() == before


def test_a_message_whose_payload_was_lost_is_skipped_and_removed(run: Runner) -> None:
    subscribe(run, "a")
    fan(run, "m1", "m2", to=("a",))
    run.redis.hdel(run.key("shared", "topic"), "m1")
    assert run.consume_ids(9, topic=A) == ["m2"]
    assert fan(run, "m1", to=("a",)).fields == [1]


def test_a_payload_without_its_message_is_neither_shown_nor_delivered(run: Runner) -> None:
    subscribe(run, "a")
    fan(run, "m1", "m2", to=("a",))
    run.redis.hdel(run.key("messages", A), "m1")
    assert run.peek_ids("ready", topic=A) == ["m2"]
    assert run.consume_ids(9, topic=A) == ["m2"]


def test_a_retried_consume_returns_the_payload_again(run: Runner) -> None:
    subscribe(run, "a")
    fan(run, Message("m1", b"[1]"), to=("a",))
    first = run.consume(topic=A, request_id="r")
    assert run.consume(topic=A, request_id="r") == first
    assert msgspec.json.decode(first[0].data) == [1]
