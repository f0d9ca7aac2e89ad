"""queue.process_due: does what is due, a bounded piece at a time. queue.consume does the same if it comes first."""

import pytest

from tests.lua.runner import Message, Runner


def due_again(run: Runner) -> int:
    return int(run.process_due().fields[1])


@pytest.mark.parametrize("who", ["tend", "consume"])
def test_due_messages_are_processed_a_hundred_at_a_time_and_the_rest_stay_due(run: Runner, who: str) -> None:
    run.publish(*(Message(f"m{number}", delay_ms=1_000) for number in range(250)))
    run.pass_time(1_002)
    for left in (150, 50, 0):
        if who == "tend":
            assert (due_again(run) == 0) == (left > 0)
        else:
            run.consume(1, visibility_ms=60_000)
        assert len(run.peek("delayed", limit=100)) == min(left, 100)


@pytest.mark.parametrize("priority", [0, 5])
def test_hundreds_of_deliveries_that_time_out_together_are_requeued_in_order(run: Runner, priority: int) -> None:
    names = [f"m{number}" for number in range(250)]
    run.publish(*(Message(name, priority=priority) for name in names), Message("new", priority=priority))
    assert run.consume_ids(250, visibility_ms=1_000) == names
    run.pass_time(1_001)
    assert run.consume_ids(300) == [*names, "new"]


def test_more_timed_out_messages_than_one_call_handles_are_requeued_in_order(run: Runner) -> None:
    names = [f"m{number}" for number in range(1_200)]
    run.publish(*names[:1_000])
    run.publish(*names[1_000:])
    for _ in range(2):
        run.consume(600, visibility_ms=1_000)
        run.advance_clock(1)  # a real call takes at least a microsecond for each message
    run.pass_time(1_001)
    assert [due_again(run), due_again(run)] == [0, -1]
    assert run.consume_ids(1_000) + run.consume_ids(1_000) == names


def test_hundreds_of_timed_out_last_attempts_are_dead_lettered_over_several_calls(run: Runner) -> None:
    run.configure(max_deliveries=1)
    run.publish(*(f"m{number}" for number in range(250)))
    run.consume(250, visibility_ms=1_000)
    run.pass_time(1_001)
    for dead in (100, 200, 250):
        assert (due_again(run) == 0) == (dead < 250)
        assert run.counted()["dead"] == dead


def test_dead_letters_are_deleted_after_their_retention(run: Runner) -> None:
    run.configure(dead_retention_ms=10_000)
    run.publish("a")
    run.hand_back(run.receipt(), reason="bad")
    assert 0 < due_again(run) <= 10_000
    run.pass_time(10_001)
    run.process_due()
    assert run.counted()["dead"] == 0
    assert run.publish("a").fields == [1]


def test_a_message_that_expires_in_flight_causes_no_busy_loop(run: Runner) -> None:
    run.publish(Message("a", ttl_ms=1_000))
    run.consume(visibility_ms=60_000)
    run.pass_time(1_001)
    assert due_again(run) > 1_000


def test_the_reply_names_the_dead_letter_topic_when_there_are_letters_to_move(run: Runner) -> None:
    run.configure(dead_letter_topic="graveyard")
    assert run.process_due().fields[2] == b""
    run.publish("a")
    run.hand_back(run.receipt(), reason="bad")
    assert run.due_topics().fields == [0, run.key("ready", "topic")]
    assert run.process_due().fields[2] == b"graveyard"
    assert 0 < run.due_topics().fields[0] <= 1_000, "the move is retried until they are gone"
