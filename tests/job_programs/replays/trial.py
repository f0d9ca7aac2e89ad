"""Runs a batch of programs on a worker process, and judges each by its ledger."""

import subprocess
import sys
import uuid
from collections.abc import Iterable
from pathlib import Path

from simpul import JobFailed, Simpul

from tests.harness.support import DEADLINE_S, ROOT
from tests.job_programs.replays.job_files import JobFiles
from tests.job_programs.replays.ledger import check_ledger
from tests.job_programs.replays.program import generate

COMMANDS = {
    "async": (sys.executable, "-m", "tests.job_programs.replays.worker", "async"),
    "blocking": (sys.executable, "-m", "tests.job_programs.replays.worker", "blocking"),
    "typescript": ("node", str(Path(__file__).with_name("worker.mjs"))),
}
_ATTEMPTS = 100
"""More than any program's failures and crashes."""


def violations_of(seeds: Iterable[int], kind: str, url: str, folder: Path) -> list[str]:
    """Describes each seed whose job has broken a rule."""
    topic = f"handlers-{uuid.uuid4().hex[:8]}"
    programs = {seed: generate(seed, is_blocking=kind == "blocking") for seed in seeds}
    files = {seed: JobFiles.create(folder / f"{topic}-{seed}") for seed in programs}
    dead_reasons: dict[int, str] = {}
    command = [*COMMANDS[kind], url, topic]
    with Simpul(url) as client, (folder / f"{topic}.log").open("w") as log:
        client.topic(topic).configure(backoff=0.001, backoff_max=0.001, max_deliveries=_ATTEMPTS)
        jobs = {
            seed: client.enqueue(topic, "program", [str(files[seed].folder), body], keep=3600)
            for seed, body in programs.items()
        }
        with subprocess.Popen(command, cwd=ROOT, stderr=log) as worker:
            try:
                for seed, job in jobs.items():
                    try:
                        job.result(wait=DEADLINE_S)
                    except JobFailed as failure:
                        dead_reasons[seed] = str(failure)
            finally:
                worker.kill()

    violations = []
    for seed, program in programs.items():
        ledger = files[seed].ledger()
        try:
            check_ledger(program, ledger, dead_reasons.get(seed))
        except AssertionError as error:
            violations.append(f"seed {seed}: {error}\n  program: {program}\n  ledger: {ledger}")
    return violations
