"""queue.configure_keys, and the effect of limits that change while messages hold slots."""

import pytest

from simpul_server.limits import KEY_CHANGES_MAX, LIMITED_KEYS_MAX
from tests.lua.runner import Message, Runner, pack

HOUR_MS = 3_600_000
RESET = 0
both_holds = pytest.mark.parametrize("key_hold", ["until_end", "while_running"])


def publish(run: Runner, key: str, count: int, first: int = 0) -> None:
    messages = [Message(f"{key}{number}", key=key) for number in range(first, first + count)]
    assert run.publish(*messages).code == "ok"


def limit(run: Runner, key: str, **limits: int) -> None:
    assert run.configure_keys({"key": key, **limits}).code == "ok"


def listed(run: Runner, key: str = "") -> list[bytes | int]:
    return run.call("queue.key_limits", "topic", key=key).fields[1:]


def test_key_concurrency_of_a_key_overrides_that_of_the_topic_in_both_directions(run: Runner) -> None:
    run.configure(key_concurrency=2)
    limit(run, "gold", key_concurrency=3)
    limit(run, "free", key_concurrency=1)
    for key in ("gold", "free", "other"):
        publish(run, key, 4)
    assert run.consume_ids(20) == ["gold0", "gold1", "gold2", "free0", "other0", "other1"]


@pytest.mark.parametrize(("topic_rate", "others"), [("", 4), (2, 2)])
def test_key_rate_of_a_key_applies_with_and_without_one_of_the_topic(
    run: Runner, topic_rate: int | str, others: int
) -> None:
    run.configure(key_concurrency=4, key_rate=topic_rate, per_ms=HOUR_MS)
    limit(run, "a", key_rate=1)
    limit(run, "b", key_rate=3)
    for key in "abc":
        publish(run, key, 4)
    assert "".join(name[0] for name in run.consume_ids(20)) == "abbb" + "c" * others


@both_holds
def test_raised_limit_of_a_key_fills_its_slots_at_once(run: Runner, key_hold: str) -> None:
    run.configure(key_concurrency=2, key_hold=key_hold)
    publish(run, "a", 6)
    publish(run, "b", 3)
    run.consume(20)
    limit(run, "a", key_concurrency=5)
    assert run.peek_ids("ready") == ["a2", "a3", "a4"]


@both_holds
@pytest.mark.parametrize("lowered", ["key", "topic", "reset"])
def test_surplus_slots_of_a_lowered_limit_vanish_as_they_are_freed(run: Runner, key_hold: str, lowered: str) -> None:
    run.configure(key_concurrency=1 if lowered == "reset" else 3, key_hold=key_hold)
    if lowered == "reset":
        limit(run, "a", key_concurrency=3)
    publish(run, "a", 5)
    *surplus, last = run.consume(3)
    if lowered == "topic":
        assert run.configure(key_concurrency=1).code == "ok"
    else:
        limit(run, "a", key_concurrency=RESET if lowered == "reset" else 1)
    run.process_due()
    run.ack(*(delivery.receipt for delivery in surplus))
    assert run.peek_ids("ready") == []
    run.ack(last.receipt)
    assert run.peek_ids("ready") == ["a3"]


def test_raised_limit_of_the_topic_fills_slots_behind_delayed_holders_in_order(run: Runner) -> None:
    run.configure(key_concurrency=2)
    limit(run, "b", key_concurrency=2)
    publish(run, "a", 4)
    publish(run, "b", 3)
    for delivery in run.consume(4):
        run.nack(delivery.receipt, HOUR_MS)
    assert run.configure(key_concurrency=5).code == "ok"
    publish(run, "a", 2, first=4)
    run.process_due()
    assert run.peek_ids("ready") == ["a2", "a3", "a4"]


def test_slots_beyond_the_work_of_one_call_are_filled_by_process_due(run: Runner) -> None:
    run.configure(key_concurrency=2)
    for key in "ab":
        publish(run, key, 600)
    run.configure_keys({"key": "a", "key_concurrency": 600}, {"key": "b", "key_concurrency": 600})
    assert run.counts()[0] == 1_004
    run.process_due()
    run.process_due()
    assert run.counts()[0] == 1_200


