"""queue.heartbeat."""

from tests.lua.queue.jobs.job_calls import heartbeat
from tests.lua.runner import Runner


def test_a_silent_worker_leaves_the_list(run: Runner) -> None:
    heartbeat(run, "silent")
    heartbeat(run, "alive", 60_000)
    run.pass_time(10_000)
    assert run.call("queue.workers", "").fields[2::4] == [b"topic\0alive"]
    heartbeat(run, "alive", 0)
    assert run.kinds() == set()
