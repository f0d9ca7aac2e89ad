"""queue.ack_consume: an ack and then a consume, in one step. Each on its own: test_ack.py and
test_consume.py."""

from typing import Any

import pytest

from tests.lua.queue.delivery.waiting_consumers import CHANNEL, park, woken
from tests.lua.runner import Message, Runner, deliveries_of, published_on

THROUGH = ("plain", "special")
each_way = pytest.mark.parametrize("way", THROUGH)
"""A topic without settings, and one with settings."""


def begin(run: Runner, way: str, *ids: str) -> list[str]:
    """The receipts of two messages in flight; the others are ready."""
    if way == "special":
        run.configure(max_deliveries=9)
    run.publish(*ids)
    return [delivery.receipt for delivery in run.consume(2)]


def ack_consume(
    run: Runner, *receipts: str, most: int = 10, if_acked: bool = False, **args: Any
) -> tuple[list[str], list[str]]:
    """The codes, and the ids that were delivered."""
    reply = run.ack_consume(*receipts, most=most, if_acked=if_acked, **args)
    assert reply.code == "ok", reply
    codes, *delivered = reply.fields
    return [code.decode() for code in codes], [delivery.id for delivery in deliveries_of(delivered)]


@each_way
def test_acknowledged_messages_are_removed_and_the_next_are_delivered(run: Runner, way: str) -> None:
    first, second = begin(run, way, "a", "b", "c", "d")
    assert ack_consume(run, first, second) == (["ok", "ok"], ["c", "d"])
    assert run.counts() == (0, 0, 2)
    assert ack_consume(run, "c", "d") == (["ok", "ok"], [])
    assert run.kinds() <= {"settings", "due"}


@each_way
def test_no_more_are_delivered_than_were_asked_for(run: Runner, way: str) -> None:
    first, _ = begin(run, way, "a", "b", "c", "d")
    assert ack_consume(run, first, most=1) == (["ok"], ["c"])
    assert run.counts() == (1, 0, 2)


@each_way
def test_the_new_deliveries_have_valid_receipts(run: Runner, way: str) -> None:
    first, _ = begin(run, way, "a", "b", "c")
    _, message_id, receipt, attempt, record = run.ack_consume(first).fields
    assert (message_id, attempt, record.partition(b" ")[2]) == (b"c", 1, b"{}")
    assert run.ack(receipt.decode()) == ["ok"]


@each_way
def test_if_acked_delivers_nothing_when_the_ack_is_refused(run: Runner, way: str) -> None:
    first, _ = begin(run, way, "a", "b", "c")
    run.ack(first)
    before = run.snapshot()
    assert ack_consume(run, first, if_acked=True, request_id="r1") == (["already_acked"], [])
    assert run.snapshot() == before
    assert ack_consume(run, first) == (["already_acked"], ["c"])


@each_way
def test_a_retry_returns_the_same_deliveries_and_no_others(run: Runner, way: str) -> None:
    first, second = begin(run, way, "a", "b", "c", "d", "e")
    once = run.ack_consume(first, second, most=2, request_id="r1")
    assert run.ack_consume(first, second, most=2, request_id="r1") == once
    assert run.counts() == (1, 0, 2)
    run.ack("c")
    assert ack_consume(run, first, second, most=2, request_id="r1") == (["ok", "ok"], ["d"])


@each_way
def test_a_retry_returns_both_the_refusals_and_the_deliveries(run: Runner, way: str) -> None:
    begin(run, way, "a", "b", "c")
    assert ack_consume(run, "none", "never", request_id="r1") == (["already_acked"] * 2, ["c"])
    assert ack_consume(run, "none", "never", request_id="r1") == (["already_acked"] * 2, ["c"])
    assert run.counts() == (0, 0, 3)


def test_a_retry_of_an_ack_that_delivered_nothing_delivers_nothing(run: Runner) -> None:
    first, _ = begin(run, "plain", "a", "b")
    assert ack_consume(run, first, request_id="r1") == (["ok"], [])
    run.publish("c")
    assert ack_consume(run, first, request_id="r1") == (["ok"], [])
    assert run.counts() == (1, 0, 1)


@each_way
def test_a_call_that_changed_nothing_is_evaluated_again_unless_its_caller_waits(run: Runner, way: str) -> None:
    begin(run, way, "a", "b")
    assert ack_consume(run, "none", request_id="waits") == (["already_acked"], [])
    assert ack_consume(run, "none", request_id="r1", keeps_only_changes=1) == (["already_acked"], [])
    run.publish("none")
    assert ack_consume(run, "none", request_id="waits") == (["already_acked"], [])
    assert ack_consume(run, "none", request_id="r1") == (["receipt_expired"], ["none"])


def test_timed_out_messages_are_delivered_before_newer_ones(run: Runner) -> None:
    run.publish("a", "b", "c")
    run.consume(1, 1_000)
    run.consume(1)
    run.pass_time(1_001)
    assert ack_consume(run, "b") == (["ok"], ["a", "c"])


def test_a_later_delivery_with_a_shorter_visibility_timeout_is_due_first(run: Runner) -> None:
    begin(run, "plain", "a", "b", "c")
    assert ack_consume(run, "a", visibility_ms=1_000) == (["ok"], ["c"])
    run.pass_time(1_001)
    assert run.consume_ids(10) == ["c"]


def test_the_next_of_an_ordering_key_is_delivered_at_once(run: Runner) -> None:
    run.publish(Message("a", key="k"), Message("b", key="k"))
    receipt = run.receipt()
    assert ack_consume(run, receipt) == (["ok"], ["b"])


def test_a_freed_concurrency_slot_goes_to_the_waiting_consumer_first(run: Runner) -> None:
    run.configure(concurrency=1)
    run.publish("a", "b", "c")
    receipt = run.receipt()
    park(run, 1)
    with published_on(run, CHANNEL) as messages:
        assert ack_consume(run, receipt) == (["ok"], [])
    assert woken(messages) == [1]
    assert [delivery.id for delivery in run.park(1)] == ["b"]


def test_the_deadline_of_a_woken_consumer_is_scheduled(run: Runner) -> None:
    """The new delivery's timeout does not hide the earlier deadline of the woken consumer."""
    run.configure(concurrency=2)
    run.publish("a", "b", "c", "d")
    receipts = [delivery.receipt for delivery in run.consume(2, 3_600_000)]
    park(run, 1)
    assert ack_consume(run, *receipts, visibility_ms=600_000) == (["ok", "ok"], ["c"])
    assert run.due_topics().fields[0] <= 1_000
