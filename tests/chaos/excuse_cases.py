"""The form of a test that plants a violation beside an excuse of a checker."""

from dataclasses import replace
from typing import NamedTuple

from tests.chaos.checkers import Checker
from tests.chaos.history import Event


class Case(NamedTuple):
    checker: Checker
    excuse: list[Event]
    excused: list[Event]
    """Breaks the rule unless the excuse is there."""
    planted: list[Event]

    def check(self) -> None:
        assert self.checker(self.excused), "the excuse is not needed"
        unexcused = self.checker([*self.excuse, *self.excused])
        assert not unexcused, unexcused
        assert self.checker([*self.excuse, *self.excused, *self.planted]), "the planted violation is hidden"


def later(events: list[Event], by_ms: float) -> list[Event]:
    return [
        replace(event, invoked_ms=event.invoked_ms + by_ms, completed_ms=event.completed_ms + by_ms) for event in events
    ]
