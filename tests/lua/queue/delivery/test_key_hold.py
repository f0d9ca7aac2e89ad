"""key_hold = while_running for plain messages. Durable jobs: ../steps/ordering_keys/test_key_hold_in_jobs.py."""

import pytest

from tests.lua.runner import Message, Runner

MINUTE_MS, HOUR_MS = 60_000, 3_600_000


def publish(run: Runner, *ids: str, key: str = "k") -> None:
    assert run.publish(*(Message(name, key=key) for name in ids)).code == "ok"


def process_all_due(run: Runner) -> int:
    """Returns the number of calls."""
    return next(calls for calls in range(1, 100) if run.process_due().fields[1] != 0)


@pytest.mark.parametrize(("key_hold", "ready"), [("", []), ("until_end", []), ("while_running", ["b"])])
def test_delayed_nack_frees_the_slot_only_with_while_running(run: Runner, key_hold: str, ready: list[str]) -> None:
    run.configure(key_hold=key_hold)
    publish(run, "a", "b", "c")
    run.nack(run.receipt(), HOUR_MS)
    assert run.peek_ids("ready") == ready


def test_woken_messages_wait_in_the_order_of_waking_before_those_that_have_not_begun(run: Runner) -> None:
    run.configure(key_hold="while_running")
    publish(run, "a", "b", "c", "d")
    run.nack(run.receipt(), MINUTE_MS)
    run.nack(run.receipt(), HOUR_MS)
    run.kick("delayed", "b")
    run.pass_time(MINUTE_MS + 2)
    run.process_due()
    assert (run.peek_ids("ready"), run.peek_ids("waiting")) == (["c"], ["b", "a", "d"])


def test_woken_message_that_key_rate_holds_back_keeps_its_slot(run: Runner) -> None:
    run.configure(key_hold="while_running", key_rate=1, per_ms=HOUR_MS)
    publish(run, "a")
    run.nack(run.receipt(), HOUR_MS)
    run.kick("delayed")
    publish(run, "b", "c")
    assert run.consume() == []
    assert (run.peek_ids("delayed"), run.peek_ids("waiting")) == (["a"], ["b", "c"])
    run.purge("", "a")
    assert run.peek_ids("ready") == ["b"]


def test_setting_key_hold_leaves_the_slot_of_a_message_that_is_held_back(run: Runner) -> None:
    run.configure(key_rate=1, per_ms=HOUR_MS)
    publish(run, "a", "b")
    run.nack(run.receipt())
    assert run.consume() == []
    run.configure(key_hold="while_running")
    process_all_due(run)
    assert run.peek_ids("waiting") == ["b"]


def test_setting_key_hold_frees_the_slots_of_delayed_messages_in_bounded_steps(run: Runner) -> None:
    run.configure(key_concurrency=300)
    publish(run, *map(str, range(700)))
    for delivery in run.consume(300):
        run.nack(delivery.receipt, HOUR_MS)
    run.configure(key_hold="while_running")
    assert process_all_due(run) > 1
    counts = run.counted()
    assert (counts["delayed"], counts["ready"], counts["waiting"]) == (300, 300, 100)


def test_raised_key_concurrency_fills_slots_in_bounded_steps_and_in_order(run: Runner) -> None:
    publish(run, *map(str, range(300)))
    publish(run, "x", "y", key="later")
    assert run.configure(key_concurrency=250) == ("topic_in_use", [b"key_concurrency"])
    assert run.configure(key_concurrency=250, key_hold="while_running").code == "ok"
    publish(run, "new")
    assert process_all_due(run) == 3
    assert run.consume_ids(1_000) == ["0", "x", *map(str, range(1, 250)), "y"]


def test_surplus_slots_vanish_as_they_are_freed(run: Runner) -> None:
    run.configure(key_hold="while_running", key_concurrency=3)
    publish(run, "a", "b", "c", "d", "e")
    first, second, third = run.consume(3)
    assert run.configure(key_concurrency="").code == "ok"
    run.ack(first.receipt)
    run.nack(second.receipt, HOUR_MS)
    assert run.peek_ids("ready") == []
    run.ack(third.receipt)
    assert run.peek_ids("ready") == ["d"]


@pytest.mark.parametrize("off", ["", "until_end"])
def test_key_hold_cannot_be_turned_off_while_a_keyed_message_exists(run: Runner, off: str) -> None:
    run.configure(key_hold="while_running")
    run.publish(Message("no key", delay_ms=MINUTE_MS))
    publish(run, "a")
    assert run.configure(key_hold=off) == ("topic_in_use", [b"key_hold"])
    run.nack(run.receipt(), HOUR_MS)
    assert run.configure(max_deliveries=9).code == "ok"
    assert run.configure(key_hold=off) == ("topic_in_use", [b"key_hold"])
    run.purge("", "a")
    assert run.configure(key_hold=off).code == "ok"


def test_key_hold_cannot_be_turned_off_if_too_many_messages_are_delayed_to_check(run: Runner) -> None:
    run.configure(key_hold="while_running")
    run.publish(*(Message(str(number), delay_ms=MINUTE_MS) for number in range(1_000)))
    run.publish(Message("last", delay_ms=HOUR_MS, key="k"))
    assert run.configure(key_hold="") == ("topic_in_use", [b"key_hold_unchecked"])
    run.purge("", "last")
    assert run.configure(key_hold="").code == "ok"
