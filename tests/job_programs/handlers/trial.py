"""Runs a batch of programs on a worker process, and judges each by its ledger."""

import json
import subprocess
import sys
import uuid
from collections import defaultdict
from collections.abc import Iterable
from pathlib import Path

from simpul import JobFailed, Simpul

from tests.harness.support import DEADLINE_S, ROOT
from tests.job_programs.handlers.ledger import Line, check_ledger
from tests.job_programs.handlers.program import generate

COMMANDS = {
    "async": (sys.executable, "-m", "tests.job_programs.handlers.worker", "async"),
    "blocking": (sys.executable, "-m", "tests.job_programs.handlers.worker", "blocking"),
    "typescript": ("node", str(Path(__file__).with_name("worker.mjs"))),
}
_ATTEMPTS = 100
"""More than any program's failures and crashes."""


def violations_of(seeds: Iterable[int], kind: str, url: str, folder: Path) -> list[str]:
    """Describes each seed whose job has broken a rule."""
    topic = f"handlers-{uuid.uuid4().hex[:8]}"
    ledger_path = folder / f"{topic}.ledger"
    programs = {seed: generate(seed, is_blocking=kind == "blocking") for seed in seeds}
    dead_reasons: dict[int, str] = {}
    command = [*COMMANDS[kind], url, topic, str(ledger_path)]
    with Simpul(url) as client, (folder / f"{topic}.log").open("w") as log:
        client.topic(topic).configure(backoff=0.001, backoff_max=0.001, max_deliveries=_ATTEMPTS)
        jobs = {seed: client.enqueue(topic, "program", [body], keep=3600) for seed, body in programs.items()}
        with subprocess.Popen(command, cwd=ROOT, stderr=log) as worker:
            try:
                for seed, job in jobs.items():
                    try:
                        job.result(wait=DEADLINE_S)
                    except JobFailed as failure:
                        dead_reasons[seed] = str(failure)
            finally:
                worker.kill()

    ledgers = defaultdict[str, list[Line]](list)
    for job_id, *line in map(json.loads, ledger_path.read_text().splitlines()):
        ledgers[job_id].append(line)
    violations = []
    for seed, job in jobs.items():
        try:
            check_ledger(programs[seed], ledgers[job.id], dead_reasons.get(seed))
        except AssertionError as error:
            violations.append(f"seed {seed}: {error}\n  program: {programs[seed]}\n  ledger: {ledgers[job.id]}")
    return violations
