"""Histories that a test writes event by event, to plant a violation beside an excuse of a rule."""

from collections.abc import Callable
from itertools import chain
from pathlib import Path
from typing import Any

from tests.job_programs.history import History
from tests.job_programs.model import Violation
from tests.job_programs.scenario import Scenario

Events = list[dict[str, Any]]


def event(kind: str, **fields: object) -> Events:
    return [{"kind": kind, **fields}]


def fault(name: str, **fields: object) -> Events:
    return event("fault", name=name, **fields)


def excuse(events: Events) -> Events:
    return [fields | {"role": "excuse"} for fields in events]


def unless_excused(events: Events) -> Events:
    """Events whose absence is the excuse."""
    return [fields | {"role": "no excuse"} for fields in events]


def planted(events: Events) -> Events:
    return [fields | {"role": "planted"} for fields in events]


class Delivery:
    """Writes the events of one run. Its job's id is the job's name, and its worker and process are its number."""

    def __init__(self, job: str, number: int = 1, **fields: object) -> None:
        self.receipt = f"1.{number}.0.{fields.get('id', job)}"
        defaults = {"id": job, "topic": "jobs", "key": None, "parent": None, "owner": None, "pool": "threads"}
        self.begin = self.event("run", job=job, worker=number, pid=number, **defaults | fields)

    def event(self, kind: str, **fields: object) -> Events:
        return event(kind, receipt=self.receipt, **fields)

    def step(self, name: str, outcome: str = "done") -> Events:
        return self.event("step", name=name) + self.event("step_end", name=name, outcome=outcome)

    def settle(self, how: str = "ack", error: str | None = None) -> Events:
        return self.event("settled", how=how, error=error)

    def run(self, step: str, how: str = "ack") -> Events:
        return self.begin + self.step(step) + self.settle(how)


def check_excuse(
    check: Callable[[Scenario, History], list[Violation]],
    scenario: Scenario,
    rule: str,
    parts: list[Events],
    folder: Path,
) -> None:
    """Events without a role must break the rule unless the excuse is there. Planted ones must break it anyway."""

    def violations(*roles: str) -> list[str]:
        history = History(folder / " and ".join(roles))
        for fields in chain.from_iterable(parts):
            if fields.get("role") in (None, *roles):
                history.add(**fields)
        return [violation.text for violation in check(scenario, history) if violation.rule == rule]

    assert violations("no excuse"), "the excuse is not needed"
    unexcused = violations("excuse")
    assert not unexcused, unexcused
    assert violations("excuse", "planted"), "the planted violation is hidden"
