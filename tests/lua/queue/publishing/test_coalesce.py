"""queue.coalesce: which message is replaced, what it keeps, and that nothing is left behind."""

from collections.abc import Callable
from typing import Any

import msgspec
import pytest

from tests.lua.queue.publishing.coalesce_calls import coalesce
from tests.lua.runner import Message, Runner, out_of_memory

DAY_MS = 86_400_000


def stored_as(run: Runner, name: str, **given: Any) -> str:
    reply = coalesce(run, name, **given)
    assert reply.code == "ok"
    return str(reply.fields[0].decode())


def record(run: Runner, name: str) -> bytes:
    return bytes(run.redis.hget(run.key("messages", "topic"), name))


def test_replaced_message_keeps_id_position_and_priority(run: Runner) -> None:
    assert coalesce(run, "a", priority=3) == ("ok", [b"a", 1])
    run.publish(Message("plain", key="k"))
    assert stored_as(run, "other", group="h") == "other"
    assert coalesce(run, "b", headers=b'{"x":"y"}') == ("ok", [b"a", 2])
    assert record(run, "a").endswith(b'\t3 0 1 9 k{"x":"y"}b')
    for name in ("a", "plain", "other"):
        (delivered,) = run.consume(3)
        assert delivered.id == name
        run.ack(delivered.receipt)
    assert "messages" not in run.kinds()


def test_delivered_message_is_not_replaced_and_its_end_spares_its_successor(run: Runner) -> None:
    coalesce(run, "a")
    receipt = run.receipt()
    assert [stored_as(run, name) for name in "bc"] == ["b", "b"]
    assert run.consume() == []
    run.ack(receipt)
    assert stored_as(run, "d") == "b"


def test_message_that_waits_for_a_retry_is_not_replaced(run: Runner) -> None:
    coalesce(run, "a")
    run.nack(run.receipt(), 60_000)
    assert stored_as(run, "b") == "b"


def test_dead_letter_blocks_nothing_and_is_not_replaced_after_a_redrive(run: Runner) -> None:
    run.configure(max_deliveries=1)
    coalesce(run, "a")
    run.nack(run.receipt())
    assert run.peek_ids("dead") == ["a"]
    run.kick("dead")
    assert stored_as(run, "b") == "b"


def _expire(run: Runner) -> None:
    run.pass_time(2_000)
    run.process_due()


ENDS: dict[str, Callable[[Runner], object]] = {
    "cancel": lambda run: run.call("queue.cancel", "topic", id="a"),
    "purge by id": lambda run: run.purge("", "a"),
    "purge by state": lambda run: run.purge("ready"),
    "expiry": _expire,
}


@pytest.mark.parametrize("end", ENDS)
@pytest.mark.parametrize("keep_ms", [0, 600_000])
def test_ended_message_is_not_replaced(run: Runner, end: str, keep_ms: int) -> None:
    run.configure(keep_finished_ms=keep_ms)
    coalesce(run, "a", ttl_ms=1_000)
    ENDS[end](run)
    assert not run.redis.hexists(run.key("messages", "topic"), "\x0eg")
    assert stored_as(run, "b") == "b"
    assert run.consume_ids(2) == ["b"]


def test_replaced_message_gets_the_later_expiry(run: Runner) -> None:
    def expiry() -> float | None:
        return run.redis.zscore(run.key("expiring", "topic"), "a")

    coalesce(run, "a", ttl_ms=100_000)
    first = int(expiry() or 0)
    coalesce(run, "b", ttl_ms=1_000)
    assert expiry() == first
    coalesce(run, "c", ttl_ms=200_000)
    assert (expiry() or 0) >= first + 100_000
    coalesce(run, "d")
    coalesce(run, "e", ttl_ms=1_000)
    assert expiry() is None
    assert record(run, "a").endswith(b"\t0 0 1 0 ke")


def test_full_topic_refuses_only_new_messages(run: Runner) -> None:
    run.configure(max_length=1)
    assert [stored_as(run, name) for name in "ab"] == ["a", "a"]
    assert coalesce(run, "c", group="h").code == "topic_full"
    run.configure(paused_in=True)
    assert coalesce(run, "d").code == "topic_paused"


def test_full_redis_refuses_it_and_changes_nothing(run: Runner) -> None:
    coalesce(run, "a")
    before = run.snapshot()
    with out_of_memory(run), pytest.raises(AssertionError, match="maxmemory"):
        coalesce(run, "b")
    assert run.snapshot() == before


@pytest.mark.parametrize("priority", [0, 5])
def test_postponed_ready_message_passes_its_key_on(run: Runner, priority: int) -> None:
    coalesce(run, "a", priority=priority, max_delay_ms=90_000)
    run.publish(Message("plain", key="k"))
    assert stored_as(run, "b", delay_ms=60_000, max_delay_ms=90_000) == "a"
    (delivered,) = run.consume(2)
    assert delivered.id == "plain"
    run.ack(delivered.receipt)
    assert run.counts() == (0, 1, 0)
    run.kick("delayed")
    assert run.consume_ids(2) == ["a"]


def test_postponed_waiting_message_is_delivered_once(run: Runner) -> None:
    coalesce(run, "a")
    receipt = run.receipt()
    coalesce(run, "b", max_delay_ms=90_000)
    coalesce(run, "c", delay_ms=60_000, max_delay_ms=90_000)
    run.ack(receipt)
    assert run.consume() == []
    run.kick("delayed")
    assert run.consume_ids(2) == ["b"]