@pytest.mark.parametrize("new_rate", [3, RESET])
def test_raised_rate_of_a_key_releases_only_its_held_back_messages_in_order(run: Runner, new_rate: int) -> None:
    run.configure(key_concurrency=3, per_ms=HOUR_MS)
    for key in "ab":
        limit(run, key, key_rate=1)
        publish(run, key, 3)
    assert run.consume_ids(20) == ["a0", "b0"]
    limit(run, "a", key_rate=new_rate)
    assert run.peek_ids("delayed").count("b1") == 1
    assert run.consume_ids(20) == ["a1", "a2"]


@pytest.mark.parametrize(("topic_slots", "own_slots", "raised_to"), [(1, RESET, 2), (3, 1, 2), (3, 1, RESET)])
def test_raising_a_key_from_one_slot_is_refused_whole_while_it_has_messages(
    run: Runner, topic_slots: int, own_slots: int, raised_to: int
) -> None:
    run.configure(key_concurrency=topic_slots)
    limit(run, "a", key_concurrency=own_slots)
    publish(run, "a", 1)
    changes = {"key": "idle", "key_concurrency": 5}, {"key": "a", "key_concurrency": raised_to}
    before = run.snapshot()
    assert run.configure_keys(*changes) == ("topic_in_use", [b"key_concurrency", 1])
    assert run.snapshot() == before
    run.ack(run.receipt())
    assert run.configure_keys(*changes).code == "ok"


def test_raising_from_one_slot_is_accepted_for_another_key_and_with_while_running(run: Runner) -> None:
    publish(run, "a", 2)
    limit(run, "b", key_concurrency=2)
    run.configure(key_hold="while_running")
    limit(run, "a", key_concurrency=2)
    assert run.peek_ids("ready") == ["a0", "a1"]


def test_limit_that_is_not_named_stays(run: Runner) -> None:
    limit(run, "a", key_concurrency=2, key_rate=1_000_000_000)
    limit(run, "a", key_concurrency=RESET)
    assert listed(run) == listed(run, "a") == [b"a", 0, 1_000_000_000]
    assert listed(run, "b") == []


def test_limits_outlast_messages_and_an_idle_topic_vanishes_with_its_last_limit(run: Runner) -> None:
    empty = run.snapshot()
    limit(run, "a", key_concurrency=2)
    publish(run, "a", 1)
    limit(run, "a", key_concurrency=3)
    run.ack(run.receipt())
    run.process_due()
    assert listed(run) == [b"a", 3, 0]
    limit(run, "a", key_concurrency=RESET)
    run.process_due()
    assert run.topics() == set()
    assert [key for key in run.snapshot().keys() - empty.keys() if b"topic" in key] == []


@pytest.mark.slow
def test_limit_beyond_the_maximum_of_keys_is_refused_and_existing_ones_can_change(run: Runner) -> None:
    for first in range(0, LIMITED_KEYS_MAX, KEY_CHANGES_MAX):
        run.configure_keys(*({"key": f"k{first + number}", "key_rate": 1} for number in range(KEY_CHANGES_MAX)))
    added = {"key": "new", "key_rate": 1}
    assert run.configure_keys(added) == ("key_limits_full", [LIMITED_KEYS_MAX])
    limit(run, "k0", key_concurrency=2)
    assert run.configure_keys(added, {"key": "k1", "key_rate": RESET}) == ("ok", [LIMITED_KEYS_MAX])


def test_import_restores_more_keys_than_the_maximum_because_nacks_may_have_paused_them(run: Runner) -> None:
    run.configure(key_rate=1)
    settings = run.keys_of("topic", "")["settings"]
    run.redis.set(settings, pack({"key_rate": 1, "key_limits": LIMITED_KEYS_MAX}))
    change = {"changes": pack([{"key": "new"}]), "pauses": pack({"new": {"for_ms": 60_000}})}
    assert run.call("queue.configure_keys", "topic", **change).code == "key_limits_full"
    assert run.call("queue.configure_keys", "topic", is_forced=1, **change) == ("ok", [LIMITED_KEYS_MAX + 1])
