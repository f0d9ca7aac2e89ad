"""Connections between simulated machines, in memory, as TCP would have them.

What is written arrives in order, after a delay, whole or in segments. A way between two machines can be cut: nothing is
lost then, but held until it is healed, as TCP sends again. So both ends of a connection may believe in it for long.
"""

from __future__ import annotations

import asyncio
import select
import socket
from collections import deque
from collections.abc import Callable
from typing import TYPE_CHECKING, Any, Protocol, cast

from tests.simulator.moments import Moments
from tests.simulator.world import S, World

if TYPE_CHECKING:
    from tests.simulator.loop import Loop
    from tests.simulator.machine import Machine

Address = tuple[str, int]
Route = tuple[str, str]
"""The names of two machines: from where, and to where."""

KERNEL_BYTES = 256 * 1024
"""What the kernels on both sides keep of what was written and not read. More waits in the transport."""
HIGH_BYTES, LOW_BYTES = 64 * 1024, 16 * 1024
"""At which a transport tells its protocol to pause and to resume writing, as asyncio's and uvloop's."""
READ_BYTES = 256 * 1024
"""What a transport reads at a time, as asyncio's and uvloop's."""
SYN_AGAIN_US = 1 * S
SPLIT_SHARE = 0.02
"""How often what is written in one go arrives in two."""


_MOMENTS = {
    ("redis", "node"): "answer",
    ("node", "redis"): "call",
    ("node", "node"): "word",
    ("node", "client"): "reply",
}


class Segment:
    """Bytes on their way. `end` says what follows them: "", "eof" or "reset"."""

    __slots__ = ("data", "end", "scripts", "sent_at_us")

    def __init__(self, data: bytes, end: str, sent_at_us: int, scripts: tuple[str, ...] = ()) -> None:
        self.data, self.end, self.sent_at_us = data, end, sent_at_us
        self.scripts = scripts
        """The scripts whose replies are in the data."""


class Receiver(Protocol):
    """The end of a connection to which a pipe leads."""

    machine: Machine

    def arrived(self, segment: Segment, *, is_last: bool = False) -> None:
        """`is_last`: the world's current event ends with this call."""


class Pipe:
    """One direction of a connection."""

    def __init__(self, network: Network, name: str, source: Machine, receiver: Receiver) -> None:
        target = receiver.machine
        self.name = name
        self.route = source.name, target.name
        self.receiver = receiver
        self.unread_bytes = 0
        self.on_read: Callable[[], None] | None = None
        """Called, a little later, when the receiver has read something."""
        self.splits = True
        """Whether the data of one write may arrive in two segments."""
        self.scripts_in: Callable[[bytes], tuple[str, ...]] | None = None
        """Returns the scripts that the data calls."""
        self.is_broken = False
        """Whether everything in it is lost."""
        self._network = network
        self._world = network.world
        self._moment = _MOMENTS.get((source.role, target.role))
        self._waiting_node = source.name if self._moment == "call" else target.name
        self._last_arrival_us = 0
        self._last: Segment | None = None
        self._held: deque[Segment] = deque()

    def send(self, data: bytes, end: str = "", scripts: tuple[str, ...] = ()) -> None:
        now_us, last = self._world.now_us, self._last
        self.unread_bytes += len(data)
        if last is not None and last.sent_at_us == now_us and not last.end:
            last.data += data
            last.end = end
            last.scripts += scripts
            return
        dice = self._network.dice
        if self.splits and dice.random() < SPLIT_SHARE and len(data) > 1:
            cut = dice.randrange(1, len(data))
            self._transmit(Segment(data[:cut], "", now_us))
            data = data[cut:]
        self._transmit(Segment(data, end, now_us, scripts))

    def _transmit(self, segment: Segment) -> None:
        self._last = segment
        arrival_us = segment.sent_at_us + self._network.delay_us(self.route)
        self._last_arrival_us = arrival_us if arrival_us > self._last_arrival_us else self._last_arrival_us + 1
        self._world.at(self._last_arrival_us, self._arrive, segment)

    def _arrive(self, segment: Segment) -> None:
        if self.is_broken:
            return
        if self._held or self.route in self._network.cuts:
            self._held.append(segment)
        elif self._moment and segment.data and (held_us := self._held_us(self._moment, segment)):
            self._held.append(segment)
            self._world.after(held_us, self._let_through)
        else:
            self._deliver(segment, is_last=True)

    def _deliver(self, segment: Segment, *, is_last: bool = False) -> None:
        if self._world.trace.is_complete:
            self._world.note("bytes", self.name, segment.data + segment.end.encode())
        self.receiver.arrived(segment, is_last=is_last)

    def _held_us(self, moment: str, segment: Segment) -> int:
        """How long a segment is held, because a fault strikes before it arrives."""
        about = self.scripts_in(segment.data) if self.scripts_in else segment.scripts
        return self._network.moments.reached(moment, self._waiting_node, about)

    def resume(self) -> None:
        """What was held arrives soon, unless the route is cut."""
        if self._held:
            self._world.after(self._network.delay_us(self.route), self._let_through)

    def _let_through(self) -> None:
        # What arrives meanwhile is held as well, so the order is kept.
        while self._held and not self.is_broken and self.route not in self._network.cuts:
            self._deliver(self._held.popleft())

    def was_read(self, count: int) -> None:
        self.unread_bytes -= count
        if self.on_read is not None:
            self._world.after(self._network.delay_us((self.route[1], self.route[0])), self.on_read)


