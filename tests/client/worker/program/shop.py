"""Runs a test's program as worker processes, whose jobs write their effects to a ledger."""

import os
import subprocess
import sys
from pathlib import Path

from simpul import Job, Simpul

from tests.harness.support import START_MOST_S, wait_until

_HEAD = """
import asyncio, os, time
from pathlib import Path
from simpul import AsyncSimpul, Reject, Simpul, current_job

TOPIC = os.environ["TOPIC"]

def note(effect):
    with open("ledger", "a") as ledger:
        ledger.write(f"{effect}\\n")
"""


class Shop:
    def __init__(self, sp: Simpul, topic: str, folder: Path) -> None:
        self.sp, self.topic, self.folder = sp, sp.topic(topic), folder
        self.processes: list[subprocess.Popen[str]] = []
        (folder / "ledger").touch()

    def python(self, program: str, *arguments: str, **variables: str) -> subprocess.Popen[str]:
        (self.folder / "shop.py").write_text(_HEAD + program)
        env = os.environ | {"TOPIC": self.topic.name, "SIMPUL_URL": self.sp._nodes.urls[0]} | variables
        command = [sys.executable, *arguments]
        self.processes.append(subprocess.Popen(command, cwd=self.folder, env=env, stderr=subprocess.PIPE, text=True))
        return self.processes[-1]

    def start(self, program: str, options: str, **variables: str) -> subprocess.Popen[str]:
        return self.python(program, "-m", "simpul", "worker", "shop", *options.split(), **variables)

    def enqueue(self, task: str, *args: object, key: str | None = None, delay: float = 0) -> Job:
        return self.sp.enqueue(self.topic, task, args, keep=600, key=key, delay=delay)

    def ledger(self) -> list[str]:
        return (self.folder / "ledger").read_text().splitlines()

    def wait_for(self, effect: str) -> None:
        wait_until(lambda: effect in self.ledger(), effect, START_MOST_S)


def log_at_exit(process: subprocess.Popen[str], exit_code: int = 0) -> str:
    _, log = process.communicate(timeout=START_MOST_S)
    assert process.returncode == exit_code, log
    return log
