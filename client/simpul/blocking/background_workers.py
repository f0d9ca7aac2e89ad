"""Workers that run beside the rest of a blocking program. Their event loop has a thread of its own."""

from __future__ import annotations

import asyncio
import threading
from collections.abc import Iterator, Sequence
from concurrent.futures import Future
from contextlib import contextmanager
from contextvars import copy_context

from simpul.aio import background_workers
from simpul.aio.handler_pool import Threads
from simpul.blocking.base_client import BaseClient
from simpul.blocking.crew import async_twin
from simpul.queue.worker_options import RegisteredWorker


@contextmanager
def running_workers(client: BaseClient, workers: Sequence[RegisteredWorker]) -> Iterator[None]:
    started, stop, ended = Future[None](), Future[None](), Future[None]()

    async def work() -> None:
        async with async_twin(client) as twin, background_workers.running_workers(twin, workers, Threads):
            started.set_result(None)
            await asyncio.wrap_future(stop)

    def run() -> None:
        try:
            asyncio.run(work())
        except BaseException as error:
            if not started.done():
                started.set_exception(error)
            ended.set_exception(error)
        else:
            ended.set_result(None)

    threading.Thread(target=copy_context().run, args=(run,), name="simpul-workers", daemon=True).start()
    try:
        started.result()
        yield
    finally:
        stop.set_result(None)
        ended.result()
