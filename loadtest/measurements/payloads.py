"""The CPU time that a program spends on a list of rows, with Simpul and with the library that it replaces.

One process is both the caller and the worker, so a job's figure has its enqueue, its run and the wait for its result.
Python's peers pickle the rows, and check nothing. The times of nodes and of Redis are left out.
"""

import subprocess
import sys
from collections.abc import Callable, Iterator, Mapping
from functools import partial
from itertools import product
from pathlib import Path
from statistics import median
from typing import NamedTuple

from loadtest.measurements.cost import tree_of
from loadtest.peers import node_program
from loadtest.programs.commands import built_client, node_command
from loadtest.rounds import figure, ratio, table
from loadtest.stage import BenchError, Stage, require_library
from tests.harness.support import ROOT

ROUND_S = 0.06
SHAPES = ("models", "dataclasses", "objects")
COLUMNS = list(product(SHAPES, (10, 1000)))
USES = ("argument", "step", "result", "miss", "hit")

Program = Callable[[str, str, int], float]
"""Takes the use, the shape and the number of the rows. Returns the CPU milliseconds of one call."""
Times = dict[str, list[float]]
"""By side, the figure of each round."""


class Client(NamedTuple):
    title: str
    program: str | None
    """A module below loadtest, or None for the program in Node."""
    peer: str | None
    uses: tuple[str, ...] = USES
    shapes: tuple[str, ...] = SHAPES


CELERY, SAQ = "peers.celery_payloads", "peers.saq_payloads"
DJANGO_CACHE, DJANGO_TASKS = "programs.payloads.django_cache", "programs.payloads.django_task_backend"
CLIENTS = (
    Client("blocking, {} · Celery, redis-py", "programs.payloads.blocking_client", CELERY),
    Client("async, {} · SAQ, redis.asyncio", "programs.payloads.async_client", SAQ),
    Client("Django's cache, {} · RedisCache", DJANGO_CACHE, DJANGO_CACHE, ("set", "get")),
    Client("Django's tasks, {} · Celery", DJANGO_TASKS, CELERY, ("argument", "result"), ("objects",)),
    Client("TypeScript, {} · BullMQ, ioredis", None, None, shapes=("objects",)),
)


def start(stage: Stage, module: str | None, url: str, tree: Path = ROOT) -> Program:
    """Starts a program with the client of that tree. Raises Missing."""
    if module is None:
        command = node_command("payloads", built_client(stage, tree))
    else:
        command = (sys.executable, "-m", f"loadtest.{module}")
    env = {"PYTHONPATH": str(tree / "client"), "NODE_PATH": str(node_program.MODULES), "C_FORCE_ROOT": "1"}
    program = stage.start(*command, url, env=env, stdin=subprocess.PIPE, stdout=subprocess.PIPE)
    seconds = 0 if stage.options.quick else ROUND_S

    def cpu_ms(use: str, shape: str, size: int) -> float:
        assert program.stdout
        print(use, shape, size, seconds, file=program.stdin, flush=True)
        if not (line := program.stdout.readline()):
            raise BenchError(f"{module or 'the Node program'} ended in the {use} of {size} {shape}")
        return float(line)

    return cpu_ms


def times_of(stage: Stage, client: Client, nodes: Mapping[str, tuple[str, Path]]) -> dict[str, list[Times]]:
    """For each row of the table, the times of each column. A column that the client lacks has none."""
    programs = {side: start(stage, client.program, url, tree) for side, (url, tree) in nodes.items()}
    with stage.if_installed():
        if client.peer is None:
            node_program.require("BullMQ")
        programs["peer"] = start(stage, client.peer, f"redis://127.0.0.1:{stage.redis().port}")

    def times(use: str, shape: str, size: int) -> Times:
        if shape not in client.shapes:
            return {}
        return stage.turns({side: partial(program, use, shape, size) for side, program in programs.items()})

    return {client.title.format(use): [times(use, *column) for column in COLUMNS] for use in client.uses}


def beside_peer(times: Times) -> str:
    ratios = [ours / theirs for ours, theirs in zip(times["here"], times.get("peer", ()), strict=False)]
    return figure(times["here"]) + (f" · {median(ratios):.1f}" if ratios else "")


def table_of(title: str, rows: Mapping[str, list[Times]], cell: Callable[[Times], str]) -> str:
    head = [title, *(f"{size:,} {shape}" for shape, size in COLUMNS)]
    return table(head, ([name, *(cell(times) if times else "" for times in row)] for name, row in rows.items()))


def measure(stage: Stage) -> Iterator[str]:
    for library in ("celery", "django", "pydantic", "saq"):
        require_library(library, library)
    against = stage.options.against
    trees = {"here": ROOT, **({"there": tree_of(stage, against)} if against else {})}
    nodes = {side: (stage.node(stage.redis(), tree).url, tree) for side, tree in trees.items()}
    rows: dict[str, list[Times]] = {}
    for client in CLIENTS:
        with stage.if_installed(), stage.part() as part:
            rows |= times_of(part, client, nodes)
    yield table_of("CPU ms · ratio to the peer", rows, beside_peer)
    if against:
        yield table_of(f"ratio to {against}", rows, lambda times: ratio(times["here"], times["there"]))
