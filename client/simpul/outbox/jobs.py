"""The jobs that an outbox returns. One that the cluster does not know may still have a row, and run later.

If another task has a job's chosen id, the job gets a new one when its row is published. Unless this client has
published the row, each method first asks the cluster for the id, so that it does not act on the other task's job.
"""

from __future__ import annotations

import math
from collections.abc import AsyncIterator, Iterator
from contextlib import suppress
from typing import Any, NamedTuple

from simpul.aio import AsyncJob
from simpul.api_types import CONSUME_WAIT_S_MAX
from simpul.blocking import Job
from simpul.common.arguments.argument_names import explains_arguments
from simpul.common.clock import steady_s
from simpul.common.seconds import Seconds, seconds_to_wait
from simpul.errors import ScopeMissing
from simpul.outbox.lookup import Queue
from simpul.outbox.signal_sender import Target, target_with_task
from simpul.tasks.jobs import JobStatus
from simpul.tasks.stream import StreamItem
from simpul.transport.call import Flow


class IdChoice(NamedTuple):
    """The id that the caller of `enqueue` has chosen, and the task of that job."""

    task: str
    id: str


@explains_arguments
class OutboxJob(Job[Any]):
    _choice: IdChoice | None = None
    """Set while the job's id is uncertain."""

    def result(self, wait: Seconds | None = None) -> Any:
        wait_left = self._follow_row(wait)
        return super().result(wait_left)

    def stream(self, *, after: str | None = None) -> Iterator[StreamItem]:
        self._follow_row(wait=None)
        yield from super().stream(after=after)

    def status(self) -> JobStatus:
        self._follow_row()
        return super().status()

    def cancel(self) -> bool:
        """Raises MessageUnknown until the job is published."""
        self._follow_row()
        return self._topic.cancel(self.id)

    def _signal(self, name: str, data: Any, *, numbered: bool) -> bool:
        self._follow_row()
        return super()._signal(name, data, numbered=numbered)

    def _follow_row(self, wait: Seconds | None = 0) -> Seconds | None:
        if choice := self._choice:
            return self._topic._client._run(_update_id(self, choice, wait))
        return wait


@explains_arguments
class AsyncOutboxJob(AsyncJob[Any]):
    _choice: IdChoice | None = None
    """Set while the job's id is uncertain."""

    async def result(self, wait: Seconds | None = None) -> Any:
        wait_left = await self._follow_row(wait)
        return await super().result(wait_left)

    async def stream(self, *, after: str | None = None) -> AsyncIterator[StreamItem]:
        await self._follow_row(wait=None)
        async for item in super().stream(after=after):
            yield item

    async def status(self) -> JobStatus:
        await self._follow_row()
        return await super().status()

    async def cancel(self) -> bool:
        """Raises MessageUnknown until the job is published."""
        await self._follow_row()
        return await self._topic.cancel(self.id)

    async def _signal(self, name: str, data: Any, *, numbered: bool) -> bool:
        await self._follow_row()
        return await super()._signal(name, data, numbered=numbered)

    async def _follow_row(self, wait: Seconds | None = 0) -> Seconds | None:
        if choice := self._choice:
            return await self._topic._client._run(_update_id(self, choice, wait))
        return wait


def _update_id(job: OutboxJob | AsyncOutboxJob, choice: IdChoice, wait: Seconds | None) -> Flow[float | None]:
    """Sets `job.id` to the id that the job has in the cluster, and returns what is left of the caller's `wait`.

    In an outage, it retries for as long as a long poll would.
    """
    wait_s = seconds_to_wait(wait)
    ends_at = steady_s() + wait_s
    chosen = Target(job.topic, job._topic.subscription, choice.id)
    with suppress(ScopeMissing):  # a key that may only publish can still send signals
        target = yield from target_with_task(chosen, choice.task, min(wait_s, CONSUME_WAIT_S_MAX))
        if job._choice:  # this client may have published the row in the meantime
            job.id = target.job_id
    return None if wait_s == math.inf else max(ends_at - steady_s(), 0)


def queue_of(job: Job[Any] | AsyncJob[Any]) -> Queue:
    """The topic or subscription of a job that is to get a signal."""
    if not isinstance(job, Job | AsyncJob):
        raise TypeError(f"job: {job!r} is not a job. Pass what enqueue returns, or sp.job(topic, id).")
    return Queue(job.topic, job._topic.subscription)