class Transport(asyncio.Transport):
    """One end of a connection, in a process."""

    def __init__(self, loop: Loop, number: int, here: Address, there: Address) -> None:
        super().__init__()
        self.loop = loop
        self.machine = loop.machine
        self.number = number
        self.arrivals: deque[Segment] = deque()
        """In the kernel: this process has not read them yet."""
        self.out: Pipe
        self.back: Pipe
        self._addresses = here, there
        self._protocol: asyncio.BaseProtocol | None = None
        self._is_reading = True
        self._will_read = False
        self._is_paused = False
        self._is_closing = False
        self._is_lost = False
        self._has_ended = False
        """Nothing more is sent."""

    def begin(self, protocol: asyncio.BaseProtocol) -> None:
        self._protocol = protocol
        protocol.connection_made(self)
        self._read_soon()

    # -- from the other side

    def arrived(self, segment: Segment, *, is_last: bool = False) -> None:
        if self.loop.is_dead or self._is_lost:
            if segment.end != "reset" and self.machine.is_on:
                self.out.send(b"", "reset")  # the kernel says that nobody is there any more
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
        """What one recv(2) gives: bytes, or how they end."""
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
        """As poll(2) says it."""
        found = select.POLLIN if self.arrivals else 0
        if any(segment.end for segment in self.arrivals):
            found |= select.POLLRDHUP
        return found

    # -- from this side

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
        """Once what was written is on its way."""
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
        here, there = self._addresses
        known = {"socket": Socket(self.number, here, there), "sockname": here, "peername": there}
        return known.get(name, default)


class Socket:
    """What the service and its libraries ask of a socket."""

    family = socket.AF_INET

    def __init__(self, number: int, here: Address, there: Address | None = None) -> None:
        self._number, self._here, self._there = number, here, there

    def fileno(self) -> int:
        return self._number

    def getsockname(self) -> Address:
        return self._here

    def getpeername(self) -> Address:
        assert self._there is not None
        return self._there

    def setsockopt(self, *_: object) -> None: ...

    def close(self) -> None: ...


class Listener:
    """As asyncio.Server."""

    def __init__(self, network: Network, loop: Loop, factory: Callable[[], Any], address: Address) -> None:
        self.loop = loop
        self._network = network
        self._factory = factory
        self._address = address

    def accept(self, dialer: Transport) -> None:
        here, there = dialer._addresses
        transport = self._network.make_end(self.loop, there, here)
        self._network.join(dialer, transport)
        transport.out, transport.back = dialer.back, dialer.out
        self._network.add(transport)
        self.loop.call_soon(lambda: transport.begin(self._factory()))

    def close(self) -> None:
        self._network.listeners.pop(self._address, None)

    async def wait_closed(self) -> None: ...


class Accepting(Protocol):
    def accept(self, dialer: Transport) -> None:
        """Makes this side's end of a new connection, and calls `Network.join`."""


