"""queue.undeliver: requeues messages whose response was lost, as if they had never been delivered."""

import pytest

from simpul_server.limits import JOBS_AT_ONCE_MAX
from tests.lua.runner import Message, Runner

ONE_SECOND = 1_000


@pytest.mark.parametrize("priority", [0, 5])
def test_messages_return_to_their_old_positions_in_any_requeue_order(run: Runner, priority: int) -> None:
    run.publish(*(Message(name, priority=priority) for name in "abcdef"))
    receipts = []
    for _ in range(6):
        receipts.append(run.receipt())
        run.pass_time(1)
    for first, second in ((1, 4), (2, 5), (0, 3)):
        assert run.undeliver(receipts[first], receipts[second]) == 2
    assert run.consume_ids(6) == list("abcdef")


def test_a_message_keeps_its_position_however_often_it_is_undelivered(run: Runner) -> None:
    run.publish("a", "b")
    first, second = run.receipt(), run.receipt()
    run.undeliver(first)
    first = run.receipt()
    run.undeliver(second)
    run.undeliver(first)
    assert run.consume_ids(2) == ["a", "b"]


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
def test_two_large_batches_come_back_in_order(run: Runner, priority: int) -> None:
    names = [f"m{number:03d}" for number in range(180)]
    run.publish(*(Message(name, priority=priority) for name in names))
    first = [delivery.receipt for delivery in run.consume(90)]
    run.advance_clock(1)
    second = [delivery.receipt for delivery in run.consume(90)]
    assert (run.undeliver(*second), run.undeliver(*first)) == (90, 90)
    assert run.consume_ids(180) == names


def test_one_call_expires_a_bounded_number_of_messages_and_defers_the_rest(run: Runner) -> None:
    count = JOBS_AT_ONCE_MAX + 2
    run.publish(*(Message(f"m{number}", ttl_ms=30_000) for number in range(count)), "stays")
    receipts = [delivery.receipt for delivery in run.consume(count + 1)]
    run.pass_time(30_001)
    assert (run.undeliver(*receipts), run.counted()["expired"]) == (count + 1, JOBS_AT_ONCE_MAX)
    assert (run.consume_ids(9), run.counted()["expired"]) == (["stays"], count)
