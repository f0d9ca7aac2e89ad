"""Runs the simulator against Python mutants. It kills mutants that matter only under a fault that no test causes.

Each run is a fork of a booted cluster, and the mutant is injected into the fork. Background work that began before the
fork keeps running the original code. The survivors are therefore tried again on nodes that boot with the mutant.
"""

import time
from collections.abc import Iterable, Iterator
from functools import partial
from pathlib import Path
from random import Random

from tests.mutation.coverage_cache import load, save
from tests.mutation.mutant import Mutant
from tests.mutation.python_injection import PythonInjector, inject
from tests.mutation.worker import CoverageResult, Suite
from tests.simulator.checkpoint import Checkpoint
from tests.simulator.cluster import Cluster
from tests.simulator.forks import ForkFailed, in_fork
from tests.simulator.known_bugs import search
from tests.simulator.plan import Spec
from tests.simulator.run import simulate
from tests.simulator.sweep import DEFAULT_SETUP, SEEDS_PER_CHECKPOINT, limited_run, results

RUNS = Suite("runs", PythonInjector, (), ("tests/simulator", "tests/chaos"))
SEEDS = 24
assert SEEDS <= SEEDS_PER_CHECKPOINT
RUNS_PER_MUTANT_MAX = 8
"""Each mutant gets at most this many of the runs that cover its statement."""
RUNS_FROM_BOOT = 2
"""Each survivor gets this many further runs, in which the nodes boot with the mutant."""


def run_mutants(mutants: Iterable[Mutant], jobs: int) -> Iterator[tuple[Mutant, str]]:
    """Yield each mutant with the failure that killed it, or with an empty string if it survived."""
    coverage, survivors = _coverage_of_runs(jobs), []
    for mutant, killed_by in results([*mutants], jobs, partial(_run_mutant, coverage), _same_checkpoint, DEFAULT_SETUP):
        if killed_by:
            yield mutant, killed_by
        else:
            survivors.append(mutant)
    yield from ((one, _run_from_boot(one)) for one in survivors)


def _same_checkpoint(_: object) -> int:
    """Return the same number for every task, so that all tasks may share a booted cluster."""
    return 0


def _coverage_of_runs(jobs: int) -> dict[str, CoverageResult]:
    """Return the coverage of each run. Runs that fail on the original source are left out."""
    names = [f"{seed} 0" for seed in range(SEEDS)]
    coverage = load(RUNS, names)
    if unmeasured := [name for name in names if name not in coverage]:
        coverage |= results(unmeasured, jobs, _measure_coverage, _same_checkpoint, DEFAULT_SETUP)
        save(RUNS, coverage)
    return {name: one for name, one in coverage.items() if not one.failure}


def _run(name: str, cluster: Cluster) -> str:
    return simulate(cluster, Spec(int(name.partition(" ")[0]))).failure


def _measure_coverage(checkpoint: Checkpoint, name: str) -> tuple[str, CoverageResult]:
    def measure(cluster: Cluster) -> CoverageResult:
        began_s = time.process_time()
        with PythonInjector(Path(), {}).record_coverage() as covered:
            failure = _run(name, cluster)
        return CoverageResult(failure, time.process_time() - began_s, covered)

    try:
        return name, limited_run(checkpoint, name, measure)
    except ForkFailed as error:
        return name, CoverageResult(str(error), 0.0, set())


def _run_mutant(coverage: dict[str, CoverageResult], checkpoint: Checkpoint, mutant: Mutant) -> tuple[Mutant, str]:
    """Return the mutant with the first failure among its runs, or with an empty string."""
    covering = [name for name, one in coverage.items() if mutant.location in one.covered]
    selected = Random(mutant.name).sample(covering, min(RUNS_PER_MUTANT_MAX, len(covering)))

    def first_failure() -> str:
        inject(mutant)
        for name in sorted(selected, key=lambda name: coverage[name].duration_s):
            if failure := _failure(checkpoint, name):
                return f"{name}: {failure}"
        return ""

    return mutant, in_fork(first_failure) if selected else ""


def _failure(checkpoint: Checkpoint, name: str) -> str:
    try:
        return limited_run(checkpoint, name, partial(_run, name))
    except ForkFailed as error:
        return str(error).strip().splitlines()[-1]


def _run_from_boot(mutant: Mutant) -> str:
    try:
        found = in_fork(lambda: search(lambda: inject(mutant), [*map(Spec, range(RUNS_FROM_BOOT))], jobs=1))
    except ForkFailed as error:
        return f"nodes that do not begin to serve: {str(error).strip().splitlines()[-1]}"
    return f"simulated run {found.seed}: {found.says}" if found else ""
