"""Generated job programs keep their guarantees under faults, and the model finds known bugs."""

import itertools
from collections.abc import Callable, Iterator
from pathlib import Path

import pytest

from tests.harness.nodes.releases import COMMITS
from tests.harness.suite.release_tier import cases
from tests.job_programs import model, trial
from tests.job_programs.scenario import FAULTS, OF_SAGAS, RELEASE, STEP, Job, Scenario, Worker, generate, replay_command

pytestmark = pytest.mark.timeout(600)  # a trial has its own deadline, after which its history is printed

SEEDS = (4, 8, 9, 11, 14, 19, 26, 28, 29, 30)
"""Seeds that together cover every worker and fault."""
CI_SEEDS = (4, 8, 9, 11, 30)
"""The seeds that CI runs. Among them, only 30 uses SQLAlchemy's outbox and a stop timeout."""
WITH_KNOWN_BUGS = COMMITS["0.5.0"]
"""Its workers show that the model finds real bugs."""
WITHOUT_STORED_FAILURES = COMMITS["0.18.0"]
"""Its workers run a plain step again after the job has caught that step's error."""


@pytest.fixture(scope="module")
def shared(tmp_path_factory: pytest.TempPathFactory) -> Iterator[trial.Servers]:
    with trial.servers(tmp_path_factory.mktemp("servers"), RELEASE) as started:
        yield started


@pytest.fixture(scope="module")
def with_known_bugs(tmp_path_factory: pytest.TempPathFactory) -> Iterator[trial.Servers]:
    with trial.servers(tmp_path_factory.mktemp("servers"), WITH_KNOWN_BUGS) as started:
        yield started


def test_seeds_cover_every_worker_fault_and_outbox() -> None:
    scenarios = [generate(seed) for seed in SEEDS]
    assert {worker.kind for scenario in scenarios for worker in scenario.workers} == trial.COMMANDS.keys()
    assert {fault.kind for scenario in scenarios for fault in scenario.faults} == FAULTS.keys()
    assert {scenario.outbox for scenario in scenarios if scenario.has_fault("flush")} == {None, "django", "sqlalchemy"}
    assert {fault.path for scenario in scenarios for fault in scenario.faults} >= set(OF_SAGAS.values())


@pytest.mark.parametrize("kind", ["async", "threads", "typescript"])
def test_seeds_cover_sagas_children_and_cleanups_on_each_interpreter(kind: str) -> None:
    scenarios = [scenario for scenario in map(generate, SEEDS) if Worker(kind) in scenario.workers]
    used = {name for scenario in scenarios for found in scenario.operations() for name in (found["op"], *found)}
    assert used >= {*OF_SAGAS, "is_saga", "single", "return_failures", "queue"}
    assert "timeout_ms" in used or kind == "threads"


@pytest.mark.slow
@pytest.mark.parametrize("seed", cases(range(1, 33), in_ci=CI_SEEDS))
def test_job_programs_keep_their_guarantees(seed: int, shared: trial.Servers, tmp_path: Path) -> None:
    violations, history = trial.run(generate(seed), shared, tmp_path)
    print(history.timeline())
    assert not violations, f"The logs are in {tmp_path}. Replay: {replay_command(seed)}"


def _step(name: str, *failures: str) -> dict[str, object]:
    return {"op": "step", "name": name, "failures": failures}


@pytest.mark.slow
def test_model_finds_that_a_saga_compensates_and_completes_if_its_failure_is_not_stored(tmp_path: Path) -> None:
    saga = {"op": "catch", "name": "saga", "body": [_step("ship", "fail")], "undo": [_step("refund")]}
    job = Job("job", [saga | {"is_saga": True, "any_error": True}])
    with trial.servers(tmp_path, WITHOUT_STORED_FAILURES) as servers:
        violations, _ = trial.run(Scenario(0, [job], [Worker("async", is_old=True)], []), servers, tmp_path / "trial")
    assert [rule for rule, _ in violations] == ["no_job_compensates_and_completes", "replays_ask_for_all_stored_steps"]
    assert all("refund" in text for _, text in violations)


@pytest.mark.slow
def test_model_finds_a_missing_and_a_needless_cleanup(shared: trial.Servers, tmp_path: Path) -> None:
    """The job dies, is restarted and completes. With swapped ids, the cleanup that has run is that of the success."""
    cleanup = {"op": "on_failure", "name": "undo", "jobs": [{"name": "cleanup", "program": [_step("refund")]}]}
    scenario = Scenario(0, [Job("job", [cleanup, _step("ship", "reject")])], [Worker("async")], [])
    violations, history = trial.run(scenario, shared, tmp_path)
    assert not violations
    released, discarded = history.find("registered")
    released.id, discarded.id = discarded.id, released.id
    assert set(model.check(scenario, history)) >= {
        ("cleanups_run_if_their_job_failed", "undo of job#1 did not run to its end, although its job has failed"),
        ("cleanups_run_only_if_their_job_failed", "undo of job#2 has run, although its job is done"),
    }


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
@pytest.mark.release
def test_model_finds_bug_of_release(
    is_candidate: Callable[[Scenario], bool], expected: tuple[str, ...], with_known_bugs: trial.Servers, tmp_path: Path
) -> None:
    scenarios = (generate(seed, on_release=True) for seed in itertools.count(1))
    for scenario in itertools.islice(filter(is_candidate, scenarios), 20):
        violations, _ = trial.run(scenario, with_known_bugs, tmp_path / str(scenario.seed))
        if all(any(text in violation.text for violation in violations) for text in expected):
            print(replay_command(scenario.seed, WITH_KNOWN_BUGS), *violations, sep="\n")
            return
    pytest.fail(f"No scenario has shown {expected} on the workers of {WITH_KNOWN_BUGS}")
