"""queue.inspect: the counts of a topic and the age of its next message."""

import pytest

from tests.lua.runner import Message, Runner, now_ms


def test_an_unknown_topic_is_empty_and_has_no_age(run: Runner) -> None:
    assert run.call("queue.inspect", "topic") == ("ok", [0, 0, 0, -1, 0, 0, 0, 0, 0, b"", b"", -1, 0, 0, 0, b"none"])


def test_the_age_is_that_of_the_next_ready_message(run: Runner) -> None:
    run.publish("a")
    record = run.redis.hget(run.key("messages", "topic"), "a") or b""
    aged = str(int(record.split(b" ")[0]) - 5_000).encode() + b" {}"
    run.redis.hset(run.key("messages", "topic"), "a", aged)
    run.publish("b")
    assert 5_000 <= run.call("queue.inspect", "topic").fields[3] < 15_000


def test_the_age_skips_removed_messages(run: Runner) -> None:
    def assert_age_is_that_of(message_id: str) -> None:
        published_ms = int((run.redis.hget(run.key("messages", "topic"), message_id) or b"").split()[0])
        assert now_ms(run) <= published_ms + run.counted()["age"] <= now_ms(run)

    for message_id in "abc":
        run.publish(message_id)
        run.advance_clock(100)
    run.purge("", "a", "b")
    assert_age_is_that_of("c")
    run.publish("a")
    run.advance_clock(100)
    assert_age_is_that_of("c")
    run.purge("", "c")
    assert_age_is_that_of("a")
    run.purge("", "a")
    assert run.counted()["age"] == -1


@pytest.mark.parametrize("reserves", ["", "1"])
def test_ready_time_is_stored_within_the_reserve_and_ends_with_the_message(run: Runner, reserves: str) -> None:
    messages = run.key("messages", "topic")
    run.publish("prompt", Message("late", delay_ms=60_000), reserves=reserves)
    reserved = run.redis.hstrlen(messages, "\tlate")
    assert bool(reserved) == bool(reserves)
    run.kick("delayed")
    assert [run.redis.hstrlen(messages, field) for field in ("\tprompt", "\tlate")] == [0, reserved or 13]
    run.ack(run.receipt(), run.receipt())
    assert not run.redis.exists(messages)


@pytest.mark.parametrize("priority", [0, 5])
@pytest.mark.parametrize("is_nacked", [True, False])
def test_returned_delivery_does_not_hide_the_ready_age_of_the_backlog(
    run: Runner, priority: int, is_nacked: bool
) -> None:
    run.publish(Message("failing", priority=priority))
    run.advance_clock(100_000)
    run.publish(Message("backlog", priority=priority))
    run.advance_clock(600_000)
    receipt = run.receipt()
    if is_nacked:
        run.nack(receipt)
    else:
        run.advance_clock(60_001)
        run.process_due()
    ready_after_ms = run.call("queue.inspect", "topic").fields[12]
    assert 100_000 <= ready_after_ms < 600_000


@pytest.mark.parametrize(("in_ms", "expected"), [(-1, b"due"), (9_000, b"soon"), (600_000, b"none")])
def test_child_check_shows_when_the_next_check_is(run: Runner, in_ms: int, expected: bytes) -> None:
    check_band = 3 * 2**48
    run.redis.zadd(run.key("expiring", "topic"), {"check": check_band + now_ms(run) + in_ms})
    assert run.call("queue.inspect", "topic").fields[15] == expected
