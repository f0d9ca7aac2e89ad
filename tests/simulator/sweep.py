"""Many runs, several at a time. Each process has a Valkey, and clusters that serve, from which its runs go on."""

from __future__ import annotations

import os
import signal
import sys
from collections.abc import Callable, Collection, Generator, Iterable, Iterator, Sequence
from itertools import groupby
from math import ceil
from multiprocessing import get_context
from multiprocessing.queues import SimpleQueue
from multiprocessing.sharedctypes import Synchronized
from typing import Generic, NamedTuple, TypeVar

from tests.chaos.world import SETTINGS
from tests.simulator import fake_system
from tests.simulator.checkpoint import Checkpoint
from tests.simulator.cluster import Cluster, simulated_cluster
from tests.simulator.forks import ForkFailed, end_with_parent, in_fork
from tests.simulator.plan import Spec
from tests.simulator.redis.server import DeterministicValkey
from tests.simulator.run import RunResult, prepare, simulate

SEEDS_PER_CHECKPOINT = 100
"""So many seeds in a row share the beginning of their cluster."""
BLOCKS_PER_WORKER = 4
"""At the least, where there are enough seeds: the last ones end at about the same time."""
BLOCK_SIZE_MIN = 5
CPU_S_MAX = 20
"""A run that has taken so much hangs in one turn of a loop. On a busy machine that may be many minutes."""

Task = TypeVar("Task")
Result = TypeVar("Result")
RunTask = Callable[[Checkpoint, Task], Result]
ResultQueue = SimpleQueue[Result | ForkFailed]


class ClusterSetup(NamedTuple):
    """Of a cluster, up to where it serves and runs go on from it."""

    boot: Callable[[Cluster], None]
    settings: dict[str, str]


class _Work(NamedTuple, Generic[Task, Result]):
    """What all workers do together."""

    blocks: Sequence[Sequence[Task]]
    """The orders of each share a start."""
    run: RunTask[Task, Result]
    checkpoint_of: Callable[[Task], int]
    setup: ClusterSetup


_fork = get_context("fork")


def _checkpoint_of(spec: Spec) -> int:
    return spec.seed // SEEDS_PER_CHECKPOINT


DEFAULT_SETUP = ClusterSetup(prepare, SETTINGS)


def run_specs(specs: Iterable[Spec], jobs: int) -> Generator[RunResult]:
    """What became of each run, in the order in which they end. Raises ForkFailed if no cluster begins to serve."""
    return results(specs, jobs, _run_one, _checkpoint_of)


def results(
    tasks: Iterable[Task],
    jobs: int,
    run: RunTask[Task, Result],
    checkpoint_of: Callable[[Task], int],
    setup: ClusterSetup = DEFAULT_SETUP,
) -> Generator[Result]:
    """What `run` returns for each order. Those in a row with the same `checkpoint_of` may share a cluster. Raises ForkFailed
    where `run` does."""
    tasks = list(tasks)
    size = max(BLOCK_SIZE_MIN, ceil(len(tasks) / jobs / BLOCKS_PER_WORKER))
    blocks = [block for _, group in groupby(tasks, key=checkpoint_of) for block in _chunks(list(group), size)]
    work = _Work(blocks, run, checkpoint_of, setup)
    fake_system.warm_caches()
    taken = _fork.Value("i", 0)
    finished: ResultQueue[Result] = _fork.SimpleQueue()
    cores = sorted(os.sched_getaffinity(0))
    # A worker and its Valkey take turns. On one core they need not wake another one each time.
    affinities = [{core} for core in cores] if jobs == len(cores) else [set(cores)] * jobs
    workers = [
        _fork.Process(target=_worker, args=(work, taken, finished, affinity)) for affinity in affinities[: len(blocks)]
    ]
    for worker in workers:
        worker.start()
    try:
        for _ in tasks:
            result = finished.get()
            if isinstance(result, ForkFailed):
                raise result
            yield result
    finally:
        for worker in workers:
            worker.terminate()
            worker.join()


def _chunks(tasks: list[Task], size: int) -> Iterator[list[Task]]:
    return (tasks[at : at + size] for at in range(0, len(tasks), size))


def _worker(
    work: _Work[Task, Result], taken: Synchronized[int], finished: ResultQueue[Result], cores: Collection[int]
) -> None:
    """`taken`: how many of the blocks some worker has taken. A queue of them would fill its pipe, and nobody would read
    what has ended."""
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
    """Those that share a start. Raises ForkFailed."""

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
    """What `body` returns of this run. Raises ForkFailed."""
    return limited_run(checkpoint, f"{spec.seed} {spec.timing_seed}", lambda cluster: body(cluster, spec))


def limited_run(checkpoint: Checkpoint, seed: str, body: Callable[[Cluster], Result]) -> Result:
    """As `checkpoint.run`, but one that never ends fails. Raises ForkFailed."""

    def run(cluster: Cluster) -> Result:
        _limit_cpu_time()
        return body(cluster)

    return checkpoint.run(seed, run)


def _limit_cpu_time() -> None:
    signal.setitimer(signal.ITIMER_PROF, CPU_S_MAX)
