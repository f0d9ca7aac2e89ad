"""queue.emit. What readers see is in tests/server/queue/jobs/test_streams.py."""

import pytest

from tests.lua.queue.streams.stream_calls import begin_job, emit
from tests.lua.runner import Runner


def test_entries_have_the_offsets_of_their_ends_as_ids(run: Runner) -> None:
    delivery = begin_job(run)
    emit(run, delivery, 1, "a" * 8)
    emit(run, delivery, 2, "b" * 18)
    entries = run.redis.xrange(run.key("job_stream", "topic"))
    assert [(fields[b"from"], entry_id.split(b"-")[0]) for entry_id, fields in entries] == [
        (b"0", b"40"),
        (b"40", b"90"),
    ]


def test_each_batch_renews_the_expiry(run: Runner) -> None:
    delivery, key = begin_job(run), run.key("job_stream", "topic")
    emit(run, delivery, 1)
    run.redis.pexpire(key, 600_000)
    emit(run, delivery, 2)
    assert run.redis.pttl(key) > 3_000_000


def test_expired_receipt_stores_nothing(run: Runner) -> None:
    delivery = begin_job(run)
    run.redis.zadd(run.key("inflight", "topic"), {"j": 1})
    assert emit(run, delivery, 1).code == "receipt_expired"
    assert not run.redis.exists(run.key("job_stream", "topic"))


@pytest.mark.parametrize("script", ["queue.emit", "queue.drop_streams"])
def test_call_without_the_eviction_index_fails_before_any_write(
    run: Runner, monkeypatch: pytest.MonkeyPatch, script: str
) -> None:
    delivery, key, evalsha = begin_job(run), run.key("job_stream", "topic"), run.evalsha
    run.redis.set(key, "the stream of an earlier job")
    monkeypatch.setattr(run, "evalsha", lambda called, keys, argv: evalsha(called, keys[:-1], argv))
    arguments = {"number": 1, "batch": "items", **delivery} if script == "queue.emit" else {"items": [{"id": "j"}]}
    with pytest.raises(AssertionError, match="the eviction index is missing"):
        run.call(script, "topic", **arguments)
    assert run.redis.get(key) == b"the stream of an earlier job"


def test_load_of_a_journal_needs_no_command_to_learn_of_the_stream(run: Runner) -> None:
    def count_hash_reads() -> int:
        stats = run.redis.info("commandstats")
        return sum(stats.get(f"cmdstat_{command}", {}).get("calls", 0) for command in ("hget", "hmget", "hexists"))

    delivery = begin_job(run)
    before = count_hash_reads()
    run.call("queue.steps", "topic", **delivery)
    assert count_hash_reads() - before == 2  # the receipt and the journal
