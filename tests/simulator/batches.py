"""`python -m tests.simulator.batches`: run new seeds and add them to the table of all runs.

The table is batches.csv. Each row names a revision, a Python version and a range of seeds, so anybody can repeat it.
The version matters because asyncio orders its steps differently in each release.
"""

from __future__ import annotations

import argparse
import csv
import os
import subprocess
import sys
from collections.abc import Iterable, Iterator, Sequence
from math import ceil
from pathlib import Path
from typing import NamedTuple

from rich.progress import track

from tests.simulator.plan import Spec
from tests.simulator.redis import determinism
from tests.simulator.run import RunResult
from tests.simulator.sweep import SEEDS_PER_CHECKPOINT, in_seed_order, run_specs
from tests.support import ROOT

TABLE = Path(__file__).with_name("batches.csv")
_PYTHON = "{}.{}".format(*sys.version_info)


class Batch(NamedTuple):
    """One row of the table: a range of consecutive seeds that were all run."""

    revision: str
    python: str
    first_seed: int
    last_seed: int
    runs: int
    faults: int
    requests: int
    failures: int

    def with_result(self, result: RunResult) -> Batch:
        """Return this batch extended by the result of the next seed."""
        return self._replace(
            last_seed=self.last_seed + 1,
            runs=self.runs + 1,
            faults=self.faults + len(result.faults),
            requests=self.requests + result.requests,
            failures=self.failures + bool(result.failure),
        )


def read(table: Path = TABLE) -> list[Batch]:
    with table.open(newline="") as file:
        rows = csv.reader(file)
        next(rows)
        return [Batch(revision, python, *map(int, numbers)) for revision, python, *numbers in rows]


def write(batches: Iterable[Batch], table: Path = TABLE) -> None:
    with table.open("w", newline="") as file:
        csv.writer(file, lineterminator="\n").writerows([Batch._fields, *batches])


def next_batch(revision: str, earlier: Sequence[Batch]) -> Batch:
    """Return an empty batch that starts after the last seed of `earlier`."""
    first = earlier[-1].last_seed + 1 if earlier else 0
    return Batch(revision, _PYTHON, first, first - 1, 0, 0, 0, 0)


def totals(batches: Sequence[Batch]) -> str:
    runs, failures = sum(one.runs for one in batches), sum(one.failures for one in batches)
    faults, requests = sum(one.faults for one in batches), sum(one.requests for one in batches)
    return f"{runs - failures:,} clean runs and {failures:,} failed ones; {faults:,} faults, {requests:,} requests"


def _print_failures(results: Iterable[RunResult]) -> Iterator[RunResult]:
    for result in results:
        if result.failure:
            print(f"{result.failure}: {result.spec.command}", flush=True)
        yield result


def _revision() -> str:
    """Return the current Git revision. Raises SystemExit if the sources have uncommitted changes."""
    git = ["git", "-C", str(ROOT)]
    changed = [*git, "status", "--porcelain", "--", "service", "client", "lua", "tests/simulator", "tests/chaos"]
    others = [line for line in _output(changed).splitlines() if not line.endswith(TABLE.name)]
    if others:
        sys.exit("commit first, for a row names the revision that was run:\n" + "\n".join(others))
    return _output([*git, "rev-parse", "--short=10", "HEAD"]).strip()


def _output(command: Sequence[str]) -> str:
    return subprocess.run(command, check=True, capture_output=True, text=True).stdout


def main(arguments: Sequence[str]) -> int:
    """Return exit status 1 if a run failed."""
    parser = argparse.ArgumentParser(prog="python -m tests.simulator.batches", description=__doc__)
    parser.add_argument(
        "--seeds", type=int, default=1_000, help="how many to run, rounded up to hundreds; 0 only adds up the table"
    )
    parser.add_argument("--jobs", type=int, default=os.cpu_count() or 1, help="how many at a time")
    options = parser.parse_args(arguments)
    if skip_reason := determinism.skip_reason():
        print(skip_reason)
        return 2
    earlier = read()
    if not options.seeds:
        print(totals(earlier))
        return 0
    batch = next_batch(_revision(), earlier)
    count = ceil(options.seeds / SEEDS_PER_CHECKPOINT) * SEEDS_PER_CHECKPOINT
    specs = [Spec(batch.first_seed + number) for number in range(count)]
    results = in_seed_order(_print_failures(run_specs(specs, options.jobs)), batch.first_seed)
    for result in track(results, "runs", count, refresh_per_second=1):
        batch = batch.with_result(result)
        if batch.runs % SEEDS_PER_CHECKPOINT == 0:  # an interrupted command loses only its last runs
            write([*earlier, batch])
    batches = read()
    print(totals(batches))
    return 1 if batches[-1].failures else 0


if __name__ == "__main__":
    sys.exit(main(sys.argv[1:]))
