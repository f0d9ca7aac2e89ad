"""Runs generated job programs on real workers, under faults, and checks them against a model."""

import argparse
import json
import shutil
import sys
import tempfile
import time
from collections import Counter
from pathlib import Path

from tests.harness.support import ROOT
from tests.job_programs import scenario as programs
from tests.job_programs import trial
from tests.job_programs.families import scenario as families
from tests.job_programs.families.trial import FamilyTrial
from tests.job_programs.scenario import Scenario, replay_command


def describe(scenario: Scenario) -> str:
    jobs = [json.dumps({name: value for name, value in vars(job).items() if value}) for job in scenario.jobs]
    return "\n".join(map(str, (*scenario.workers, *scenario.faults, *jobs)))


def main() -> int:
    parser = argparse.ArgumentParser(prog="python -m tests.job_programs", description=__doc__)
    parser.add_argument("--seed", type=int, default=1, help="the first seed")
    parser.add_argument("--seeds", type=int, default=1, help="how many seeds")
    parser.add_argument("--repeat", type=int, default=1, help="how often to run each")
    parser.add_argument("--families", action="store_true", help="check the order of effects in families of sagas")
    parser.add_argument(
        "--release", metavar="COMMIT", help="run only Python workers of this release, and for families also its node"
    )
    parser.add_argument("--show", action="store_true", help="print each scenario and its history")
    parser.add_argument(
        "--output", type=Path, default=ROOT / "build" / "job_programs", help="for the files of failures"
    )
    options = parser.parse_args()
    seeds = [seed for seed in range(options.seed, options.seed + options.seeds) for _ in range(options.repeat)]
    failures, faults = 0, Counter[str]()
    generator, trial_class = (families, FamilyTrial) if options.families else (programs, trial.Trial)
    has_old_node = options.families and bool(options.release)
    with (
        tempfile.TemporaryDirectory(prefix="simpul-job-programs-") as temporary,
        trial.servers(Path(temporary), options.release or generator.RELEASE, has_old_node=has_old_node) as servers,
    ):
        for number, seed in enumerate(seeds):
            scenario = generator.generate(seed, on_release=bool(options.release))
            folder = Path(temporary) / str(number)
            began_at = time.monotonic()
            violations, history = trial.run(scenario, servers, folder, trial_class)
            struck = [fault.name for fault in history.find("fault")]
            faults.update(struck)
            workers = "+".join(f"{'old ' * worker.is_old}{worker.kind}" for worker in scenario.workers)
            print(f"seed {seed}: {time.monotonic() - began_at:.1f} s, {workers}:", *struck or ["no fault"], flush=True)
            story = f"{describe(scenario)}\n{history.timeline()}\n"
            if options.show:
                print(story)
            if violations:
                failures += 1
                (folder / "story.txt").write_text(story)
                shutil.rmtree(kept := options.output / str(seed), ignore_errors=True)
                shutil.copytree(folder, kept)
                print(*(f"  {rule}: {text}" for rule, text in violations[:10]), sep="\n")
                replay = replay_command(seed, options.release, families=options.families)
                print(f"  history and logs: {kept}\n  replay: {replay}", flush=True)
    print(f"{failures} of {len(seeds)} runs failed. Faults: {dict(faults.most_common())}")
    return bool(failures)


if __name__ == "__main__":
    sys.exit(main())
