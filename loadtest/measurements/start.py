"""How long the fixture's server and `simpul up` take until they are ready. With --against, also in another tree.

The fixture's server is `simpul up` with one node and an empty folder. The second start has three nodes, and includes
their election. A node spends most of its start on imports; meanwhile `simpul up` builds the scripts for all nodes.
"""

import os
import subprocess
import sys
import time
from collections.abc import Iterator
from functools import partial
from pathlib import Path
from typing import NamedTuple

from loadtest.cpu import cpu_s_with_descendants
from loadtest.measurements.cost import tree_of
from loadtest.rounds import figure, in_turns, ratio, table
from loadtest.stage import BenchError, Stage
from tests.harness.support import ROOT, free_ports

ROUNDS = 9


class Start(NamedTuple):
    ready_s: float
    cpu_s: float


def timed_up(stage: Stage, tree: Path, folder: Path, port: int, nodes: int, *extra: str, **settings: str) -> Start:
    """Runs `simpul up` of a tree until it prints its first line, which is what the fixture waits for."""
    env = {
        "PYTHONPATH": os.pathsep.join((str(tree / "service"), str(tree / "client"))),
        "PYTHONDONTWRITEBYTECODE": "",
        "XDG_STATE_HOME": str(folder),
        **settings,
    }
    command = (sys.executable, "-P", "-m", "simpul", "up", "--data", str(folder / "data"))
    options = ("--nodes", str(nodes), "--port", str(port), "--metrics-port", "0", *extra)
    log = folder / "log"
    with Stage(stage.options) as own, log.open("w") as errors:
        began = time.monotonic()
        process = own.start(*command, *options, env=env, stdout=subprocess.PIPE, stderr=errors)
        assert process.stdout
        if not process.stdout.readline():
            raise BenchError(f"`simpul up` of {tree} did not start: {log.read_text()[-1000:]}")
        return Start(time.monotonic() - began, cpu_s_with_descendants(process.pid))


def measure(stage: Stage) -> Iterator[str]:
    against = stage.options.against
    trees = {"here": ROOT, **({"there": tree_of(stage, against)} if against else {})}
    kept_folders = {side: stage.folder() for side in trees}
    port = free_ports(3)[0]

    def fixture(side: str) -> Start:
        return timed_up(stage, trees[side], stage.folder(), port, 1, "--appendfsync=everysec", SIMPUL_MOVABLE_TIME="1")

    def second_start(side: str) -> Start:
        return timed_up(stage, trees[side], kept_folders[side], port, 3)

    rows = []
    for title, start in (("the fixture's server", fixture), ("`simpul up`, second start", second_start)):
        # The warm-up compiles the modules of each tree, and is the first start in its kept folder.
        found = in_turns({side: partial(start, side) for side in trees}, stage.rounds(ROUNDS))
        columns = {side: list(zip(*starts, strict=True)) for side, starts in found.items()}
        rows.append([title, *map(figure, columns["here"]), *map(ratio, columns["here"], columns.get("there", ()))])
    ratios = [f"{what}, ratio to {against}" for what in ("time", "CPU") if against]
    yield table(["", "seconds until ready", "CPU seconds of all processes", *ratios], rows)