def test_postponed_message_that_a_rate_held_back_frees_its_key(run: Runner) -> None:
    run.configure(key_rate=1, per_ms=30_000)
    coalesce(run, "a")
    run.ack(run.receipt())
    coalesce(run, "b", max_delay_ms=90_000)
    assert run.consume() == []
    assert stored_as(run, "c", delay_ms=60_000, max_delay_ms=90_000) == "b"
    assert "keys_in_flight" not in run.kinds()
    assert run.kick("delayed").fields[0] == 1
    assert run.counts() == (1, 0, 0)


@pytest.mark.parametrize(
    ("first", "passed_ms", "second", "merges"),
    [
        ({"delay_ms": DAY_MS}, 0, {}, False),
        ({}, 0, {"delay_ms": DAY_MS}, False),
        ({"delay_ms": 60_000}, 0, {"delay_ms": 62_000}, False),
        ({"delay_ms": 60_000}, 30_000, {"delay_ms": 60_500}, True),
        ({"delay_ms": 60_000}, 30_000, {"delay_ms": 30_000}, True),
        ({"delay_ms": 60_000}, 90_000, {}, True),
        ({"delay_ms": 5_000, "max_delay_ms": DAY_MS}, 0, {"delay_ms": 60_000, "max_delay_ms": DAY_MS}, True),
        ({"delay_ms": 5_000}, 0, {"delay_ms": 5_000, "max_delay_ms": DAY_MS}, False),
        ({"delay_ms": 5_000, "max_delay_ms": DAY_MS}, 0, {"delay_ms": 5_000}, False),
    ],
)
def test_message_merges_only_for_the_same_time_or_wait_and_always_passes_on_its_payload(
    run: Runner, first: dict[str, int], passed_ms: int, second: dict[str, int], *, merges: bool
) -> None:
    coalesce(run, "a", **first)
    run.pass_time(passed_ms)
    assert stored_as(run, "b", **second) == ("a" if merges else "b")
    assert record(run, "a").endswith(b"kb")


def test_each_waiting_message_of_a_group_takes_the_calls_for_its_time(run: Runner) -> None:
    calls = [("a", DAY_MS), ("b", 0), ("c", DAY_MS), ("d", 0)]
    assert [stored_as(run, name, delay_ms=delay_ms) for name, delay_ms in calls] == ["a", "b", "a", "b"]
    run.ack(run.receipt())
    assert stored_as(run, "e", delay_ms=DAY_MS) == "a"
    run.call("queue.cancel", "topic", id="a")
    assert "messages" not in run.kinds()


def test_kicked_message_is_due_now_and_takes_a_call_without_a_delay(run: Runner) -> None:
    coalesce(run, "a", delay_ms=DAY_MS)
    run.kick("delayed")
    assert stored_as(run, "b") == "a"


def test_message_for_another_time_keeps_its_priority_and_expiry(run: Runner) -> None:
    coalesce(run, "a", delay_ms=60_000, ttl_ms=90_000, priority=2)
    before = record(run, "a")
    coalesce(run, "b", priority=9)
    assert record(run, "a") == before[:-1] + b"b"


@pytest.mark.parametrize("priority", [0, 3])
@pytest.mark.parametrize("delay_ms", [0, 60_000])
def test_merged_message_gets_the_higher_priority(run: Runner, priority: int, delay_ms: int) -> None:
    run.publish(Message("plain", priority=5))
    coalesce(run, "a", priority=priority, delay_ms=delay_ms)
    coalesce(run, "b", priority=9, delay_ms=delay_ms)
    coalesce(run, "c", priority=1, delay_ms=delay_ms)
    run.kick("delayed")
    assert run.counts() == (2, 0, 0)
    assert run.consume_ids(3) == ["a", "plain"]


def test_raised_priority_does_not_pass_the_holder_of_the_key(run: Runner) -> None:
    run.publish(Message("plain", key="k"))
    coalesce(run, "a")
    coalesce(run, "b", priority=9)
    assert run.consume_ids(3) == ["plain"]


def test_full_topic_refuses_a_message_for_another_time(run: Runner) -> None:
    run.configure(max_length=1)
    coalesce(run, "a")
    assert coalesce(run, "b", delay_ms=DAY_MS).code == "topic_full"
    assert record(run, "a").endswith(b"ka")


def test_group_with_too_many_times_still_updates_the_messages_that_run_last(run: Runner) -> None:
    for minutes in range(40, 0, -1):
        coalesce(run, f"m{minutes}", delay_ms=minutes * 60_000)
    assert [stored_as(run, name) for name in "ab"] == ["a", "a"]
    assert record(run, "m40").endswith(b"kb")


def test_entry_of_layout_11_is_merged_into_and_removed(run: Runner) -> None:
    coalesce(run, "a", delay_ms=60_000)
    entry = {"id": "a", "first_ms": str(int(record(run, "a")[:13]) - 30_000), "priority": 0}
    run.redis.hset(run.key("messages", "topic"), "\x0eg", msgspec.msgpack.encode(entry))
    run.pass_time(30_000)
    assert stored_as(run, "b", delay_ms=60_000) == "a"
    run.call("queue.cancel", "topic", id="a")
    assert "messages" not in run.kinds()
