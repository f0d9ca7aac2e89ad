"""The asyncio transport and the socket of one end of a simulated TCP connection."""

from __future__ import annotations

import asyncio
import select
import socket
from collections import deque
from typing import TYPE_CHECKING, Any, cast

from tests.simulator.system.pipe import Pipe, Segment

if TYPE_CHECKING:
    from tests.simulator.system.loop import Loop

Address = tuple[str, int]

KERNEL_BYTES = 256 * 1024
"""The combined size of both kernels' socket buffers. Unread data beyond this counts as the transport's buffer."""
HIGH_BYTES, LOW_BYTES = 64 * 1024, 16 * 1024
"""The watermarks at which a protocol is asked to pause and resume writing. They match asyncio and uvloop."""
READ_BYTES = 256 * 1024
"""The most that a transport reads at a time. It matches asyncio and uvloop."""


class Transport(asyncio.Transport):
    """One end of a connection, in a process."""

    def __init__(self, loop: Loop, number: int, local: Address, remote: Address) -> None:
        super().__init__()
        self.loop = loop
        self.machine = loop.machine
        self.number = number
        self.arrivals: deque[Segment] = deque()
        """The segments in the kernel's receive buffer, which the process has not read yet."""
        self.out: Pipe
        self.back: Pipe
        self._addresses = local, remote
        self._protocol: asyncio.BaseProtocol | None = None
        self._is_reading = True
        self._will_read = False
        self._is_paused = False
        self._is_closing = False
        self._is_lost = False
        self._has_ended = False
        """Whether the sending side is shut down."""

    def begin(self, protocol: asyncio.BaseProtocol) -> None:
        self._protocol = protocol
        protocol.connection_made(self)
        self._read_soon()

    # -- receiving

    def arrived(self, segment: Segment, *, is_last: bool = False) -> None:
        if self.loop.is_dead or self._is_lost:
            if segment.end != "reset" and self.machine.is_on:
                self.out.send(b"", "reset")  # the kernel resets a connection that has no process
            return
        self.arrivals.append(segment)
        if self._is_reading and not self._will_read and self._protocol is not None:
            self._will_read = True
            (self.loop.on_input if is_last else self.loop.call_soon)(self._read)

    def _read_soon(self) -> None:
        if self.arrivals and self._is_reading and not self._will_read and self._protocol is not None:
            self._will_read = True
            self.loop.call_soon(self._read)

    def _read(self) -> None:
        self._will_read = False
        if not self._is_reading or self._is_closing or not self.arrivals:
            return
        protocol: Any = self._protocol
        data, end = self._take()
        if data:
            self.back.was_read(len(data))
            protocol.data_received(data)
        elif end == "reset":
            self._lose(ConnectionResetError(104, "Connection reset by peer"))
        elif end == "eof" and not protocol.eof_received():
            self.close()
        if self.arrivals:
            self._read_soon()

    def _take(self) -> tuple[bytes, str]:
        """Return what one recv(2) would: either bytes, or how the stream ended."""
        arrivals, data = self.arrivals, b""
        if len(arrivals) == 1 and not arrivals[0].end and len(arrivals[0].data) <= READ_BYTES:
            return arrivals.pop().data, ""
        while arrivals and (arrivals[0].data or not data) and len(data) < READ_BYTES:
            segment = arrivals.popleft()
            if not segment.data:
                return b"", segment.end
            room = READ_BYTES - len(data)
            data += segment.data[:room]
            if segment.end or len(segment.data) > room:
                arrivals.appendleft(Segment(segment.data[room:], segment.end, segment.sent_at_us))
                break
        return data, ""

    def state(self) -> int:
        """Return the event mask that poll(2) would report."""
        found = select.POLLIN if self.arrivals else 0
        if any(segment.end for segment in self.arrivals):
            found |= select.POLLRDHUP
        return found

    # -- sending

    def write(self, data: bytes | bytearray | memoryview[Any]) -> None:
        if self._is_closing or self._has_ended or not data or self.loop.is_dead:
            return
        self.out.send(bytes(data))
        if self.out.unread_bytes > KERNEL_BYTES + HIGH_BYTES and not self._is_paused:
            self._is_paused = True
            self.out.on_read = self._drained
            cast("asyncio.Protocol", self._protocol).pause_writing()

    def _drained(self) -> None:
        if self.get_write_buffer_size() <= LOW_BYTES:
            self.out.on_read = None
            self.loop.call_soon(self._resume)

    def _resume(self) -> None:
        if self._is_paused and not self._is_lost:
            self._is_paused = False
            cast("asyncio.Protocol", self._protocol).resume_writing()
        if self._is_closing:
            self._lose(None)

    def can_write_eof(self) -> bool:
        return True

    def write_eof(self) -> None:
        if not self._has_ended and not self.loop.is_dead:
            self._has_ended = True
            self.out.send(b"", "eof")

    def close(self) -> None:
        """Close the connection after the written data has been sent."""
        if self._is_closing:
            return
        self.write_eof()
        self._is_closing = True
        if not self._is_paused:
            self.loop.call_soon(self._lose, None)

    def abort(self) -> None:
        if not self._is_lost:
            self.write_eof()
            self._is_closing = True
            self.loop.call_soon(self._lose, None)

    def _lose(self, error: Exception | None) -> None:
        if self._is_lost:
            return
        self.write_eof()
        self._is_closing = self._is_lost = True
        self.machine.network.forget(self)
        if self._protocol is not None:
            self._protocol.connection_lost(error)

    def is_closing(self) -> bool:
        return self._is_closing

    def set_protocol(self, protocol: asyncio.BaseProtocol) -> None:
        self._protocol = protocol

    def get_protocol(self) -> asyncio.BaseProtocol:
        assert self._protocol is not None
        return self._protocol

    def is_reading(self) -> bool:
        return self._is_reading

    def pause_reading(self) -> None:
        self._is_reading = False

    def resume_reading(self) -> None:
        self._is_reading = True
        self._read_soon()

    def get_write_buffer_size(self) -> int:
        return max(0, self.out.unread_bytes - KERNEL_BYTES)

    def get_write_buffer_limits(self) -> tuple[int, int]:
        return LOW_BYTES, HIGH_BYTES

    def get_extra_info(self, name: str, default: Any = None) -> Any:
        local, remote = self._addresses
        info = {"socket": Socket(self.number, local, remote), "sockname": local, "peername": remote}
        return info.get(name, default)


class Socket:
    """The few socket methods that the service and its libraries call."""

    family = socket.AF_INET

    def __init__(self, number: int, local: Address, remote: Address | None = None) -> None:
        self._number, self._here, self._there = number, local, remote

    def fileno(self) -> int:
        return self._number

    def getsockname(self) -> Address:
        return self._here

    def getpeername(self) -> Address:
        assert self._there is not None
        return self._there

    def setsockopt(self, *_: object) -> None: ...

    def close(self) -> None: ...
