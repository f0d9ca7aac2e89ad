"""queue.find_batch."""

from tests.lua.queue.jobs.job_calls import batch
from tests.lua.runner import Runner


def test_members_dropped_on_overflow_count_as_failed(run: Runner) -> None:
    run.configure(max_length=2, overflow="drop_oldest")
    batch(run, "a", "b")
    batch(run, "c", is_new="")
    assert run.call("queue.find_batch", "topic", name="b").fields[:4] == [3, 2, 1, b""]
