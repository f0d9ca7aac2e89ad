"""Ends once a worker has seen anyio's threads as busy in each kind of work, and as idle afterwards.

This is a program of its own, because a busy pool anywhere in the process counts. It prints each check before it begins.
"""

import sys

if sys.argv[1] == "gevent":
    from gevent import monkey

    monkey.patch_all()

import asyncio
import queue
import threading
from collections.abc import Callable
from typing import Any

import anyio
from simpul.worker.pipeline.busy_pools import until_pools_are_idle

POLLS = 4
"""An idle process needs two."""


async def is_seen_as_busy() -> bool:
    polls_left = iter(range(POLLS, -1, -1))
    await until_pools_are_idle(unless=lambda: next(polls_left) == 0)
    return next(polls_left, None) is None


async def check_busy(name: str, work: Callable[[], object], finish: Callable[[], object], **options: Any) -> None:
    print("busy in", name, flush=True)
    task = asyncio.create_task(anyio.to_thread.run_sync(work, **options))
    while not await is_seen_as_busy():
        pass
    finish()
    await task
    await until_pools_are_idle(unless=lambda: False)


async def check_idle(name: str) -> None:
    """anyio ends an idle thread after some seconds, so a check counts only if the thread has outlived it."""
    print("idle in", name, flush=True)
    while True:
        thread = await anyio.to_thread.run_sync(threading.current_thread)
        await until_pools_are_idle(unless=lambda: False)
        if thread.is_alive():
            return


def profiled(function: Callable[..., Any]) -> Callable[..., Any]:
    def wrapper(*arguments: Any, **options: Any) -> Any:
        return function(*arguments, **options)

    return wrapper


async def main() -> None:
    lock, results = threading.Lock(), queue.Queue()
    lock.acquire()

    def work() -> None:
        lock.acquire()

    def get() -> None:
        """Has the name of the queue's method, like `requests.get`."""
        lock.acquire()

    await check_busy("a Python function", work, lock.release)
    await check_busy("a C function", lock.acquire, lock.release)
    await check_busy("a function named get", get, lock.release)
    await check_busy("the program's own queue", results.get, lambda: results.put(1))
    await check_busy("work under its own limiter", work, lock.release, limiter=anyio.CapacityLimiter(1))
    await check_idle("its queue")

    if sys.argv[1] != "gevent":  # gevent's class is immutable
        queue.Queue.get = profiled(queue.Queue.get)
        await check_idle("a queue that a profiler has wrapped")


anyio.run(main)
