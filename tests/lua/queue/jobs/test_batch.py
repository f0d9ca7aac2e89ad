"""queue.batch: members that end without a worker, and batches that nobody closes."""

from simpul_server.limits import BATCH_KNOWN_MS
from tests.lua.queue.jobs.job_calls import batch, state
from tests.lua.runner import Message, Runner


def test_members_that_expire_count_as_failed_and_the_batch_is_forgotten_later(run: Runner) -> None:
    batch(run, "a", "b", "then", closes=True, ttl_ms=60_000)
    run.pass_time(60_002)
    run.process_due()
    assert run.call("queue.find_batch", "topic", name="b").fields[:4] == [2, 0, 2, b"then"]
    assert run.ack(run.receipt()) == ["ok"]
    run.pass_time(BATCH_KNOWN_MS)
    run.process_due()
    assert run.kinds() == set()


def test_an_abandoned_batch_is_forgotten_and_its_members_stay(run: Runner) -> None:
    batch(run, "a")
    run.pass_time(5_000)
    run.process_due()
    assert batch(run, "late", is_new="").code == "batch_unknown"
    assert run.ack(run.receipt()) == ["ok"]
    run.pass_time(60_002)
    run.process_due()
    assert run.kinds() == set()


def test_a_cancelled_follow_up_of_a_batch_stays_cancelled(run: Runner) -> None:
    batch(run, "a", "then", closes=True)
    run.call("queue.cancel", "topic", id="then")
    run.publish(Message("then", delay_ms=60_000))
    run.ack(run.receipt())
    assert (run.consume_ids(9), state(run, "then")) == ([], "delayed")
