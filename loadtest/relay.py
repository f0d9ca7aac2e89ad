"""A process that relays TCP connections on loopback, and delays their bytes. `loadtest.links` controls it.

The delay lines of the tests run on asyncio, which rounds each timeout up to a millisecond, and so doubles a round trip
of 1 ms. This loop waits with `select`, which takes microseconds. It counts a delay from the kernel's receive timestamp,
so the time that the relay waits for a core is part of the delay, and of its statistics.

A new connection costs one more round trip, as the handshake of TCP does. Bandwidth is unlimited, and nothing is lost.
Each line of the input is a JSON array of a method's name and its arguments, and gets one line with the result.
"""

import heapq
import json
import select
import socket
import struct
import sys
from collections import defaultdict
from collections.abc import Callable
from dataclasses import dataclass
from functools import partial
from itertools import count
from pathlib import Path
from time import time

_LOOPBACK = "127.0.0.1"
_SO_TIMESTAMPNS = 35
"""Linux's number of this socket option, which Python does not name."""
_TIMESPEC = struct.Struct("ll")
_TIMESTAMP_BYTES = socket.CMSG_SPACE(_TIMESPEC.size)
_CHUNK_BYTES = 65_536


@dataclass
class _Direction:
    """One direction of a relayed connection."""

    source: socket.socket
    target: socket.socket
    link: str
    connected_at: float
    last_due_at: float = 0.0


class Relay:
    def __init__(self) -> None:
        self._epoll = select.epoll()
        self._readers: dict[int, Callable[[], None]] = {}
        self._one_way_s: dict[str, float] = defaultdict(float)
        self._in_flight: list[tuple[float, int, float, _Direction, bytes]] = []
        """A heap of chunks: due time, sequence number, send time, direction and bytes. No bytes mean a close."""
        self._sequence = count()
        self._chunks, self._delayed_s = 0, 0.0

    def listen(self, link: str, port: int, target_port: int) -> None:
        listener = socket.create_server((_LOOPBACK, port), backlog=1024)
        self._watch(listener.fileno(), partial(self._accept, listener, link, target_port))

    def set_round_trips(self, ms_by_link: dict[str, float]) -> None:
        self._one_way_s.update({link: ms / 2000 for link, ms in ms_by_link.items()})

    def take_statistics(self) -> tuple[int, float]:
        """The number of chunks that were delivered since the last call, and the sum of their delays in seconds."""
        statistics = self._chunks, self._delayed_s
        self._chunks, self._delayed_s = 0, 0.0
        return statistics

    def run(self) -> None:
        self._watch(sys.stdin.fileno(), self._run_command)
        while True:
            timeout_s = max(0, self._in_flight[0][0] - time()) if self._in_flight else None
            if select.select([self._epoll], [], [], timeout_s)[0]:
                for descriptor, _ in self._epoll.poll(0):
                    self._readers[descriptor]()
            while self._in_flight and self._in_flight[0][0] <= time():
                _, _, sent_at, direction, chunk = heapq.heappop(self._in_flight)
                self._deliver(direction, chunk, sent_at)

    def _run_command(self) -> None:
        line = sys.stdin.readline()
        if not line:
            sys.exit()
        method, *arguments = json.loads(line)
        print(json.dumps(getattr(self, method)(*arguments)), flush=True)

    def _watch(self, descriptor: int, reader: Callable[[], None]) -> None:
        self._readers[descriptor] = reader
        self._epoll.register(descriptor, select.EPOLLIN)

    def _unwatch(self, connection: socket.socket) -> None:
        if self._readers.pop(connection.fileno(), None):
            self._epoll.unregister(connection)

    def _accept(self, listener: socket.socket, link: str, target_port: int) -> None:
        client, _ = listener.accept()
        try:
            server = socket.create_connection((_LOOPBACK, target_port))
        except ConnectionError:
            client.close()
            return
        # The client may send after two packets of the handshake, and the server after the third.
        for source, target, packets in ((client, server, 2), (server, client, 3)):
            source.setsockopt(socket.IPPROTO_TCP, socket.TCP_NODELAY, 1)
            source.setsockopt(socket.SOL_SOCKET, _SO_TIMESTAMPNS, 1)
            direction = _Direction(source, target, link, time() + packets * self._one_way_s[link])
            self._watch(source.fileno(), partial(self._receive, direction))

    def _receive(self, direction: _Direction) -> None:
        chunk, received_at = _read(direction.source)
        if not chunk:
            self._unwatch(direction.source)
        sent_at = max(received_at, direction.connected_at)
        # A chunk must not overtake an earlier one when the delay is lowered.
        direction.last_due_at = max(direction.last_due_at, sent_at + self._one_way_s[direction.link])
        heapq.heappush(self._in_flight, (direction.last_due_at, next(self._sequence), sent_at, direction, chunk))

    def _deliver(self, direction: _Direction, chunk: bytes, sent_at: float) -> None:
        """Blocks while the target's socket buffer is full, so the relay suits only receivers that keep reading."""
        is_closed = direction.target.fileno() < 0
        if is_closed or not chunk:
            for connection in (direction.source, direction.target):
                self._unwatch(connection)
                connection.close()
            return
        delayed_s = time() - sent_at
        try:
            direction.target.sendall(chunk)
        except ConnectionError:
            return  # the opposite direction reads the close, and passes it on after its pending chunks
        self._chunks += 1
        self._delayed_s += delayed_s


def _read(connection: socket.socket) -> tuple[bytes, float]:
    """Returns the available bytes, and when they arrived. The first bytes of a connection may have no timestamp."""
    try:
        chunk, timestamps, _, _ = connection.recvmsg(_CHUNK_BYTES, _TIMESTAMP_BYTES)
    except ConnectionError:
        return b"", time()
    if not timestamps:
        return chunk, time()
    seconds, nanoseconds = _TIMESPEC.unpack(timestamps[0][2])
    return chunk, seconds + nanoseconds / 1e9


if __name__ == "__main__":
    Path("/proc/self/timerslack_ns").write_text("1")  # by default, Linux lets a timer fire 50 µs late
    Relay().run()
