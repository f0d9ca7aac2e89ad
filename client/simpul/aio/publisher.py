"""Sends the async client's publishes. Concurrent publishes to one topic share a request."""

from __future__ import annotations

import asyncio
from typing import Protocol

from simpul.api_types import OutgoingMessage
from simpul.error import NoAnswer, SimpulError
from simpul.queue.publishing import Batcher, Published
from simpul.transport.call import Call, Reply, in_step


class _Client(Protocol):
    async def _call(self, call: Call) -> Reply: ...


class _Publishing:
    """A message whose task waits until it is stored."""

    __slots__ = ("future", "is_in_step", "message")

    def __init__(self, message: OutgoingMessage, future: asyncio.Future[Published]) -> None:
        self.message = message
        self.future = future
        self.is_in_step = in_step.get()

    def stored(self, published: Published) -> None:
        if not self.future.done():
            self.future.set_result(published)

    def refused(self, error: SimpulError) -> None:
        if not self.future.done():
            self.future.set_exception(error)


class Publisher:
    """Sends the messages that the tasks of one event loop publish to one topic.

    One request is in flight at a time. The messages that are published meanwhile share the next request.
    """

    def __init__(self, client: _Client, topic: str) -> None:
        self._client = client
        self._loop = asyncio.get_running_loop()
        self._batcher: Batcher[_Publishing] = Batcher(topic)
        self._sending: asyncio.Task[None] | None = None

    def publish(self, message: OutgoingMessage) -> asyncio.Future[Published]:
        future: asyncio.Future[Published] = self._loop.create_future()
        self._batcher.add(_Publishing(message, future))
        if self._sending is None:
            self._sending = self._loop.create_task(self._send_all())
        return future

    async def _send_all(self) -> None:
        try:
            while batch := self._batcher.next():
                await self._send(batch)
        finally:
            self._sending = None

    async def _send(self, batch: list[_Publishing]) -> None:
        error: SimpulError = NoAnswer("The event loop was stopped.", "The message may have been published.")
        reply = None
        try:
            request = self._batcher.call(batch, is_in_step=any(item.is_in_step for item in batch))
            reply = await self._client._call(request)
        except SimpulError as refusal:
            error = refusal
        finally:
            if reply is not None:
                self._batcher.stored(batch, reply.body)
            else:
                self._batcher.refused(batch, error)
