"""`make mutants`: change the source in one place at a time, and check that a test kills each mutant."""

import argparse
import os
import random
import sys
from collections import defaultdict
from collections.abc import Iterator
from typing import NamedTuple

from rich.console import Console
from rich.progress import Progress
from rich.table import Table

from tests.mutation import coverage_cache, sample, simulated_runs
from tests.mutation.equivalent import EQUIVALENT
from tests.mutation.mutant import Mutant
from tests.mutation.selection import Selection
from tests.mutation.suites import SCRIPTS, SERVICE, SUITES, mutants_of
from tests.mutation.worker import INCONCLUSIVE, CoverageResult, MeasureCoverage
from tests.mutation.worker_pool import WorkerPool, start_pool
from tests.simulator.redis import determinism

CORES = os.cpu_count() or 1
JOBS_PER_CORE = 3
"""Many mutants make a test wait for its timeout. Another job can use the core in that time."""


class MutantResult(NamedTuple):
    mutant: Mutant
    killed_by: str
    """The test or the error that killed the mutant, or empty."""

    @property
    def is_equivalent(self) -> bool:
        return not self.killed_by and self.mutant.name in EQUIVALENT

    @property
    def has_survived(self) -> bool:
        return not self.killed_by and not self.is_equivalent


def main() -> int:
    """Return exit status 1 if a mutant survived that is not listed as equivalent."""
    parser = argparse.ArgumentParser(prog="python -m tests.mutation", description=__doc__)
    parser.add_argument("only", nargs="*", help="parts of file names, or names of mutants (default: all)")
    parser.add_argument(
        "--jobs", type=int, default=JOBS_PER_CORE * CORES, help="processes (default: three for each core)"
    )
    parser.add_argument(
        "--sample", action="store_true", help="check within seconds that the Lua tests kill a sample of mutants"
    )
    parser.add_argument("--rules", help="mutation operators, separated by commas (default: those of the suite)")
    parser.add_argument("--some", type=int, default=0, help="run only this many mutants, chosen by --seed")
    parser.add_argument("--seed", default="", help="the seed for --some")
    parser.add_argument(
        "--by", nargs="+", metavar="TESTS", help="run only these test files, to see which mutants they kill"
    )
    parser.add_argument(
        "--budget", type=float, help="seconds for all tests of one mutant (default: those of the suite)"
    )
    parser.add_argument("--list", action="store_true", help="list each mutant with the test that killed it")
    options = parser.parse_args()
    console = Console(soft_wrap=True, markup=False, highlight=False)
    has_survivors = False
    if options.sample:
        with start_pool(min(options.jobs, CORES), SCRIPTS) as pool:
            killed, survivors = sample.run(mutants_of(SCRIPTS), pool)
        console.print(f"{killed} killed, {len(survivors)} survived:", *map(str, survivors), sep="\n  ")
        return int(killed < sample.KILLED_MIN)
    for suite in SUITES:
        operators = (options.rules or suite.operators).split(",")
        chosen = [one for one in mutants_of(suite) if _is_selected(one, options.only, operators)]
        if options.some:
            chosen = random.Random(options.seed).sample(chosen, min(options.some, len(chosen)))
        if chosen:
            adjusted = suite._replace(tests=tuple(options.by)) if options.by else suite
            adjusted = adjusted._replace(budget_s=options.budget or suite.budget_s)
            with (
                start_pool(options.jobs, adjusted) as pool,
                Progress(console=console, refresh_per_second=2) as progress,
            ):
                results = list(_run_mutants(chosen, pool, progress, is_listed=options.list))
            if suite is SERVICE and not options.by:
                results = list(_retry_survivors(results, min(options.jobs, CORES), console))
            console.print(_table(results))
            has_survivors |= any(one.has_survived for one in results)
    return int(has_survivors)


def _is_selected(mutant: Mutant, words: list[str], operators: list[str]) -> bool:
    if mutant.name in words:
        return True
    return mutant.change.operator in operators and (not words or any(word in mutant.name for word in words))


def _conclusive_results(mutants: list[Mutant], pool: WorkerPool, selection: Selection) -> Iterator[MutantResult]:
    """Run each mutant. It is run again without a test that also fails after the mutant is removed."""
    while mutants:
        again = []
        for request, killed_by in pool.results(selection.request_for(one) for one in mutants):
            if killed_by.startswith(INCONCLUSIVE):
                selection.unreliable.add(killed_by.removeprefix(INCONCLUSIVE))
                again.append(request.mutant)
            else:
                yield MutantResult(request.mutant, killed_by)
        mutants = again


def _run_mutants(
    mutants: list[Mutant], pool: WorkerPool, progress: Progress, *, is_listed: bool
) -> Iterator[MutantResult]:
    selection = Selection(_measure_coverage(pool, progress), pool.suite.budget_s)
    task = progress.add_task("mutants", total=len(mutants))
    for result in _conclusive_results(mutants, pool, selection):
        selection.record(*result)
        if is_listed:
            progress.console.print(f"{result.mutant}: {result.killed_by or 'NOT KILLED'}")
        elif result.has_survived:
            progress.console.print(f"SURVIVED {result.mutant}\n  make mutants ARGS={result.mutant.name}")
        progress.advance(task)
        yield result


def _retry_survivors(results: list[MutantResult], jobs: int, console: Console) -> Iterator[MutantResult]:
    """Run the simulator against the survivors, and yield the final result of every mutant."""
    yield from (one for one in results if not one.has_survived)
    survivors = [one.mutant for one in results if one.has_survived]
    if skip_reason := determinism.skip_reason():
        console.print(f"no simulated runs: {skip_reason}")
        yield from (MutantResult(one, "") for one in survivors)
        return
    for mutant, killed_by in simulated_runs.run_mutants(survivors, jobs) if survivors else ():
        if killed_by:
            console.print(f"KILLED IN SIMULATION {mutant}\n  by {killed_by}")
        yield MutantResult(mutant, killed_by)


def _measure_coverage(pool: WorkerPool, progress: Progress) -> dict[str, CoverageResult]:
    """Return the duration and the coverage of each test. Tests that fail on the original source are left out."""
    coverage = coverage_cache.load(pool.suite, pool.tests)
    unmeasured = [test for test in pool.tests if test not in coverage]
    task = progress.add_task("tests", total=len(unmeasured))
    try:
        for request, result in pool.results(map(MeasureCoverage, unmeasured)):
            if isinstance(result, str) or result.failure:
                failure = result if isinstance(result, str) else result.failure
                progress.console.print(f"LEFT OUT, because it fails on the original source: {request.test}\n{failure}")
            else:
                coverage[request.test] = result
            progress.advance(task)
    finally:
        if unmeasured:
            coverage_cache.save(pool.suite, coverage)
    return coverage


def _table(results: list[MutantResult]) -> Table:
    files: dict[str, list[MutantResult]] = defaultdict(list)
    for one in results:
        files[one.mutant.file].append(one)
        files["all"].append(one)
    table = Table("file", "mutants", "killed", "equivalent", "survived")
    for file in (*sorted(files.keys() - {"all"}), "all"):
        found = files[file]
        counts = (
            len(found),
            sum(1 for one in found if one.killed_by),
            sum(one.is_equivalent for one in found),
            sum(one.has_survived for one in found),
        )
        table.add_row(file, *map(str, counts))
    return table


if __name__ == "__main__":
    sys.exit(main())
