"""Requests a second of the main operations against a Starlette echo, and the cluster sizes that follow from them."""

import sys
from collections.abc import Callable, Iterator
from functools import partial
from math import ceil
from statistics import median
from typing import Any, NamedTuple

from loadtest import bodies, load
from loadtest.bodies import DATA, ID_TTL_MS
from loadtest.caller import fill
from loadtest.cpu import Cost, cost_of
from loadtest.load import Load
from loadtest.rounds import figure, ratio, table
from loadtest.stage import Stage, new_name, pid
from tests.harness.support import NodeProcess, free_port

BUSY = 0.7
"""The share of a core that a node or a primary is planned to use."""
RATES = (100_000, 1_000_000)
QUICK_ROWS = 3
"""One for each script that sends request ids."""
_NAME = "bench-00000"
_DELIVERY = load.numbered({"id": "abcdefghijklmnop-123456", "receipt": "1.1.abcdefghijklmnop-123456", "data": DATA})
_GRANT = {"granted": True, "token": 1234567890123, **load.numbered_acquire(_NAME)}
_READ = ("fixed", "POST", "/echo", bodies.get(_NAME))
_WRITE = ("write", "/echo", load.numbered(bodies.publish(_NAME)), ID_TTL_MS)


class Endpoint(NamedTuple):
    drive: Callable[[NodeProcess, str], Load]
    echo: tuple[Any, ...]
    """The script and arguments that make wrk do the same work against the echo."""
    messages: int = 0
    """To publish beforehand."""


ENDPOINTS = {
    "publish": Endpoint(load.publish, _WRITE),
    "consume, ack": Endpoint(
        load.consume_ack, ("queue_pair", "/echo", "/echo", _DELIVERY, _NAME, ID_TTL_MS), load.FILLED
    ),
    "acquire, release": Endpoint(load.acquire_release, ("lock_pair", "/echo", "/echo", _GRANT)),
    "cache put": Endpoint(load.put, _WRITE),
    "cache get, strong": Endpoint(partial(load.get, strong=True), _READ),
    "cache get, near": Endpoint(load.get, _READ),
    "`GET /lock/{name}`": Endpoint(load.lock_state, ("fixed", "GET", "/echo")),
}


def cluster_for(per_s: int, costs: list[Cost]) -> str:
    """Nodes and primaries. A node and a primary each use one core."""
    node_us, redis_us = map(median, zip(*costs, strict=True))
    return " + ".join(str(ceil(per_s * us / 1e6 / BUSY)) for us in (node_us, redis_us))


def row(stage: Stage, endpoint: Endpoint, echo_url: str) -> list[str]:
    redis = stage.redis()
    node = stage.node(redis)
    costs: list[Cost] = []

    def ours() -> Load:
        name, loads = new_name(), []

        def drive() -> int:
            loads.append(endpoint.drive(node, name))
            return loads[0].requests

        fill(node.port, name, endpoint.messages)
        costs.append(cost_of(drive, pid(node), pid(redis)))
        return loads[0]

    found = stage.turns({"node": ours, "echo": lambda: load.wrk(echo_url, *endpoint.echo)}, 4)
    _, per_s, p50_ms, p99_ms = zip(*found["node"], strict=True)
    of_echo = ratio(per_s, (one.per_s for one in found["echo"]))
    times = map(figure, (p50_ms, p99_ms, *zip(*costs, strict=True)))
    return [figure(per_s), of_echo, *times, *(cluster_for(rate, costs) for rate in RATES)]


def measure(stage: Stage) -> Iterator[str]:
    port, rows = free_port(), []
    stage.serve(port, sys.executable, "-m", "loadtest.programs.echo", str(port))
    for title, endpoint in list(ENDPOINTS.items())[: stage.size(len(ENDPOINTS), QUICK_ROWS)]:
        with Stage(stage.options) as own:  # so that no row pays for expiring the request ids of an earlier one
            rows.append([title, *row(own, endpoint, f"http://127.0.0.1:{port}")])
    head = ["", "requests/s", "ratio to the echo", "p50 ms", "p99 ms", "node µs", "Redis µs"]
    yield table([*head, *(f"for {rate:,}/s" for rate in RATES)], rows)
