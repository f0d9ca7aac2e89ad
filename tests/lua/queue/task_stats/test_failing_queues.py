"""queue.failing_queues."""

from tests.lua.queue.task_stats.reports import MINUTE_MS, report
from tests.lua.runner import Runner


def test_only_queues_with_a_recent_failure_are_listed(run: Runner) -> None:
    report(run, topic="earlier")
    run.advance_clock(20 * MINUTE_MS)
    report(run)
    assert run.call("queue.failing_queues", "", within_ms=10 * MINUTE_MS).fields[::2] == [b"topic"]
