"""Generated job programs keep their guarantees under faults, and the model finds the known bugs of release 0.5.0."""

import itertools
from collections.abc import Callable, Iterator
from pathlib import Path

import pytest

from tests.job_programs import trial
from tests.job_programs.scenario import FAULTS, RELEASE, STEP, Scenario, generate, replay_command

pytestmark = pytest.mark.timeout(600)  # a trial has its own deadline, after which its history is printed

SEEDS = range(1, 33)


@pytest.fixture(scope="module")
def shared(tmp_path_factory: pytest.TempPathFactory) -> Iterator[trial.Servers]:
    with trial.servers(tmp_path_factory.mktemp("servers"), RELEASE) as started:
        yield started


def test_seeds_cover_every_worker_fault_and_outbox() -> None:
    scenarios = [generate(seed) for seed in SEEDS]
    assert {worker.kind for scenario in scenarios for worker in scenario.workers} == trial.COMMANDS.keys()
    assert {fault.kind for scenario in scenarios for fault in scenario.faults} == FAULTS.keys()
    assert {scenario.outbox for scenario in scenarios if scenario.has_fault("flush")} == {None, "django", "sqlalchemy"}


@pytest.mark.slow
@pytest.mark.parametrize("seed", SEEDS)
def test_job_programs_keep_their_guarantees(seed: int, shared: trial.Servers, tmp_path: Path) -> None:
    violations, history = trial.run(generate(seed), shared, tmp_path)
    print(history.timeline())
    assert not violations, f"The logs are in {tmp_path}. Replay: {replay_command(seed)}"


def _has_no_faults(scenario: Scenario) -> bool:
    return not scenario.faults


def _flushes_in_outbox_step(scenario: Scenario) -> bool:
    first_steps = {job.name: job.program[0] for job in scenario.jobs if job.outbox and job.program[0]["op"] == "step"}
    return any(
        (fault.kind, fault.path, fault.skip) == ("flush", STEP, 0) and "failures" not in first_steps[fault.job]
        for fault in scenario.faults
        if fault.job in first_steps
    )


@pytest.mark.slow
@pytest.mark.parametrize(
    ("is_candidate", "expected"),
    [
        pytest.param(_has_no_faults, ("was running after the nack", "had its effect in"), id="step beside a failure"),
        pytest.param(_flushes_in_outbox_step, ("neither a job nor a row in the outbox",), id="outbox after a flush"),
    ],
)
def test_model_finds_bug_of_release(
    is_candidate: Callable[[Scenario], bool], expected: tuple[str, ...], shared: trial.Servers, tmp_path: Path
) -> None:
    scenarios = (generate(seed, on_release=True) for seed in itertools.count(1))
    for scenario in itertools.islice(filter(is_candidate, scenarios), 20):
        violations, _ = trial.run(scenario, shared, tmp_path / str(scenario.seed))
        if all(any(text in violation.text for violation in violations) for text in expected):
            print(replay_command(scenario.seed, RELEASE), *violations, sep="\n")
            return
    pytest.fail(f"No scenario has shown {expected} on the workers of {RELEASE}")
