"""queue.task_counts."""

import pytest

from tests.lua.queue.task_stats.reports import MINUTE_MS, report
from tests.lua.runner import Runner


@pytest.mark.parametrize(("minutes", "slot_minutes"), [(15, 5), (60, 5), (24 * 60, 60)])
def test_counts_are_read_for_the_window_and_at_most_a_slot_more(run: Runner, minutes: int, slot_minutes: int) -> None:
    report(run)
    run.advance_clock((minutes - 1) * MINUTE_MS)
    assert len(run.call("queue.task_counts", "topic", minutes=minutes).fields[1:]) == 1
    run.advance_clock((slot_minutes + 1) * MINUTE_MS)
    assert run.call("queue.task_counts", "topic", minutes=minutes).fields[1:] == []
