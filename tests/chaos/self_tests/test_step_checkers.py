"""Each checker of steps flags the history that breaks its rule, unless data was lost."""

from typing import Any

import pytest

from tests.chaos.checkers import violations
from tests.chaos.history import NEMESIS, Event

STEP = ("step", {"of": "a", "result": 1})
SIGNAL = ("signal", {"outcome": "stored", "sent": "x"})


@pytest.mark.parametrize(
    ("first", "later", "rule"),
    [
        (STEP, ("step", {"of": "a", "result": 2}), "step changed"),
        (STEP, ("steps", {"steps": []}), "step changed"),
        (STEP, ("step", {"of": "late", "result": 0, "replaced_by": "r2"}), "step of a stale receipt"),
        (SIGNAL, ("suspend", {"of": "go", "suspended": True}), "signal missed"),
        (SIGNAL, ("find", {"state": "delayed", "now_ms": 0, "until_ms": 10**10}), "signal missed"),
    ],
)
def test_broken_rule_is_flagged_unless_data_was_lost(first: Any, later: Any, rule: str) -> None:
    history = [
        Event("c", f"durable_{operation}", "t", at_ms, at_ms + 1, "ok", values={"job": "j", **values})
        for at_ms, (operation, values) in ((0, first), (10, later))
    ]
    assert [found.rule for found in violations(history)] == [rule]
    assert violations([*history, Event("n", NEMESIS, "flushall", 4, 5, "ok", values={"loses": True})]) == []
