"""Calls a second with 1 ms on every link, as between zones, and again with the node beside its Redis.

Both placements and the peer run in each round. Each has its own servers and its own relay, so the delay that a table
shows for a side is that of the side's own traffic during its rounds.
"""

import asyncio
from collections.abc import Callable, Iterator, Sequence
from contextlib import AsyncExitStack
from functools import partial
from typing import NamedTuple

from loadtest.links import Link, Links
from loadtest.measurements.coroutines import CALLERS, ROUND_S, Call, calls_per_s
from loadtest.measurements.network import sides
from loadtest.peers import Works, node_program
from loadtest.peers.waiting_redis import REPLICAS
from loadtest.rounds import figure, ratio, table
from loadtest.stage import BenchError, Stage

ROUND_TRIP_MS = 1
ROUNDS = 9
APART, BESIDE, PEER = f"{ROUND_TRIP_MS} ms on every link", "the node beside its Redis", "peer"
PLACEMENTS = (APART, BESIDE)
ROWS_BY_REPLICAS = {
    0: (sides.GET, sides.PUT, sides.LOCK, sides.JOB, sides.JOB_WITH_STEPS),
    REPLICAS: (sides.PUBLISH,),
}
NODE_CALLS = {1: 150, 32: 3_200}
"""The calls in a round of the Node program, by the number of callers."""

Rate = Callable[[int], float]
"""Runs one round with this number of callers, and returns its calls a second."""
Row = dict[str, list[str]]
"""The cells of a row, for the table of each placement."""


class Round(NamedTuple):
    calls_per_s: float
    round_trip_ms: float


def run_round(rate: Rate, links: Links, callers: int) -> Round:
    links.reset_statistics()
    per_s = rate(callers)
    if per_s > callers * 1000 / ROUND_TRIP_MS:
        raise BenchError("a call took less than one round trip, so its client bypassed the delay line")
    return Round(per_s, links.measured_round_trip_ms())


def compare(stage: Stage, title: str, rates: dict[str, Rate], links: dict[str, Links]) -> Row:
    row = {placement: [title] for placement in PLACEMENTS}
    for callers in CALLERS:
        turns = {side: partial(run_round, rate, links[side], callers) for side, rate in rates.items()}
        found = stage.turns(turns, ROUNDS)
        peer, peer_ms = zip(*found[PEER], strict=True)
        for placement, cells in row.items():
            ours, our_ms = zip(*found[placement], strict=True)
            cells.extend([figure(ours), figure(peer), ratio(ours, peer), f"{figure(our_ms)} · {figure(peer_ms)}"])
    return row


def start_links(stage: Stage) -> dict[str, Links]:
    by_side = {side: Links(stage) for side in (*PLACEMENTS, PEER)}
    for links in by_side.values():
        links.set_round_trips(dict.fromkeys(Link, ROUND_TRIP_MS))
    return by_side


def start_nodes(stage: Stage, links: dict[str, Links], replicas: int) -> dict[str, int]:
    """Returns the port for the clients of each placement."""
    return {
        placement: sides.start_node(stage, links[placement], replicas=replicas, is_beside_redis=placement == BESIDE)
        for placement in PLACEMENTS
    }


def python_rows(stage: Stage, titles: Sequence[str], replicas: int) -> Iterator[Row]:
    links = start_links(stage)
    programs = {side: sides.on_simpul(stage, port) for side, port in start_nodes(stage, links, replicas).items()}
    on_peers = sides.on_replicated_peers if replicas else sides.on_peers
    programs[PEER] = on_peers(stage, links[PEER])
    runner, clients = stage.enter_context(asyncio.Runner()), AsyncExitStack()

    def rate(call: Call, callers: int) -> float:
        return runner.run(calls_per_s(call, callers, 0.01 if stage.options.quick else ROUND_S))

    try:
        calls = {side: runner.run(clients.enter_async_context(program)) for side, program in programs.items()}
        for title in titles:
            if title in calls[PEER]:
                rates = {side: partial(rate, calls[side][title]) for side in calls}
                yield compare(stage, f"with two replicas: {title}" if replicas else title, rates, links)
    finally:
        runner.run(clients.aclose())


def node_row(stage: Stage) -> Row:
    for library in ("ioredis", "Simpul"):
        node_program.require(library)
    links = start_links(stage)
    ports = start_nodes(stage, links, replicas=0)
    ports[PEER] = links[PEER].to(Link.CLIENT, stage.redis().port)

    def rate(works: Works, callers: int) -> float:
        return works[f"put:{callers}"](stage.size(NODE_CALLS[callers], 64))

    rates: dict[str, Rate] = {}
    for side, port in ports.items():
        library = "ioredis" if side == PEER else "Simpul"
        works = node_program.connect(stage, "node_caches.cjs", library, [f"put:{count}" for count in CALLERS], port)
        rates[side] = partial(rate, works)
        rates[side](CALLERS[-1])  # a round of one caller has too few calls to warm up the compiler
    return compare(stage, "`put` from Node · ioredis", rates, links)


def measure(stage: Stage) -> Iterator[str]:
    rows: list[Row] = []
    for replicas, titles in ROWS_BY_REPLICAS.items():
        with stage.part() as part:
            rows.extend(python_rows(part, titles, replicas))
    with stage.if_installed(), stage.part() as part:
        rows.append(node_row(part))
    columns = ("peer", "ratio", "real delay, ms")
    for placement in PLACEMENTS:
        head = [f"calls a second with {placement}", "1 caller", *columns, f"{CALLERS[-1]} callers", *columns]
        yield table(head, [row[placement] for row in rows])
