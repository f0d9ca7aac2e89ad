"""Talks to a program that responds to each line of JSON on its standard input with a line of JSON."""

import json
import os
import subprocess
from collections.abc import Iterator, Sequence
from contextlib import contextmanager
from dataclasses import dataclass
from pathlib import Path
from typing import Any


@dataclass(frozen=True)
class LineProgram:
    process: subprocess.Popen[str]
    log: Path
    """Its standard error."""

    def send(self, request: object) -> Any:
        assert self.process.stdin
        assert self.process.stdout
        print(json.dumps(request), file=self.process.stdin, flush=True)
        line = self.process.stdout.readline()
        assert line, self.log.read_text()
        return json.loads(line)


@contextmanager
def line_program(command: Sequence[str | Path], folder: Path, **variables: str) -> Iterator[LineProgram]:
    """Runs the command in `folder`. It inherits no setting of Simpul."""
    inherited = {name: value for name, value in os.environ.items() if not name.startswith("SIMPUL_")}
    log = folder / "stderr.log"
    with (
        log.open("w") as stderr,
        subprocess.Popen(
            command,
            cwd=folder,
            env=inherited | variables,
            stdin=subprocess.PIPE,
            stdout=subprocess.PIPE,
            stderr=stderr,
            text=True,
        ) as process,
    ):
        try:
            yield LineProgram(process, log)
        finally:
            process.kill()
