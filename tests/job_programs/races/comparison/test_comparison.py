"""Jobs have the same effects as on the last release, except for the corrections."""

from collections.abc import Iterator

import pytest

from tests.harness.nodes.releases import Release
from tests.job_programs.races.comparison.examples import EXAMPLES
from tests.job_programs.races.comparison.judge import RELEASE, Judge, judging
from tests.job_programs.races.program import generate_for_comparison
from tests.job_programs.races.trial import COMMANDS
from tests.typescript.package import built

pytestmark = [pytest.mark.slow, pytest.mark.timeout(600)]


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
