"""Pickled rows through SAQ and redis.asyncio. A step is a job that stores a checkpoint in Redis."""

import asyncio
import logging
import pickle
import sys
from functools import partial
from itertools import count
from typing import Any

from saq import Worker

from loadtest.peers.saq_jobs import SWEEP_S, Perform, open_queue, performing
from loadtest.programs.payloads.rounds import KEEP_S, rows_of, serve_async

queue = open_queue(sys.argv[1], dump=pickle.dumps, load=pickle.loads)
new_keys = count(1)


async def cached(shape: str, size: int, key: int) -> Any:
    name = f"async:{shape}:{size}:{key}"
    stored = await queue.redis.get(name)
    if stored is not None:
        return pickle.loads(stored)  # noqa: S301 - this program has written it
    rows = rows_of(shape, size)
    await queue.redis.set(name, pickle.dumps(rows), ex=KEEP_S)
    return rows


async def argument(_context: object, *, rows: list[Any]) -> int:
    return len(rows)


async def step(_context: object, *, shape: str, size: int) -> int:
    return len(await cached(shape, size, next(new_keys)))


async def result(_context: object, *, shape: str, size: int) -> list[Any]:
    return rows_of(shape, size)


async def call(perform: Perform, use: str, shape: str, size: int) -> object:
    if use in ("miss", "hit"):
        return await cached(shape, size, next(new_keys) if use == "miss" else 0)
    return await perform(use, {"rows": rows_of(shape, size)} if use == "argument" else {"shape": shape, "size": size})


async def main() -> None:
    logging.getLogger("saq").setLevel(logging.ERROR)
    functions: list[Any] = [("argument", argument), ("step", step), ("result", result)]
    worker = Worker(queue, functions, concurrency=1, timers={"sweep": SWEEP_S})
    worker.SIGNALS = []  # SIGTERM must end the whole program
    working = asyncio.create_task(worker.start())
    async with performing(queue) as perform:
        await serve_async(partial(call, perform))
        await worker.stop()
        await working


if __name__ == "__main__":
    asyncio.run(main())
