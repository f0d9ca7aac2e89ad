"""A message whose work has begun becomes a dead letter when the retention ends, in whatever state."""

from collections.abc import Callable

import pytest

from tests.lua.runner import Message, Runner

RETENTION_MS = 10_000


def ready_after_failure(run: Runner) -> None:
    run.nack(run.receipt(), error="boom")
    run.advance_clock(RETENTION_MS)


def ready_after_backoff(run: Runner) -> None:
    run.nack(run.receipt(), 1_000, error="boom")
    run.advance_clock(RETENTION_MS)


def timed_out(run: Runner) -> None:
    run.receipt(2 * RETENTION_MS)
    run.advance_clock(2 * RETENTION_MS + 1)


def nacked_late(run: Runner) -> None:
    receipt = run.receipt()
    run.advance_clock(RETENTION_MS)
    run.nack(receipt, error="boom")


def signalled(run: Runner) -> None:
    run.call("queue.signal", "topic", id="m", name="paid", data="1")
    run.advance_clock(RETENTION_MS)


def never_delivered(run: Runner) -> None:
    run.advance_clock(RETENTION_MS)


def only_prefetched(run: Runner) -> None:
    receipt = run.receipt()
    run.advance_clock(RETENTION_MS)
    run.undeliver(receipt)


def dead_reasons(run: Runner, history: Callable[[Runner], None], ttl_ms: int = 0) -> list[bytes]:
    run.configure(retention_ms=RETENTION_MS)
    run.publish(Message("m", key="k", ttl_ms=ttl_ms))
    history(run)
    run.publish(Message("next", key="k"))
    assert run.consume_ids(9) == ["next"]
    reasons = [row[4] for row in run.peek("dead")]
    assert run.counted()["expired"] == 1 - len(reasons)
    return reasons


@pytest.mark.parametrize("history", [ready_after_failure, ready_after_backoff, timed_out, nacked_late, signalled])
def test_begun_message_becomes_a_dead_letter(run: Runner, history: Callable[[Runner], None]) -> None:
    assert dead_reasons(run, history) == [b"retention"]


@pytest.mark.parametrize("history", [never_delivered, only_prefetched])
def test_message_that_has_not_begun_expires(run: Runner, history: Callable[[Runner], None]) -> None:
    assert dead_reasons(run, history) == []


@pytest.mark.parametrize("history", [ready_after_failure, timed_out])
def test_own_ttl_still_drops_a_begun_message(run: Runner, history: Callable[[Runner], None]) -> None:
    assert dead_reasons(run, history, ttl_ms=RETENTION_MS // 2) == []


def test_letter_in_a_dead_letter_topic_expires_although_it_has_a_journal(run: Runner) -> None:
    run.configure(retention_ms=RETENTION_MS)
    run.publish(Message("m", headers=b'{"dead-reason":"rejected"}'))
    signalled(run)
    assert (run.consume(), run.peek_ids("dead"), run.counted()["expired"]) == ([], [], 1)


def test_running_message_may_finish_after_the_retention(run: Runner) -> None:
    run.configure(retention_ms=RETENTION_MS)
    run.publish("m")
    receipt = run.receipt()
    run.advance_clock(RETENTION_MS)
    assert (run.consume(), run.ack(receipt), run.peek("dead")) == ([], ["ok"], [])


def test_waiting_message_with_a_signal_becomes_a_dead_letter_and_can_be_redriven(run: Runner) -> None:
    run.configure(retention_ms=RETENTION_MS)
    run.publish(Message("first", key="k"), Message("m", key="k"))
    receipt = run.receipt()
    signalled(run)
    run.advance_clock(1)
    assert (run.consume(), run.peek_ids("dead"), run.ack(receipt)) == ([], ["m"], ["ok"])
    assert run.call("queue.force_redrive", "topic", max=1, items=[]) == ("ok", [1, 0])
    assert run.peek_ids("ready") == ["m"]
