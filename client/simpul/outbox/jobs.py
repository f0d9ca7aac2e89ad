"""The jobs that an outbox returns. One that the cluster does not know may still have a row, and run later."""

from __future__ import annotations

from typing import Any

from simpul.aio import AsyncJob
from simpul.blocking import Job
from simpul.outbox.lookup import Queue


class OutboxJob(Job[Any]):
    def cancel(self) -> bool:
        """Raises MessageUnknown until the job is published."""
        return self._topic.cancel(self.id)


class AsyncOutboxJob(AsyncJob[Any]):
    async def cancel(self) -> bool:
        """Raises MessageUnknown until the job is published."""
        return await self._topic.cancel(self.id)


def queue_of(job: Job[Any] | AsyncJob[Any]) -> Queue:
    """The topic or subscription of a job that is to get a signal."""
    if not isinstance(job, Job | AsyncJob):
        raise TypeError(f"job: {job!r} is not a job. Pass what enqueue returns, or sp.job(topic, id).")
    return Queue(job.topic, job._topic.subscription)
