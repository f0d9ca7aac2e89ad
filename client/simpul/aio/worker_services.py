"""Background work that runs for as long as the workers of a client do."""

from __future__ import annotations

from collections.abc import AsyncIterator, Sequence
from contextlib import AsyncExitStack, asynccontextmanager

from simpul.aio.base_client import AsyncBaseClient
from simpul.queue.worker_options import RegisteredWorker


@asynccontextmanager
async def running_services(sender: AsyncBaseClient, workers: Sequence[RegisteredWorker]) -> AsyncIterator[None]:
    """Runs the outbox relays of the client with which the workers were registered. `sender` sends the requests."""
    topics = sorted({worker.topic.name for worker in workers})
    async with AsyncExitStack() as stack:
        for relay in workers[0].relays if workers else ():
            await stack.enter_async_context(relay.running(sender, topics))
        yield
