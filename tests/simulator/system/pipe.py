"""One direction of a simulated TCP connection: delays, segments and held data."""

from __future__ import annotations

from collections import deque
from collections.abc import Callable
from typing import TYPE_CHECKING, Protocol

if TYPE_CHECKING:
    from tests.simulator.system.machine import Machine
    from tests.simulator.system.network import Network

Route = tuple[str, str]
"""The names of the source machine and the target machine."""

SPLIT_SHARE = 0.02
"""The share of writes that arrive in two segments."""


_POINT_KINDS = {
    ("redis", "node"): "answer",
    ("node", "redis"): "call",
    ("node", "node"): "word",
    ("node", "client"): "reply",
}


class Segment:
    """Bytes in flight. `end` is what follows them: "", "eof" or "reset"."""

    __slots__ = ("data", "end", "scripts", "sent_at_us")

    def __init__(self, data: bytes, end: str, sent_at_us: int, scripts: tuple[str, ...] = ()) -> None:
        self.data, self.end, self.sent_at_us = data, end, sent_at_us
        self.scripts = scripts
        """The scripts whose replies are in the data."""


class Receiver(Protocol):
    """The end of a connection to which a pipe leads."""

    machine: Machine

    def arrived(self, segment: Segment, *, is_last: bool = False) -> None:
        """Receive a segment. `is_last` says that this call is the last action of the world's current event."""


class Pipe:
    """One direction of a connection."""

    def __init__(self, network: Network, name: str, source: Machine, receiver: Receiver) -> None:
        target = receiver.machine
        self.name = name
        self.route = source.name, target.name
        self.receiver = receiver
        self.unread_bytes = 0
        self.on_read: Callable[[], None] | None = None
        """A callback that runs one network delay after the receiver has read data."""
        self.splits = True
        """Whether the data of one write may arrive in two segments."""
        self.scripts_in: Callable[[bytes], tuple[str, ...]] | None = None
        """A function that returns the scripts that the data calls."""
        self.is_broken = False
        """Whether the connection was reset. A broken pipe delivers nothing."""
        self._network = network
        self._world = network.world
        self._point_kind = _POINT_KINDS.get((source.role, target.role))
        self._waiting_node = source.name if self._point_kind == "call" else target.name
        self._last_arrival_us = 0
        self._last: Segment | None = None
        self._held: deque[Segment] = deque()

    @property
    def has_ended(self) -> bool:
        """Whether the sender has sent an EOF or a reset."""
        return self._last is not None and bool(self._last.end)

    def send(self, data: bytes, end: str = "", scripts: tuple[str, ...] = ()) -> None:
        now_us, last = self._world.now_us, self._last
        self.unread_bytes += len(data)
        if last is not None and last.sent_at_us == now_us and not last.end:
            last.data += data
            last.end = end
            last.scripts += scripts
            return
        rng = self._network.rng
        if self.splits and rng.random() < SPLIT_SHARE and len(data) > 1:
            cut = rng.randrange(1, len(data))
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
        elif self._point_kind and segment.data and (held_us := self._held_us(self._point_kind, segment)):
            self._held.append(segment)
            self._world.after(held_us, self._release_held)
        else:
            self._deliver(segment, is_last=True)

    def _deliver(self, segment: Segment, *, is_last: bool = False) -> None:
        if self._world.trace.is_complete:
            self._world.note("bytes", self.name, segment.data + segment.end.encode())
        self.receiver.arrived(segment, is_last=is_last)

    def _held_us(self, point_kind: str, segment: Segment) -> int:
        """Report an injection point and return how long the segment must be held for a fault."""
        about = self.scripts_in(segment.data) if self.scripts_in else segment.scripts
        return self._network.injection_points.reached(point_kind, self._waiting_node, about)

    def resume(self) -> None:
        """Deliver the held segments soon, unless the route is still cut."""
        if self._held:
            self._world.after(self._network.delay_us(self.route), self._release_held)

    def _release_held(self) -> None:
        # Segments that arrive during a hold are held too, so the order is kept.
        while self._held and not self.is_broken and self.route not in self._network.cuts:
            self._deliver(self._held.popleft())

    def was_read(self, count: int) -> None:
        self.unread_bytes -= count
        if self.on_read is not None:
            self._world.after(self._network.delay_us((self.route[1], self.route[0])), self.on_read)
