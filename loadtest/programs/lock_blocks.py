"""What programs do under a lock. Each function takes a lock of Simpul or of redis.asyncio that is not yet acquired."""

import asyncio
import random
from collections.abc import Awaitable, Callable
from contextlib import AbstractAsyncContextManager

Lock = AbstractAsyncContextManager[object]
IO_S_MIN, IO_S_MAX = 0.001, 0.005
_durations = random.Random(0)


async def empty_block(lock: Lock) -> None:
    async with lock:
        pass


async def block_with(lock: Lock, work: Callable[[], Awaitable[object]]) -> None:
    async with lock:
        await work()


async def handler(lock: Lock) -> None:
    """A request handler: a new task that waits for I/O under the lock. The wait varies, as that for a database does."""
    io_s = _durations.uniform(IO_S_MIN, IO_S_MAX)
    await asyncio.create_task(block_with(lock, lambda: asyncio.sleep(io_s)))
