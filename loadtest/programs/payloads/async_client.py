"""Rows through the async client, with annotations."""

import asyncio
import sys
from collections.abc import Awaitable, Callable
from itertools import count
from typing import Any

from simpul import AsyncJob, AsyncSimpul, current_job

from loadtest.programs.payloads.rounds import KEEP_S, RESULT_S, TYPES, rows_of, serve_async

client = AsyncSimpul(sys.argv[1])
new_keys = count(1)


async def result_of(enqueuing: Awaitable[AsyncJob[Any]]) -> Any:
    return await (await enqueuing).result(RESULT_S)


def calls_for(shape: str, rows_type: Any) -> dict[str, Callable[[int], Awaitable[object]]]:
    async def load(size: int) -> rows_type:
        return rows_of(shape, size)

    @client.task("async", name=f"argument of {shape}", keep=KEEP_S)
    async def argument(rows: rows_type) -> int:
        return len(rows)

    @client.task("async", name=f"step of {shape}", keep=KEEP_S)
    async def step(size: int) -> int:
        return len(await current_job().astep("load", load, size))

    @client.cached(f"async:{shape}:{{size}}:{{key}}", ttl=KEEP_S)
    async def cached(size: int, key: int) -> rows_type:
        return rows_of(shape, size)

    result = client.task("async", name=f"result of {shape}", keep=KEEP_S)(load)
    return {
        "argument": lambda size: result_of(argument.enqueue(rows_of(shape, size))),
        "step": lambda size: result_of(step.enqueue(size)),
        "result": lambda size: result_of(result.enqueue(size)),
        "miss": lambda size: cached(size, next(new_keys)),
        "hit": lambda size: cached(size, 0),
    }


async def main() -> None:
    calls = {shape: calls_for(shape, rows_type) for shape, rows_type in TYPES.items()}
    async with client, client.running_workers():
        await serve_async(lambda use, shape, size: calls[shape][use](size))


if __name__ == "__main__":
    asyncio.run(main())
