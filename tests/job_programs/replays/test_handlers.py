"""Handlers and timeouts around steps keep their branch in every client, and the ledger's rules find violations."""

from pathlib import Path

import pytest

from tests.client.worker import drained
from tests.job_programs.replays.job_files import Line
from tests.job_programs.replays.ledger import check_ledger
from tests.job_programs.replays.program import catch, step
from tests.job_programs.replays.trial import COMMANDS, violations_of
from tests.typescript.package import built

movable_url = drained.movable_url

ORDER = [catch("order", [step("ship", 1)], [step("apologize")])]
REFUNDED = [["failed", "ship"], ["effect", "order reacted", "ship"], ["effect", "apologize"]]
PLANTED: dict[str, tuple[list[Line], str | None]] = {
    "ran again": ([*REFUNDED, ["effect", "ship"]], None),
    "both branches": ([*REFUNDED, ["effect", "order passed"]], None),
    "twice": ([*REFUNDED, ["effect", "apologize"]], None),
    "and then": ([*REFUNDED, ["caught", "order", "pack"]], None),
    "skipped a step": (REFUNDED[:2], None),
    "without having reacted": (REFUNDED[:1], 'Rerun from "ship (failure 1)"'),
}


@pytest.mark.parametrize("violation", PLANTED)
def test_ledger_rules_find_a_planted_violation(violation: str) -> None:
    check_ledger(ORDER, REFUNDED, None)
    with pytest.raises(AssertionError, match=violation):
        check_ledger(ORDER, *PLANTED[violation])


@pytest.mark.slow
@pytest.mark.parametrize("seeds", [range(1, 13), pytest.param(range(13, 200), marks=pytest.mark.release)])
@pytest.mark.parametrize("kind", COMMANDS)
def test_generated_programs_with_handlers_and_timeouts_keep_their_branch(
    movable_url: str, tmp_path: Path, kind: str, seeds: range
) -> None:
    if kind == "typescript":
        built()
    assert not violations_of(seeds, kind, movable_url, tmp_path)
