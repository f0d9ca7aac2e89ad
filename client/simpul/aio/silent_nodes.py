"""Aborts the async client's requests that wait at an unresponsive node."""

from __future__ import annotations

import asyncio
from collections.abc import Awaitable, Callable

from simpul.aio.wire import Connection
from simpul.transport import silent_nodes


class SilentNodes:
    """Checks the nodes at which requests wait. Most long polls end before the next check, and start no task."""

    def __init__(self, is_alive: Callable[[str], Awaitable[bool]]) -> None:
        """`is_alive` probes a node."""
        self._is_alive = is_alive
        self._waiting: dict[Connection, str] = {}
        """The node of each connection on which a request waits."""
        self._is_check_scheduled = False
        self._checking: asyncio.Task[None] | None = None

    def watch(self, connection: Connection, url: str) -> None:
        """Until `unwatch`, the request on this connection raises TimeoutError if the node becomes unresponsive."""
        self._waiting[connection] = url
        self._schedule_check()

    def unwatch(self, connection: Connection) -> None:
        del self._waiting[connection]
        if not self._waiting and self._checking is not None and not self._checking.get_loop().is_closed():
            self._checking.cancel()

    def _schedule_check(self) -> None:
        if not self._is_check_scheduled:
            self._is_check_scheduled = True
            asyncio.get_running_loop().call_later(silent_nodes.CHECKED_EVERY_S, self._start_check)

    def _start_check(self) -> None:
        if self._waiting:
            self._checking = asyncio.create_task(self._check(), name="simpul silent nodes")
            self._checking.add_done_callback(self._end_check)
        else:
            self._is_check_scheduled = False

    def _end_check(self, _task: asyncio.Task[None]) -> None:
        self._checking, self._is_check_scheduled = None, False
        if self._waiting:
            self._schedule_check()

    async def _check(self) -> None:
        for url in dict.fromkeys(self._waiting.values()):
            if not await self._is_alive(url):
                for connection, node in self._waiting.items():
                    if node == url:
                        connection.expire()
