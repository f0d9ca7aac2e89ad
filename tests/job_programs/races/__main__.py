"""Compares generated races and gathers with the same function in memory, or with a release."""

import argparse
import sys
import tempfile
from collections import Counter
from collections.abc import Callable, Iterator
from functools import partial
from pathlib import Path

from simpul import Simpul
from simpul.testing.server import server

from tests.harness.nodes.releases import Release
from tests.job_programs.races.comparison.examples import EXAMPLES
from tests.job_programs.races.comparison.judge import RELEASE, judging
from tests.job_programs.races.pitfalls import with_pitfall
from tests.job_programs.races.program import Program, generate, generate_for_comparison
from tests.job_programs.races.trial import COMMANDS, Trial

_SEEDS_PER_NODE = 100
"""A node's clock moves by 100 years at most."""


def verdict_of(name: str, check: Callable[[], str], program: Program, log: Path) -> str:
    log.write_text("")
    try:
        verdict = check()
    except AssertionError as error:
        print(f"{name}: FAILED: {error}\n  {program}\n{log.read_text()[-1000:]}", flush=True)
        return "failed"
    print(f"{name}: {verdict}", flush=True)
    return verdict


def compare_with_memory(options: argparse.Namespace, seeds: range, folder: Path) -> Iterator[str]:
    def check(program: Program) -> str:
        expected = trial.check(program, has_outages=options.outages)
        return "same in every run" if options.outages or expected.is_ambiguous else "as in memory"

    with server(folder) as url, Simpul(url) as client:
        trial = Trial(client, url, folder)
        with trial.worker(options.worker):
            for seed in seeds:
                program = with_pitfall(generate(seed, can_cancel=options.worker == "python"), seed)
                yield verdict_of(f"seed {seed}", partial(check, program), program, trial.log)


def compare_with_release(options: argparse.Namespace, seeds: range, folder: Path) -> Iterator[str]:
    log = folder / "workers.log"
    with judging(options.worker, Release(options.release, folder), folder) as judge:
        judge.has_mixes = not options.no_mixes
        for name, example in EXAMPLES.items() if seeds.start == 1 else ():
            yield verdict_of(name, partial(judge.check_example, example), example.program, log)
        for seed in seeds:
            program = generate_for_comparison(seed, can_cancel=options.worker == "python")
            yield verdict_of(f"seed {seed}", partial(judge.check_generated, program), program, log)


def main() -> int:
    parser = argparse.ArgumentParser(prog="python -m tests.job_programs.races", description=__doc__)
    parser.add_argument("--seed", type=int, default=1, help="the first seed")
    parser.add_argument("--seeds", type=int, default=100, help="how many seeds")
    parser.add_argument("--worker", choices=COMMANDS, default="python")
    mode = parser.add_mutually_exclusive_group()
    mode.add_argument("--outages", action="store_true", help="let the worker come long after each event")
    mode.add_argument(
        "--release",
        metavar="COMMIT",
        nargs="?",
        const=RELEASE,
        help="compare with a release, by default the last. Fixed examples run before seed 1",
    )
    parser.add_argument("--no-mixes", action="store_true", help="with --release: do not mix old and new parts")
    options, verdicts = parser.parse_args(), Counter[str]()
    compare = compare_with_release if options.release else compare_with_memory
    seeds = range(options.seed, options.seed + options.seeds)
    for start in range(0, len(seeds), _SEEDS_PER_NODE):
        with tempfile.TemporaryDirectory() as folder:
            verdicts.update(compare(options, seeds[start : start + _SEEDS_PER_NODE], Path(folder)))
    print(dict(verdicts))
    return bool(verdicts["failed"])


if __name__ == "__main__":
    sys.exit(main())
