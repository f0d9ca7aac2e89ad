"""A job of concurrent, empty steps: beside the client and node of 0.6.0, and with ten times the steps."""

import shutil
import subprocess
import sys
from collections.abc import Callable, Iterator
from functools import partial
from pathlib import Path
from typing import NamedTuple

from loadtest.measurements.cost import tree_of
from loadtest.rounds import figure, ratio, table
from loadtest.stage import BenchError, Missing, Stage
from tests.harness.support import ROOT

RELEASE_0_6_0 = "536836cf"
PROGRAM = ROOT / "loadtest" / "programs" / "concurrent_steps"
ROUNDS = 21


class Times(NamedTuple):
    job_ms: float
    """From the enqueue to the result."""
    store_ms: float
    """The steps of a first run."""
    replay_ms: float
    """The same steps after a sleep, with the request for the journal."""


def python_command(_: Path) -> tuple[str, ...]:
    return sys.executable, "-P", f"{PROGRAM}.py"


def node_command(tree: Path) -> tuple[str, ...]:
    """Builds the client of the tree, with the tools of this checkout."""
    package, tools = tree / "client" / "js", ROOT / "client" / "js" / "node_modules"
    subprocess.run(["make", "--silent", "js"], cwd=ROOT, check=True, stdout=subprocess.DEVNULL)
    if not (shutil.which("node") and tools.is_dir()):
        raise Missing("Node 20", "make node")
    if tree != ROOT:
        (package / "node_modules").symlink_to(tools)
        subprocess.run(["npm", "run", "--silent", "build"], cwd=package, check=True, stdout=subprocess.DEVNULL)
    return "node", f"{PROGRAM}.cjs", str(package)


def start(stage: Stage, command: tuple[str, ...], tree: Path, url: str) -> Callable[[int], Times]:
    env = {"SIMPUL_URL": url, "PYTHONPATH": str(tree / "client")}
    program = stage.start(*command, env=env, stdin=subprocess.PIPE, stdout=subprocess.PIPE)

    def run(steps: int) -> Times:
        assert program.stdout
        print(steps, file=program.stdin, flush=True)
        if not (line := program.stdout.readline()):
            raise BenchError(f"{command[0]} ended in a job of {steps} steps")
        return Times(*map(float, line.split()))

    return run


def compare(stage: Stage, current: Callable[[int], Times], old: Callable[[int], Times]) -> list[str]:
    releases = stage.turns({"current": partial(current, 100), "old": partial(old, 100)}, ROUNDS)
    ours, theirs = ([times.job_ms for times in rounds] for rounds in releases.values())
    few, many = stage.turns({"few": partial(current, 99), "many": partial(current, 990)}, ROUNDS).values()
    return [
        figure(ours),
        ratio(theirs, ours, 1),
        ratio((times.store_ms for times in many), (times.store_ms for times in few), 1),
        ratio((times.replay_ms for times in many), (times.replay_ms for times in few), 1),
    ]


def measure(stage: Stage) -> Iterator[str]:
    urls = {tree: stage.node(stage.redis(), tree).url for tree in (ROOT, tree_of(stage, RELEASE_0_6_0))}
    rows = []
    for title, command in (("async Python", python_command), ("TypeScript", node_command)):
        with stage.if_installed():
            current, old = (start(stage, command(tree), tree, url) for tree, url in urls.items())
            rows.append([title, *compare(stage, current, old)])
    growth = [f"time to {work} 990 steps, ratio to 99" for work in ("store", "replay")]
    yield table(["concurrent steps", "job of 100 steps, ms", "times as fast as 0.6.0", *growth], rows)
