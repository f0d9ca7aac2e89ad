"""Runs `simpul queue work` as a process."""

import subprocess
import sys
from collections.abc import Iterable, Sequence
from contextlib import ExitStack
from dataclasses import dataclass

from simpul import Topic

from tests.client.cli.processes import PROGRAM, running
from tests.harness.process_state import is_running
from tests.harness.support import DEADLINE_S, wait_until

UNTIL_FINISH = "until [ -e finish ]; do sleep 0.02; done"
"""A shell line that waits for the file `finish`, which the fixture creates at the latest."""


@dataclass
class Work:
    topic: Topic
    _stack: ExitStack

    def start(self, script: str, *options: str, program: Sequence[str] = (PROGRAM,)) -> subprocess.Popen[str]:
        words = "queue", "work", self.topic.name, *options, "--", "sh", "-c", script
        return self._stack.enter_context(running(*words, program=program))

    def burst(self, *words: str, redirect: str = "") -> subprocess.CompletedProcess[bytes]:
        """Runs it with --burst. `redirect` is the rest of its line in Bash."""
        line = f'"$@" {redirect}; exit "${{PIPESTATUS[0]}}"'
        command = ["bash", "-c", line, "bash", PROGRAM, "queue", "work", self.topic.name, "--burst", *words]
        return subprocess.run(command, capture_output=True, timeout=DEADLINE_S, check=False)

    def take_ready(self) -> list[tuple[object, int]]:
        """Consumes the ready messages, and returns the data and the attempt of each."""
        return [(message.data, message.attempt) for message in self.topic.consume(100)]


def program_with(prelude: str) -> list[str]:
    """`simpul`, after some Python code."""
    return [sys.executable, "-c", f"import os, signal, subprocess, sys\n{prelude}\nfrom simpul.cli import main\nmain()"]


def read_until(stream: Iterable[str], text: str) -> None:
    assert any(text in line for line in stream), f"the output has ended without {text!r}"


def wait_until_ended(pids: Sequence[int]) -> None:
    wait_until(lambda: not any(map(is_running, pids)), "the end of the command's processes")
