"""queue.drop_task_counts."""

from tests.lua.queue.task_stats.reports import report
from tests.lua.runner import Runner


def test_a_repeated_report_does_not_restore_dropped_counts(run: Runner) -> None:
    report(run)
    run.call("queue.drop_task_counts", "topic", name="topic")
    report(run)
    assert run.kinds() == {"reporter"}
