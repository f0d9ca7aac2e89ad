"""The rate and CPU time of locks and cache calls in one program.

With `--against`, the same program runs in turns on that commit's client and node.
"""

import subprocess
import sys
from collections.abc import Iterator
from functools import partial
from pathlib import Path

from loadtest.cpu import cpu_s
from loadtest.measurements.cost import tree_of
from loadtest.rounds import figure, ratio, table
from loadtest.stage import BenchError, Stage, pid, require_library
from tests.harness.support import ROOT

ROUND_S = 0.3
ROWS = {
    "a lone lock": ("lock", 1, 1),
    "32 handlers with I/O, each under its own lock": ("handler", 32, 32),
    "32 callers with a put, each under its own lock": ("lock+put", 32, 32),
    "32 empty blocks, each under its own lock": ("lock", 32, 32),
    "32 empty blocks under four locks": ("lock", 32, 4),
    "a lone `put`": ("put", 1, 1),
    "32 callers that put": ("put", 32, 32),
    "a lone strong `get`": ("get", 1, 1),
    "Django's `get` of 50 kB": ("django", 1, 1),
}
"""The operation, the number of callers, and the number of names."""


class Side:
    """A program with its own node and Redis."""

    def __init__(self, stage: Stage, tree: Path) -> None:
        redis = stage.redis()
        node = stage.node(redis, tree)
        command = sys.executable, "-m", "loadtest.programs.concurrent_calls", node.url
        env = {"PYTHONPATH": str(tree / "client")}
        self._program = stage.start(*command, env=env, stdin=subprocess.PIPE, stdout=subprocess.PIPE)
        self._pids = self._program.pid, pid(node), pid(redis)
        self._seconds = 0.01 if stage.options.quick else ROUND_S

    def run(self, operation: str, callers: int, names: int) -> tuple[float, float]:
        """Returns the calls a second, and the CPU time of a call in all three processes, in µs."""
        assert self._program.stdout
        before_s = sum(map(cpu_s, self._pids))
        print(operation, callers, names, self._seconds, file=self._program.stdin, flush=True)
        if not (line := self._program.stdout.readline()):
            raise BenchError("the program has ended")
        calls, seconds = map(float, line.split())
        return calls / seconds, (sum(map(cpu_s, self._pids)) - before_s) / calls * 1e6


def measure(stage: Stage) -> Iterator[str]:
    require_library("django", "django")
    against = stage.options.against
    sides = {"here": Side(stage, ROOT)}
    head = ["", "calls a second", "µs of CPU"]
    if against:
        sides["there"] = Side(stage, tree_of(stage, against))
        head += [f"calls, ratio to {against}", f"CPU, ratio to {against}"]
    lines = []
    for title, row in ROWS.items():
        found = stage.turns({name: partial(side.run, *row) for name, side in sides.items()}, 15)
        rates, costs = zip(*found["here"], strict=True)
        cells = [title, figure(rates), figure(costs)]
        if against:
            other_rates, other_costs = zip(*found["there"], strict=True)
            cells += [ratio(rates, other_rates), ratio(costs, other_costs)]
        lines.append(cells)
    yield table(head, lines)
