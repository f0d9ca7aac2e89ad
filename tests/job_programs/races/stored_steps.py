"""Checks the steps that a finished job has stored."""

from collections.abc import Collection

from tests.job_programs.races.oracle import Expected
from tests.job_programs.races.program import Operation, Program


def check_stored_steps(program: Program, expected: Expected, stored: dict[str, int], *, has_outages: bool) -> None:
    """Outages and ties explain other hours, outcomes and winners, but no skipped call or second outcome."""
    if not has_outages:
        assert expected.allows(stored), f"stored {stored}, expected {expected.steps}"
    _require_finished(program.body, stored)


def _require_finished(operations: list[Operation], stored: Collection[str]) -> None:
    for operation in operations:
        name = operation.get("name")
        match operation["op"]:
            case "step" | "retry":
                assert name in stored, f"{name!r} is missing in {stored}"
            case "sleep" | "child":
                assert f"after {name}" in stored, f"the step after {name!r} is missing in {stored}"
            case "wait" | "hang":
                _only_outcome(f"{name} got ", stored)
            case "receive":
                _only_outcome(f"{name} first got ", stored)
                _only_outcome(f"{name} second got ", stored)
            case "lock":
                _require_finished(operation["body"], stored)
            case "gather":
                for branch in operation["branches"]:
                    _require_finished(branch, stored)
            case "race":
                winner = int(_only_outcome(f"{name} won by ", stored))
                _require_finished(operation["branches"][winner], stored)


def _only_outcome(prefix: str, stored: Collection[str]) -> str:
    outcomes = [name.removeprefix(prefix) for name in stored if name.startswith(prefix)]
    assert len(outcomes) == 1, f"{len(outcomes)} steps begin with {prefix!r} in {stored}"
    return outcomes[0]
