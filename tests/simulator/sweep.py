"""Runs many seeds in parallel. Each worker process has its own Valkey, and forks its runs from checkpoints."""

from __future__ import annotations

import os
import signal
import sys
from collections.abc import Callable, Collection, Generator, Iterable, Iterator, Sequence
from itertools import groupby
from math import ceil
from multiprocessing import get_context
from multiprocessing.process import BaseProcess
from multiprocessing.queues import SimpleQueue
from multiprocessing.sharedctypes import Synchronized
from typing import Generic, NamedTuple, TypeVar

from simpul_server.store.lua_build import bundle
from tests.chaos.world import SETTINGS
from tests.simulator import releases
from tests.simulator.checkpoint import Checkpoint
from tests.simulator.cluster import Cluster, simulated_cluster
from tests.simulator.forks import ForkFailed, end_with_parent, in_fork
from tests.simulator.plan import Spec
from tests.simulator.redis.server import DeterministicValkey
from tests.simulator.run import RunResult, prepare, simulate
from tests.simulator.system import fake_system

SEEDS_PER_CHECKPOINT = 100
"""This many consecutive seeds start from the same booted cluster."""
BLOCKS_PER_WORKER = 4
"""The least number of blocks for each worker, given enough seeds. Small blocks let the workers finish together."""
BLOCK_SIZE_MIN = 5
LOOK_AT_WORKERS_S = 1.0
CPU_S_MAX = 20
"""The CPU time after which a run counts as hung. Wall time would be unreliable on a busy machine."""

Task = TypeVar("Task")
Result = TypeVar("Result")
RunTask = Callable[[Checkpoint, Task], Result]
ResultQueue = SimpleQueue[Result | ForkFailed]


class ClusterSetup(NamedTuple):
    """How to boot the cluster of a checkpoint."""

    boot: Callable[[Cluster], None]
    settings: dict[str, str]


class _Work(NamedTuple, Generic[Task, Result]):
    """The work that all workers share."""

    blocks: Sequence[Sequence[Task]]
    """Groups of tasks. The tasks of one block share a checkpoint."""
    run: RunTask[Task, Result]
    checkpoint_of: Callable[[Task], int]
    setup: ClusterSetup


_fork = get_context("fork")


def _checkpoint_of(spec: Spec) -> int:
    return spec.seed // SEEDS_PER_CHECKPOINT


DEFAULT_SETUP = ClusterSetup(prepare, SETTINGS)


def run_specs(specs: Iterable[Spec], jobs: int) -> Generator[RunResult]:
    """Yield the result of each run as it finishes. Raises ForkFailed if a cluster does not boot."""
    return results(specs, jobs, _run_one, _checkpoint_of)


def results(
    tasks: Iterable[Task],
    jobs: int,
    run: RunTask[Task, Result],
    checkpoint_of: Callable[[Task], int],
    setup: ClusterSetup = DEFAULT_SETUP,
) -> Generator[Result]:
    """Yield what `run` returns for each task. Raises ForkFailed if `run` does.

    Consecutive tasks with the same `checkpoint_of` may share a cluster.
    """
    tasks = list(tasks)
    size = max(BLOCK_SIZE_MIN, ceil(len(tasks) / jobs / BLOCKS_PER_WORKER))
    blocks = [block for _, group in groupby(tasks, key=checkpoint_of) for block in _chunks(list(group), size)]
    work = _Work(blocks, run, checkpoint_of, setup)
    fake_system.warm_caches()
    fake_system.warm_packed(bundle.shipped())
    fake_system.warm_packed(releases.newer_scripts())
    fake_system.warm_packed(releases.scripts_without_combined_calls())
    taken = _fork.Value("i", 0)
    finished: ResultQueue[Result] = _fork.SimpleQueue()
    cores = sorted(os.sched_getaffinity(0))
    # A worker and its Valkey never run at the same time. Sharing a core saves waking another core for each command.
    affinities = [{core} for core in cores] if jobs == len(cores) else [set(cores)] * jobs
    workers = [
        _fork.Process(target=_worker, args=(work, taken, finished, affinity)) for affinity in affinities[: len(blocks)]
    ]
    for worker in workers:
        worker.start()
    try:
        for _ in tasks:
            result = _next_result(finished, workers)
            if isinstance(result, ForkFailed):
                raise result
            yield result
    finally:
        for worker in workers:
            worker.terminate()
            worker.join()


