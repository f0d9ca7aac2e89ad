"""The three clients on a group with the machine's disk, with few and many callers, and with large values."""

import asyncio
from collections.abc import Callable
from concurrent.futures import ThreadPoolExecutor
from functools import partial
from time import perf_counter

from simpul import AsyncSimpul, Simpul

from loadtest.measurements.coroutines import ROUND_S, VALUE, Call, calls_per_s, hold
from loadtest.measurements.durable import group
from loadtest.measurements.durable.peers import GET, LOCK, PUBLISH, PUT
from loadtest.peers import node_program
from loadtest.rounds import figure, table
from loadtest.stage import BenchError, Stage

ROUNDS = 3
WORKS = {"lock": LOCK, "get": GET, "publish": PUBLISH, "put": PUT}
LOADS = {
    "1 caller": (1, len(VALUE)),
    "32 callers": (32, len(VALUE)),
    "256 callers": (256, len(VALUE)),
    "50 kB, 1 caller": (1, 50_000),
    "50 kB, 32 callers": (32, 50_000),
}
"""The number of callers, and the bytes of a value."""
Rate = Callable[[str, int, int], float]
"""Runs a round of a work with so many callers and bytes, and returns the calls a second."""


def require_value(found: object, value: str) -> None:
    if found != value:
        raise BenchError("the cache did not return what was stored")


def async_rate(work: str, callers: int, size: int, *, runner: asyncio.Runner, sp: AsyncSimpul, seconds: float) -> float:
    value, topic = "x" * size, sp.topic("messages")

    async def get(caller: int) -> None:
        require_value(await sp.get(f"caller:{caller}", strong=True), value)

    calls: dict[str, Call] = {
        "lock": partial(hold, sp.lock),
        "get": get,
        "publish": lambda _: topic.publish(value),
        "put": lambda caller: sp.put(f"caller:{caller}", value),
    }
    return runner.run(calls_per_s(calls[work], callers, seconds))


def blocking_rate(
    work: str, callers: int, size: int, *, threads: ThreadPoolExecutor, sp: Simpul, seconds: float
) -> float:
    value, topic = "x" * size, sp.topic("messages")

    def lock(caller: int) -> None:
        with sp.lock(f"lock:{caller}"):
            pass

    calls: dict[str, Callable[[int], object]] = {
        "lock": lock,
        "get": lambda caller: require_value(sp.get(f"caller:{caller}", strong=True), value),
        "publish": lambda _: topic.publish(value),
        "put": lambda caller: sp.put(f"caller:{caller}", value),
    }

    def repeat(caller: int) -> int:
        count = 0
        while not count or perf_counter() - began < seconds:
            calls[work](caller)
            count += 1
        return count

    began = perf_counter()
    return sum(threads.map(repeat, range(callers))) / (perf_counter() - began)


def start_node_program(stage: Stage, port: int, seconds: float) -> Rate:
    """Raises Missing."""
    node_program.require("Simpul")
    names = [f"{work}/{size}:{callers}" for work in WORKS for callers, size in LOADS.values()]
    works = node_program.connect(stage, "node_durable_calls.cjs", "Simpul", names, port)
    return lambda work, callers, size: works[f"{work}/{size}:{callers}"](round(seconds * 1000))


def measure(stage: Stage) -> str:
    seconds, node = 0.01 if stage.options.quick else ROUND_S, group.start(stage, group.Disk()).node
    runner, async_client = stage.enter_context(asyncio.Runner()), AsyncSimpul(node.url)
    stage.callback(lambda: runner.run(async_client.close()))
    sp, threads = stage.enter_context(Simpul(node.url)), stage.enter_context(ThreadPoolExecutor(256))
    clients: dict[str, Rate] = {
        "async": partial(async_rate, runner=runner, sp=async_client, seconds=seconds),
        "blocking": partial(blocking_rate, threads=threads, sp=sp, seconds=seconds),
    }
    with stage.if_installed():
        clients["Node"] = start_node_program(stage, node.port, seconds)

    rows = {(work, client): [f"{title}, {client}"] for work, title in WORKS.items() for client in clients}
    for callers, size in LOADS.values():
        for caller in range(callers):
            sp.put(f"caller:{caller}", "x" * size)
        for work in WORKS:
            has_no_value = work == "lock" and size > len(VALUE)
            turns = {client: partial(rate, work, callers, size) for client, rate in clients.items()}
            found = {} if has_no_value else stage.turns(turns, ROUNDS)
            for client in clients:
                rows[work, client].append(figure(found[client]) if found else "")
    return table(["calls a second", *LOADS], rows.values())
