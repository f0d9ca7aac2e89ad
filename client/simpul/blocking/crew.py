"""Workers that run blocking functions. One event loop fetches and acknowledges messages for all their threads."""

from __future__ import annotations

import asyncio

from simpul.aio import AsyncSimpul
from simpul.aio.crew import Crew, run_crews
from simpul.aio.handler_pool import Threads
from simpul.blocking.base_client import BaseClient
from simpul.queue.worker_options import RegisteredWorker


def run_workers(client: BaseClient, workers: list[RegisteredWorker]) -> None:
    _require_no_event_loop()
    asyncio.run(_run(client, workers))


def _require_no_event_loop() -> None:
    try:
        asyncio.get_running_loop()
    except RuntimeError:
        return
    raise RuntimeError(
        "run_workers() of Simpul would block the event loop that runs here: use AsyncSimpul with async functions and "
        "`await sp.run_workers()`, or run the workers in a program of their own."
    )


async def _run(client: BaseClient, workers: list[RegisteredWorker]) -> None:
    async with async_twin(client) as twin:
        await run_crews([Crew(twin, workers, Threads)])


def async_twin(client: BaseClient) -> AsyncSimpul:
    """An async client that shares the nodes and the declarations of a blocking one."""
    twin = AsyncSimpul(client._nodes.urls, key=client._key, timeout=client._timeout_s, tls=client._tls)
    twin._nodes, twin._headers, twin._declared = client._nodes, client._headers, client._declared
    return twin
