"""Sends the async client's publishes. Concurrent publishes to one topic share a request."""

from __future__ import annotations

import asyncio
from typing import Protocol

from simpul.api_types import OutgoingMessage
from simpul.error import NoAnswer, SimpulError
from simpul.queue.publishing import Batcher, Published
from simpul.transport.call import Call, Reply, in_step

_OUTCOME_UNKNOWN = "The message may have been published."


class _Client(Protocol):
    async def _call(self, call: Call) -> Reply: ...


class _Publishing:
    """A message whose task waits until it is stored."""

    __slots__ = ("future", "is_in_step", "message")

    def __init__(self, message: OutgoingMessage, future: asyncio.Future[Published]) -> None:
        self.message = message
        self.future = future
        self.is_in_step = in_step.get()
        """Whether a step of a job publishes the message. A nearly full Redis then still accepts its request."""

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
        if self._sending is None or self._sending.done():
            self._start()
        return future

    def _start(self) -> None:
        self._sending = self._loop.create_task(self._send_all())
        self._sending.add_done_callback(self._on_task_done)

    def _on_task_done(self, task: asyncio.Task[None]) -> None:
        """Starts another task if a caller still waits, as when a cancelled task publishes in its cleanup.

        A `finally` in the task could not do this, because a task that is cancelled before it begins runs no code.
        """
        if task is self._sending:
            self._sending = None
            if task.cancelled() and any(not item.future.done() for item in self._batcher.unsent()):
                self._start()

    async def _send_all(self) -> None:
        while batch := self._batcher.next():
            await self._send(batch)

    async def _send(self, batch: list[_Publishing]) -> None:
        try:
            request = self._batcher.call(batch, is_in_step=any(item.is_in_step for item in batch))
            reply = await self._client._call(request)
            self._batcher.stored(batch, reply.body)
        except SimpulError as refusal:
            self._batcher.refused(batch, refusal)
        except Exception as cause:
            error = NoAnswer(f"The publish failed with {cause!r}.", _OUTCOME_UNKNOWN)
            error.__cause__ = cause
            self._batcher.refused(batch, error)
        except BaseException:
            self._batcher.refused(batch, NoAnswer("The event loop was stopped.", _OUTCOME_UNKNOWN))
            raise
