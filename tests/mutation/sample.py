"""A quick check that the Lua tests kill a fixed sample of mutants."""

import hashlib
from typing import NamedTuple

from tests.mutation.mutant import Mutant
from tests.mutation.selection import own_tests
from tests.mutation.worker import RunMutant
from tests.mutation.worker_pool import WorkerPool

SAMPLE_SIZE = 8
KILLED_MIN = 4
"""Fewer kills mean that the tests have become too weak. `make mutants` reports every survivor."""


class SampleResult(NamedTuple):
    killed: int
    survivors: list[Mutant]


def run(mutants: list[Mutant], pool: WorkerPool) -> SampleResult:
    """Run a sample of the mutants, each against the tests that were written for its script."""
    requests: list[RunMutant] = []
    for mutant in sorted(mutants, key=_shuffle_key):
        if tests := sorted(own_tests(mutant.file, pool.tests)):
            requests.append(RunMutant(mutant, tests, [0.1] * len(tests)))
        if len(requests) == SAMPLE_SIZE:
            break
    survivors = [request.mutant for request, killed_by in pool.results(requests) if not killed_by]
    return SampleResult(len(requests) - len(survivors), survivors)


def _shuffle_key(mutant: Mutant) -> bytes:
    """Return a pseudo-random sort key that depends only on the mutant's name."""
    return hashlib.sha256(mutant.name.encode()).digest()
