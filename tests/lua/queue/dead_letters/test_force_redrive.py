"""queue.force_redrive, and how long a queue remembers the positions of its dead letters."""

import pytest

from tests.lua.runner import Message, Runner


def bury_with_key(run: Runner) -> None:
    run.publish(Message("old", key="k"))
    run.hand_back(run.receipt(), reason="bad")


def test_force_redrive_returns_a_letter_that_a_kick_skips(run: Runner) -> None:
    bury_with_key(run)
    run.publish(Message("new", key="k"))
    run.ack(run.receipt())
    assert run.kick("dead").fields[4] == [b"old", b"overtaken"]
    assert run.call("queue.force_redrive", "topic", max=1, items=[]) == ("ok", [1, 0])
    assert run.consume_ids() == ["old"]


@pytest.mark.parametrize("has_moved", [False, True])
def test_position_ends_with_the_retention_of_dead_letters(run: Runner, has_moved: bool) -> None:
    run.configure(dead_retention_ms=1_000, dead_letter_topic="grave" if has_moved else "")
    bury_with_key(run)
    if has_moved:
        run.end_claim(run.claim("dead"), has_moved=True)
    messages = run.keys_of("topic", "")["messages"]
    assert run.redis.hlen(messages) >= 2
    run.pass_time(1_001)
    run.consume()
    assert run.redis.hkeys(messages) == []
