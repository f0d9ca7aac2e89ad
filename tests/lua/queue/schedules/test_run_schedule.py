"""queue.run_schedule: a message is published as by a tick."""

from simpul_server.queue.topics import QUEUE_KEYS
from tests.lua.runner import KEEP_MS, Reply, Runner


def run_schedule(run: Runner, request_id: str, data: str = "1") -> Reply:
    known = run.keys_of("topic", request_id)
    keys = [known[kind] for kind in ("fence", "outcome", "topic_settings", "shared", "due", "sessions", *QUEUE_KEYS)]
    argv = [run.fence, "ran", data, "", f"of-{request_id}" if request_id else "", KEEP_MS]
    code, *fields = run.evalsha(run.scripts["queue.run_schedule"], keys, argv)
    return Reply(code.decode(), fields)


def test_a_retry_returns_the_stored_outcome_even_if_the_schedule_is_gone(run: Runner) -> None:
    assert run_schedule(run, "r1") == run_schedule(run, "r1", data="") == ("ok", [b"ran"])
    assert run_schedule(run, "r2", data="").code == "schedule_unknown"
    assert run.peek_ids("ready") == ["ran"]


def test_a_paused_topic_refuses_a_manual_run(run: Runner) -> None:
    run.configure(paused_in=True)
    assert run_schedule(run, "").code == "topic_paused"
