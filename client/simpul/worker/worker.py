"""The worker of one topic: starts its fetcher, dispatcher, leases and settler, and stops them in order."""

from __future__ import annotations

import asyncio
import logging
from contextlib import suppress

from simpul.worker.delivery import Deliveries
from simpul.worker.dispatcher import FETCHED_AHEAD_S, STUCK_S, Dispatcher  # noqa: F401 - were here in 0.6.0
from simpul.worker.fetcher import WAIT_S, Fetcher  # noqa: F401
from simpul.worker.handler_pool import MakePool
from simpul.worker.health import Health
from simpul.worker.leases import Leases
from simpul.worker.registration import RegisteredWorker
from simpul.worker.sender import Sender
from simpul.worker.settler import LAST_ACK_S, Settler
from simpul.worker.task_reports import TaskReports

_LAST_RESPONSE_S = 0.5
"""How many seconds a stopping program waits for the response to its last fetch, which may still bring messages."""
_LOG_STOPPING_AFTER_S = 5.0
"""When a stopping program logs which functions still run. One may hang, and a supervisor may kill the program soon."""
running: dict[Worker, asyncio.AbstractEventLoop] = {}
"""The workers of this process; `simpul.testing` waits for their jobs."""
_log = logging.getLogger("simpul")


class Worker:
    def __init__(
        self,
        client: Sender,
        registered: RegisteredWorker,
        pool: MakePool,
        name: str,
        health: Health,
        *,
        reports: TaskReports,
    ) -> None:
        self.name = name
        """Its name as a consumer."""
        self.deliveries = Deliveries(client, registered, reports)
        self._fetcher = Fetcher(self.deliveries, name, health)
        self._settler = Settler(self.deliveries)
        self._dispatcher = Dispatcher(self.deliveries, self._settler, pool)
        self.leases = Leases(self.deliveries, self._dispatcher.cancel)

    async def run(self, stop: asyncio.Event) -> None:
        """Works until `stop` is set. Then finishes the messages that are being handled, and requeues the others."""
        dispatching = asyncio.create_task(self._dispatcher.dispatch(self._fetcher))
        tasks: list[asyncio.Task[object]] = [
            dispatching,
            asyncio.create_task(self._dispatcher.watch_running(self.leases)),
            asyncio.create_task(self._dispatcher.requeue_stuck()),
            asyncio.create_task(self._settler.acknowledge(self._dispatcher.ack_delay_s)),
            asyncio.create_task(self.leases.renew()),
            asyncio.create_task(stop.wait()),
        ]
        running[self] = asyncio.get_running_loop()
        try:
            done, _ = await asyncio.wait(tasks, return_when=asyncio.FIRST_COMPLETED)
            for task in done:
                task.result()  # a loop ends only by an error
            await self._stop(dispatching)
        finally:
            del running[self]
            self._dispatcher.handlers.end()
            tasks += self.deliveries.tasks
            for task in tasks:
                task.cancel()
            await asyncio.gather(*tasks, return_exceptions=True)

    async def _stop(self, dispatching: asyncio.Task[object]) -> None:
        deliveries, dispatcher = self.deliveries, self._dispatcher
        dispatcher.stop()
        await asyncio.wait([dispatching], timeout=_LAST_RESPONSE_S)
        dispatching.cancel()
        await asyncio.wait([dispatching])
        recovering = deliveries.spawn(self._requeue_if_response_lost())
        handling = deliveries.spawn(deliveries.until(lambda: not dispatcher.dispatched))
        _, pending = await asyncio.wait([handling], timeout=_LOG_STOPPING_AFTER_S)
        if pending:
            _log.warning("Stopping, but still handling: %s", ", ".join(map(str, dispatcher.handlers.running())))
            await handling
        with suppress(TimeoutError):
            async with asyncio.timeout(LAST_ACK_S):
                await recovering
                await deliveries.until(lambda: not deliveries.held)
        if deliveries.held:
            self._settler.warn_of_redelivery(len(deliveries.held), "no node confirmed their outcome in time")

    async def _requeue_if_response_lost(self) -> None:
        self._settler.requeue(await self._fetcher.recover_lost_response())
