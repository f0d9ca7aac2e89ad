"""queue.count reports how long a message that keeps failing has blocked its ordering key."""

from typing import Any

import pytest

from tests.lua.runner import Message, Runner

DELAY_MS = 10_000


def blocked_s(run: Runner) -> int:
    return int(run.count("topic").fields[-1]) // 1000


def fail(run: Runner, times: int, **how: Any) -> None:
    """Fail the next message, each time after the delay of the attempt before."""
    for _ in range(times):
        run.advance_clock(DELAY_MS)
        assert run.hand_back(run.receipt(), DELAY_MS, **(how or {"error": "boom"})).fields[0] == b"delayed"


def publish_holder_and_waiter(run: Runner, key: str = "k", **settings: Any) -> None:
    run.configure(max_deliveries=35, **settings)
    run.publish(Message(f"holder of {key}", key=key), Message(f"waiter for {key}", key=key))


@pytest.mark.parametrize("how", [{"error": "boom"}, {"backs_off": 1}], ids=["with an error", "plain nack"])
def test_key_counts_as_blocked_from_the_third_failure_and_since_the_first_delivery(
    run: Runner, how: dict[str, Any]
) -> None:
    publish_holder_and_waiter(run)
    fail(run, 2, **how)
    assert blocked_s(run) == 0
    fail(run, 1, **how)
    assert blocked_s(run) == 20
    run.advance_clock(5_000)
    assert blocked_s(run) == 25


@pytest.mark.parametrize("how", [{"error": ""}, {"error": "busy", "uncounted": 1}], ids=["own delay", "uncounted"])
def test_postponed_message_does_not_block_its_key(run: Runner, how: dict[str, Any]) -> None:
    publish_holder_and_waiter(run)
    fail(run, 3)
    fail(run, 1, **how)
    assert blocked_s(run) == 0


def test_key_is_blocked_only_once_a_message_waits_for_that_key(run: Runner) -> None:
    run.configure(max_deliveries=35)
    run.publish(Message("other", key="kk"), Message("behind other", key="kk"), Message("holder", key="k"))
    run.consume(1, visibility_ms=600_000)
    fail(run, 3)
    assert blocked_s(run) == 0
    run.publish(Message("waiter", key="k"))
    assert blocked_s(run) == 20


def test_key_is_not_blocked_during_the_next_attempt_or_after_its_success(run: Runner) -> None:
    publish_holder_and_waiter(run)
    run.publish(Message("second waiter", key="k"))
    fail(run, 3)
    run.advance_clock(DELAY_MS)
    receipt = run.receipt()
    assert blocked_s(run) == 0
    run.ack(receipt)
    assert blocked_s(run) == 0


def test_newer_failing_message_does_not_hide_an_older_one(run: Runner) -> None:
    publish_holder_and_waiter(run, "old")
    fail(run, 3)
    run.advance_clock(DELAY_MS)
    run.hand_back(run.receipt(), 600_000, error="boom")
    publish_holder_and_waiter(run, "new")
    fail(run, 3)
    assert blocked_s(run) == 60
