"""The rules for the ledger of one job.

A step's function writes `["failed", STEP]` or `["effect", STEP]`. The effect of "NAME reacted" also names the step
whose error has led to it, if there is one. Outside of steps, each run writes `["caught", NAME, STEP]` when it enters a
handler.
"""

from collections import Counter

from tests.job_programs.replays.job_files import Line
from tests.job_programs.replays.program import Operation


def check_ledger(program: list[Operation], ledger: list[Line], dead_reason: str | None) -> None:
    effects = Counter(line[1] for line in ledger if line[0] == "effect")
    repeated = [name for name, times in effects.items() if times > 1]
    assert not repeated, f"effects happened twice: {repeated}"
    for position, (kind, name, *cause) in enumerate(ledger):
        if kind == "effect" and name.endswith(" reacted"):
            group = name.removesuffix(" reacted")
            assert f"{group} passed" not in effects, f"{group} took both branches"
            if cause:
                _check_after_reaction(group, cause[0], ledger[position + 1 :])
    if dead_reason is None:
        assert _has_completed(program, set(effects)), "the job is done, but has skipped a step"
    else:
        causes = {line[2] for line in ledger if line[0] == "effect" and len(line) > 2}
        is_explained = any(f"{cause} (failure 1)" in dead_reason for cause in causes)
        assert is_explained, f"the job is dead without having reacted to that failure: {dead_reason}"


def _check_after_reaction(group: str, cause: str, later: list[Line]) -> None:
    for kind, name, *other in later:
        assert name != cause, f"{cause} ran again after {group} had reacted to its failure"
        assert (kind, name) != ("caught", group) or other == [cause], f"{group} caught {cause}, and then {other}"


def _has_completed(body: list[Operation], effects: set[str]) -> bool:
    return all(_has_passed(operation, effects) for operation in body)


def _has_passed(operation: Operation, effects: set[str]) -> bool:
    name = operation.get("name")
    match operation["op"]:
        case "step":
            return name in effects
        case "gather":
            return all(_has_completed(branch, effects) for branch in operation["branches"])
        case "finalize":
            return f"{name} reacted" in effects and _has_completed(operation["body"], effects)
        case "catch" | "timeout" if f"{name} reacted" in effects:
            return not operation.get("rethrows") and _has_completed(operation["handler"], effects)
        case "catch" | "timeout":
            return f"{name} passed" in effects and _has_completed(operation.get("body", []), effects)
    return True
