"""queue.workers."""

from tests.lua.queue.jobs.job_calls import heartbeat
from tests.lua.runner import Runner


def test_a_worker_is_shown_once_with_the_time_of_its_first_heartbeat(run: Runner) -> None:
    heartbeat(run)
    started_ms = run.call("queue.workers", "").fields[3]
    heartbeat(run)
    _, now_ms, member, started_again_ms, seen_ms, about = run.call("queue.workers", "").fields
    assert (member, started_again_ms, about) == (b"topic\0w", started_ms, b"[]")
    assert started_ms <= seen_ms <= now_ms
