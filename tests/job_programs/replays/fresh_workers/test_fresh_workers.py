"""A job does the same with a fresh worker after every call as without any interruption, or stops with a reason."""

from collections.abc import Iterator
from contextlib import closing
from pathlib import Path

import pytest

from tests.harness.nodes.releases import COMMITS, Release
from tests.harness.suite.release_tier import cases
from tests.harness.support import ROOT
from tests.job_programs.replays.fresh_workers.examples import EXAMPLES, RIGHT_ON_0_19_0
from tests.job_programs.replays.fresh_workers.generator import generate
from tests.job_programs.replays.fresh_workers.trial import KINDS, FreshWorkers, Trial

pytestmark = [pytest.mark.slow, pytest.mark.timeout(600)]

CI_SEEDS = (1, 2)
EXAMPLE_CASES = [(kind, name) for name, example in EXAMPLES.items() for kind in example.kinds]


@pytest.fixture(scope="module")
def workers(tmp_path_factory: pytest.TempPathFactory) -> Iterator[FreshWorkers]:
    with closing(FreshWorkers(ROOT, tmp_path_factory.mktemp("workers"))) as started:
        yield started


@pytest.fixture(scope="module")
def workers_with_flat_names(tmp_path_factory: pytest.TempPathFactory) -> Iterator[FreshWorkers]:
    folder = tmp_path_factory.mktemp("released")
    with closing(FreshWorkers(Release(COMMITS["0.19.0"], folder).tree, folder)) as started:
        yield started


@pytest.mark.parametrize("seed", cases(range(1, 41), in_ci=CI_SEEDS))
@pytest.mark.parametrize("kind", KINDS)
def test_generated_program_has_the_ledger_of_an_uninterrupted_run_or_a_justified_stop(
    shared_movable_url: str, workers: FreshWorkers, tmp_path: Path, kind: str, seed: int
) -> None:
    print(f"python -m {__package__} --worker {kind} --seed {seed} --seeds 1 --shrink")
    Trial(shared_movable_url, workers, kind, tmp_path).check(generate(seed, kind))


@pytest.mark.release
@pytest.mark.parametrize(("kind", "name"), EXAMPLE_CASES)
def test_example_has_the_ledger_of_an_uninterrupted_run_or_a_justified_stop(
    shared_movable_url: str, workers: FreshWorkers, tmp_path: Path, kind: str, name: str
) -> None:
    Trial(shared_movable_url, workers, kind, tmp_path).check(EXAMPLES[name].program)


@pytest.mark.release
@pytest.mark.parametrize(("kind", "name"), [case for case in EXAMPLE_CASES if case[1] not in RIGHT_ON_0_19_0])
def test_example_finds_the_fault_of_an_earlier_release(
    shared_movable_url: str, workers_with_flat_names: FreshWorkers, tmp_path: Path, kind: str, name: str
) -> None:
    with pytest.raises(AssertionError, match="kills: "):
        Trial(shared_movable_url, workers_with_flat_names, kind, tmp_path).check(EXAMPLES[name].program)