class Network:
    def __init__(self, world: World) -> None:
        self.world = world
        self.dice = world.dice("network")
        self.listeners: dict[Address, Accepting] = {}
        self.moments = Moments()
        self.machines: dict[str, Machine] = {}
        """By host."""
        self.slow_us: dict[Route, int] = {}
        """How much longer the way takes, by the names of its machines."""
        self.cuts: set[Route] = set()
        self._pipes: list[Pipe] = []
        self._transports: dict[int, Transport] = {}
        self._count = 0

    # -- what faults do

    def cut(self, source: str, target: str) -> None:
        """Nothing arrives from `source` at `target`."""
        self.cuts.add((source, target))

    def break_connections(self, one: str, other: str) -> None:
        """Both sides are told, and what is on its way between them is lost."""
        connected = [transport for transport in self._transports.values() if hasattr(transport, "out")]
        for transport in connected:
            if set(transport.out.route) != {one, other} or transport.out.is_broken:
                continue
            there = transport.out.receiver
            transport.out.is_broken = transport.back.is_broken = True
            for end in (transport, there):
                self.world.after(1, end.arrived, Segment(b"", "reset", self.world.now_us))

    def mend(self, source: str, target: str) -> None:
        """What `source` has sent to `target` meanwhile arrives soon."""
        self.cuts.discard((source, target))
        for pipe in self._pipes:
            if pipe.route == (source, target):
                pipe.resume()

    def heal(self) -> None:
        """Everything can arrive again, and soon."""
        self.cuts.clear()
        for pipe in self._pipes:
            pipe.resume()

    def delay_us(self, route: Route) -> int:
        """Mostly a tenth of a millisecond, and sometimes up to three milliseconds."""
        luck = self.dice.random()
        delay_us = 40 + int(120 * luck) if luck < 0.97 else int(100_000 * (luck - 0.97))
        return delay_us + self.slow_us.get(route, 0)

    # -- what a loop does

    def listen(self, loop: Loop, factory: Callable[[], Any], address: Address) -> Listener:
        listener = self.listeners[address] = Listener(self, loop, factory, address)
        return listener

    async def connect(self, loop: Loop, factory: Callable[[], Any], address: Address) -> tuple[Transport, Any]:
        """Raises ConnectionRefusedError. Waits for as long as the way is cut or the machine is off."""
        self._count += 1
        transport = self.make_end(loop, (loop.machine.host, 30_000 + self._count % 30_000), address)
        connected: asyncio.Future[None] = loop.create_future()
        self._knock(transport, connected)
        try:
            await connected
        except BaseException:
            transport._is_lost = True
            if transport.number in self._transports:
                self.forget(transport)
                transport.write_eof()
            raise
        protocol = factory()
        transport.begin(protocol)
        return transport, protocol

    def _knock(self, transport: Transport, connected: asyncio.Future[None]) -> None:
        if connected.done() or transport.loop.is_dead:
            return
        here, (host, port) = transport.machine, transport._addresses[1]
        there = self.machines[host]
        if {(here.name, there.name), (there.name, here.name)} & self.cuts or not there.is_on:
            self.world.after(SYN_AGAIN_US, self._knock, transport, connected)
            return
        self.world.after(self.delay_us((here.name, there.name)), self._arrive, transport, connected, (host, port))

    def _arrive(self, transport: Transport, connected: asyncio.Future[None], address: Address) -> None:
        if connected.done() or transport.loop.is_dead:
            return
        here, there = transport.machine, self.machines[address[0]]
        listener = self.listeners.get(address)
        outcome: Callable[[], None] = lambda: None if connected.done() else connected.set_result(None)  # noqa: E731
        if listener is None:
            refused = ConnectionRefusedError(111, f"Connect call failed {address}")
            outcome = lambda: None if connected.done() else connected.set_exception(refused)  # noqa: E731
        else:
            listener.accept(transport)
        self.world.after(self.delay_us((there.name, here.name)), transport.loop.call_soon, outcome)

    def join(self, dialer: Transport, receiver: Receiver) -> None:
        """Makes both pipes of a new connection."""
        name = f"{dialer.machine.name}>{receiver.machine.name}:{dialer._addresses[1][1]}#{dialer.number}"
        dialer.out = Pipe(self, name, dialer.machine, receiver)
        dialer.back = Pipe(self, f"{name} back", receiver.machine, dialer)
        self._pipes += [dialer.out, dialer.back]
        self.add(dialer)

    def make_end(self, loop: Loop, here: Address, there: Address) -> Transport:
        self._count += 1
        return Transport(loop, self._count, here, there)

    def add(self, transport: Transport) -> None:
        """It has both its ways."""
        self._transports[transport.number] = transport

    def forget(self, transport: Transport) -> None:
        self._transports.pop(transport.number, None)

    def state_of(self, number: int) -> int:
        transport = self._transports.get(number)
        return transport.state() if transport else select.POLLIN | select.POLLRDHUP

    def process_ended(self, loop: Loop, *, in_silence: bool) -> None:
        """Its listeners and connections are gone. The other ends hear of it, unless the machine is gone as well."""
        for address in [address for address, one in self.listeners.items() if getattr(one, "loop", None) is loop]:
            del self.listeners[address]
        for transport in [one for one in self._transports.values() if one.loop is loop]:
            self.forget(transport)
            transport._is_closing = transport._is_lost = True
            if not in_silence and not transport._has_ended:
                transport.out.send(b"", "eof")
