"""Generated families have their effects in order, and the rules find a known bug."""

from collections.abc import Iterator
from pathlib import Path

import pytest

from tests.harness.nodes.releases import COMMITS
from tests.job_programs import trial
from tests.job_programs.families.scenario import CONDITIONS, RELEASE, DeadLetterPlan, FamilyScenario, generate
from tests.job_programs.families.trial import FamilyTrial
from tests.job_programs.scenario import STEP, Fault, Job, Operation, Worker, replay_command

pytestmark = [pytest.mark.slow, pytest.mark.timeout(600)]  # a trial has its own deadline

_BEGIN = {"op": "begin", "name": "begin"}
_PURGE = DeadLetterPlan((), is_early=False, rank=1)


@pytest.fixture(scope="module")
def shared(tmp_path_factory: pytest.TempPathFactory) -> Iterator[trial.Servers]:
    with trial.servers(tmp_path_factory.mktemp("servers"), RELEASE) as started:
        yield started


@pytest.mark.first_cases(2)
@pytest.mark.parametrize("seed", range(1, len(CONDITIONS) + 1))
def test_families_have_their_effects_in_order_and_end(seed: int, shared: trial.Servers, tmp_path: Path) -> None:
    violations, history = trial.run(generate(seed), shared, tmp_path, FamilyTrial)
    print(history.timeline())
    assert not violations, f"The logs are in {tmp_path}. Replay: {replay_command(seed, families=True)}"


def _step(name: str, *failures: str) -> Operation:
    return {"op": "step", "name": name, "failures": failures, "slow": True}


def _order(work: Operation) -> Job:
    refund = {"op": "on_failure", "name": "cleanup", "jobs": [{"name": "cleanup", "program": [_step("refund")]}]}
    return Job("order", [_BEGIN, refund, work])


@pytest.mark.parametrize("kind", ["processes", "typescript"])
def test_refund_follows_a_concurrent_step_past_the_time_limit(kind: str, shared: trial.Servers, tmp_path: Path) -> None:
    branches = [[_step("charge") | {"ignores_abort": True}], [_step("check", "reject")]]
    order = _order({"op": "group", "name": "both", "how": "gather", "branches": branches})
    faults = [Fault(fault, STEP, None, 0, after_request=False, step="charge") for fault in ("hung_step", "linger")]
    scenario = FamilyScenario(0, [order], [Worker(kind)], faults, plans={"order": _PURGE, "cleanup": _PURGE})
    violations, history = trial.run(scenario, shared, tmp_path, FamilyTrial)
    print(history.timeline())
    assert not violations


@pytest.mark.release
def test_rules_find_that_0_7_0_ships_after_a_refund(tmp_path: Path) -> None:
    child = {"name": "child", "program": [_BEGIN, _step("ship", "reject")]}
    order = _order({"op": "children", "name": "shipping", "jobs": [child]})
    plans = {"order": _PURGE, "child": DeadLetterPlan(("redrive",), is_early=False, rank=0)}
    scenario = FamilyScenario(0, [order], [Worker("async", is_old=True)], [], plans=plans)
    with trial.servers(tmp_path, COMMITS["0.7.0"], has_old_node=True) as servers:
        violations, _ = trial.run(scenario, servers, tmp_path / "trial", FamilyTrial)
    assert violations == [("cleanups_have_the_last_word", "ship of child#2 began after refund of cleanup#1")]
