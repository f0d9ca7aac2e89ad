"""Increments and rate limits a second, in asyncio and in Node, beside the libraries that do the same on Redis."""

import asyncio
from collections.abc import Callable, Iterator
from contextlib import AsyncExitStack
from functools import partial

from redis.asyncio import Redis
from simpul import AsyncSimpul

from loadtest.measurements.coroutines import CALLERS, KEYS, ROUND_S, Call, calls_per_s
from loadtest.peers import node_program
from loadtest.programs import rate_limits
from loadtest.rounds import figure, ratio, table
from loadtest.stage import Stage

Rate = Callable[[int], float]
"""Runs one round with this number of callers, and returns its calls a second."""
NODE_ROWS = (
    ("Node: `increment` · ioredis, `INCR`", "increment", "ioredis"),
    ("Node: `rateLimit` · rate-limiter-flexible", "rate_limit", "rate-limiter-flexible"),
)
NODE_CALLS = {1: 600, 32: 3_200}
"""The calls in a round, by the number of callers."""


def compare(stage: Stage, title: str, ours: Rate, peer: Rate) -> list[str]:
    cells = [title]
    for callers in CALLERS:
        found = stage.turns({"ours": partial(ours, callers), "peer": partial(peer, callers)}, 15)
        cells += [figure(found["ours"]), figure(found["peer"]), ratio(found["ours"], found["peer"])]
    return cells


def python_rows(stage: Stage) -> Iterator[list[str]]:
    node, redis = stage.node(stage.redis()), stage.redis()
    runner, clients = stage.enter_context(asyncio.Runner()), AsyncExitStack()
    stage.callback(lambda: runner.run(clients.aclose()))
    sp = runner.run(clients.enter_async_context(AsyncSimpul(node.url)))
    peer = runner.run(clients.enter_async_context(Redis.from_url(redis.url)))

    def rate_of(call: Call) -> Rate:
        return lambda callers: runner.run(calls_per_s(call, callers, 0.01 if stage.options.quick else ROUND_S))

    ours, theirs = rate_of(lambda caller: sp.increment(KEYS[caller])), rate_of(lambda caller: peer.incr(KEYS[caller]))
    yield compare(stage, "Python: `increment` · redis.asyncio, `INCR`", ours, theirs)
    with stage.if_installed():
        ours, theirs = rate_of(rate_limits.on_simpul(sp)), rate_of(rate_limits.on_limits(peer))
        yield compare(stage, "Python: `rate_limit` · `limits`", ours, theirs)


def node_rate(stage: Stage, library: str, call: str) -> Rate:
    works = node_program.start(stage, "node_counters.cjs", library, [f"{call}:{callers}" for callers in CALLERS])
    return lambda callers: works[f"{call}:{callers}"](stage.size(NODE_CALLS[callers], 64))


def measure(stage: Stage) -> Iterator[str]:
    with stage.part() as part:
        rows = list(python_rows(part))
    for title, call, library in NODE_ROWS:
        with stage.if_installed(), stage.part() as part:
            peer = node_rate(part, library, call)
            rows.append(compare(part, title, node_rate(part, "Simpul", call), peer))
    yield table(["calls a second", "1 caller", "peer", "ratio", f"{CALLERS[-1]} callers", "peer", "ratio"], rows)
