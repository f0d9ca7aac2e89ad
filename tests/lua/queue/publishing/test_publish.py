"""queue.publish: what is stored, in which order, and what is not stored twice."""

import pytest

from tests.lua.payloads import PAYLOADS
from tests.lua.runner import Message, Runner


@pytest.mark.parametrize("data", PAYLOADS.values(), ids=PAYLOADS.keys())
def test_a_payload_is_kept_byte_for_byte(run: Runner, data: bytes) -> None:
    run.publish(Message("a", data))
    (delivered,) = run.consume()
    assert delivered.data == data


def test_the_record_begins_with_the_publish_time_of_redis(run: Runner) -> None:
    before = run.redis.time()[0]
    run.publish("a")
    published_ms = int(run.consume_raw().fields[3].partition(b" ")[0])
    assert before * 1000 <= published_ms < (run.redis.time()[0] + 1) * 1000


def test_an_id_that_is_in_the_topic_is_not_stored_twice(run: Runner) -> None:
    assert run.publish(Message("a", b"1"), Message("b", b"2"), Message("a", b"3")) == ("ok", [1, 1, 0])
    assert run.publish(Message("a", b"4")).fields == [0]
    assert [(delivery.id, delivery.data) for delivery in run.consume(10)] == [("a", b"1"), ("b", b"2")]


def test_an_id_that_is_in_the_topic_is_not_stored_twice_by_a_batch(run: Runner) -> None:
    run.publish(Message("a", b"1"))
    batch = [Message(f"m{number}", b"%d" % number) for number in range(120)]
    again = Message("m0", b"first chunk"), Message("m119", b"last chunk"), Message("a", b"before")
    assert run.publish(*batch, *again).fields == [1] * 120 + [0, 0, 0]
    found = {delivery.id: delivery.data for delivery in run.consume(200)}
    assert len(found) == 121
    assert [found[name] for name in ("a", "m0", "m119")] == [b"1", b"0", b"119"]
    assert run.counts() == (0, 0, 121), "an id that is queued twice is delivered twice"


def test_a_duplicate_of_a_dead_letter_is_reported_as_dead(run: Runner) -> None:
    run.publish("dead", "alive")
    run.hand_back(run.receipt(), reason="no such cat")
    assert run.publish("dead").fields == [-1]
    assert run.publish("dead", "alive", "new").fields == [-1, 0, 1]
    assert run.publish("dead", Message("alive", priority=3), "newer").fields == [-1, 0, 1]
    run.kick("dead")
    assert run.publish("dead").fields == [0]


def test_a_delayed_batch_keeps_its_order(run: Runner) -> None:
    ids = [f"m-{number}" for number in range(1, 101)]
    run.publish(*(Message(name, delay_ms=1_000) for name in ids))
    run.pass_time(1_002)
    assert run.consume_ids(100) == ids


def test_a_thousand_messages_are_stored_together(run: Runner) -> None:
    assert run.publish(*(f"m{number}" for number in range(1_000))) == ("ok", [1] * 1_000)
    assert run.counts() == (1_000, 0, 0)


def test_a_retry_stores_nothing_even_after_the_message_is_gone(run: Runner) -> None:
    first = run.publish("a", "b", request_id="r1")
    run.ack(*(delivery.receipt for delivery in run.consume(2)))
    assert run.publish("a", "b", request_id="r1") == first
    assert run.counts() == (0, 0, 0)


def test_a_retry_reports_the_duplicates_of_the_first_attempt(run: Runner) -> None:
    run.publish("a")
    assert run.publish("a", "b", request_id="r1").fields == [0, 1]
    assert run.publish("a", "b", request_id="r1").fields == [0, 1]


def test_a_retry_of_a_duplicate_stores_nothing_after_the_message_is_gone(run: Runner) -> None:
    run.publish("a")
    assert run.publish("a", request_id="r1").fields == [0]
    run.ack(run.receipt())
    assert run.publish("a", request_id="r1").fields == [0]
    assert run.counts() == (0, 0, 0)
