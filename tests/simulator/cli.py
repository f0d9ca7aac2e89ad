"""`python -m tests.simulator`: run seeds with a progress bar, then shrink and print the first failing run."""

import argparse
import os
import resource
import sys
import time
from collections import Counter
from collections.abc import Iterable, Sequence
from itertools import count, islice

from rich.console import Console
from rich.progress import BarColumn, MofNCompleteColumn, Progress, TextColumn, TimeRemainingColumn

from tests.simulator.coverage import LETTERS, Coverage
from tests.simulator.plan import Spec, plan
from tests.simulator.redis import determinism
from tests.simulator.run import RunResult
from tests.simulator.shrink import shrink
from tests.simulator.sweep import run_specs

STORY_LINES = 80
"""How many of the last lines of a failing run are printed. --story prints all of them."""
COVERAGE_COLUMNS = 200
"""The table of coverage may be this wide, because shortened names would look alike."""


def parse(arguments: Sequence[str]) -> argparse.Namespace:
    parser = argparse.ArgumentParser(prog="python -m tests.simulator", description=__doc__)
    parser.add_argument("--seeds", type=int, default=300, help="how many seeds to run")
    parser.add_argument("--first", type=int, default=0, help="the first seed")
    parser.add_argument("--jobs", type=int, default=os.cpu_count() or 1, help="how many at a time, default: one a core")
    parser.add_argument("--all", action="store_true", help="continue after a failure, and count the failures")
    parser.add_argument("--coverage", action="store_true", help="show which faults fired at which injection points")
    parser.add_argument("--with-fault", choices=LETTERS, metavar="NAME", help="skip the seeds that lack this fault")
    parser.add_argument("--seed", type=int, help="run only this seed")
    parser.add_argument(
        "--faults", type=_numbers, help="keep only the faults with these numbers, separated by commas, or `none`"
    )
    parser.add_argument(
        "--clients", type=_numbers, help="keep only the clients with these numbers, separated by commas, or `none`"
    )
    parser.add_argument(
        "--timing-seed", "--luck", type=int, default=0, help="use other random delays for the same plan"
    )
    parser.add_argument("--story", action="store_true", help="print everything that happened in the run of --seed")
    return parser.parse_args(arguments)


def _numbers(text: str) -> tuple[int, ...]:
    return () if text == "none" else tuple(map(int, text.split(",")))


def main(arguments: Sequence[str]) -> int:
    """Return exit status 1 if a run failed."""
    options, console = parse(arguments), Console(highlight=False, soft_wrap=True)
    if skip_reason := determinism.skip_reason():
        console.print(skip_reason)
        return 2
    if options.seed is not None:
        spec = Spec(options.seed, options.faults, options.clients, options.timing_seed, with_digest=True)
        spec = spec._replace(with_whole_story=options.story)
        return _show(console, next(iter(run_specs([spec], 1))), STORY_LINES * 1_000 if options.story else STORY_LINES)
    return _sweep(console, options)


def _specs(first: int, seeds: int, fault: str | None) -> list[Spec]:
    specs = map(Spec, count(first))
    suitable = (spec for spec in specs if not fault or fault in {one.fault.name for one in plan(spec).schedule})
    return [*islice(suitable, seeds)]


def _sweep(console: Console, options: argparse.Namespace) -> int:
    columns = (TextColumn("{task.description}"), BarColumn(), MofNCompleteColumn(), TextColumn("{task.fields[rate]}"))
    specs = _specs(options.first, options.seeds, options.with_fault)
    coverage, requests, faults, failed = Coverage(), 0, Counter[str](), Counter[str]()
    began_s, first = time.monotonic(), None
    with Progress(*columns, TimeRemainingColumn(), console=console) as progress:
        task = progress.add_task("runs", total=len(specs), rate="")
        for done, result in enumerate(run_specs(specs, options.jobs), 1):
            coverage.add(result)
            requests += result.requests
            faults.update(result.faults)
            if result.failure:
                failed[result.failure] += 1
                first = first or result
                progress.console.print(f"{result.failure}: {result.spec.command}")
                if not options.all:
                    break
            rate = 60 * done / (time.monotonic() - began_s)
            progress.update(task, advance=1, rate=f"{rate:,.0f} a minute")
    if options.coverage:
        Console(width=max(console.width, COVERAGE_COLUMNS)).print(coverage.table())
        console.print(*coverage.summary(), sep="\n")
    if first is not None and not options.all:
        return _explain(console, first, options.jobs)
    took_s, used = time.monotonic() - began_s, resource.getrusage(resource.RUSAGE_CHILDREN)
    cpu_s = (used.ru_utime + used.ru_stime) / max(len(specs), 1)
    console.print(
        f"{len(specs):,} runs, {requests:,} requests, {faults.total():,} faults, {took_s:.0f} s, "
        f"{60 * len(specs) / took_s:,.0f} runs a minute, {cpu_s:.2f} s of CPU each: "
        + (", ".join(f"{rule} {times}" for rule, times in failed.items()) or "every promise was kept")
    )
    return 1 if failed else 0


def _explain(console: Console, failing: RunResult, jobs: int) -> int:
    """Shrink a failing run and print the smallest run that fails in the same way."""

    def run(specs: Iterable[Spec]) -> Iterable[RunResult]:
        return run_specs(specs, jobs)

    console.print(f"{failing.failure}; looking for a smaller run that shows it")
    (smallest,) = run([shrink(failing, run).spec._replace(with_digest=True)])
    return _show(console, smallest, STORY_LINES)


def _show(console: Console, result: RunResult, lines: int) -> int:
    planned = plan(result.spec)
    console.print(f"conditions: {planned.conditions}", markup=False)
    for scheduled in planned.schedule:
        console.print(f"fault {scheduled}", markup=False)
    for line in result.story[-lines:]:
        console.print(line, markup=False)
    for found in (*result.violations[:3], *result.defects[:3]):
        console.print(str(found), markup=False)
    outcome = f"BROKEN: {result.failure}" if result.failure else "every promise was kept"
    console.print(f"{result.spec.command}: {result.requests} requests, trace {result.digest}, {outcome}", markup=False)
    return 1 if result.failure else 0


def run() -> None:
    sys.exit(main(sys.argv[1:]))
