"""Shows mutations of Python to whole simulated runs: what only a fault would notice that no test has.

Each run is a fork of a process whose cluster serves already, and the mutation is put into the fork. What is left is
shown to nodes that start with it: background work that began before the fork goes on as it was.
"""

import time
from collections.abc import Iterable, Iterator
from functools import partial
from pathlib import Path
from random import Random

from tests.mutation.live_python import LivePython, put_in
from tests.mutation.mutation import Mutation
from tests.mutation.reached import load, save
from tests.mutation.worker import Measured, Suite
from tests.simulator.checkpoint import Checkpoint
from tests.simulator.cluster import Cluster
from tests.simulator.forks import ForkFailed, in_fork
from tests.simulator.known_bugs import search
from tests.simulator.plan import Spec
from tests.simulator.run import simulate
from tests.simulator.sweep import DEFAULT_SETUP, SEEDS_PER_CHECKPOINT, limited_run, results

RUNS = Suite("runs", LivePython, (), ("tests/simulator", "tests/chaos"))
SEEDS = 24
assert SEEDS <= SEEDS_PER_CHECKPOINT
SHOWN_MOST = 8
"""To each mutation, of the runs that reach its statement."""
STARTS_SHOWN = 2
"""Runs whose nodes start with a mutation that nothing else noticed."""


def judge(mutations: Iterable[Mutation], jobs: int) -> Iterator[tuple[Mutation, str]]:
    """Each with what failed; empty if nothing did."""
    reached, left = _reached(jobs), []
    for mutation, seen_by in results([*mutations], jobs, partial(_judge, reached), _one, DEFAULT_SETUP):
        if seen_by:
            yield mutation, seen_by
        else:
            left.append(mutation)
    yield from ((one, _seen_at_start(one)) for one in left)


def _one(_: object) -> int:
    """All may share a start."""
    return 0


def _reached(jobs: int) -> dict[str, Measured]:
    """What each run reaches, without those that fail anyway."""
    names = [f"{seed} 0" for seed in range(SEEDS)]
    measured = load(RUNS, names)
    if new := [name for name in names if name not in measured]:
        measured |= results(new, jobs, _measure, _one, DEFAULT_SETUP)
        save(RUNS, measured)
    return {name: one for name, one in measured.items() if not one.failure}


def _run(name: str, cluster: Cluster) -> str:
    return simulate(cluster, Spec(int(name.partition(" ")[0]))).failure


def _measure(checkpoint: Checkpoint, name: str) -> tuple[str, Measured]:
    def watched(cluster: Cluster) -> Measured:
        began_s = time.process_time()
        with LivePython(Path(), {}).watched() as reached:
            failure = _run(name, cluster)
        return Measured(failure, time.process_time() - began_s, reached)

    try:
        return name, limited_run(checkpoint, name, watched)
    except ForkFailed as error:
        return name, Measured(str(error), 0.0, set())


def _judge(reached: dict[str, Measured], checkpoint: Checkpoint, mutation: Mutation) -> tuple[Mutation, str]:
    """With what failed."""
    reaching = [name for name, one in reached.items() if mutation.place in one.reached]
    shown = Random(mutation.name).sample(reaching, min(SHOWN_MOST, len(reaching)))

    def first_failure() -> str:
        put_in(mutation)
        for name in sorted(shown, key=lambda name: reached[name].took_s):
            if failure := _failure(checkpoint, name):
                return f"{name}: {failure}"
        return ""

    return mutation, in_fork(first_failure) if shown else ""


def _failure(checkpoint: Checkpoint, name: str) -> str:
    try:
        return limited_run(checkpoint, name, partial(_run, name))
    except ForkFailed as error:
        return str(error).strip().splitlines()[-1]


def _seen_at_start(mutation: Mutation) -> str:
    try:
        found = in_fork(lambda: search(lambda: put_in(mutation), [*map(Spec, range(STARTS_SHOWN))], jobs=1))
    except ForkFailed as error:
        return f"nodes that do not begin to serve: {str(error).strip().splitlines()[-1]}"
    return f"simulated run {found.seed}: {found.says}" if found else ""
