"""The jobs that an outbox returns. One that the cluster does not know may still have a row, and run later."""

from __future__ import annotations

from typing import Any

from simpul.aio import AsyncJob
from simpul.blocking import Job


class OutboxJob(Job[Any]):
    def cancel(self) -> bool:
        """Raises MessageUnknown until the job is published."""
        return self._topic.cancel(self.id)


class AsyncOutboxJob(AsyncJob[Any]):
    async def cancel(self) -> bool:
        """Raises MessageUnknown until the job is published."""
        return await self._topic.cancel(self.id)
