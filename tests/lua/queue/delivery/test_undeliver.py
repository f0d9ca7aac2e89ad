"""queue.undeliver: requeues messages whose response was lost, as if they had never been delivered."""

import pytest

from simpul_server.limits import JOBS_AT_ONCE_MAX
from tests.lua.runner import Message, Runner, deliveries_of
from tests.lua.runner.base import CALL_US

ONE_SECOND = 1_000


@pytest.mark.parametrize("priority", [0, 5])
@pytest.mark.parametrize("per_consume", [1, 6])
@pytest.mark.parametrize("requeues", [("def", "abc"), ("abc", "def"), ("be", "cf", "ad"), ("fedcba",)], ids="-".join)
def test_messages_return_to_their_old_positions_in_any_requeue_order(run, priority, per_consume, requeues):
    run.publish(*(Message(name, priority=priority) for name in "abcdefg"))
    receipts = {delivery.id: delivery.receipt for _ in range(6 // per_consume) for delivery in run.consume(per_consume)}
    for names in requeues:
        assert run.undeliver(*map(receipts.get, names)) == len(names)
    assert run.consume_ids(7) == list("abcdefg")


def test_a_message_keeps_its_position_however_often_it_is_undelivered(run):
    run.publish(*"abcdef")
    for first_request in (slice(0, 5), slice(0, 1), slice(3, 6), slice(2, 4)):
        receipts = [delivery.receipt for delivery in run.consume(6)]
        run.undeliver(*receipts[first_request])
        del receipts[first_request]
        run.undeliver(*receipts)
        assert run.peek_ids("ready") == list("abcdef")


def test_messages_of_an_ack_consume_return_in_order(run):
    run.publish(*"abcd")
    _codes, *fields = run.ack_consume(run.receipt(), most=3).fields
    for delivery in reversed(deliveries_of(fields)[:2]):
        run.undeliver(delivery.receipt)
    run.undeliver(deliveries_of(fields)[2].receipt)
    assert run.consume_ids(3) == list("bcd")


@pytest.mark.parametrize("us", [0, 7, 95, 999_995])
def test_sort_times_of_one_consume_are_consecutive_microseconds_also_at_the_end_of_a_second(run, any_server, us):
    run.publish(*(f"m{number}" for number in range(25)))
    any_server.advance_us((us - run.redis.time()[1] - CALL_US) % 1_000_000)
    deliveries = run.consume(25)
    records = run.redis.hmget(run.key("messages", "topic"), [f"\1{delivery.id}" for delivery in deliveries])
    sort_us = [int(record.split(b".")[-2]) for record in records]
    assert sort_us == list(range(sort_us[0], sort_us[0] + 25))


def consume_with_equal_sort_times(run, count):
    """As the scripts of 0.16.0 deliver. Returns the receipts."""
    deliveries = run.consume(count)
    messages = run.key("messages", "topic")
    first_record = run.redis.hget(messages, f"\1{deliveries[0].id}")
    run.redis.hset(messages, mapping={f"\1{delivery.id}": first_record for delivery in deliveries})
    return [delivery.receipt for delivery in deliveries]


def test_messages_with_equal_sort_times_return_in_the_order_of_the_arguments_and_calls(run):
    names = [f"m{number}" for number in range(40)]
    run.publish(*names, "never delivered")
    receipts = consume_with_equal_sort_times(run, 40)
    assert (run.undeliver(*receipts[:20]), run.undeliver(*receipts[20:])) == (20, 20)
    assert run.peek_ids("ready") == [*names, "never delivered"]


def test_undeliver_stops_at_a_later_message_that_a_nack_has_put_at_the_head(run):
    run.publish(*"abc")
    first, second, third = run.consume(3)
    run.undeliver(first.receipt)
    run.nack(third.receipt)
    run.undeliver(second.receipt)
    assert run.consume_ids(3) == list("bca")


def test_the_id_of_a_removed_message_does_not_change_the_places(run: Runner) -> None:
    run.publish(*"abcd")
    first, second = run.receipt(), run.receipt()
    run.purge("", "c")
    run.pass_time(1)
    run.publish("c")
    assert (run.undeliver(first), run.undeliver(second)) == (1, 1)
    assert run.consume_ids(5) == ["a", "b", "d", "c"]


def test_a_message_whose_ttl_passed_in_flight_expires(run: Runner) -> None:
    run.publish(Message("a", ttl_ms=ONE_SECOND))
    receipt = run.receipt()
    run.pass_time(ONE_SECOND + 1)
    assert run.undeliver(receipt) == 1
    assert (run.counts(), run.counted()["expired"]) == ((0, 0, 0), 1)


def test_undeliver_after_the_visibility_timeout_leaves_the_attempt_counted(run: Runner) -> None:
    run.publish("a")
    receipt = run.receipt(visibility_ms=ONE_SECOND)
    run.pass_time(ONE_SECOND + 1)
    assert run.undeliver(receipt) == 0
    assert [delivery.attempt for delivery in run.consume()] == [2]


def test_a_retry_after_undeliver_consumes_again(run: Runner) -> None:
    run.publish("a", "b")
    (lost,) = run.consume(request_id="r1")
    assert run.undeliver(lost.receipt, request_id="r1") == 1
    (again,) = run.consume(request_id="r1")
    assert (again.id, again.attempt) == ("a", 1)


def test_a_delivery_returned_to_a_retry_is_requeued_only_if_that_response_is_lost_too(run: Runner) -> None:
    run.publish("a")
    (first,) = run.consume(request_id="r1")
    assert run.consume(request_id="r1") == [first]
    for _ in range(2):  # the call is sent again if its reply is lost
        assert run.undeliver(first.receipt, request_id="r1", caller="aaaa") == 0
    assert run.extend(first.receipt, ONE_SECOND) == "ok"
    assert run.undeliver(first.receipt, request_id="r1", caller="bbbb") == 1


def test_the_ack_of_an_ack_consume_stays_when_its_response_is_lost(run: Runner) -> None:
    run.publish("a", "b")
    receipt = run.receipt()
    code, _, lost, *_ = run.ack_consume(receipt, request_id="r1").fields
    assert run.undeliver(lost.decode(), request_id="r1") == 1
    assert run.ack_consume(receipt, request_id="r1").fields == [code]
    assert run.consume_ids(2) == ["b"]


@pytest.mark.parametrize("priority", [0, 5])
def test_undeliver_passes_at_most_1000_ready_messages(run, priority):
    names = [f"m{number}" for number in range(1_002)]
    for part in names[:1_000], names[1_000:]:
        run.publish(*(Message(name, priority=priority) for name in part))
    receipts = [delivery.receipt for delivery in run.consume(1_000)]
    run.advance_clock(1)
    receipts += [delivery.receipt for delivery in run.consume(2)]
    for part in receipts[0:1_000:2], receipts[1:1_000:2], receipts[1_000:1_001], receipts[1_001:]:
        assert run.undeliver(*part) == len(part)
    assert run.consume_ids(1_000) + run.consume_ids(2) == [*names[:1_000], "m1001", "m1000"]


def test_one_call_expires_a_bounded_number_of_messages_and_defers_the_rest(run: Runner) -> None:
    count = JOBS_AT_ONCE_MAX + 2
    run.publish(*(Message(f"m{number}", ttl_ms=30_000) for number in range(count)), "stays")
    receipts = [delivery.receipt for delivery in run.consume(count + 1)]
    run.pass_time(30_001)
    assert (run.undeliver(*receipts), run.counted()["expired"]) == (count + 1, JOBS_AT_ONCE_MAX)
    assert (run.consume_ids(9), run.counted()["expired"]) == (["stays"], count)
