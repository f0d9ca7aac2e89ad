"""The workload of a run: clients that contend for locks, write what the locks protect, and use queues and a cache.

The run's seed decides every choice of a client. With real processes it does not decide the nodes' timing, so a replay
has the same plan but another history.
"""

import asyncio
from collections.abc import Callable, Coroutine, Sequence
from contextlib import suppress
from typing import Any

from tests.chaos.checkers.loss_reports import LOSS_REPORT
from tests.chaos.clients import coalescing_clients, dead_letter_clients, job_clients, queue_clients
from tests.chaos.clients.cache_clients import CACHE_CLIENTS
from tests.chaos.clients.dead_letter_clients import DEAD_LETTER_CLIENTS
from tests.chaos.clients.lock_clients import LOCK_CLIENTS
from tests.chaos.clients.queue_clients import QUEUE_CLIENTS
from tests.chaos.run_context import RunContext

ClientFunction = Callable[[RunContext, str], Coroutine[Any, Any, None]]
"""The coroutine function of one client. It takes the context and the client's name, and returns when the run ends."""
CLIENTS = (*LOCK_CLIENTS, *QUEUE_CLIENTS, *DEAD_LETTER_CLIENTS, *CACHE_CLIENTS)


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
        # Cancelled clients would leave their sockets open, and the warnings would fail later tests.
        with suppress(Exception):
            await until
        context.over.set()
    until.result()  # raises the suppressed error
    await asyncio.gather(
        queue_clients.drain(context),
        dead_letter_clients.drain(context),
        job_clients.drain(context),
        coalescing_clients.drain(context),
    )
    await _record_loss_reports(context)


async def _record_loss_reports(context: RunContext) -> None:
    client, _ = context.client("operator")
    statuses = [await client.look(node, "/cluster") for node in range(len(context.nodes))]
    client.close()
    assert any(statuses), "no node returned its status"
    reports = {loss["generation"]: loss for status in statuses for loss in status.get("data_losses", ())}
    for generation, loss in reports.items():
        values = {"generation": generation, "is_certain": loss["is_certain"], "detail": loss["detail"]}
        context.recorder.instant("operator", LOSS_REPORT, f"generation {generation}", "ok", **values)
