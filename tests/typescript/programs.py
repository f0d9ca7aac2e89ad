"""A program for each client that runs the commands it is sent.

An order is a line of JSON, `[name, *arguments]`. The program says `[name, result]` when it has carried it out, with
`{"error": code}` for an error, and `held` or `began` when its work begins. Such work lasts until the order `open`.
The event `raised` describes each error. The name localhost has the addresses 127.0.0.1 to 127.0.0.3.
"""

import json
import os
import subprocess
import sys
import threading
from collections import defaultdict
from collections.abc import Iterator, Sequence
from contextlib import AbstractContextManager, contextmanager
from pathlib import Path

from tests.harness.support import ROOT, wait_until

_HERE = Path(__file__).parent
COMMANDS = {
    "blocking": (sys.executable, "-P", _HERE / "blocking_driver.py"),
    "async": (sys.executable, "-P", _HERE / "driver.py"),
    "node": ("node", _HERE / "driver.mjs"),
}


class Program:
    def __init__(self, process: subprocess.Popen[str]) -> None:
        self.process = process
        self.events = defaultdict(list)
        """What it has reported, and no test has consumed yet."""

    def send(self, *order: object) -> None:
        print(json.dumps(order), file=self.process.stdin, flush=True)

    def expect(self, event: str):
        wait_until(lambda: self.events[event], f"{self.process.args[-1]} to report {event}")
        return self.events[event].pop(0)

    def do(self, order: str, *arguments: object):
        self.send(order, *arguments)
        return self.expect(order)

    def listen(self) -> None:
        for event, value in map(json.loads, self.process.stdout):
            self.events[event].append(value)


def program(language: str, urls: Sequence[str]) -> AbstractContextManager[Program]:
    return started(COMMANDS[language], SIMPUL_URL=",".join(urls))


@contextmanager
def started(command: Sequence[str | Path], **variables: str) -> Iterator[Program]:
    env = {**os.environ, "PYTHONPATH": str(ROOT), **variables}
    pipe = subprocess.PIPE
    with subprocess.Popen(command, env=env, stdin=pipe, stdout=pipe, text=True) as process:
        running = Program(process)
        listening = threading.Thread(target=running.listen)
        listening.start()
        try:
            yield running
        finally:
            process.kill()
            listening.join()
