"""Optional attributes of a message: priority, TTL and headers."""

import pytest

from simpul_server.queue.records import message_of
from tests.lua.runner import Message, Runner


def test_a_delayed_message_keeps_its_priority(run: Runner) -> None:
    run.publish("low", Message("high", priority=7, delay_ms=1_000))
    run.pass_time(1_001)
    assert run.consume_ids(9) == ["high", "low"]


def test_expired_messages_are_not_delivered_even_before_they_are_cleaned_up(run: Runner) -> None:
    run.publish(*(Message(f"m{number}", ttl_ms=1_000) for number in range(250)), "for ever")
    run.pass_time(1_001)
    assert run.consume_ids(9) == ["for ever"]
    assert run.counted()["expired"] == 250


def test_a_message_that_expires_in_flight_can_still_be_acknowledged(run: Runner) -> None:
    run.publish(Message("a", ttl_ms=1_000), Message("b", ttl_ms=1_000))
    first, second = run.consume(2, visibility_ms=5_000)
    run.pass_time(2_000)
    run.process_due()
    assert run.ack(first.receipt) == ["ok"]
    assert run.hand_back(second.receipt).fields == [b"expired", 0]
    assert run.counts() == (0, 0, 0)
    run.process_due()
    assert run.kinds() == set()


def test_a_message_that_expired_in_flight_is_dropped_when_its_delivery_times_out(run: Runner) -> None:
    run.publish(Message("a", ttl_ms=1_000), "b")
    run.consume(1, visibility_ms=5_000)
    run.pass_time(2_000)
    run.process_due()
    run.pass_time(3_001)
    run.process_due()
    assert run.peek_ids("ready") == ["b"]
    assert run.counted()["expired"] == 1


def test_attributes_are_given_to_the_consumer_and_the_payload_is_untouched(run: Runner) -> None:
    payload = b"12 34\t5 0 0 0 \x00\xff"
    run.publish(Message("a", payload, priority=5, ttl_ms=60_000, key="k 1", headers=b'{"h":"v v"}'))
    message = message_of(run.consume_raw().fields[3])
    assert (bytes(message.data), message.priority, message.key) == (payload, 5, "k 1")
    assert message.headers is not None
    assert bytes(message.headers) == b'{"h":"v v"}'


@pytest.mark.parametrize("payload", [b"", b" ", b"\t", b"1\t2 3 4 5 6", bytes(range(256))], ids=repr)
def test_a_payload_beside_headers_is_kept_byte_for_byte(run: Runner, payload: bytes) -> None:
    run.publish(Message("a", payload, headers=b"{}"))
    assert run.consume()[0].data == payload
