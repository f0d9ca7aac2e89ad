"""The outbox on PostgreSQL: the time of a transaction, the delay until its job starts, and the cost of a relay.

That cost is the time in which a starting worker checks a backlog of delayed jobs, and a tenth of that backlog. The jobs
of the rows are already in the cluster. The delay has one job at a time, at random moments between a relay's polls.
"""

import subprocess
import sys
from collections.abc import Iterator
from functools import partial
from statistics import quantiles

from loadtest.rounds import figure, ratio, table
from loadtest.stage import BenchError, Missing, Stage, require_library
from tests.harness.databases.postgres import find_initdb, postgres_server
from tests.harness.support import ROOT
from tests.typescript.dependencies import installed
from tests.typescript.package import SOURCES, has_node


def run(stage: Stage, program: str, library: str, *arguments: object) -> list[float]:
    """The figures that a program of loadtest/programs prints."""
    if library == "TypeScript":
        command = ["node", str(ROOT / "loadtest" / "programs" / f"{program}.cjs"), str(SOURCES)]
        env = {"NODE_PATH": str(installed(ROOT / "tests" / "typescript" / "outbox") / "node_modules")}
    else:
        command, env = [sys.executable, "-m", f"loadtest.programs.{program}", library], {}
    process = stage.start(*command, *map(str, arguments), env=env, stdout=subprocess.PIPE)
    output, _ = process.communicate()
    if process.returncode:
        raise BenchError(f"the worker with {library} ended with {process.returncode}")
    return [float(line) for line in output.split()]


def writes(stage: Stage, libraries: list[str]) -> str:
    url, port = stage.node(stage.redis()).url, stage.enter_context(postgres_server())
    lines = []
    for library in libraries:
        enqueue_ms, signal_ms = run(stage, "outbox_writes", library, url, port, stage.size(200, 5))
        lines.append([library, figure([enqueue_ms]), figure([signal_ms]), f"{signal_ms / enqueue_ms:.2f}"])
    return table(["a transaction with one call", "enqueue, median ms", "signal, median ms", "ratio"], lines)


def delays(stage: Stage, libraries: list[str]) -> str:
    url, port = stage.node(stage.redis()).url, stage.enter_context(postgres_server())
    lines = []
    for library in libraries:
        times_ms = run(stage, "outbox_delay", library, url, port, stage.size(100, 5))
        lines.append([library, figure(times_ms), figure(quantiles(times_ms, n=20, method="inclusive")[-1:])])
    return table(["from the commit to the job's start", "median, ms", "95th percentile, ms"], lines)


def backlogs(stage: Stage, libraries: list[str]) -> str:
    many, few = stage.size(10_000, 150), stage.size(1000, 15)
    urls = {count: stage.node(stage.redis()).url for count in (many, few)}
    ports = {count: stage.enter_context(postgres_server()) for count in (many, few)}

    def seconds(library: str, count: int) -> float:
        return run(stage, "outbox_relay", library, urls[count], ports[count], count)[0]

    # The warm-up round adds the rows and publishes their jobs.
    sides = {f"{library} {count}": partial(seconds, library, count) for library in libraries for count in (many, few)}
    found = stage.turns(sides)
    lines = []
    for library in libraries:
        of_few, of_many = found[f"{library} {few}"], found[f"{library} {many}"]
        ratios = ratio(of_many, of_few, 1), ratio(of_many, found[f"SQLAlchemy {many}"])
        lines.append([library, figure(of_few), figure(of_many), *ratios])
    head = [f"{count:,} rows, seconds" for count in (few, many)]
    return table(["check of delayed rows", *head, f"ratio to {few:,} rows", "ratio to SQLAlchemy"], lines)


def measure(stage: Stage) -> Iterator[str]:
    require_library("psycopg", "psycopg")
    if find_initdb() is None:
        raise Missing("PostgreSQL", "apt-get install postgresql")
    libraries = ["SQLAlchemy"]
    with stage.if_installed():
        if not has_node():
            raise Missing("Node 20", "make node")
        libraries.append("TypeScript")
    yield delays(stage, libraries)
    yield backlogs(stage, [*libraries, "Django"])
    yield writes(stage, [*libraries, "SQLAlchemy, async", "Django"])
