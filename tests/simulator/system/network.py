"""The simulated network: it opens TCP connections between machines and injects network faults.

Data arrives in order after a delay. A cut route loses nothing: like TCP's retransmission, it delivers the data once the
route heals. Both ends may therefore consider a cut connection open for a long time.
"""

from __future__ import annotations

import asyncio
import select
from collections.abc import Callable
from typing import TYPE_CHECKING, Any, Protocol, cast

from tests.simulator.injection_points import InjectionPoints
from tests.simulator.system.pipe import Pipe, Receiver, Route, Segment
from tests.simulator.system.transport import Address, Transport
from tests.simulator.system.world import S, World

if TYPE_CHECKING:
    from tests.simulator.system.loop import Loop
    from tests.simulator.system.machine import Machine

SYN_RETRY_US = 1 * S


class Listener:
    """The stand-in for asyncio.Server."""

    def __init__(self, network: Network, loop: Loop, factory: Callable[[], Any], address: Address) -> None:
        self.loop = loop
        self._network = network
        self._factory = factory
        self._address = address

    def accept(self, client: Transport) -> None:
        local, remote = client._addresses
        transport = self._network.new_transport(self.loop, remote, local)
        self._network.join(client, transport)
        transport.out, transport.back = client.back, client.out
        self._network.add(transport)
        self.loop.call_soon(lambda: transport.begin(self._factory()))

    def close(self) -> None:
        self._network.listeners.pop(self._address, None)

    async def wait_closed(self) -> None: ...


class Acceptor(Protocol):
    def accept(self, client: Transport) -> None:
        """Create the server's end of a new connection and call `Network.join`."""


class Network:
    def __init__(self, world: World) -> None:
        self.world = world
        self.rng = world.rng("network")
        self.listeners: dict[Address, Acceptor] = {}
        self.injection_points = InjectionPoints()
        self.machines: dict[str, Machine] = {}
        """The machines, by host address."""
        self.slow_us: dict[Route, int] = {}
        """The extra latency of each route."""
        self.cuts: set[Route] = set()
        self._pipes: list[Pipe] = []
        self._transports: dict[int, Transport] = {}
        self._count = 0

    # -- faults

    def cut(self, source: str, target: str) -> None:
        """Hold all data from `source` to `target`."""
        self.cuts.add((source, target))

    def break_connections(self, one: str, other: str) -> None:
        """Reset all connections between two machines. Both ends are notified, and data in flight is lost."""
        connected = [transport for transport in self._transports.values() if hasattr(transport, "out")]
        for transport in connected:
            if set(transport.out.route) != {one, other} or transport.out.is_broken:
                continue
            remote = transport.out.receiver
            transport.out.is_broken = transport.back.is_broken = True
            for end in (transport, remote):
                self.world.after(1, end.arrived, Segment(b"", "reset", self.world.now_us))

    def mend(self, source: str, target: str) -> None:
        """Undo one cut. The held data arrives soon."""
        self.cuts.discard((source, target))
        for pipe in self._pipes:
            if pipe.route == (source, target):
                pipe.resume()

    def delay_us(self, route: Route) -> int:
        """Draw a latency: usually a tenth of a millisecond, and sometimes up to three milliseconds."""
        draw = self.rng.random()
        delay_us = 40 + int(120 * draw) if draw < 0.97 else int(100_000 * (draw - 0.97))
        return delay_us + self.slow_us.get(route, 0)

    # -- calls from event loops

    def listen(self, loop: Loop, factory: Callable[[], Any], address: Address) -> Listener:
        listener = self.listeners[address] = Listener(self, loop, factory, address)
        return listener

    async def connect(self, loop: Loop, factory: Callable[[], Any], address: Address) -> tuple[Transport, Any]:
        """Open a connection, waiting while the route is cut or the machine is off. Raises ConnectionRefusedError."""
        self._count += 1
        transport = self.new_transport(loop, (loop.machine.host, 30_000 + self._count % 30_000), address)
        connected: asyncio.Future[None] = loop.create_future()
        self._send_syn(transport, connected)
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

    def _send_syn(self, transport: Transport, connected: asyncio.Future[None]) -> None:
        if connected.done() or transport.loop.is_dead:
            return
        local, (host, port) = transport.machine, transport._addresses[1]
        remote = self.machines[host]
        if {(local.name, remote.name), (remote.name, local.name)} & self.cuts or not remote.is_on:
            self.world.after(SYN_RETRY_US, self._send_syn, transport, connected)
            return
        self.world.after(self.delay_us((local.name, remote.name)), self._arrive, transport, connected, (host, port))

    def _arrive(self, transport: Transport, connected: asyncio.Future[None], address: Address) -> None:
        if connected.done() or transport.loop.is_dead:
            return
        local, remote = transport.machine, self.machines[address[0]]
        listener = self.listeners.get(address)
        outcome: Callable[[], None] = lambda: None if connected.done() else connected.set_result(None)  # noqa: E731
        if listener is None:
            refused = ConnectionRefusedError(111, f"Connect call failed {address}")
            outcome = lambda: None if connected.done() else connected.set_exception(refused)  # noqa: E731
        else:
            listener.accept(transport)
        self.world.after(self.delay_us((remote.name, local.name)), transport.loop.call_soon, outcome)

    def join(self, client: Transport, receiver: Receiver) -> None:
        """Create both pipes of a new connection."""
        name = f"{client.machine.name}>{receiver.machine.name}:{client._addresses[1][1]}#{client.number}"
        client.out = Pipe(self, name, client.machine, receiver)
        client.back = Pipe(self, f"{name} back", receiver.machine, client)
        self._pipes += [client.out, client.back]
        self.add(client)

    def new_transport(self, loop: Loop, local: Address, remote: Address) -> Transport:
        self._count += 1
        return Transport(loop, self._count, local, remote)

    def add(self, transport: Transport) -> None:
        """Register a transport whose two pipes are set."""
        self._transports[transport.number] = transport

    def forget(self, transport: Transport) -> None:
        self._transports.pop(transport.number, None)

    def half_open(self, machine: Machine, port: int) -> int:
        """Count the connections to a port whose other end died with its machine. Only a timeout can end them."""
        accepted = (one for one in self._transports.values() if one._addresses[0] == (machine.host, port))
        return sum(cast("Transport", one.out.receiver).loop.is_dead and not one.back.has_ended for one in accepted)

    def state_of(self, number: int) -> int:
        transport = self._transports.get(number)
        return transport.state() if transport else select.POLLIN | select.POLLRDHUP

    def process_ended(self, loop: Loop, *, power_loss: bool) -> None:
        """Close a dead process's listeners and connections. The peers get an EOF unless the machine lost power."""
        for address in [address for address, one in self.listeners.items() if getattr(one, "loop", None) is loop]:
            del self.listeners[address]
        for transport in [one for one in self._transports.values() if one.loop is loop]:
            self.forget(transport)
            transport._is_closing = transport._is_lost = True
            if not power_loss and not transport._has_ended:
                transport.out.send(b"", "eof")
