"""The loss report checker: "data lost" means that a fault lost data."""

from tests.chaos.checkers.generations import highest_generation
from tests.chaos.history import NEMESIS, History, Violation, conflict, losses, select

LOSS_REPORT = "loss_report"
"""The operation of an entry in `data_losses` of a node's status, at the end of a run."""


def no_loss_is_reported_without_a_loss(history: History) -> list[Violation]:
    """An uncertain report is allowed: the cluster cannot know whether a restarted Redis has kept its last writes.
    It is not allowed if an in-sync server of a replication group has survived every fault.

    A loss does not explain the report of a generation that had begun before it.
    """
    faults = select(history, NEMESIS)
    has_survivor = bool(faults) and all(fault.values.get("has_survivor") for fault in faults)
    reports = [report for report in select(history, LOSS_REPORT) if report.values["is_certain"] or has_survivor]
    if lost := losses(history):
        begun = highest_generation([event for event in history if event.completed_ms < lost[0].invoked_ms])
        reports = [report for report in reports if report.values["generation"] <= begun]
    return [conflict("false data loss", f"no fault lost data: {report.values['detail']}", report) for report in reports]
