"""Locks and puts a second of one asyncio program, compared with another release of both the client and the node.

Without `--against`, the other side is this checkout with a client that combines no calls.
"""

import subprocess
import sys
from collections.abc import Iterator
from functools import partial
from pathlib import Path

from loadtest.cpu import cpu_s
from loadtest.measurements.cost import tree_of
from loadtest.rounds import figure, ratio, table
from loadtest.stage import BenchError, Stage, pid
from tests.harness.support import ROOT

ROUND_S = 0.3
ROWS = {
    "a lone lock": ("lock", 1, 1),
    "4 callers, each on its own lock": ("lock", 4, 4),
    "32 callers, each on its own lock": ("lock", 32, 32),
    "the same, with a put in each block": ("lock+put", 32, 32),
    "the same, with a sleep of 1 ms in each block": ("lock+sleep", 32, 32),
    "32 callers on four locks": ("lock", 32, 4),
    "32 callers that put": ("put", 32, 32),
}
"""The operation, the number of callers, and the number of names."""


class Side:
    """A program with its own node and Redis."""

    def __init__(self, stage: Stage, tree: Path, *options: str) -> None:
        redis = stage.redis()
        node = stage.node(redis, tree)
        command = sys.executable, "-m", "loadtest.programs.concurrent_calls", node.url, *options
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
    against = stage.options.against
    here = Side(stage, ROOT)
    there = Side(stage, tree_of(stage, against)) if against else Side(stage, ROOT, "--uncombined")
    lines = []
    for title, row in ROWS.items():
        found = stage.turns({"here": partial(here.run, *row), "there": partial(there.run, *row)}, 15)
        rates, costs = zip(*found["here"], strict=True)
        other_rates, other_costs = zip(*found["there"], strict=True)
        lines.append([title, figure(rates), ratio(rates, other_rates), figure(costs), ratio(costs, other_costs)])
    compared = f"ratio to {against or 'uncombined'}"
    yield table(["", "calls a second", compared, "µs of CPU", compared], lines)
