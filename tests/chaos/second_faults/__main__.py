"""Runs failovers with a second fault. The exit status is 1 if a client was told something that is not true."""

import argparse
import shutil
import sys
import tempfile
from concurrent.futures import ThreadPoolExecutor
from functools import partial
from pathlib import Path

from tests.chaos.second_faults import trial
from tests.chaos.second_faults.scenarios import NAMED, scenario_of
from tests.harness.support import DEFAULT_FLAVOUR, server_binaries


def _passes(options: argparse.Namespace, name: str) -> bool:
    scenario, folder = scenario_of(name), Path(tempfile.mkdtemp(prefix=f"simpul-failover-{name}-"))
    result = trial.run(name, folder, options.redis, options.release)
    verdict = "FAILED" if result.violations else "ok"
    lost = f"{result.publishes_lost} of {result.acknowledged} acknowledged publishes lost"
    lines = [f"{verdict} {name}: {lost}, {result.combined_requests} requests with combined puts"]
    if scenario.known_loss:
        lines.append(f"known loss: {scenario.known_loss}")
    if result.violations:
        lines += [*result.violations, str(scenario.setup), str(scenario.steps), f"logs: {folder}"]
    else:
        shutil.rmtree(folder)
    print("\n    ".join(lines), flush=True)
    return not result.violations


def main() -> int:
    parser = argparse.ArgumentParser(prog="python -m tests.chaos.second_faults", description=__doc__)
    parser.add_argument("scenarios", nargs="*", help=f"seeds, or some of {', '.join(NAMED)}")
    parser.add_argument("--seeds", type=int, default=24, help="without scenarios: how many follow the named ones")
    parser.add_argument("--release", default="", help="run the nodes of this commit")
    parser.add_argument("--redis", default=DEFAULT_FLAVOUR, choices=server_binaries())
    parser.add_argument("--jobs", type=int, default=2, help="how many scenarios run at a time")
    options = parser.parse_args()
    if unknown := [name for name in options.scenarios if name not in NAMED and not name.isdecimal()]:
        parser.error(f"there is no scenario {unknown[0]}")
    if reason := trial.why_unavailable():
        parser.error(reason)
    with ThreadPoolExecutor(options.jobs) as threads:
        passed = list(
            threads.map(partial(_passes, options), options.scenarios or [*NAMED, *map(str, range(options.seeds))])
        )
    print(f"{sum(passed)} of {len(passed)} scenarios passed")
    return 0 if all(passed) else 1


if __name__ == "__main__":
    sys.exit(main())
