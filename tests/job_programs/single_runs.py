"""Controls a worker process that runs one delivery for each line of its input, and then prints a line."""

import json
import os
import select
import subprocess
from collections.abc import Sequence
from pathlib import Path
from typing import Any

from tests.harness.support import DEADLINE_S, ROOT


class Worker:
    """The process starts at its first run, and again after it has exited."""

    def __init__(self, command: Sequence[str], env: dict[str, str], log: Path) -> None:
        self._command, self._env, self._log = command, os.environ | env, log
        self._process: subprocess.Popen[bytes] | None = None

    def run_once(self, **request: object) -> Any:
        """Returns None if the process exits."""
        if self._process is None:
            with self._log.open("a") as log:
                self._process = subprocess.Popen(
                    self._command, cwd=ROOT, env=self._env, stdin=subprocess.PIPE, stdout=subprocess.PIPE, stderr=log
                )
        assert self._process.stdin
        assert self._process.stdout
        os.write(self._process.stdin.fileno(), json.dumps(request).encode() + b"\n")
        readable, _, _ = select.select([self._process.stdout], [], [], DEADLINE_S)
        if readable and (line := self._process.stdout.readline()):
            return json.loads(line)
        self.close()
        assert readable, "a run did not end"
        return None

    def close(self) -> None:
        if self._process is not None:
            self._process.kill()
            self._process.communicate()
            self._process = None
