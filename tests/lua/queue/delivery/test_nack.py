"""queue.nack: where a message that is given back waits. Refusals: test_queue_receipts.py."""

from simpul_server.queue.records import LastDelivery, last_delivery
from tests.lua.runner import GENERATION, Runner


def test_a_message_given_back_comes_next_and_keeps_its_count(run: Runner) -> None:
    run.publish("a", "b")
    assert run.nack(run.receipt()) == "ok"
    again = run.consume(2)
    assert [(one.id, one.attempt) for one in again] == [("a", 2), ("b", 1)]


def test_a_message_given_back_with_a_delay_waits_for_it(run: Runner) -> None:
    run.publish("a")
    assert run.nack(run.receipt(), 10_000) == "ok"
    assert run.counts() == (0, 1, 0)
    run.pass_time(9_000)
    assert run.consume() == []
    run.pass_time(1_001)
    assert run.consume()[0].attempt == 2


def test_a_delivery_given_back_uncounted_leaves_the_count_and_does_not_kill(run: Runner) -> None:
    run.configure(max_deliveries=1)
    run.publish("a")
    for _ in range(3):
        (one,) = run.consume()
        assert one.attempt == 1
        assert run.hand_back(one.receipt, uncounted="1").fields == [b"ready", 0]
    assert run.ack(one.receipt) == ["receipt_expired"]
    assert run.hand_back(run.receipt()).fields == [b"dead", 0]


def test_a_receipt_that_was_given_back_uncounted_has_expired_also_across_generations(run: Runner) -> None:
    run.publish("a")
    receipt = run.receipt()
    run.install(GENERATION + 1)
    assert run.nack(receipt, uncounted="1") == "ok"
    assert run.ack(receipt) == ["receipt_expired"]


def test_the_last_error_stays_with_a_message_through_later_deliveries(run: Runner) -> None:
    run.publish("a", "b")
    first = run.receipt()
    run.nack(run.receipt(), error="first")
    run.nack(run.receipt(), error="404 \n")
    run.undeliver(run.receipt())
    second = run.receipt()
    delivered = {message_id: delivered for message_id, _, delivered, *_ in run.peek("inflight")}
    assert last_delivery(delivered[b"b"]) == LastDelivery(3, "c1", "404 \n", second.split(".")[2])
    # It does not change the place to which the message comes back.
    run.undeliver(second, first)
    assert run.consume_ids(2) == ["a", "b"]


def test_a_repeated_nack_does_not_hand_back_the_next_delivery(run: Runner) -> None:
    run.publish("a")
    receipt = run.receipt()
    assert run.nack(receipt, request_id="r1") == "ok"
    run.receipt()
    assert run.nack(receipt, request_id="r1") == "ok"
    assert run.counts() == (0, 0, 1)
