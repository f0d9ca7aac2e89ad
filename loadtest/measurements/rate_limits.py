"""Rate limits a second in Node, Fastify and asyncio, beside the libraries that do the same on Redis.

A round fails if a verdict is not the one that its row names. With `--against`, a lone caller is compared with that
tree instead of the libraries.
"""

import json
from collections.abc import Callable, Iterator
from functools import partial
from urllib.request import urlopen

from loadtest.load import wrk
from loadtest.measurements import lone_rate_limits
from loadtest.measurements.counters import AsyncClients
from loadtest.peers import node_program
from loadtest.programs import rate_limits
from loadtest.rounds import figure, ratio, table
from loadtest.stage import BenchError, Stage, program
from tests.harness.support import DEADLINE_S

Round = Callable[[], float]
"""Runs one round, and returns its calls a second."""
NODE_PEER = "rate-limiter-flexible"
NODE_ROWS = {
    f"Node, 1 caller · {NODE_PEER}": ("own_keys:1", 600),
    "Node, 32 callers": ("own_keys:32", 4_800),
    "Node, 32 callers on one key": ("one_key:32", 4_800),
    "Node, 32 callers, all refused": ("refused:32", 4_800),
}
"""The work, and the calls in a round."""
FASTIFY_ROWS = {"Fastify, 32 connections of wrk": 32, "Fastify, saturated by 128 connections": 128}
"""With 32 connections, the site on Simpul still waits for the node for a quarter of the time."""
PYTHON_ROWS = {"asyncio, 1 caller · `limits`": 1, "asyncio, 32 callers": 32}


def compare(stage: Stage, title: str, ours: Round, peer: Round, rounds: int = 15) -> list[str]:
    found = stage.turns({"ours": ours, "peer": peer}, rounds)
    return [title, figure(found["ours"]), figure(found["peer"]), ratio(found["ours"], found["peer"])]


def node_rows(stage: Stage) -> Iterator[list[str]]:
    works = [work for work, _ in NODE_ROWS.values()]
    peer, ours = (node_program.start(stage, "node_rate_limits.cjs", name, works) for name in (NODE_PEER, "Simpul"))
    for title, (work, full_size) in NODE_ROWS.items():
        calls = stage.size(full_size, 64)
        yield compare(stage, title, partial(ours[work], calls), partial(peer[work], calls))


def requests_per_s(url: str, connections: int) -> float:
    """wrk leaves requests in flight, which may be counted in this round or in the next."""

    def counted() -> int:
        with urlopen(f"{url}/counted", timeout=DEADLINE_S) as response:  # noqa: S310
            return int(json.load(response))

    before = counted()
    load = wrk(url, "fixed", "GET", "/", connections=connections)
    calls = counted() - before
    if not load.requests <= calls <= load.requests + 2 * connections:
        raise BenchError(f"the site served {load.requests} requests, but its rate limit counted {calls}")
    return load.per_s


def fastify_rows(stage: Stage) -> Iterator[list[str]]:
    program("wrk")
    node_program.require("Fastify")
    peer, ours = (node_program.serve(stage, "node_fastify.cjs", name) for name in (NODE_PEER, "Simpul"))
    for title, connections in FASTIFY_ROWS.items():
        ours_round, peer_round = (partial(requests_per_s, url, connections) for url in (ours, peer))
        yield compare(stage, title, ours_round, peer_round, rounds=10)


def python_rows(stage: Stage) -> Iterator[list[str]]:
    clients = AsyncClients(stage)
    ours, peer = rate_limits.on_simpul(clients.simpul), rate_limits.on_limits(clients.redis)
    for title, callers in PYTHON_ROWS.items():
        yield compare(stage, title, partial(clients.rate, ours, callers), partial(clients.rate, peer, callers))


def measure(stage: Stage) -> Iterator[str]:
    if stage.options.against:
        yield lone_rate_limits.compared(stage, stage.options.against)
        return
    rows: list[list[str]] = []
    for rows_of in (node_rows, fastify_rows, python_rows):
        with stage.if_installed(), stage.part() as part:
            rows += rows_of(part)
    yield table(["calls a second", "Simpul", "peer", "ratio"], rows)
