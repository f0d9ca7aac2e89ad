"""The workload of a run: clients that contend for locks, write what the locks protect, and use queues and a cache.

The run's seed decides every choice of a client. With real processes it does not decide the nodes' timing, so a replay
has the same plan but another history.
"""

import asyncio
from collections.abc import Callable, Coroutine, Sequence
from typing import Any

from tests.chaos import dead_letter_clients, queue_clients
from tests.chaos.dead_letter_clients import DEAD_LETTER_CLIENTS
from tests.chaos.lock_clients import LOCK_CLIENTS
from tests.chaos.queue_clients import QUEUE_CLIENTS
from tests.chaos.run_context import RunContext, random_node

ClientFunction = Callable[[RunContext, str], Coroutine[Any, Any, None]]
"""The coroutine function of one client. It takes the context and the client's name, and returns when the run ends."""
KEYS = ("k0", "k1", "k2")


async def run_workload(
    context: RunContext, until: asyncio.Future[Any], clients: Sequence[ClientFunction] | None = None
) -> None:
    """Run the clients until `until` is done, then drain the topics. The default is all clients."""
    clients = CLIENTS if clients is None else clients
    await queue_clients.prepare(context)
    if not set(clients).isdisjoint(DEAD_LETTER_CLIENTS):
        await dead_letter_clients.prepare(context)
    async with asyncio.TaskGroup() as group:
        for number, client_function in enumerate(clients):
            group.create_task(client_function(context, f"c{number}"))
        await until
        context.over.set()
    await asyncio.gather(queue_clients.drain(context), dead_letter_clients.drain(context))


async def _cache_client(context: RunContext, name: str) -> None:
    client, rng = context.client(name)
    number = 0
    while context.running:
        number += 1
        key, node, what = rng.choice(KEYS), random_node(rng), rng.random()
        if what < 0.2:
            body = {"key": key, "value": f"{name}-{number}"}
            await client.ask(node, "/cache/put", key, body, keep={"version": "version"})
        elif what < 0.23:
            await client.ask(node, "/cache/invalidate", key, {"key": key})
        else:
            how = {"consistency": "strong"} if what > 0.9 else {}
            body = {"key": key, **how}
            await client.ask(node, "/cache/get", key, body, keep={"version": "version", "value": "value"})
        await context.pause(rng, 0.005, 0.02)
    client.close()


CACHE_CLIENTS: tuple[ClientFunction, ...] = (_cache_client, _cache_client)
CLIENTS = (*LOCK_CLIENTS, *QUEUE_CLIENTS, *DEAD_LETTER_CLIENTS, *CACHE_CLIENTS)
