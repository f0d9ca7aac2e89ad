"""Jobs have the same effects as on the last release, except for the corrections."""

from collections.abc import Iterator
from contextlib import closing
from dataclasses import replace
from pathlib import Path

import pytest

from tests.harness.nodes.releases import COMMITS, Release
from tests.job_programs.races.comparison.examples import EXAMPLES
from tests.job_programs.races.comparison.judge import RELEASE, Judge, judging, worker_of
from tests.job_programs.races.comparison.ledger import ledgers_of
from tests.job_programs.races.program import Program, gather, generate_for_comparison, race, sleep, step, wait
from tests.job_programs.races.trial import COMMANDS
from tests.typescript.package import built

pytestmark = [pytest.mark.slow, pytest.mark.timeout(600)]

ONE_WAIT_AT_A_TIME = COMMITS["0.8.0"]


@pytest.fixture(scope="module", params=COMMANDS)
def judge(request: pytest.FixtureRequest, tmp_path_factory: pytest.TempPathFactory) -> Iterator[Judge]:
    if request.param == "typescript":
        built()
    folder = tmp_path_factory.mktemp("comparison")
    with judging(request.param, Release(RELEASE, folder), folder) as started:
        yield started


@pytest.mark.release
@pytest.mark.parametrize("name", EXAMPLES)
def test_example_differs_from_the_release_only_by_its_correction(judge: Judge, name: str) -> None:
    judge.check_example(EXAMPLES[name])


@pytest.mark.parametrize("seed", range(1, 5))
@pytest.mark.each_value("judge")
def test_generated_program_has_the_ledger_of_the_release(judge: Judge, seed: int) -> None:
    judge.check_generated(generate_for_comparison(seed, can_cancel=judge.kind == "python"))


@pytest.mark.release
def test_changes_since_0_8_0_are_detected_and_their_remedies_restore_the_effects(judge: Judge, tmp_path: Path) -> None:
    """docs/operate/earlier-releases.md has these programs."""
    shipping, survey = [wait("paid"), step("ship")], [sleep("pause", 1), step("survey")]
    packing, review = [wait("paid"), wait("packed", 3)], [sleep("pause", 1), wait("reviewed")]
    raced_packing = [wait("paid"), race("packing", [wait("packed")], [sleep("deadline", 3)])]
    signals = {"paid": 2, "reviewed": 9}

    with closing(worker_of(judge.kind, Release(ONE_WAIT_AT_A_TIME, tmp_path).tree, tmp_path)) as old_worker:

        def old_and_new_hours(effect: str, program: Program) -> list[int]:
            ledgers = ledgers_of(program, judge.new_node, {"old": [old_worker], "new": [judge.new_worker]})
            return [hour for ledger in ledgers.values() for hour, name in ledger.effects if name == effect]

        overtaking = Program([gather(shipping, survey)], signals)
        with pytest.raises(AssertionError, match=r"has .*\(1, 'survey'\).* instead of .*\(3, 'survey'\)"):
            replace(judge, old_worker=old_worker, has_mixes=False).check_generated(overtaking)
        assert old_and_new_hours("survey", Program(shipping + survey, signals)) == [3, 3]

        assert old_and_new_hours("packed got nothing", Program([gather(packing, review)], signals)) == [6, 12]
        assert old_and_new_hours("packed got nothing", Program(packing + review, signals)) == [5, 5]
        assert old_and_new_hours("after deadline", Program([gather(raced_packing, review)], signals))[-1] == 5
