"""queue.process_due removes the ids of removed messages that stand behind ready ones."""

from random import Random

import pytest

from tests.lua.runner import CLAIM_MS, Message, Runner, out_of_memory


def compacted_length(run: Runner) -> int:
    for _ in range(20):
        if run.process_due().fields[1] != 0:
            return int(run.redis.llen(run.key("ready", "topic")))
    pytest.fail("the topic stays due")


def add_removed(run: Runner, count: int) -> None:
    ids = [f"removed{number}" for number in range(count)]
    run.publish(*ids)
    run.purge("", *ids)


def test_compaction_keeps_the_order_of_messages_whose_ids_are_reused(run: Runner) -> None:
    random, ready = Random(1), ["head"]
    run.publish(*ready)
    for _ in range(8):
        ids = [str(number) for number in random.sample(range(1500), 900)]
        run.purge("", *ids)
        run.publish(*ids)
        moved = set(ids)
        ready = [message_id for message_id in ready if message_id not in moved] + ids
    assert compacted_length(run) <= 2 * len(ready)
    assert run.counted()["ready"] == len(ready)
    assert [message_id for _ in range(4) for message_id in run.consume_ids(1000)] == ready
    assert not run.redis.exists(run.key("removed", "topic"))


def test_compaction_begins_when_most_ids_are_removed_and_needs_no_memory(run: Runner) -> None:
    run.publish("a", "b")
    add_removed(run, 2)
    assert compacted_length(run) == 4
    add_removed(run, 1)
    with out_of_memory(run):
        assert compacted_length(run) == 2
    assert not run.redis.exists(run.key("removed", "topic"))


@pytest.mark.parametrize("pause", ["paused_in", "paused_out"])
def test_compaction_waits_during_a_pause_so_that_an_export_misses_nothing(run: Runner, pause: str) -> None:
    run.publish("first")
    add_removed(run, 99)
    run.publish("between", "removed98")
    run.configure(**{pause: True})
    _, member, place, *_ = run.call("queue.export", "topic", part="ready").fields
    assert member == b"removed98"
    run.process_due()
    assert b"between" in run.call("queue.export", "topic", part="ready", member=member, place=place).fields
    run.configure(**{pause: ""})
    assert compacted_length(run) == 3


def test_compaction_keeps_the_places_of_claimed_messages(run: Runner) -> None:
    run.publish("own", Message("due before the claim ends", delay_ms=CLAIM_MS // 2))
    add_removed(run, 1)
    run.move_in(*((f"{name}~1", Message(name, headers=b'{"dead-reason":"x"}')) for name in "ab"))
    claim = run.claim("sent")
    assert run.counted()["ready"] == 1
    assert compacted_length(run) == 3
    run.end_claim(claim, has_moved=False)
    assert run.consume_ids(3) == ["own", "a", "b"]
