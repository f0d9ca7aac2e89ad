"""Releases the fill leases that are granted to cancelled lookups.

Only the response has the lease's token, so the lookup's connection stays open until that arrives.
"""

from __future__ import annotations

import asyncio
from collections.abc import Awaitable, Callable
from contextlib import suppress
from contextvars import Context
from time import monotonic

import msgspec

from simpul.aio.wire import Connection
from simpul.cache.cache_calls import Read, release_lease
from simpul.transport.call import Call
from simpul.transport.response_errors import ConnectionFailed
from simpul.transport.wire import Response

_GRACE_S = 0.25
"""For how long after a cancel `close` waits for the release."""

Send = Callable[[Call], Awaitable[object]]


class CancelledLookups:
    def __init__(self, max_connections: int) -> None:
        self._max_connections = max_connections
        self._tasks: set[asyncio.Task[None]] = set()
        self._grace_ends_at = 0.0

    def accepts(self, call: Call) -> bool:
        """These connections occupy no lane, so they have a limit of their own. Long polls may use half of it."""
        limit = self._max_connections if call.waits_s else 2 * self._max_connections
        return call.path.endswith("/cache/get") and b'"fill_ms":' in call.body and len(self._tasks) < limit

    def adopt(self, call: Call, connection: Connection, pending: asyncio.Future[Response], send: Send) -> None:
        """Takes over the connection. `send` reaches the same node."""
        releasing = _release(call, connection, pending, send)
        task = asyncio.create_task(releasing, name="simpul fill lease", context=Context())
        self._tasks.add(task)
        task.add_done_callback(self._tasks.discard)
        task.add_done_callback(lambda _: connection.close())
        self._grace_ends_at = monotonic() + _GRACE_S

    async def close(self) -> None:
        if not self._tasks:
            return
        tasks = list(self._tasks)
        try:
            await asyncio.wait(tasks, timeout=max(self._grace_ends_at - monotonic(), 0))
        finally:
            for task in tasks:
                task.cancel()
        await asyncio.wait(tasks)


async def _release(call: Call, connection: Connection, pending: asyncio.Future[Response], send: Send) -> None:
    with suppress(OSError, ConnectionFailed, msgspec.DecodeError):  # then the lease expires
        response = await (connection.resume() if pending.cancelled() else pending)
        if token := msgspec.json.decode(response.content, type=Read).fill_token:
            await send(release_lease(msgspec.json.decode(call.body)["key"], token))
