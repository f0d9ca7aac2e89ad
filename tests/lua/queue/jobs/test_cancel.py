"""queue.cancel."""

from tests.lua.runner import Message, Runner


def cancel(run: Runner, message_id: str) -> bytes:
    return bytes(run.call("queue.cancel", "topic", id=message_id).fields[0])


def test_cancelling_a_timed_out_delivery_ends_it_at_once_and_frees_its_key(run: Runner) -> None:
    run.publish(Message("m", key="k"), Message("next", key="k"))
    run.receipt()
    run.pass_time(60_002)
    assert (cancel(run, "m"), run.consume_ids(9)) == (b"cancelled", ["next"])


def test_a_claimed_dead_letter_is_not_cancelled(run: Runner) -> None:
    run.publish("m")
    run.nack(run.receipt(), reason="bad")
    run.claim("dead")
    assert cancel(run, "m") == b"dead"


def test_a_message_that_waits_for_the_rate_of_its_key_is_cancelled(run: Runner) -> None:
    run.configure(key_rate=1, per_ms=600_000)
    run.publish(Message("first", key="k"), Message("held", key="k"))
    run.ack(run.receipt())
    assert (run.consume_ids(), run.peek_ids("delayed")) == ([], ["held"])
    assert (cancel(run, "held"), run.peek_ids("delayed")) == (b"cancelled", [])
