"""Calls a second of one asyncio program with 1 and 32 callers, on Simpul and on the library that it replaces.

Jobs do this work:

* A job costs the same requests as in a blocking program. With 32 callers, publishes, fetches and acknowledgements share
  requests. But each `result` keeps its own request and two script calls: before and after the job's end.
* Five steps add six round trips, one after the other: one reads the journal, and each step is stored before the next
  begins. Steps of different jobs share no request.
"""

import asyncio
import shutil
import sys
from collections.abc import Awaitable, Callable, Iterator
from contextlib import AsyncExitStack
from functools import partial
from importlib import import_module
from operator import itemgetter
from pathlib import Path
from time import perf_counter
from types import ModuleType
from typing import Any

from redis.asyncio import Redis
from simpul import AsyncSimpul

from loadtest.links import Link, Links, port_through
from loadtest.programs.async_tasks import CONCURRENCY, STEPS, tasks_of
from loadtest.programs.lock_blocks import handler
from loadtest.rounds import figure, ratio, table
from loadtest.stage import BenchError, Missing, Stage, require_library
from tests.harness.databases.postgres import postgres_server

Call = Callable[[int], Awaitable[object]]
"""Gets the number of its caller."""
Row = tuple[str, Call, Call]
CALLERS = (1, CONCURRENCY)
ROUND_S = 0.3
BURST = 10_000
RESULT_S = 60
VALUE = "x" * 170
KEYS = [f"caller:{number}" for number in range(CONCURRENCY)]


async def calls_per_s(call: Call, callers: int, seconds: float) -> float:
    async def caller(number: int) -> int:
        calls = 0
        while not calls or perf_counter() - began < seconds:
            await call(number)
            calls += 1
        return calls

    began = perf_counter()
    return sum(await asyncio.gather(*map(caller, range(callers)))) / (perf_counter() - began)


async def gathered_per_s(call: Call, calls: int) -> float:
    began = perf_counter()
    await asyncio.gather(*(call(number % CONCURRENCY) for number in range(calls)))
    return calls / (perf_counter() - began)


async def read(get: Callable[[str], Awaitable[object]], caller: int) -> None:
    if await get(KEYS[caller]) != VALUE:
        raise BenchError("the cache did not return what was stored")


async def hold(lock_of: Callable[[str], Any], caller: int) -> None:
    async with lock_of(f"lock:{caller}"):
        pass


async def handle(lock_of: Callable[[str], Any], caller: int) -> None:
    await handler(lock_of(f"lock:{caller}"))


async def checked(side: str, round_trip: Call, caller: int) -> None:
    if (result := await round_trip(caller)) != caller:
        raise BenchError(f"a job on {side} returned {result!r} instead of {caller}")


async def result_of(task: Any, number: int) -> object:
    return await (await task.enqueue(number)).result(RESULT_S)


def rows(stage: Stage, run: Callable[[Any], Any]) -> Iterator[Row]:
    """The workers and PostgreSQL start late, so that they take no time from the rows before."""
    redis = stage.redis()
    node_url, redis_url = stage.node(redis).url, f"redis://127.0.0.1:{redis.port}/1"
    clients = AsyncExitStack()
    sp = run(clients.enter_async_context(AsyncSimpul(node_url)))
    peer = run(clients.enter_async_context(Redis.from_url(redis_url, decode_responses=True)))
    try:
        run(sp.put_many(dict.fromkeys(KEYS, VALUE)))
        run(peer.mset(dict.fromkeys(KEYS, VALUE)))
        yield "`get` · redis.asyncio", partial(read, sp.get), partial(read, peer.get)
        yield "strong `get`", partial(read, partial(sp.get, strong=True)), partial(read, peer.get)
        yield "`put`", lambda caller: sp.put(KEYS[caller], VALUE), lambda caller: peer.set(KEYS[caller], VALUE)
        peer_lock = partial(peer.lock, timeout=30)
        yield "a lock around an empty block", partial(hold, sp.lock), partial(hold, peer_lock)
        yield "a handler with I/O under a lock", partial(handle, sp.lock), partial(handle, peer_lock)
        plain, durable = (partial(checked, "Simpul", partial(result_of, task)) for task in tasks_of(sp)[:2])
        stage.start(sys.executable, "-m", "loadtest.programs.async_tasks", env={"SIMPUL_URL": node_url})
        with stage.if_installed():
            require_library("saq", "saq")
            stage.start(sys.executable, "-m", "loadtest.peers.saq_jobs", redis_url, str(CONCURRENCY))
            on_saq = run(clients.enter_async_context(import_module("loadtest.peers.saq_jobs").round_trips(redis_url)))
            yield "a job and its result · SAQ", plain, partial(checked, "SAQ", on_saq)
        with stage.if_installed():
            yield f"a job of {STEPS} steps · DBOS", durable, partial(checked, "DBOS", launch_dbos(stage).with_steps)
    finally:
        run(clients.aclose())


def launch_dbos(stage: Stage, links: Links | None = None) -> ModuleType:
    """Returns the module with its workflows."""
    require_library("dbos", "dbos")
    if not shutil.which("initdb") and not any(Path("/usr/lib/postgresql").glob("*/bin/initdb")):
        raise Missing("PostgreSQL", "apt-get install postgresql")
    workflows = import_module("loadtest.peers.dbos_workflow")
    port = port_through(links, Link.CLIENT, stage.enter_context(postgres_server()))
    stage.enter_context(workflows.launched(port))
    return workflows


def measure(stage: Stage) -> Iterator[str]:
    seconds, lines = 0.01 if stage.options.quick else ROUND_S, []
    with asyncio.Runner() as runner:

        def rate(call: Call, callers: int) -> float:
            return runner.run(calls_per_s(call, callers, seconds))

        def burst_rate(call: Call) -> float:
            return runner.run(gathered_per_s(call, 200 if stage.options.quick else BURST))

        for title, ours, theirs in rows(stage, runner.get_loop().run_until_complete):
            lines.append([title])
            for callers in CALLERS:
                found = stage.turns({"ours": partial(rate, ours, callers), "peer": partial(rate, theirs, callers)}, 15)
                lines[-1] += [figure(found["ours"]), figure(found["peer"]), ratio(found["ours"], found["peer"])]
            if title == "`put`":
                sides = {"burst": partial(burst_rate, ours), "callers": partial(rate, ours, CONCURRENCY)}
                burst, steady = itemgetter("burst", "callers")(stage.turns(sides, 7))
                label = f"{BURST:,} gathered `put`s · {CONCURRENCY} callers on Simpul"
                lines.append([label, "", "", "", figure(burst), figure(steady), ratio(burst, steady)])
    yield table(["calls a second", "1 caller", "peer", "ratio", f"{CONCURRENCY} callers", "peer", "ratio"], lines)
