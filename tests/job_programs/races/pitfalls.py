"""Adds a pitfall of step timeouts to a generated program, with the warning that it must cause."""

from dataclasses import replace
from random import Random

from tests.job_programs.races.program import (
    Operation,
    Program,
    block,
    hang,
    lock,
    step,
)

BLOCKED_LOOP = "has exceeded the timeout"
NEVER_BY_CHANCE = (BLOCKED_LOOP,)
"""No other generated program may cause these."""

_PITFALLS: list[tuple[list[Operation], str | None]] = [
    ([block("block")], BLOCKED_LOOP),
    ([hang("account", under_lock=True), lock("account", step("refund"))], None),
]


def with_pitfall(program: Program, seed: int) -> Program:
    """Consecutive seeds cycle through the pitfalls. Each runs beside the losers of the races before it."""
    operations, warning = _PITFALLS[seed % len(_PITFALLS)]
    # Beside another branch, timing would decide when a lock call returns.
    position = 0 if warning is None else Random(f"pitfall {seed}").randint(0, len(program.body))
    return replace(program, body=[*program.body[:position], *operations, *program.body[position:]], warning=warning)


def check_warnings(program: Program, log: str) -> None:
    assert program.warning is None or program.warning in log, f"no warning says {program.warning!r}"
    unexpected = [text for text in NEVER_BY_CHANCE if text in log and text != program.warning]
    assert not unexpected, f"false warnings: {unexpected}"
