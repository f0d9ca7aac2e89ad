"""Tests that the checker of loss reports flags a false alarm, and nothing else."""

import pytest

from tests.chaos.checkers import violations
from tests.chaos.checkers.loss_reports import LOSS_REPORT
from tests.chaos.history import NEMESIS, Event


@pytest.mark.parametrize(
    ("loses", "is_certain", "rules"), [(False, True, ["false data loss"]), (True, True, []), (False, False, [])]
)
def test_certain_loss_report_needs_a_fault_that_lost_data(loses: bool, is_certain: bool, rules: list[str]) -> None:
    fault = Event("", NEMESIS, "fault", 0, 1, "ok", values={"loses": loses})
    values = {"generation": 2, "is_certain": is_certain, "detail": ""}
    report = Event("operator", LOSS_REPORT, "generation 2", 2, 2, "ok", values=values)
    assert [violation.rule for violation in violations([fault, report])] == rules


def test_uncertain_loss_report_is_flagged_if_an_in_sync_server_survived() -> None:
    fault = Event("", NEMESIS, "fault", 0, 1, "ok", values={"has_survivor": True})
    values = {"generation": 2, "is_certain": False, "detail": ""}
    report = Event("operator", LOSS_REPORT, "generation 2", 2, 2, "ok", values=values)
    assert [violation.rule for violation in violations([fault, report])] == ["false data loss"]
