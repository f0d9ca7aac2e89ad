"""queue.replace_schedule: a definition changes only if it is the one that the caller has read."""

import pytest

from tests.lua.queue.publishing import fan_out
from tests.lua.runner import Runner


def replace(run: Runner, definition: str, expected: str = "T\nS") -> object:
    reply = run.call("queue.replace_schedule", "topic", member="topic\0s", expected=expected, definition=definition)
    return reply.fields[0]


@pytest.mark.parametrize("tick", ["5", ""])
def test_replacement_keeps_the_next_tick_and_removal_leaves_nothing(run: Runner, tick: str) -> None:
    run.schedule(tick)
    assert replace(run, "T\nS2") == 1
    assert run.schedules() == [(b"s", tick.encode(), b"T\nS2")]
    assert replace(run, "", expected="T\nS2") == 1
    assert run.schedules() == []
    assert run.due_schedules().fields[0] == -1


@pytest.mark.parametrize("definition", ["T\nS2", ""])
def test_changed_schedule_and_topic_with_subscriptions_stay_as_they_are(run: Runner, definition: str) -> None:
    run.schedule(5)
    assert replace(run, definition, expected="T\nearlier") == 0
    fan_out.subscribe(run, "mail")
    assert replace(run, definition) == 0
    assert run.schedules() == [(b"s", b"5", b"T\nS")]
