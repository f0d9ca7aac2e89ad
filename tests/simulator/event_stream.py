"""A client of GET /events of a node on virtual time."""

import asyncio
from collections import deque
from collections.abc import AsyncIterator, Iterator
from contextlib import contextmanager
from typing import Any
from urllib.parse import urlencode

from tests.harness.clients.event_stream import BaseStream, StreamEvent
from tests.simulator.timed import TimedCluster, TimedNode


class TimedStream(BaseStream):
    def __init__(self, cluster: TimedCluster, last_id: str) -> None:
        super().__init__(last_id)
        self._cluster = cluster
        self._events: deque[StreamEvent] = deque()

    def _take(self, deadline_s: float) -> StreamEvent:
        self._cluster.wait_until(lambda: self._events, f"an event after {self.seen}", deadline_s)
        return self._events.popleft()

    async def read(self, node: TimedNode, path: str) -> None:
        async for line in _lines(node, path, self.last_id):
            if event := self._parser.event_of(line):
                self._events.append(event)


async def _lines(node: TimedNode, path: str, last_id: str) -> AsyncIterator[str]:
    reader, writer = await asyncio.open_connection(*node.address)
    try:
        resumes = f"last-event-id: {last_id}\r\n" if last_id else ""
        writer.write(f"GET {path} HTTP/1.1\r\nhost: {node.address[0]}\r\n{resumes}\r\n".encode())
        head = await reader.readuntil(b"\r\n\r\n")
        assert head.startswith(b"HTTP/1.1 200"), head
        text = ""
        while size := int(await reader.readline(), 16):
            text += (await reader.readexactly(size + 2))[:-2].decode()
            *lines, text = text.split("\n")
            for line in lines:
                yield line
    finally:
        writer.transport.abort()


@contextmanager
def watching(cluster: TimedCluster, node: TimedNode, last_id: str = "", **query: Any) -> Iterator[TimedStream]:
    """Keep an event stream open until the block ends. Query values such as `lock` may be lists."""
    stream = TimedStream(cluster, last_id)
    reading = cluster.begin(stream.read(node, "/events?" + urlencode(query, doseq=True)))
    try:
        yield stream
    finally:
        reading.cancel()
