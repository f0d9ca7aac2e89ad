"""Releases a fill lease that is granted to a caller that was cancelled meanwhile."""

from __future__ import annotations

import asyncio
from contextlib import suppress

import msgspec

from simpul.cache import filling
from simpul.cache.cache_calls import Read
from simpul.error import SimpulError
from simpul.transport.call import Call, Reply
from simpul.transport.flow_driver import AsyncCaller, run_flow_async


class LeaseGuard:
    """Sends the requests of one lookup. They outlive a cancel, because only a response has the lease's token.

    `cleanups` holds the tasks that wait for such responses.
    """

    def __init__(self, client: AsyncCaller, key: str, cleanups: set[asyncio.Task[None]]) -> None:
        self._client = client
        self._key = key
        self._cleanups = cleanups

    async def _call(self, call: Call, *, timeout_s: float | None = None) -> Reply:
        ended = asyncio.Event()

        async def send() -> Reply:
            try:
                return await self._client._call(call, timeout_s=timeout_s)
            finally:
                ended.set()  # one event-loop iteration before a callback

        sending = asyncio.create_task(send())
        sending.add_done_callback(lambda _: ended.set())  # it may be cancelled before it starts
        try:
            await ended.wait()
        except asyncio.CancelledError:
            cleanup = asyncio.create_task(self._release(call, sending), name="simpul fill lease")
            self._cleanups.add(cleanup)
            cleanup.add_done_callback(self._cleanups.discard)
            raise
        return sending.result()

    async def _release(self, call: Call, sending: asyncio.Task[Reply]) -> None:
        with suppress(SimpulError):
            reply = await sending
            if call.path == "/cache/get":
                read = msgspec.json.decode(reply.body, type=Read)
                await run_flow_async(self._client, filling.release_lease(self._key, read))
