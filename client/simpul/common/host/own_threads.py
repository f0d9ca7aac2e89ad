"""Threads for the client's blocking calls in async code. The program may keep the loop's default executor full."""

from __future__ import annotations

import asyncio
from collections.abc import Callable
from concurrent import futures
from contextvars import Context, copy_context
from typing import TypeVar
from weakref import WeakValueDictionary

from simpul.common.process import ProcessLocal

Result = TypeVar("Result")

_pools: ProcessLocal[WeakValueDictionary[int, _Pool]] = ProcessLocal(WeakValueDictionary)
"""By the id of their event loop."""


class _Pool:
    def __init__(self) -> None:
        # This loads the executor's module, which fails once the main thread has ended. The client must still import.
        self.executor = futures.ThreadPoolExecutor(thread_name_prefix="simpul")

    def run(self, context: Context, function: Callable[..., Result], *args: object) -> Result:
        """Only pending calls of this method refer to the pool, so its threads end after the last."""
        return context.run(function, *args)


def in_own_thread(function: Callable[..., Result], *args: object) -> asyncio.Future[Result]:
    """Like `asyncio.to_thread`, with a separate pool of the default size. The call begins at once."""
    loop, pools = asyncio.get_running_loop(), _pools.get()
    if (pool := pools.get(id(loop))) is None:
        pool = pools[id(loop)] = _Pool()
    return loop.run_in_executor(pool.executor, pool.run, copy_context(), function, *args)
