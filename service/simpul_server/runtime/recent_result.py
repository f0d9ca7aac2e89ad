"""A read from Redis for a scrape or a status request, which goes on after that request has stopped waiting for it."""

import asyncio
from collections.abc import Awaitable, Callable
from typing import Generic, TypeVar

from simpul_server.runtime.clock import steady_s
from simpul_server.runtime.failure_log import FailureLog

Result = TypeVar("Result")

SCRAPE_WAIT_S = 0.25
READ_TIMEOUT_S = 30.0
RECENT_S = 180.0
"""Longer than the usual scrape intervals, because the result of a slow read is served by the next scrape."""


class RecentResult(Generic[Result]):
    def __init__(self, task: str, read: Callable[[], Awaitable[Result]]) -> None:
        """`task` is the name in the log. `read` may raise store errors."""
        self._task = task
        self._read = read
        self._failures = FailureLog(task)
        self._running: asyncio.Task[None] | None = None
        self._value: Result | None = None
        self._read_at = 0.0

    @property
    def value(self) -> Result | None:
        """The result of the last read that has ended; None if it failed or is old."""
        return self._value if steady_s() - self._read_at < RECENT_S else None

    async def refresh(self, wait_s: float = SCRAPE_WAIT_S) -> None:
        """Start a read unless one is in flight, and wait up to `wait_s` for it."""
        if self._running is None or self._running.done():
            self._running = asyncio.create_task(self._run(), name=self._task)
        finished, _ = await asyncio.wait([self._running], timeout=wait_s)
        for task in finished:
            task.result()

    async def _run(self) -> None:
        value = None
        with self._failures.attempt():
            async with asyncio.timeout(READ_TIMEOUT_S):
                value = await self._read()
        self._value, self._read_at = value, steady_s()
