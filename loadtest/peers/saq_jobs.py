"""An empty job and its result on SAQ. As a program, this is the worker on the Redis that its argument names."""

import asyncio
import logging
import sys
import uuid
from collections.abc import AsyncIterator, Awaitable, Callable
from contextlib import asynccontextmanager
from typing import Any

from redis.asyncio import Redis
from saq import Worker
from saq.job import TERMINAL_STATUSES
from saq.queue.redis import RedisQueue

RESULT_S = 60
SWEEP_S = 24 * 3600
"""A worker sweeps at its start and then at this interval. A sweep aborts any job that is just being dequeued."""
Perform = Callable[[str, dict[str, Any]], Awaitable[Any]]
"""Enqueues a job with this function and these arguments, and returns its result."""


def open_queue(url: str, **options: Any) -> RedisQueue:
    """Without a socket timeout, which would end an idle worker's blocking read and lose a job that is in flight."""
    return RedisQueue(Redis.from_url(url, socket_timeout=None), **options)


async def empty(_context: object, *, number: int) -> int:
    return number


@asynccontextmanager
async def round_trips(url: str) -> AsyncIterator[Callable[[int], Awaitable[int]]]:
    async with performing(open_queue(url)) as perform:
        yield lambda number: perform("empty", {"number": number})


@asynccontextmanager
async def performing(queue: RedisQueue) -> AsyncIterator[Perform]:
    """`Queue.apply` polls twice a second. This waits for the job's notification instead, which is much faster."""

    async def perform(function: str, arguments: dict[str, Any]) -> Any:
        key = uuid.uuid4().hex
        ended = asyncio.create_task(queue.listen([key], lambda _, status: status in TERMINAL_STATUSES, RESULT_S))
        job = await queue.enqueue(function, key=key, **arguments)
        await ended
        await job.refresh()
        return job.result

    # SAQ unsubscribes whenever nobody listens, and would miss notifications until it has subscribed again.
    subscribed = asyncio.create_task(queue.listen(["no job"], lambda *_: False, None))
    async with asyncio.timeout(RESULT_S):
        # SAQ reports neither the subscription nor the first sweep.
        while not (await queue.redis.pubsub_numpat() and await queue.redis.exists(queue.namespace("sweep"))):  # noqa: ASYNC110
            await asyncio.sleep(0.01)
    try:
        yield perform
    finally:
        subscribed.cancel()
        await asyncio.wait([subscribed])
        await queue.disconnect()


if __name__ == "__main__":
    logging.getLogger("saq").setLevel(logging.ERROR)  # it warns of its idle tasks when it stops
    jobs = open_queue(sys.argv[1])
    asyncio.run(Worker(jobs, [("empty", empty)], concurrency=int(sys.argv[2]), timers={"sweep": SWEEP_S}).start())
