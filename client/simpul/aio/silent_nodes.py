"""Aborts the async client's requests that wait at an unresponsive node."""

from __future__ import annotations

import asyncio
from collections import defaultdict
from collections.abc import AsyncIterator, Awaitable, Callable
from contextlib import asynccontextmanager

from simpul.transport import silent_nodes


class SilentNodes:
    """Checks the nodes at which requests wait, in a task that runs only while there are some."""

    def __init__(self, is_alive: Callable[[str], Awaitable[bool]]) -> None:
        """`is_alive` probes a node."""
        self._is_alive = is_alive
        self._waiting: defaultdict[str, set[asyncio.Timeout]] = defaultdict(set)
        self._checking: asyncio.Task[None] | None = None

    @asynccontextmanager
    async def watch(self, url: str) -> AsyncIterator[None]:
        """Watches a request while it waits. Raises TimeoutError if the node becomes unresponsive."""
        async with asyncio.timeout(None) as limit:
            self._waiting[url].add(limit)
            if self._checking is None:
                self._checking = asyncio.create_task(self._run(), name="simpul silent nodes")
            try:
                yield
            finally:
                self._waiting[url].discard(limit)
                if not self._waiting[url]:
                    del self._waiting[url]
                if not self._waiting:
                    self._stop()

    def _stop(self) -> None:
        if self._checking is not None:
            self._checking.cancel()
            self._checking = None

    async def _run(self) -> None:
        while True:
            await asyncio.sleep(silent_nodes.CHECKED_EVERY_S)
            for url in [*self._waiting]:
                if not await self._is_alive(url):
                    for limit in self._waiting.get(url, ()):
                        limit.reschedule(0)
