"""queue.import. That every field arrives: tests/client/queue/test_transfer.py."""

from tests.lua.queue.admin.import_calls import imported
from tests.lua.runner import Runner


def test_import_ignores_pause_length_limit_and_deduplication_window(run: Runner) -> None:
    run.configure(max_length=1, overflow="drop_oldest", dedup_ms=60_000)
    run.publish("seen")
    run.purge("ready")
    run.publish("old")
    run.configure(paused_in=True)
    assert imported(run, {"id": "seen"}, {"id": "seen"}, {"id": "old"}).fields == [1, 0, -1]
    assert run.peek_ids("ready") == ["old", "seen"]


def test_imported_messages_expire_on_time_and_leave_no_keys(run: Runner) -> None:
    soon = run.redis.time()[0] * 1000 + 60_000
    run.configure(dead_retention_ms=1_000)
    kept = {"state": "finished", "at_ms": soon, "job": {"state": "done", "finished_ms": 6}, "result": "7"}
    dead = {"state": "dead", "at_ms": soon, "reason": "bad", "traceback": "here", "delivered_ms": 6}
    late = {"state": "delayed", "at_ms": soon + 600_000, "expires_at": soon, "key": "k", "delivered_ms": 6}
    assert imported(run, {"id": "a", **kept}, {"id": "b", **dead}, {"id": "c", **late}).fields == [1, 1, 1]
    run.pass_time(62_000)
    run.process_due()
    assert not run.redis.exists(run.key("messages", "topic"), run.key("keys_in_flight", "topic"))
