"""The heartbeat of workers: it keeps them in the cluster's list, reports their runs, and receives cancellations."""

from __future__ import annotations

import asyncio
import logging
import os
import socket
from collections.abc import AsyncIterator, Callable, Collection, Iterator, Sequence
from contextlib import asynccontextmanager, suppress
from functools import partial
from http import HTTPStatus
from typing import Any

import msgspec

from simpul.api_types import HEARTBEAT_TOPICS_MAX, DeclaredSetting, HeartbeatRequest, RegisteredTasks
from simpul.common.seconds import to_ms
from simpul.error import NoAnswer, SimpulError
from simpul.tasks.functions import TaskTable
from simpul.transport.call import RELEASE_TIMEOUT_S, Call, Reply, call
from simpul.worker.registration import RegisteredWorker
from simpul.worker.reporting.health import Health
from simpul.worker.reporting.task_reports import REPORT_EVERY_S, TaskReports, is_content_refused
from simpul.worker.sender import Sender

_WAIT_S = 20.0
_SHORT_WAIT_S = 0.5
"""The wait while a cancellation is pending: each response repeats it, so it also reaches a message that was still in
transit. Also while the key is refused or declared settings are unsent, so that the outcome is reported soon."""
_PAUSE_S = 0.5
_REFUSED_PAUSE_S = 10.0
"""The pause after a persistent error."""
_log = logging.getLogger("simpul")

OnCancel = Callable[[str, Collection[str]], None]
"""Called with a topic and the ids of its cancelled messages."""


class _HeartbeatResponse(msgspec.Struct):
    cancelling: list[dict[str, str]] = []


class Heartbeat:
    """The heartbeat of the workers that one request can name: some topics, with the same subscription or none."""

    def __init__(self, client: Sender, workers: Sequence[RegisteredWorker], health: Health) -> None:
        self._health = health
        self.workers = workers
        self._client = client
        self.reports = TaskReports()
        self._is_first = True

    @asynccontextmanager
    async def beating(
        self, name: str, concurrency: int, on_cancel: OnCancel, stop: asyncio.Event
    ) -> AsyncIterator[None]:
        """The workers are listed during this block. An unexpected error sets `stop`, and is raised at the end."""
        beats = asyncio.create_task(self._beat(name, concurrency, on_cancel))
        beats.add_done_callback(lambda _: stop.set())
        try:
            yield
        finally:
            beats.cancel()
            await asyncio.wait([beats])
            # Without this, the entry expires.
            with suppress(SimpulError):
                leave = partial(self._request, name, 0, leaving=True)
                await self._call(leave, {"task_reports": self.reports.to_send(is_last=True)}, RELEASE_TIMEOUT_S)
        if not beats.cancelled():
            beats.result()

    def _request(self, name: str, wait_s: float, **fields: Any) -> Call:
        request = HeartbeatRequest(
            consumer=name,
            topics=[worker.topic.name for worker in self.workers],
            subscription=self.workers[0].topic.subscription,
            wait_ms=to_ms(wait_s) or None,
            **fields,
        )
        return call(request, wait_s, is_optional=True)

    async def _call(
        self, request: Callable[..., Call], optional: dict[str, list[Any]], timeout_s: float | None = None
    ) -> Reply:
        """Drops `optional` fields while the request is refused: the one that the error names, or else the last. A
        firewall may refuse them, and a declared value may be invalid."""
        fields = {name: value for name, value in optional.items() if value}
        while True:
            try:
                return await self._client._call(request(**fields), timeout_s=timeout_s)
            except SimpulError as error:
                if not fields or not is_content_refused(error):
                    raise
                named = [name for name in fields if name in error.fields.get("field", "")]
                del fields[(named or list(fields))[-1]]

    async def _send(self, name: str, known: list[dict[str, str]], details: dict[str, Any]) -> _HeartbeatResponse:
        declared = self._client._declared
        queues = [(worker.topic.name, worker.topic.subscription) for worker in self.workers]
        is_steady = not known and self._health.is_ok(self) and declared.unsent.keys().isdisjoint(queues)
        reports = self.reports.to_send()
        wait_s = REPORT_EVERY_S if reports or self._is_first else _WAIT_S
        self._is_first &= not is_steady
        request = partial(self._request, name, wait_s if is_steady else _SHORT_WAIT_S, known=known or None, **details)
        unapplied = [
            DeclaredSetting(topic=queue[0], setting=setting, value=value)
            for queue in queues
            for setting, value in declared.unapplied.get(queue, {}).items()
        ]
        tasks = [_registered_tasks(worker) for worker in self.workers]
        optional: dict[str, list[Any]] = {
            "unapplied_settings": unapplied,
            "registered_tasks": tasks,
            "task_reports": reports,
        }
        reply = await self._call(request, optional)
        self.reports.forget_sent()
        return msgspec.json.decode(reply.body, type=_HeartbeatResponse)

    async def _beat(self, name: str, concurrency: int, on_cancel: OnCancel) -> None:
        details = {"host": socket.gethostname()[:200] or None, "pid": os.getpid(), "concurrency": concurrency}
        known: list[dict[str, str]] = []
        logged_code = ""
        while True:
            try:
                cancelling = (await self._send(name, known, details)).cancelling
            except SimpulError as error:
                # A busy worker fetches nothing, so only its heartbeat notices a revoked key.
                if error.status == HTTPStatus.UNAUTHORIZED:
                    self._health.on_error(self, error)
                is_persistent = error.retry == "no"
                if is_persistent and not isinstance(error, NoAnswer) and logged_code != error.code:
                    logged_code = error.code
                    _log.info("this worker is not listed, and receives cancellations late: %s", error)
                await asyncio.sleep(_REFUSED_PAUSE_S if is_persistent else _PAUSE_S)
                continue
            self._health.on_success(self)
            for topic in {entry["topic"] for entry in cancelling}:
                on_cancel(topic, {entry["id"] for entry in cancelling if entry["topic"] == topic})
            if not cancelling and not known:
                # A node that is stopping responds immediately.
                await asyncio.sleep(_PAUSE_S / 10)
            known = cancelling


def _registered_tasks(worker: RegisteredWorker) -> RegisteredTasks:
    """From these, the cluster learns that neither a task nor `Topic.schedule` declares the task's schedule."""
    topic, declared = worker.topic.name, worker.client._declared
    tasks = list(worker.handler.tasks.values()) if isinstance(worker.handler, TaskTable) else []
    scheduled = [task.name for task in tasks if task.schedule or declared.has_schedule(topic, task.name)]
    return RegisteredTasks(
        topic=topic,
        scheduled=scheduled or None,
        unscheduled=[task.name for task in tasks if task.name not in scheduled] or None,
    )


def heartbeats_for(client: Sender, workers: Sequence[RegisteredWorker], health: Health) -> Iterator[Heartbeat]:
    for subscription in dict.fromkeys(worker.topic.subscription for worker in workers):
        group = [worker for worker in workers if worker.topic.subscription == subscription]
        for start in range(0, len(group), HEARTBEAT_TOPICS_MAX):
            yield Heartbeat(client, group[start : start + HEARTBEAT_TOPICS_MAX], health)
