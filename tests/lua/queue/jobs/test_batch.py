"""queue.batch: members that end without a worker, and batches that nobody closes."""

from typing import Any

from simpul_server.limits import BATCH_KNOWN_MS
from simpul_server.queue.publishing.outgoing import pack_texts
from tests.lua.queue.jobs.test_jobs import state
from tests.lua.runner import Message, Reply, Runner, pack


def batch(run: Runner, *ids: str, closes: bool = False, ttl_ms: int = 0, **args: Any) -> Reply:
    """With `closes`, the last id is that of the message that follows."""
    options = [(0, ttl_ms, "", "")] * (len(ids) - closes) + [(0, 0, "", '{"batch":"b"}')] * closes
    texts = pack_texts([part for name in ids for part in (name.encode(), b"0", b"1")])
    given = {"name": "b", "is_new": 1, "open_ms": 5_000, "closes": 1 if closes else "", **args}
    return run.call("queue.batch", "topic", batch=texts, options=pack(options), **given)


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
