"""`make mutants`: change the source by rule, one place at a time, and see a test fail."""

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

from tests.mutation import reached, sample, simulated
from tests.mutation.choice import Choice
from tests.mutation.equivalent import EQUIVALENT
from tests.mutation.mutation import Mutation
from tests.mutation.sources import NOUNS, SCRIPTS, SUITES, mutations_of
from tests.mutation.worker import Measure, Measured
from tests.mutation.workers import Workers, started
from tests.simulator.redis import determinism

CORES = os.cpu_count() or 1
JOBS_PER_CORE = 3
"""Many mutations make a test wait until its time is up, and the core is free meanwhile."""


class Judged(NamedTuple):
    mutation: Mutation
    seen_by: str

    @property
    def is_equivalent(self) -> bool:
        return not self.seen_by and self.mutation.name in EQUIVALENT

    @property
    def has_survived(self) -> bool:
        return not self.seen_by and not self.is_equivalent


def main() -> int:
    """Exit status 1 if a mutation survived that is not known to be equivalent."""
    parser = argparse.ArgumentParser(prog="python -m tests.mutation", description=__doc__)
    parser.add_argument("only", nargs="*", help="parts of file names, or ids of mutations (default: all)")
    parser.add_argument(
        "--jobs", type=int, default=JOBS_PER_CORE * CORES, help="processes (default: three for each core)"
    )
    parser.add_argument(
        "--sample", action="store_true", help="check within seconds that the tests of scripts notice some mutations"
    )
    parser.add_argument("--rules", help="by which rules, with commas between (default: those of the suite)")
    parser.add_argument("--some", type=int, default=0, help="use only this many, chosen by --seed")
    parser.add_argument("--seed", default="", help="choose other mutations")
    parser.add_argument(
        "--by", nargs="+", metavar="TESTS", help="show them to these files alone: soon says what a new test is worth"
    )
    parser.add_argument(
        "--budget", type=float, help="seconds for all tests of one mutation (default: those of the suite)"
    )
    parser.add_argument("--list", action="store_true", help="list each mutation with the test that noticed it")
    options = parser.parse_args()
    console = Console(soft_wrap=True, markup=False, highlight=False)
    has_survivors = False
    if options.sample:
        with started(min(options.jobs, CORES), SCRIPTS) as workers:
            caught, missed = sample.judge(mutations_of(SCRIPTS), workers)
        console.print(f"{caught} caught, {len(missed)} not:", *map(str, missed), sep="\n  ")
        return int(caught < sample.CAUGHT_LEAST)
    for suite in SUITES:
        rules = (options.rules or suite.rules).split(",")
        chosen = [one for one in mutations_of(suite) if _is_asked_for(one, options.only, rules)]
        if options.some:
            chosen = random.Random(options.seed).sample(chosen, min(options.some, len(chosen)))
        if chosen:
            judges = suite._replace(tests=tuple(options.by)) if options.by else suite
            judges = judges._replace(budget_s=options.budget or suite.budget_s)
            with started(options.jobs, judges) as workers, Progress(console=console, refresh_per_second=2) as progress:
                judged = list(_judge(chosen, workers, progress, is_listed=options.list))
            if suite is NOUNS and not options.by:
                judged = list(_with_runs(judged, min(options.jobs, CORES), console))
            console.print(_table(judged))
            has_survivors |= any(one.has_survived for one in judged)
    return int(has_survivors)


def _is_asked_for(mutation: Mutation, words: list[str], rules: list[str]) -> bool:
    if mutation.name in words:
        return True
    return mutation.change.rule in rules and (not words or any(word in mutation.name for word in words))


def _judge(mutations: list[Mutation], workers: Workers, progress: Progress, *, is_listed: bool) -> Iterator[Judged]:
    choice = Choice(_measure(workers, progress), workers.suite.budget_s)
    task = progress.add_task("mutations", total=len(mutations))
    for order, seen_by in workers.results(choice.order(one) for one in mutations):
        judged = Judged(order.mutation, seen_by)
        choice.note(*judged)
        if is_listed:
            progress.console.print(f"{judged.mutation}: {seen_by or 'NOT SEEN'}")
        elif judged.has_survived:
            progress.console.print(f"SURVIVED {judged.mutation}\n  make mutants ARGS={judged.mutation.name}")
        progress.advance(task)
        yield judged


def _with_runs(judged: list[Judged], jobs: int, console: Console) -> Iterator[Judged]:
    """Simulated runs see some of what survived."""
    yield from (one for one in judged if not one.has_survived)
    survivors = [one.mutation for one in judged if one.has_survived]
    if skip_reason := determinism.skip_reason():
        console.print(f"no simulated runs: {skip_reason}")
        yield from (Judged(one, "") for one in survivors)
        return
    for mutation, seen_by in simulated.judge(survivors, jobs) if survivors else ():
        if seen_by:
            console.print(f"SEEN AFTER ALL {mutation}\n  by {seen_by}")
        yield Judged(mutation, seen_by)


def _measure(workers: Workers, progress: Progress) -> dict[str, Measured]:
    """What each test takes and reaches; those that fail are left out."""
    measured = reached.load(workers.suite, workers.tests)
    new = [test for test in workers.tests if test not in measured]
    task = progress.add_task("tests", total=len(new))
    try:
        for order, result in workers.results(map(Measure, new)):
            if isinstance(result, str) or result.failure:
                why = result if isinstance(result, str) else result.failure
                progress.console.print(f"LEFT OUT, for it fails without any mutation: {order.test}\n{why}")
            else:
                measured[order.test] = result
            progress.advance(task)
    finally:
        if new:
            reached.save(workers.suite, measured)
    return measured


def _table(judged: list[Judged]) -> Table:
    files: dict[str, list[Judged]] = defaultdict(list)
    for one in judged:
        files[one.mutation.file].append(one)
        files["all"].append(one)
    table = Table("file", "mutations", "caught", "equivalent", "survived")
    for file in (*sorted(files.keys() - {"all"}), "all"):
        found = files[file]
        counts = (
            len(found),
            sum(1 for one in found if one.seen_by),
            sum(one.is_equivalent for one in found),
            sum(one.has_survived for one in found),
        )
        table.add_row(file, *map(str, counts))
    return table


if __name__ == "__main__":
    sys.exit(main())
