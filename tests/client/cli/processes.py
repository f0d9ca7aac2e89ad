"""Runs `simpul` as a process, and reads the process ids that its command prints."""

import os
import subprocess
import sys
from collections.abc import Iterator, Sequence
from contextlib import contextmanager
from pathlib import Path

from tests.harness.nodes import forked_nodes

PROGRAM = str(Path(sys.executable).with_name("simpul"))


def run(*words: str, said: str = "") -> subprocess.CompletedProcess[str]:
    """In a fork. Tests of what depends on the process start PROGRAM."""
    return forked_nodes.run(os.environ, *words, said=said, timeout_s=60)


@contextmanager
def running(*words: str, program: Sequence[str] = (PROGRAM,)) -> Iterator[subprocess.Popen[str]]:
    with subprocess.Popen([*program, *words], stdout=subprocess.PIPE, stderr=subprocess.PIPE, text=True) as process:
        try:
            yield process
        finally:
            process.kill()


def pids(process: subprocess.Popen[str], count: int) -> list[int]:
    assert process.stdout
    return [int(process.stdout.readline()) for _ in range(count)]
