"""The deliveries that a worker holds. Its fetcher, dispatcher, leases and settler share this state."""

from __future__ import annotations

import asyncio
import logging
from collections.abc import Callable, Coroutine, Sequence
from http import HTTPStatus
from typing import Any, Literal

from simpul.common.clock import steady_s
from simpul.common.payload.values import Packed
from simpul.error import NoAnswer, SimpulError
from simpul.queue.message import Attempt, task_name_of
from simpul.tasks.functions import TaskTable
from simpul.worker.pipeline.paused_keys import PausedKeys
from simpul.worker.pipeline.temporary_subscription import TemporarySubscription
from simpul.worker.registration import RegisteredWorker
from simpul.worker.reporting.task_reports import TaskReports
from simpul.worker.sender import Sender

State = Literal["fetched", "dispatched", "settling", "ended"]
RETRY_PAUSE_S = 1.0
"""The pause before a rejected request is retried, because the retry may be rejected, too."""
_log = logging.getLogger("simpul")


class Delivery(Attempt):
    """Everything that a worker knows about a message, from its fetch until its end."""

    state: State = "fetched"
    lease: Literal["held", "late", "lost"] = "held"
    """A late lease has run out, but an extension may still succeed. A node has refused to extend a lost one."""
    hidden_until = 0.0
    """Until when, by `steady_s`, other consumers do not get the message."""
    may_wait_until = 0.0
    """Until when, by `steady_s`, it may start. `Leases` keeps moving this, unless the process is frozen."""
    requested_at = 0.0
    """When the request for it was sent, by `steady_s`."""
    paused_keys: PausedKeys | None = None
    """Those of its worker, if it has an ordering key."""
    began_at = 0.0
    """When its function was called, by `steady_s`."""
    run_s: float | None = None
    """How long its function took; None until that has ended."""
    result: Packed | None = None
    members: Sequence[Delivery]

    @property
    def may_start(self) -> bool:
        """A pool checks this when a slot is free. After a freeze or a blocked event loop, that can come before the
        timers that requeue waiting messages.
        """
        if self.members:
            return all(member.may_start for member in self.members)
        return steady_s() < self.may_wait_until and not self.is_past_budget and not self.has_missed_pause

    @property
    def has_ordering_key(self) -> bool:
        return any(member.message.key for member in self.members or (self,))

    @property
    def has_missed_pause(self) -> bool:
        """Whether it was requested before a job of this worker paused its key. Only the cluster knows if it may run."""
        return self.paused_keys is not None and self.paused_keys.has_missed_pause(self.message.key, self.requested_at)

    def on_key_pause(self, *, is_confirmed: bool) -> None:
        if self.paused_keys and self.message.key:
            self.paused_keys.add(self.message.key, is_confirmed=is_confirmed)

    @property
    def is_extendable(self) -> bool:
        return self.state != "ended" and self.lease != "lost" and not self.message.is_settled


class Deliveries:
    def __init__(self, client: Sender, worker: RegisteredWorker, reports: TaskReports) -> None:
        self._reports = reports
        self.client = client
        self.worker = worker
        self.subscription = TemporarySubscription(client, worker.topic)
        self.paused_keys = PausedKeys()
        self.held: set[Delivery] = set()
        """Those that have not ended."""
        self.counts: dict[State, int] = {"fetched": 0, "dispatched": 0, "settling": 0, "ended": 0}
        self.changed = asyncio.Event()
        self.tasks: set[asyncio.Task[None]] = set()
        self._problems: dict[str, str] = {}
        """Problems that have been logged and still exist, with their error codes."""

    def add(self, deliveries: Sequence[Delivery]) -> None:
        self.held.update(deliveries)
        self.counts["fetched"] += len(deliveries)
        self.worker.on_fetched(deliveries)

    def move(self, deliveries: Sequence[Delivery], state: State) -> None:
        for delivery in deliveries:
            self.counts[delivery.state] -= 1
            delivery.state = state
        self.counts[state] += len(deliveries)
        self.changed.set()

    def end(self, deliveries: Sequence[Delivery]) -> None:
        """Forgets deliveries that are settled or requeued, or that the worker has given up."""
        self.move(deliveries, "ended")
        self.held.difference_update(deliveries)
        for delivery in deliveries:
            delivery.result = None
        self._count_runs(deliveries)
        if finished := [delivery.message.id for delivery in deliveries if delivery.is_finished]:
            self.worker.on_ended(finished)

    def _count_runs(self, deliveries: Sequence[Delivery]) -> None:
        topic = self.worker.topic.name
        has_tasks = isinstance(self.worker.handler, TaskTable)
        report_run = self._reports.add
        for delivery in deliveries:
            if delivery.run_s is not None:
                task = (delivery.task or task_name_of(delivery.message)) if has_tasks else None
                report_run(topic, task or "", delivery.ending, delivery.run_s)

    async def until(self, condition: Callable[[], object]) -> None:
        while not condition():
            self.changed.clear()
            await self.changed.wait()

    def spawn(self, work: Coroutine[Any, Any, None]) -> asyncio.Task[None]:
        """Starts a task that ends with the worker at the latest."""
        task = asyncio.create_task(work)
        self.tasks.add(task)
        task.add_done_callback(self._on_done)
        return task

    def _on_done(self, task: asyncio.Task[None]) -> None:
        self.tasks.discard(task)
        if not task.cancelled() and (error := task.exception()) is not None:
            _log.error("A request of the worker of %s has failed", self.worker.topic.name, exc_info=error)

    def report(self, problem: str, error: SimpulError | None) -> None:
        """Logs a problem once while it lasts. An `error` of None means that the problem is over.

        NoAnswer is not logged here, because `Nodes` logs it for all requests.
        """
        if error is None:
            self._problems.pop(problem, None)
        elif not isinstance(error, NoAnswer) and self._problems.get(problem) != error.code:
            self._problems[problem] = error.code
            level = logging.ERROR if error.status == HTTPStatus.FORBIDDEN else logging.WARNING
            _log.log(level, f"{problem}: %s", self.worker.topic.name, error)
