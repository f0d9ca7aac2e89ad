"""Delay lines: TCP relays on loopback that behave like a long link.

    with DelayLines(round_trip_ms=80) as lines:
        client = Simpul(lines.to(node.port).url)

Each byte arrives half a round trip after it was sent, however many others are in flight. `Proxy.delay` differs: there,
a chunk also waits for the delay of the chunk before it. A new connection costs one more round trip, as the handshake
of TCP does. Unlike on a real link, `connect` itself returns at once, and a closed target port shows as a connection
that ends. Bandwidth is unlimited, and nothing is lost.

The lines run on a thread of the caller's process, and their timers are too coarse for a delay of a few milliseconds.
So the benchmarks have their own, in `loadtest/relay.py`.
"""

from __future__ import annotations

import asyncio
import threading
from collections.abc import Callable, Coroutine
from functools import partial
from typing import Any, Self, TypeVar, cast

Value = TypeVar("Value")

_LOOPBACK = "127.0.0.1"
_BACKLOG = 1024


class DelayLines:
    """Any number of lines with the same delay. They end with the `with` block."""

    def __init__(self, round_trip_ms: float) -> None:
        self.round_trip_ms = round_trip_ms
        """A change applies to the bytes that are sent afterwards, also on open connections."""
        self.loop = asyncio.new_event_loop()
        self._thread = threading.Thread(target=self.loop.run_forever, name="delay lines", daemon=True)
        self._lines: list[DelayLine] = []
        self._deliveries = 0
        self._late_s = 0.0

    def __enter__(self) -> Self:
        self._thread.start()
        return self

    def __exit__(self, *_: object) -> None:
        for line in self._lines:
            line.close()
        self.loop.call_soon_threadsafe(self.loop.stop)
        self._thread.join()
        self.loop.close()

    def to(self, target_port: int, *, target_host: str = _LOOPBACK, port: int = 0) -> DelayLine:
        """A new line to this target. It listens on `port` of 127.0.0.1, by default a free one."""
        line = DelayLine(self, (target_host, target_port), port)
        self._lines.append(line)
        return line

    @property
    def measured_round_trip_ms(self) -> float:
        """The mean round trip that the lines really had. Timers fire late, by up to a millisecond even when idle."""
        return self.round_trip_ms + 2 * 1000 * self._late_s / max(self._deliveries, 1)

    def record_delivery(self, due_at: float) -> None:
        self._deliveries += 1
        self._late_s += self.loop.time() - due_at

    def run(self, work: Coroutine[Any, Any, Value]) -> Value:
        return asyncio.run_coroutine_threadsafe(work, self.loop).result()


class DelayLine:
    """One listening port, whose connections lead to one target."""

    def __init__(self, lines: DelayLines, target: tuple[str, int], port: int) -> None:
        self._lines = lines
        self._target = target
        self._relays: set[asyncio.Task[None]] = set()
        self._server = lines.run(lines.loop.create_server(self._accept, _LOOPBACK, port, backlog=_BACKLOG))
        self.port: int = self._server.sockets[0].getsockname()[1]
        self.url = f"http://{_LOOPBACK}:{self.port}"

    def close(self) -> None:
        """Ends the open connections, and refuses new ones."""
        self._lines.run(self._close())

    async def _close(self) -> None:
        for listener in self._server.sockets:
            self._lines.loop.remove_reader(listener.fileno())
        for _ in range(3):  # a socket that was just accepted gets its transport in later event-loop iterations
            await asyncio.sleep(0)
        self._server.close()
        for relay in self._relays:
            relay.cancel()
        if self._relays:
            await asyncio.wait(self._relays)

    def _accept(self) -> _End:
        handshake_ends_at = self._lines.loop.time() + self._lines.round_trip_ms / 1000
        return _End(self._lines, handshake_ends_at, self._start_relay)

    def _start_relay(self, client: _End) -> None:
        relay = self._lines.loop.create_task(self._relay(client))
        self._relays.add(relay)
        relay.add_done_callback(self._relays.discard)
        relay.add_done_callback(lambda _: client.transport.abort())

    async def _relay(self, client: _End) -> None:
        # A server that speaks first does so when the last packet of the handshake has reached it.
        accepted_at = self._lines.loop.time() + 1.5 * self._lines.round_trip_ms / 1000
        try:
            _, target = await self._lines.loop.create_connection(partial(_End, self._lines, accepted_at), *self._target)
        except OSError:
            await asyncio.sleep(self._lines.round_trip_ms / 1000)  # a refusal also has to travel
            return
        try:
            await asyncio.gather(client.forward_to(target), target.forward_to(client))
        finally:
            target.transport.abort()


class _End(asyncio.Protocol):
    """One of the two sockets of a relayed connection, with the chunks from it that are still in flight."""

    transport: asyncio.Transport

    def __init__(
        self, lines: DelayLines, handshake_ends_at: float, on_connected: Callable[[_End], None] | None = None
    ) -> None:
        self._lines = lines
        self._handshake_ends_at = handshake_ends_at
        self._on_connected = on_connected
        self._in_flight = asyncio.Queue[tuple[float, bytes]]()
        """Each chunk with the time at which it is due. An empty one is the end of the connection."""

    def connection_made(self, transport: asyncio.BaseTransport) -> None:
        self.transport = cast("asyncio.Transport", transport)
        if self._on_connected is not None:
            self._on_connected(self)

    def data_received(self, data: bytes) -> None:
        sent_at = max(self._lines.loop.time(), self._handshake_ends_at)
        self._in_flight.put_nowait((sent_at + self._lines.round_trip_ms / 2000, data))

    def connection_lost(self, _error: Exception | None) -> None:
        self.data_received(b"")

    async def forward_to(self, other: _End) -> None:
        while True:
            due_at, chunk = await self._in_flight.get()
            await asyncio.sleep(due_at - self._lines.loop.time())
            if not chunk:
                other.transport.close()
                return
            if not other.transport.is_closing():
                other.transport.write(chunk)
                self._lines.record_delivery(due_at)
