"""Topic settings that apply to every call: length, concurrency, rate, pauses, deduplication, retention."""

import pytest

from tests.lua.runner import Message, Runner


def test_a_full_topic_refuses_the_whole_batch_untouched(run: Runner) -> None:
    run.configure(max_length=3)
    run.publish("a", Message("late", delay_ms=60_000))
    before = run.snapshot()
    assert run.publish("b", "c") == ("topic_full", [2])
    assert run.snapshot() == before
    assert run.publish("b") == ("ok", [1])


def test_a_batch_with_more_new_messages_than_the_topic_ever_has_room_for_is_too_large(run: Runner) -> None:
    run.configure(max_length=2)
    run.publish("a")
    assert run.publish("a", "b", "c") == ("topic_full", [1]), "two are new, and fit once the topic is empty"
    assert run.publish("b", "c", "d") == ("batch_too_large", [2])
    run.configure(overflow="drop_oldest")
    assert run.publish("b", "c", "d") == ("batch_too_large", [2]), "one of them would be dropped at once"


def test_a_full_topic_drops_its_oldest_of_the_lowest_priority_if_that_is_set(run: Runner) -> None:
    run.configure(max_length=5, overflow="drop_oldest")
    run.publish(Message("low1", priority=1), Message("low2", priority=1), Message("high", priority=2), "a", "b")
    assert run.publish("c") == ("ok", [1])
    assert run.peek_ids("ready") == ["high", "low1", "low2", "b", "c"]
    assert run.publish(*(Message(f"new{number}", priority=3) for number in range(3))) == ("ok", [1, 1, 1])
    assert run.counted()["dropped"] == 4
    assert run.consume_ids(9) == ["new0", "new1", "new2", "high", "low2"]


def test_a_duplicate_id_needs_no_capacity_in_a_full_topic(run: Runner) -> None:
    run.configure(max_length=3, dedup_ms=60_000)
    run.publish("gone", "a")
    run.ack(run.receipt())
    run.publish("b", "c")
    assert run.publish("a", "gone", "b", "a") == ("ok", [0, 0, 0, 0])
    assert run.publish("a", "new").code == "topic_full"


def test_one_id_in_a_batch_twice_needs_room_once(run: Runner) -> None:
    run.configure(max_length=1)
    assert run.publish("a", "a") == ("ok", [1, 0])


def test_a_duplicate_id_is_accepted_when_a_redrive_has_overfilled_the_topic(run: Runner) -> None:
    run.configure(max_length=1)
    run.publish("a")
    run.hand_back(run.receipt(), reason="bad")
    run.publish("b")
    run.kick("dead")
    assert run.publish("a") == ("ok", [0])


def test_a_publish_skips_a_hundred_removed_messages_and_process_due_skips_the_rest(run: Runner) -> None:
    ids = [f"m{number}" for number in range(350)]
    run.publish(*ids, "last")
    run.purge("", *ids)
    run.configure(max_length=1, overflow="drop_oldest")
    assert run.publish("new") == ("ok", [1])
    assert run.redis.llen(run.key("ready", "topic")) == 351 - 100 + 1
    assert [run.process_due().fields[1] == 0 for _ in range(3)] == [True, True, False]
    assert run.publish("newer") == ("ok", [1])
    assert run.peek_ids("ready") == ["newer"]


def test_an_overfull_topic_drops_a_hundred_extra_messages_per_publish_until_it_fits(run: Runner) -> None:
    run.configure(max_deliveries=1)
    run.publish(*(f"m{number}" for number in range(250)))
    run.consume(250, visibility_ms=1_000)
    run.pass_time(1_002)
    for _ in range(3):
        run.process_due()
    run.configure(max_length=1, overflow="drop_oldest")
    run.kick("dead")
    lengths = []
    for name in "abc":
        assert run.publish(name) == ("ok", [1])
        lengths.append(run.counts()[0])
    assert lengths == [150, 50, 1]


def test_a_message_older_than_the_retention_is_not_delivered(run: Runner) -> None:
    run.configure(retention_ms=5_000)
    run.publish("a", Message("shorter", ttl_ms=1_000), Message("longer", ttl_ms=60_000))
    run.pass_time(1_001)
    assert run.consume_ids(1) == ["a"]
    run.pass_time(4_000)
    assert run.consume_ids(9) == []
    assert run.counted()["expired"] == 2


def test_the_topics_visibility_timeout_applies_unless_the_request_overrides_it(run: Runner) -> None:
    run.configure(visibility_ms=1_000)
    run.publish("a", "b")
    run.consume(1, visibility_ms=60_000, overrides="")
    run.consume(1, visibility_ms=60_000)
    run.pass_time(1_001)
    assert run.counts() == (1, 0, 1)


@pytest.mark.parametrize(("attempts", "delay_ms"), [(1, 1_000), (2, 2_000), (3, 4_000), (4, 5_000)])
def test_a_back_off_doubles_up_to_its_maximum(run: Runner, attempts: int, delay_ms: int) -> None:
    run.configure(backoff_ms=1_000, backoff_max_ms=5_000)
    run.publish("a")
    for _ in range(attempts - 1):
        run.nack(run.receipt())
    assert run.hand_back(run.receipt(), backs_off=1).fields == [b"delayed", delay_ms]


def test_jitter_shortens_the_backoff_by_up_to_the_configured_percentage(run: Runner) -> None:
    run.configure(backoff_ms=10_000, backoff_jitter=50)
    run.publish(*(f"m{number}" for number in range(20)))
    delays = [run.hand_back(delivery.receipt, backs_off=1).fields[1] for delivery in run.consume(20)]
    assert all(5_000 <= delay_ms <= 10_000 for delay_ms in delays)
    assert len(set(delays)) > 10