def _next_result(finished: ResultQueue[Result], workers: Sequence[BaseProcess]) -> Result | ForkFailed:
    """Wait for a result. Returns a failure if a worker was killed, because its results would never come."""
    reader = finished._reader  # type: ignore[attr-defined]
    while not reader.poll(LOOK_AT_WORKERS_S):
        if codes := [worker.exitcode for worker in workers if worker.exitcode]:
            return ForkFailed(f"a worker ended with status {codes[0]}")
    return finished.get()


def in_seed_order(finished: Iterable[RunResult], first_seed: int) -> Iterator[RunResult]:
    """Yield the results of consecutive seeds in order, each as soon as all earlier ones are there."""
    early: dict[int, RunResult] = {}
    next_seed = first_seed
    for result in finished:
        early[result.spec.seed] = result
        while next_seed in early:
            yield early.pop(next_seed)
            next_seed += 1


def _chunks(tasks: list[Task], size: int) -> Iterator[list[Task]]:
    return (tasks[at : at + size] for at in range(0, len(tasks), size))


def _worker(
    work: _Work[Task, Result], taken: Synchronized[int], finished: ResultQueue[Result], cores: Collection[int]
) -> None:
    """Take blocks and run them until none is left.

    `taken` counts the blocks that workers have taken. A queue of blocks would fill its pipe and block the parent before
    it reads any result.
    """
    os.sched_setaffinity(0, cores)
    signal.signal(signal.SIGTERM, lambda *_: sys.exit(0))
    end_with_parent(signal.SIGTERM)
    valkey, spare = DeterministicValkey(), DeterministicValkey()
    valkey.spare = spare
    try:
        valkey.start()
        spare.start()
        while (number := _take_block(taken)) < len(work.blocks):
            _run_block(work.blocks[number], work, valkey, finished)
    except ForkFailed as error:
        finished.put(error)
    finally:
        valkey.stop()
        spare.stop()


def _take_block(taken: Synchronized[int]) -> int:
    with taken.get_lock():
        taken.value += 1
        return taken.value - 1


def _run_block(
    tasks: Sequence[Task], work: _Work[Task, Result], valkey: DeterministicValkey, finished: ResultQueue[Result]
) -> None:
    """Boot one cluster and run each task from its checkpoint. Raises ForkFailed."""

    def boot() -> None:
        _limit_cpu_time()
        with simulated_cluster(work.checkpoint_of(tasks[0]), valkey, **work.setup.settings) as cluster:
            work.setup.boot(cluster)
            signal.setitimer(signal.ITIMER_PROF, 0)
            checkpoint = Checkpoint(cluster)
            for task in tasks:
                finished.put(work.run(checkpoint, task))

    in_fork(boot)


def _run_one(checkpoint: Checkpoint, spec: Spec) -> RunResult:
    try:
        return run_of(checkpoint, spec, simulate)
    except ForkFailed as error:
        return RunResult(spec, (), 0, [], [str(error)], "", {}, (), ())


def run_of(checkpoint: Checkpoint, spec: Spec, body: Callable[[Cluster, Spec], Result]) -> Result:
    """Run `body` with the spec's seeds and return its result. Raises ForkFailed."""
    return limited_run(checkpoint, f"{spec.seed} {spec.timing_seed}", lambda cluster: body(cluster, spec))


def limited_run(checkpoint: Checkpoint, seed: str, body: Callable[[Cluster], Result]) -> Result:
    """Call `checkpoint.run` with a limit on CPU time. Raises ForkFailed."""

    def run(cluster: Cluster) -> Result:
        _limit_cpu_time()
        return body(cluster)

    return checkpoint.run(seed, run)


def _limit_cpu_time() -> None:
    signal.setitimer(signal.ITIMER_PROF, CPU_S_MAX)
