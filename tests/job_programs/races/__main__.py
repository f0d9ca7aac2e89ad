"""Compares generated races and gathers with the same function in memory."""

import argparse
import sys
import tempfile
from collections import Counter
from pathlib import Path

from simpul import Simpul
from simpul.testing.server import server

from tests.job_programs.races.program import generate
from tests.job_programs.races.trial import COMMANDS, Trial
from tests.upgrade.releases import Release


def main() -> int:
    parser = argparse.ArgumentParser(prog="python -m tests.job_programs.races", description=__doc__)
    parser.add_argument("--seed", type=int, default=1, help="the first seed")
    parser.add_argument("--seeds", type=int, default=100, help="how many seeds")
    parser.add_argument("--worker", choices=COMMANDS, default="python")
    parser.add_argument("--outages", action="store_true", help="let the worker come long after each event")
    parser.add_argument("--release", metavar="COMMIT", help="run the Python worker of this release")
    options, verdicts = parser.parse_args(), Counter[str]()
    with tempfile.TemporaryDirectory() as folder, server(Path(folder)) as url, Simpul(url) as client:
        trial = Trial(client, url, Path(folder))
        with trial.worker(options.worker, options.release and Release(options.release, Path(folder))):
            for seed in range(options.seed, options.seed + options.seeds):
                program = generate(seed, can_cancel=options.worker == "python")
                try:
                    expected = trial.check(program, has_outages=options.outages)
                    verdicts["same in every run" if options.outages or expected.is_ambiguous else "as in memory"] += 1
                except AssertionError as error:
                    print(f"seed {seed}: {error}\n  {program}\n{trial.log.read_text()[-1000:]}", flush=True)
                    verdicts["failed"] += 1
    print(dict(verdicts))
    return bool(verdicts["failed"])


if __name__ == "__main__":
    sys.exit(main())
