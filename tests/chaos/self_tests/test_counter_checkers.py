"""Tests that the checkers of increments and conditional writes flag violations and accept valid histories."""

import pytest

from tests.chaos.checkers.counters import each_increment_counts_once, one_writer_replaces_a_version
from tests.chaos.history import NEMESIS, Event, Outcome

LOSS = Event("", NEMESIS, "flush", 0, 1, "ok", values={"loses": True})


def _increment(begin_ms: float, end_ms: float, total: int, outcome: Outcome = "ok") -> Event:
    return Event("c", "increment", "counter", begin_ms, end_ms, outcome, values={"value": total})


@pytest.mark.parametrize(
    ("history", "rules"),
    [
        ([_increment(0, 1, 1), _increment(2, 3, 2)], []),
        ([_increment(0, 3, 2), _increment(1, 2, 1)], []),
        ([_increment(0, 1, 0, "unknown"), _increment(2, 3, 1), _increment(4, 5, 3)], []),
        ([_increment(0, 1, 0, "refused"), _increment(2, 3, 2)], ["increment repeated"]),
        ([_increment(0, 3, 1), _increment(1, 2, 1)], ["increment lost"]),
        ([_increment(0, 9, 0, "unknown"), _increment(0, 1, 2), _increment(2, 3, 1)], ["increment lost"]),
        ([_increment(0, 1, 1), LOSS, _increment(2, 3, 1)], []),
    ],
)
def test_a_sum_counts_each_request_once(history: list[Event], rules: list[str]) -> None:
    assert [found.rule for found in each_increment_counts_once(history)] == rules


def test_two_writes_over_one_version_are_found() -> None:
    def swap(version: int, outcome: Outcome = "ok") -> Event:
        return Event("c", "swap", "key", 0, 1, outcome, values={"if_version": version})

    assert one_writer_replaces_a_version([swap(7), swap(7)])
    assert not one_writer_replaces_a_version([swap(7), swap(8), swap(7, "unknown")])
    assert not one_writer_replaces_a_version([swap(0), LOSS, swap(0)])
