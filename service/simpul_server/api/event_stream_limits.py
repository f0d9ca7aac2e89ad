"""Limits the number of event streams that clients of this node have open."""

import asyncio
from collections.abc import Iterator, Sequence
from contextlib import contextmanager

import msgspec

from simpul_server.error_registry import NodeStopping, WatchersFull

QUIET_S = 10.0
"""How many seconds a stream may be idle before the client gets a keep-alive comment."""
STALE_S = 8.0
"""For how many seconds Redis may be unreadable before a stream ends, so that its client turns to another node."""


class EventStreams:
    """The open event streams. Streams of locks and of topics share one limit."""

    def __init__(self, most: int) -> None:
        self.open = 0
        self._most = most
        self._closed = asyncio.Event()

    @contextmanager
    def track(self, watched: Sequence[str]) -> Iterator[None]:
        """Count a stream while it is open. Raises NodeStopping or WatchersFull."""
        if self._closed.is_set():
            raise NodeStopping(resource=", ".join(watched))
        if self.open >= self._most:
            raise WatchersFull(limit=self._most)
        self.open += 1
        try:
            yield
        finally:
            self.open -= 1

    def close(self) -> None:
        """End all streams, because the node stops."""
        self._closed.set()

    async def close_within(self, seconds: float) -> bool:
        """Wait for up to `seconds`. Returns whether the node stops within this time."""
        try:
            async with asyncio.timeout(seconds):
                return await self._closed.wait()
        except TimeoutError:
            return False


def as_text(event: str, data: msgspec.Struct) -> bytes:
    """A server-sent event. Its data is on one line, because this JSON contains no line breaks."""
    return b"event: %b\ndata: %b\n\n" % (event.encode(), msgspec.json.encode(data))
