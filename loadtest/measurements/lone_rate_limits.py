"""A lone caller's rate limit, beside that of another tree. Each tree has its own client, node and Redis.

Two processes of one program differ by a few per cent, so everything is started five times, and the quartiles of a ratio
are those of the starts. `--against HEAD` in a clean checkout shows a machine's noise.
"""

import subprocess
from collections import defaultdict
from collections.abc import Mapping
from functools import partial
from pathlib import Path
from statistics import median
from typing import NamedTuple

from loadtest.cpu import cpu_s
from loadtest.measurements.cost import STARTS, tree_of
from loadtest.programs.commands import built_client, node_command, python_command
from loadtest.rounds import figure, spread, table
from loadtest.stage import BenchError, Stage, new_name, pid
from tests.harness.support import ROOT

PROGRAM = "lone_rate_limit"
CALLS = 200
ROUNDS = 14
WARM_UP_CALLS = 2_000
"""Node needs many calls until it has compiled their code."""

Commands = Mapping[str, tuple[str, ...]]
"""By the title of a row, the command that starts its program."""


class Round(NamedTuple):
    calls_per_s: float
    client_us: float
    node_us: float
    redis_us: float


class Side:
    """The node, Redis and programs of one tree."""

    def __init__(self, stage: Stage, tree: Path, commands: Commands) -> None:
        redis = stage.redis()
        node = stage.node(redis, tree)
        env = {"PYTHONPATH": str(tree / "client"), "SIMPUL_URL": node.url}
        start = partial(stage.start, env=env, stdin=subprocess.PIPE, stdout=subprocess.PIPE)
        self._programs = {title: start(*command) for title, command in commands.items()}
        self._server_pids = pid(node), pid(redis)

    def run(self, title: str, calls: int) -> Round:
        program = self._programs[title]
        assert program.stdout
        pids = program.pid, *self._server_pids
        before_s = list(map(cpu_s, pids))
        print(new_name(), calls, file=program.stdin, flush=True)
        if not (line := program.stdout.readline()):
            raise BenchError(f"the program for {title} has ended")
        cpu_us = [(cpu_s(process) - before) / calls * 1e6 for process, before in zip(pids, before_s, strict=True)]
        return Round(calls / float(line), *cpu_us)


def commands_of(stage: Stage, tree: Path) -> Commands:
    commands = {f"Python, {kind}": (*python_command(PROGRAM), kind) for kind in ("async", "blocking")}
    with stage.if_installed():
        commands["Node"] = node_command(PROGRAM, built_client(stage, tree))
    return commands


def ratio_over_starts(starts: list[dict[str, list[Round]]], field: str) -> str:
    """Each start gives the median of its rounds' ratios."""
    medians = []
    for start in starts:
        rounds = zip(start["here"], start["there"], strict=True)
        medians.append(median(getattr(here, field) / getattr(there, field) for here, there in rounds))
    return spread(medians, 3)


def compared(stage: Stage, against: str) -> str:
    trees = {"here": ROOT, "there": tree_of(stage, against)}
    commands = {name: commands_of(stage, tree) for name, tree in trees.items()}
    found = defaultdict(list)
    for _ in range(stage.size(STARTS, 1)):
        with stage.part() as start:
            sides = {name: Side(start, tree, commands[name]) for name, tree in trees.items()}
            for title in commands["here"]:
                for side in sides.values():
                    side.run(title, stage.size(WARM_UP_CALLS, 1))
                runs = {name: partial(side.run, title, stage.size(CALLS, 20)) for name, side in sides.items()}
                found[title].append(start.turns(runs, ROUNDS))
    rows = []
    for title, starts in found.items():
        rate = figure(result.calls_per_s for start in starts for result in start["here"])
        rows.append([title, rate, *(ratio_over_starts(starts, field) for field in Round._fields)])
    costs = [f"CPU of {process}, ratio" for process in ("the client", "the node", "Redis")]
    return table(["a lone caller", "calls a second", f"ratio to {against}", *costs], rows)
