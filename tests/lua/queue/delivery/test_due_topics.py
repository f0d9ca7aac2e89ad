"""queue.due_topics: lists due topics and the next due time. The partition owner is notified of earlier ones."""

import pytest

from tests.lua.runner import Message, Runner, published_on

WAKE = "simpul:test:wake"
NOTHING = ("ok", [-1])
OWNER_SCRIPTS = ("due_topics", "process_due", "due_schedules", "end_quarantine")


def test_no_next_due_time_is_returned_when_nothing_is_pending(run: Runner) -> None:
    assert run.due_topics() == NOTHING
    run.publish("a")
    assert run.due_topics() == NOTHING


def test_the_reply_has_the_next_due_time_and_the_due_topics(run: Runner) -> None:
    run.publish(Message("a", delay_ms=60_000), topic="t1")
    run.publish(Message("a", delay_ms=30_000), topic="t2")
    (left_ms,) = run.due_topics().fields
    assert 0 < left_ms <= 30_000
    run.pass_time(40_000)
    assert run.due_topics().fields == [0, run.key("ready", "t2")]
    run.process_due("t2")
    (left_ms,) = run.due_topics().fields
    assert 0 < left_ms <= 20_000


def test_the_partition_owner_is_notified_only_of_an_earlier_due_time(run: Runner) -> None:
    run.due_topics()
    with published_on(run, WAKE) as messages:
        run.publish(Message("a", delay_ms=60_000))
    assert messages == [b"@" + run.key("due")]
    run.due_topics()
    with published_on(run, WAKE) as messages:
        run.publish(Message("b", delay_ms=70_000))
        run.publish(Message("c", delay_ms=70_000), topic="other")
    assert messages == []
    with published_on(run, WAKE) as messages:
        run.publish(Message("d", delay_ms=50_000))
    assert len(messages) == 1


def test_visibility_timeouts_and_message_ttls_set_the_due_time(run: Runner) -> None:
    run.publish("a")
    run.consume(1, visibility_ms=60_000)
    assert 30_000 < run.due_topics().fields[0] <= 60_000
    run.publish("b")
    run.consume(1, visibility_ms=20_000)
    assert 10_000 < run.due_topics().fields[0] <= 20_000
    run.publish(Message("c", ttl_ms=9_000))
    assert 1_000 < run.due_topics().fields[0] <= 9_000


def test_a_topic_in_which_nothing_is_due_any_more_is_forgotten(run: Runner) -> None:
    run.publish("a")
    run.ack(run.receipt(1_000))
    run.pass_time(1_001)
    assert run.due_topics().fields[0] == 0
    run.process_due()
    assert run.due_topics() == NOTHING


@pytest.mark.parametrize("first", OWNER_SCRIPTS)
def test_any_call_of_a_newer_partition_owner_fences_out_the_older_one(run: Runner, first: str) -> None:
    assert getattr(run, first)(assignment=2, node="n2").code == "ok"
    for script in OWNER_SCRIPTS:
        assert getattr(run, script)(assignment=1, node="n1") == ("duty_stale", [b"2 n2"])
