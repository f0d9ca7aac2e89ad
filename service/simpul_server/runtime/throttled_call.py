"""A call with a rate limit. Concurrent callers share its result, so that many requests cause little work."""

import asyncio
from collections.abc import Awaitable, Callable
from typing import Generic, TypeVar

from simpul_server.runtime.shielding import shielded

Result = TypeVar("Result")


class ThrottledCall(Generic[Result]):
    def __init__(self, call: Callable[[], Awaitable[Result]], every_s: float) -> None:
        """Two calls begin at least `every_s` seconds apart."""
        self._call = call
        self._every_s = every_s
        self._next_at = 0.0
        self._running: asyncio.Task[Result] | None = None

    async def result(self) -> Result:
        """The result of the call that is in flight, or else of a new one. No result is reused once it is complete."""
        if self._running is None or self._running.done():
            self._running = asyncio.create_task(self._when_due())
        return await shielded(self._running)

    async def _when_due(self) -> Result:
        loop = asyncio.get_running_loop()
        if (left_s := self._next_at - loop.time()) > 0:
            await asyncio.sleep(left_s)
        self._next_at = loop.time() + self._every_s
        return await self._call()
