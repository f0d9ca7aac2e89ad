"""Compares generated programs on fresh workers with a run that is never interrupted."""

import argparse
import json
import sys
import tempfile
from collections import Counter
from contextlib import closing
from pathlib import Path

from simpul.testing.server import server

from tests.harness.nodes.releases import Release
from tests.harness.support import ROOT
from tests.job_programs.replays.fresh_workers.examples import EXAMPLES
from tests.job_programs.replays.fresh_workers.generator import generate
from tests.job_programs.replays.fresh_workers.shrinking import shrunk
from tests.job_programs.replays.fresh_workers.trial import KINDS, FreshWorkers, Trial
from tests.job_programs.replays.program import Operation


def programs_of(options: argparse.Namespace, kind: str) -> dict[str, list[Operation]]:
    if options.program:
        return {"program": json.loads(options.program)}
    if options.examples is not None:
        examples = {name: example for name, example in EXAMPLES.items() if options.examples in name}
        return {name: example.program for name, example in examples.items() if kind in example.kinds}
    return {f"seed {seed}": generate(seed, kind) for seed in range(options.seed, options.seed + options.seeds)}


def verdict_of(trial: Trial, program: list[Operation]) -> str:
    try:
        return trial.check(program)
    except AssertionError as error:
        return f"FAILED: {error}"


def report(trial: Trial, name: str, program: list[Operation], *, shrinks: bool) -> str:
    """Prints the verdict, and returns its first word."""
    verdict = verdict_of(trial, program)
    print(f"{trial.kind}, {name}: {verdict}", flush=True)
    if verdict.startswith("FAILED"):
        if shrinks:
            program = shrunk(program, lambda smaller: verdict_of(trial, smaller).startswith("FAILED"))
            print(f"  shrunk: {verdict_of(trial, program)}")
        print(f"  --program '{json.dumps(program)}'", flush=True)
    return verdict.partition(":")[0]


def main() -> int:
    parser = argparse.ArgumentParser(prog="python -m tests.job_programs.replays.fresh_workers", description=__doc__)
    parser.add_argument("--seed", type=int, default=1, help="the first seed")
    parser.add_argument("--seeds", type=int, default=20, help="how many seeds")
    parser.add_argument("--examples", metavar="TEXT", nargs="?", const="", help="run the examples with such a name")
    parser.add_argument("--program", metavar="JSON", help="run this program")
    parser.add_argument("--worker", choices=KINDS, action="append", help="by default all")
    parser.add_argument("--release", metavar="COMMIT", help="run the workers of this release")
    parser.add_argument("--shrink", action="store_true", help="make each failing program as small as possible")
    options, verdicts = parser.parse_args(), Counter[str]()
    with tempfile.TemporaryDirectory() as temporary:
        folder = Path(temporary)
        tree = Release(options.release, folder).tree if options.release else ROOT
        with server(folder) as url, closing(FreshWorkers(tree, folder)) as workers:
            for kind in options.worker or KINDS:
                trial = Trial(url, workers, kind, folder)
                for name, program in programs_of(options, kind).items():
                    verdicts[report(trial, name, program, shrinks=options.shrink)] += 1
    print(dict(verdicts))
    return bool(verdicts["FAILED"])


if __name__ == "__main__":
    sys.exit(main())
