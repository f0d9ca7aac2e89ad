"""Tests that a failing run shrinks to the faults and clients that it needs."""

from collections.abc import Iterable

from tests.simulator.plan import Spec, plan
from tests.simulator.run import RunResult
from tests.simulator.shrink import shrink

SEED = next(seed for seed in range(100) if len(plan(Spec(seed)).schedule) == 8)


def _result(spec: Spec) -> RunResult:
    """Fake a run that fails if it has faults 2 and 5 and client 1, unless its timing seed is 1."""
    faults = {scheduled.number for scheduled in plan(spec).schedule}
    fails = {2, 5} <= faults and (spec.clients is None or 1 in spec.clients) and spec.timing_seed != 1
    return RunResult(spec, (), 0, [], ["two holders"] if fails else [], "", {}, (), ())


def _run_specs(specs: Iterable[Spec]) -> Iterable[RunResult]:
    return map(_result, specs)


def test_shrinking_keeps_only_the_faults_and_clients_needed_for_the_failure() -> None:
    small = shrink(_result(Spec(SEED)), _run_specs)
    assert small.spec.faults == (2, 5)
    assert small.spec.clients == (1,)


def test_the_command_repeats_the_run() -> None:
    assert (
        Spec(7, (2, 5), (), 3).command
        == "python -m tests.simulator --seed 7 --faults 2,5 --clients none --timing-seed 3"
    )
