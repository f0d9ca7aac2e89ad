"""What one program gets done through the Python client, from an event loop and from threads.

The µs are the program's own CPU time for a call. The client combines concurrent publishes in one request, and fetches
and acknowledges for a worker in batches. A thread whose message shared a request must be woken, which costs about as
much CPU as the rest of its call. `publish_many` avoids that.
"""

import asyncio
import os
import signal
from collections.abc import Callable, Iterator
from concurrent.futures import ThreadPoolExecutor
from functools import partial
from itertools import count
from time import perf_counter, process_time
from typing import Any, NamedTuple

from simpul import AsyncMessage, AsyncSimpul, Message, Simpul

from loadtest.bodies import DATA
from loadtest.caller import fill
from loadtest.rounds import figure, ratio, table
from loadtest.stage import Stage, new_name
from tests.harness.support import NodeProcess


class Done(NamedTuple):
    per_s: float
    cpu_us: float


def stopwatch() -> Callable[[int], Done]:
    """Call the result with the number of calls that were made since."""
    began, cpu_s = perf_counter(), process_time()
    return lambda calls: Done(calls / (perf_counter() - began), (process_time() - cpu_s) / calls * 1e6)


Call = Callable[[Any], Callable[[], Any]]
"""Given a client of either kind, the function that callers repeat."""


def publish(sp: Any) -> Callable[[], Any]:
    return partial(sp.topic(new_name()).publish, DATA)


def put(sp: Any) -> Callable[[], Any]:
    return partial(sp.put, new_name(), DATA)


async def from_tasks(call: Call, callers: int, node: NodeProcess, calls: int) -> Done:
    async with AsyncSimpul(node.url) as sp:
        once, left = call(sp), iter(range(calls))

        async def caller() -> None:
            for _ in left:
                await once()

        await once()
        done = stopwatch()
        await asyncio.gather(*(caller() for _ in range(callers)))
        return done(calls)


def from_threads(call: Call, callers: int, node: NodeProcess, calls: int) -> Done:
    with Simpul(node.url) as sp, ThreadPoolExecutor(callers) as pool:
        once, left = call(sp), iter(range(calls))

        def caller(_: int) -> None:
            for _ in left:
                once()

        once()
        done = stopwatch()
        list(pool.map(caller, range(callers)))
        return done(calls)


async def async_worker(node: NodeProcess, messages: int) -> Done:
    topic, handled, all_handled = new_name(), count(1), asyncio.Event()
    fill(node.port, topic, messages)
    async with AsyncSimpul(node.url) as sp:

        @sp.topic(topic).worker()
        async def handle(_: AsyncMessage[Any]) -> None:
            if next(handled) == messages:
                all_handled.set()

        done = stopwatch()
        working = asyncio.create_task(sp.run_workers())
        await all_handled.wait()
        found = done(messages)
        working.cancel()
        await asyncio.wait([working])
        return found


def blocking_worker(node: NodeProcess, messages: int) -> Done:
    topic, handled, found = new_name(), count(1), []
    fill(node.port, topic, messages)
    with Simpul(node.url) as sp:

        @sp.topic(topic).worker()
        def handle(_: Message[Any]) -> None:
            if next(handled) == messages:
                found.append(done(messages))
                os.kill(os.getpid(), signal.SIGTERM)

        done = stopwatch()
        sp.run_workers()
    if not found:
        raise KeyboardInterrupt  # the worker has taken the user's signal
    return found[0]


WORKS = {
    "put, one caller": (partial(from_tasks, put, 1), partial(from_threads, put, 1), 2_000),
    "publish, 100 callers": (partial(from_tasks, publish, 100), partial(from_threads, publish, 100), 10_000),
    "publish, 4,000 tasks or 100 threads": (
        partial(from_tasks, publish, 4_000),
        partial(from_threads, publish, 100),
        15_000,
    ),
    "a worker's messages": (async_worker, blocking_worker, 15_000),
}


def measure(stage: Stage) -> Iterator[str]:
    node = stage.node(stage.redis())

    def row(title: str) -> list[str]:
        in_loop, in_threads, full = WORKS[title]
        calls = stage.size(full, 100)
        sides = {"loop": lambda: asyncio.run(in_loop(node, calls)), "threads": lambda: in_threads(node, calls)}
        (loop, loop_us), (threads, threads_us) = (zip(*found, strict=True) for found in stage.turns(sides).values())
        return [title, *map(figure, (loop, loop_us, threads, threads_us)), ratio(threads, loop)]

    head = ["operations a second", "event loop", "CPU µs", "threads", "CPU µs", "threads ÷ event loop"]
    yield table(head, map(row, WORKS))
