"""queue.suspend delays a job, whose TTL keeps running."""

from tests.lua.queue.steps.deliveries import deliver
from tests.lua.runner import Message, Runner


def test_sleeping_job_is_removed_with_its_journal_when_it_expires(run: Runner) -> None:
    run.publish(Message("j", ttl_ms=5_000))
    assert run.call("queue.suspend", "topic", name="s", state="sleeping", duration_ms=60_000, **deliver(run)).fields[0]
    run.pass_time(5_002)
    run.process_due()
    assert "messages" not in run.kinds()
