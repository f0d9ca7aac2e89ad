"""queue.add_task_counts."""

from tests.lua.queue.task_stats.reports import MINUTE_MS, report
from tests.lua.runner import Runner


def test_a_report_counts_only_if_its_sequence_is_the_highest(run: Runner) -> None:
    assert [report(run, sequence).fields[0] for sequence in (1, 1, 3, 2, 10)] == [1, 0, 1, 0, 1]


def test_old_slots_and_failures_are_removed_while_reports_continue(run: Runner) -> None:
    report(run, topic="earlier")
    for sequence in range(1, 100):
        run.advance_clock(20 * MINUTE_MS)
        report(run, sequence)
    assert run.redis.hlen(run.key("task_counts", "topic")) == 25 + 4 + 2  # hours, recent reports, and `latest` of both
    assert run.redis.zrange(run.key("failing_queues"), 0, -1) == [b"topic"]


def test_task_counts_expire_without_reports(run: Runner) -> None:
    report(run)
    run.advance_clock(25 * 60 * MINUTE_MS + 1)
    assert run.kinds() == set()
