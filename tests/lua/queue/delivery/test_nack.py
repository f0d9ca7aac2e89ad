"""queue.nack: where a requeued message waits. Refusals: test_receipts.py."""

from simpul_server.queue.records import LastDelivery, last_delivery
from tests.lua.runner import GENERATION, Runner


def test_a_nacked_message_is_delivered_next_and_keeps_its_attempt_count(run: Runner) -> None:
    run.publish("a", "b")
    assert run.nack(run.receipt()) == "ok"
    again = run.consume(2)
    assert [(delivery.id, delivery.attempt) for delivery in again] == [("a", 2), ("b", 1)]


def test_a_nack_with_a_delay_postpones_redelivery(run: Runner) -> None:
    run.publish("a")
    assert run.nack(run.receipt(), 10_000) == "ok"
    assert run.counts() == (0, 1, 0)
    run.pass_time(9_000)
    assert run.consume() == []
    run.pass_time(1_001)
    assert run.consume()[0].attempt == 2


def test_an_uncounted_nack_uses_no_attempt_and_does_not_dead_letter(run: Runner) -> None:
    run.configure(max_deliveries=1)
    run.publish("a")
    for _ in range(3):
        (delivery,) = run.consume()
        assert delivery.attempt == 1
        assert run.hand_back(delivery.receipt, uncounted="1").fields == [b"ready", 0]
    assert run.ack(delivery.receipt) == ["receipt_expired"]
    assert run.hand_back(run.receipt()).fields == [b"dead", 0]


def test_an_uncounted_nack_expires_the_receipt_even_across_generations(run: Runner) -> None:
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


def test_a_retried_nack_does_not_requeue_the_next_delivery(run: Runner) -> None:
    run.publish("a")
    receipt = run.receipt()
    assert run.nack(receipt, request_id="r1") == "ok"
    run.receipt()
    assert run.nack(receipt, request_id="r1") == "ok"
    assert run.counts() == (0, 0, 1)
