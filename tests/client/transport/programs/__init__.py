"""The same program for each client. `lock NAME` waits for a lock. `work TOPIC COUNT` runs that many jobs at once, each
of which holds a lock until the file `gate` exists, stores each kind of step, sleeps, and is retried once. Leases are
long, and renewed early.
"""

import os
import subprocess
import sys
from collections.abc import Callable, Iterator, Sequence
from contextlib import contextmanager
from pathlib import Path
from typing import NamedTuple

from tests.harness.clients.client_clock import LEASE_S
from tests.harness.support import DEADLINE_S, ROOT, wait_until
from tests.typescript.package import built


def command_of(client: str, *arguments: str) -> list[str]:
    if client == "typescript":
        built()
        return ["node", str(Path(__file__).with_name("typescript.mjs")), *arguments]
    return [sys.executable, "-Pu", str(Path(__file__).with_name(f"{client}_python.py")), *arguments]


class Program(NamedTuple):
    process: subprocess.Popen[bytes]
    log: Path

    @property
    def output(self) -> str:
        return self.log.read_text()

    def wait_until(self, condition: Callable[[], object], what: str) -> None:
        wait_until(lambda: self.process.poll() is not None or condition(), what)
        assert condition(), self.output

    def stop(self) -> int:
        self.process.terminate()
        return self.process.wait(DEADLINE_S)


@contextmanager
def started(command: Sequence[str], folder: Path, url: str, **variables: str) -> Iterator[Program]:
    env = {**os.environ, "PYTHONPATH": str(ROOT), "SIMPUL_URL": url, "LEASE_S": str(LEASE_S), **variables}
    log = folder / "output"
    with log.open("w") as file, subprocess.Popen(command, cwd=folder, env=env, stdout=file, stderr=file) as process:
        try:
            yield Program(process, log)
        finally:
            process.kill()
            print(log.read_text())
