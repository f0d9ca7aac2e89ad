"""Increments a second, in asyncio and in Node, beside the libraries that do the same on Redis."""

import asyncio
from collections.abc import Callable, Iterator
from contextlib import AsyncExitStack
from functools import partial

from redis.asyncio import Redis
from simpul import AsyncSimpul

from loadtest.measurements.coroutines import CALLERS, KEYS, ROUND_S, Call, calls_per_s
from loadtest.peers import node_program
from loadtest.rounds import figure, ratio, table
from loadtest.stage import Stage

Rate = Callable[[int], float]
"""Runs one round with this number of callers, and returns its calls a second."""
NODE_CALLS = {1: 600, 32: 3_200}
"""The calls in a round, by the number of callers."""


class AsyncClients:
    """Simpul's client and redis.asyncio on one event loop, each with its own Redis."""

    def __init__(self, stage: Stage) -> None:
        node, redis = stage.node(stage.redis()), stage.redis()
        self._runner, clients = stage.enter_context(asyncio.Runner()), AsyncExitStack()
        stage.callback(lambda: self._runner.run(clients.aclose()))
        self.simpul = self._runner.run(clients.enter_async_context(AsyncSimpul(node.url)))
        self.redis = self._runner.run(clients.enter_async_context(Redis.from_url(redis.url)))
        self._round_s = 0.01 if stage.options.quick else ROUND_S

    def rate(self, call: Call, callers: int) -> float:
        """Runs one round, and returns its calls a second."""
        return self._runner.run(calls_per_s(call, callers, self._round_s))


def compare(stage: Stage, title: str, ours: Rate, peer: Rate) -> list[str]:
    cells = [title]
    for callers in CALLERS:
        found = stage.turns({"ours": partial(ours, callers), "peer": partial(peer, callers)}, 15)
        cells += [figure(found["ours"]), figure(found["peer"]), ratio(found["ours"], found["peer"])]
    return cells


def python_row(stage: Stage) -> list[str]:
    clients = AsyncClients(stage)
    ours = partial(clients.rate, lambda caller: clients.simpul.increment(KEYS[caller]))
    peer = partial(clients.rate, lambda caller: clients.redis.incr(KEYS[caller]))
    return compare(stage, "Python: `increment` · redis.asyncio, `INCR`", ours, peer)


def node_rate(stage: Stage, library: str) -> Rate:
    works = node_program.start(stage, "node_counters.cjs", library, [f"increment:{callers}" for callers in CALLERS])
    return lambda callers: works[f"increment:{callers}"](stage.size(NODE_CALLS[callers], 64))


def measure(stage: Stage) -> Iterator[str]:
    with stage.part() as part:
        rows = [python_row(part)]
    with stage.if_installed(), stage.part() as part:
        peer = node_rate(part, "ioredis")
        rows.append(compare(part, "Node: `increment` · ioredis, `INCR`", node_rate(part, "Simpul"), peer))
    yield table(["calls a second", "1 caller", "peer", "ratio", f"{CALLERS[-1]} callers", "peer", "ratio"], rows)
