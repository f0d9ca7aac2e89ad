"""Judges generated programs with handlers around steps by their ledgers."""

import argparse
import sys
import tempfile
from pathlib import Path

from simpul.testing.server import server

from tests.job_programs.replays.trial import COMMANDS, violations_of


def main() -> int:
    parser = argparse.ArgumentParser(prog="python -m tests.job_programs.replays", description=__doc__)
    parser.add_argument("--seed", type=int, default=1, help="the first seed")
    parser.add_argument("--seeds", type=int, default=100, help="how many seeds")
    parser.add_argument("--worker", choices=COMMANDS, default="async")
    options = parser.parse_args()
    seeds = range(options.seed, options.seed + options.seeds)
    with tempfile.TemporaryDirectory() as folder, server(Path(folder)) as url:
        violations = violations_of(seeds, options.worker, url, Path(folder))
    print(*violations, f"{len(violations)} of {len(seeds)} seeds failed", sep="\n")
    return bool(violations)


if __name__ == "__main__":
    sys.exit(main())
