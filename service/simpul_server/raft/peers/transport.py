"""Sends messages to the other members, and receives theirs.

Each other member has four lanes. A lane has one connection, with one request at a time. So votes and heartbeats do not
wait behind a megabyte of entries or a snapshot. Messages that are queued during a request are sent with the next one.
Replies are ordinary messages. A request waits a short time for its replies, so that they can return in its response,
which saves half of all requests. A reply that comes later (because of a slow disk) is sent as a separate message.
"""

from __future__ import annotations

import asyncio
import logging
from collections import Counter, deque
from collections.abc import Callable, Collection, Iterable
from dataclasses import dataclass, field
from enum import IntEnum, StrEnum

from simpul_server.error_registry import RaftDiskReplaced, RaftMessageInvalid, RaftStranger
from simpul_server.errors import SimpulError
from simpul_server.raft.disk.storage import Identity
from simpul_server.raft.messages import (
    AppendReply,
    AppendRequest,
    Heartbeat,
    HeartbeatReply,
    InstallSnapshot,
    Message,
    NodeId,
    PreVoteReply,
    ReadReply,
    ReadRequest,
    VoteReply,
)
from simpul_server.raft.peers import wire
from simpul_server.raft.peers.connection import Connection, Unreachable
from simpul_server.raft.peers.network import Network
from simpul_server.raft.peers.wire import Parcel, SnapshotChunk, WireError
from simpul_server.runtime import background, expected_outage

log = logging.getLogger("simpul.raft")

CONNECT_DEADLINES = 2
"""Connecting takes a name lookup and several round trips, so it may last as long as this many requests. With more,
a lane would wait for the retransmissions of TCP after a partition has healed."""
QUEUE_MESSAGES_MAX = 512
"""Maximum number of messages that wait for one lane. Beyond it, the oldest is dropped, which Raft treats like a lost
packet."""
QUEUE_BYTES_MAX = 8 << 20
PARCEL_TARGET_BYTES = 1 << 20
"""No more messages are added to a parcel once it has this size. It always contains at least one message."""


class Lane(IntEnum):
    """The lanes. Their numbers are part of the protocol."""

    VOTES = 0
    BEATS = 1
    APPENDS = 2
    SNAPSHOTS = 3


_PATHS = {
    Lane.VOTES: "/raft/request_vote",
    Lane.BEATS: "/raft/append",
    Lane.APPENDS: "/raft/append",
    Lane.SNAPSHOTS: "/raft/snapshot",
}
PATHS = tuple(dict.fromkeys(_PATHS.values()))
_LANE_OF: dict[type, Lane] = {
    Heartbeat: Lane.BEATS,
    HeartbeatReply: Lane.BEATS,
    ReadRequest: Lane.BEATS,
    ReadReply: Lane.BEATS,
    AppendRequest: Lane.APPENDS,
    AppendReply: Lane.APPENDS,
    InstallSnapshot: Lane.SNAPSHOTS,
}
_NEWEST_WINS = (Heartbeat, HeartbeatReply, InstallSnapshot)
_REPLIES = (PreVoteReply, VoteReply, AppendReply, HeartbeatReply, ReadReply)
"""Messages that may be sent in a response. A request may not: if the sender of the request is gone, it would be lost
without notice."""


@dataclass(frozen=True, slots=True)
class Events:
    """Callbacks of the transport to the runner. All are called on the event loop."""

    message: Callable[[Message], None]
    unreachable: Callable[[NodeId], None]
    snapshot_ended: Callable[[NodeId, bool], None]
    admit: Callable[[NodeId, str], bool]
    """Registers the disk of a member if it is new. Returns whether the member's messages may be accepted, which they
    may not during the registration. Raises RaftDiskReplaced."""
    disk_of: Callable[[NodeId], str]
    """The disk by which a member is known; empty before the first contact."""


@dataclass(slots=True)
class Counts:
    """Counters for /metrics."""

    requests: Counter[str] = field(default_factory=Counter)
    failures: Counter[str] = field(default_factory=Counter)
    received: Counter[str] = field(default_factory=Counter)
    strangers: int = 0
    """Connections that were closed because the other side did not prove that it knows the cluster secret."""


class Outgoing:
    """One lane to one member: a bounded queue, and the task that sends its messages."""

    def __init__(self, peer: Peer, lane: Lane) -> None:
        self._peer = peer
        self._lane = lane
        self._queue: deque[Message] = deque()
        self._bytes = 0
        self._filled = asyncio.Event()
        self._task: asyncio.Task[None] | None = None

    def put(self, message: Message) -> None:
        """Queue a message. A heartbeat or snapshot replaces the previous one, because it contains the same
        information.
        """
        queue = self._queue
        if queue and isinstance(message, _NEWEST_WINS) and type(queue[-1]) is type(message):
            queue.pop()
        queue.append(message)
        self._bytes += wire.size_of(message)
        while len(queue) > QUEUE_MESSAGES_MAX or (self._bytes > QUEUE_BYTES_MAX and len(queue) > 1):
            self._bytes -= wire.size_of(queue.popleft())
            self._peer.report_loss()
        self._filled.set()
        if self._task is None:
            self._task = background.start(self._run(), f"raft to {self._peer.url} ({self._lane.name.lower()})")

    async def _run(self) -> None:
        connection = self._peer.connect()
        try:
            while True:
                await self._filled.wait()
                batch = self._take()
                if isinstance(batch[0], InstallSnapshot):
                    await self._peer.send_snapshot(connection, batch[0])
                else:
                    messages = [wire.to_wire(message) for message in batch]
                    await self._peer.exchange(connection, self._lane, messages)
        finally:
            connection.close()

    def _take(self) -> list[Message]:
        taken: list[Message] = []
        size = 0
        while self._queue and (not taken or size < PARCEL_TARGET_BYTES):
            message = self._queue.popleft()
            size += wire.size_of(message)
            taken.append(message)
            if isinstance(message, InstallSnapshot):
                break
        self._bytes -= size
        if not self._queue:
            self._bytes = 0  # `put` does not subtract the messages that it replaces
            self._filled.clear()
        return taken

    async def stop(self) -> None:
        await background.stop(self._task)


class _PeerState(StrEnum):
    """The outcome of the last request to a peer. Each change is logged with these words."""

    REACHABLE = "is reachable again"
    SILENT = "does not respond"
    REFUSING = "refuses this node"
    INVALID = "sent an invalid response"


class Peer:
    """Another member, with its lanes and its waiting requests, and whether it can be reached."""

    def __init__(self, transport: Transport, url: NodeId) -> None:
        self.url = url
        self.parked: dict[int, asyncio.Future[list[Message]]] = {}
        """By lane: the request of this peer that waits for replies to return in its response."""
        self.last_contact = 0.0
        """The event loop's time of the last contact; 0 before the first time."""
        self._transport = transport
        self._lanes = {lane: Outgoing(self, lane) for lane in Lane}
        self._assembly = wire.Assembly()
        self._state = _PeerState.REACHABLE

    @property
    def is_unreachable(self) -> bool:
        """Whether the last request to this peer has failed."""
        return self._state is not _PeerState.REACHABLE

    def connect(self) -> Connection:
        connect_s = CONNECT_DEADLINES * self._transport.deadline_s
        return Connection(self._transport.network, self.url, wire.PARCEL_BYTES_MAX, connect_s=connect_s)

    def send(self, messages: list[Message]) -> None:
        """Send each message in the cheapest way: in the response to a waiting request of that member, or through its
        lane.
        """
        replies_by_lane: dict[int, list[Message]] = {}
        for message in messages:
            lane = _LANE_OF.get(type(message), Lane.VOTES)
            if self.parked and isinstance(message, _REPLIES):
                parked_lane = lane if lane in self.parked else next(iter(self.parked))
                replies_by_lane.setdefault(parked_lane, []).append(message)
            else:
                self._lanes[lane].put(message)
        for parked_lane, replies in replies_by_lane.items():
            self._respond(parked_lane, replies)

    def _respond(self, lane: int, replies: list[Message]) -> None:
        """Complete the parked request of a lane, if there is one."""
        parked = self.parked.pop(lane, None)
        if parked is not None and not parked.done():
            parked.set_result(replies)

    async def exchange(self, connection: Connection, lane: Lane, messages: list[object]) -> bool:
        """Send one request, and handle the messages in its response. Returns False if it did not arrive or was
        refused.
        """
        transport = self._transport
        path = _PATHS[lane]
        body = wire.encode(transport.parcel(self.url, lane, messages))
        transport.counts.requests[path] += 1
        try:
            response = await connection.post(path, body, transport.deadline_s)
            if response.refusal:
                self._on_failure(_PeerState.REFUSING, response.text)
                return False
            parcel = wire.decode(response.body)
            transport.on_parcel(parcel, self.url)
            if transport.events.admit(parcel.sender, parcel.disk):
                self.deliver(parcel)
        except Unreachable as error:
            self._on_failure(_PeerState.SILENT, str(error))
            return False
        except (WireError, SimpulError) as error:
            self._on_failure(_PeerState.INVALID, str(error))
            return False
        if self._state is not _PeerState.REACHABLE:
            self._state = _PeerState.REACHABLE
            log.info("%s %s", transport.name_of(self.url), self._state)
        return True

    async def send_snapshot(self, connection: Connection, message: InstallSnapshot) -> None:
        """Send a snapshot in chunks. Each chunk is sent after the response to the previous one."""
        total = len(message.snapshot.data)
        offset = 0
        while True:
            if not await self.exchange(connection, Lane.SNAPSHOTS, [wire.chunk_of(message, offset)]):
                self._transport.events.snapshot_ended(self.url, False)
                return
            offset += wire.CHUNK_BYTES
            if offset >= total:
                self._transport.events.snapshot_ended(self.url, True)
                return

    def park(self, lane: int) -> asyncio.Future[list[Message]]:
        """Let a request wait for replies. The sender has given up its previous one, or it would not have sent this."""
        self._respond(lane, [])
        self.parked[lane] = asyncio.get_running_loop().create_future()
        return self.parked[lane]

    def deliver(self, parcel: Parcel) -> None:
        """Pass the messages of a parcel to the core. Raises WireError."""
        self.last_contact = asyncio.get_running_loop().time()
        for received in parcel.messages:
            if isinstance(received, SnapshotChunk):
                whole = self._assembly.add(received, self.url, parcel.to)
                if whole is None:
                    continue
                self._transport.events.message(whole)
            else:
                self._transport.events.message(wire.from_wire(received, self.url, parcel.to))

    def report_loss(self) -> None:
        self._transport.counts.failures[self.url] += 1
        self._transport.events.unreachable(self.url)

    def _on_failure(self, state: _PeerState, reason: str) -> None:
        if state is not self._state:
            self._state = state
            level = expected_outage.log_level() if state is _PeerState.SILENT else logging.WARNING
            log.log(level, "%s %s: %s", self._transport.name_of(self.url), state, reason)
        self.report_loss()

    async def stop(self) -> None:
        for parked_lane in list(self.parked):
            self._respond(parked_lane, [])
        await asyncio.gather(*(lane.stop() for lane in self._lanes.values()))


class Transport:
    """This member's end of all connections."""

    def __init__(
        self, identity: Identity, events: Events, network: Network, *, deadline_s: float, hold_s: float
    ) -> None:
        """`deadline_s` limits the time of a request. `hold_s` (shorter) is how long a request waits for replies."""
        self.events = events
        self.network = network
        self.deadline_s = deadline_s
        self.counts = Counts()
        self.name_of: Callable[[NodeId], str] = lambda url: url
        self._identity = identity
        self._hold_s = hold_s
        self._stopped = False
        self.peers: dict[NodeId, Peer] = {}
        self.expected_disk = ""
        """The disk by which the sender of the last parcel knows this node, if that is not its own."""

    def send(self, messages: Iterable[Message]) -> None:
        """Send messages. They may be lost; only the callbacks in `events` report problems."""
        if self._stopped:
            return
        by_peer: dict[NodeId, list[Message]] = {}
        for message in messages:
            by_peer.setdefault(message.to, []).append(message)
        for to, together in by_peer.items():
            self._peer(to).send(together)

    def _peer(self, node: NodeId) -> Peer:
        """Finds or creates the object for another node. It need not be a member: a joining node replies to a leader
        that it does not know yet.
        """
        if node not in self.peers:
            self.peers[node] = Peer(self, node)
        return self.peers[node]

    def follow(self, members: Collection[NodeId]) -> None:
        """Send nothing more to nodes that are no longer members."""
        for node in [node for node in self.peers if node not in members]:
            background.finite(self.peers.pop(node).stop(), f"leaving {node}")

    async def receive(self, sender: NodeId, body: bytes) -> bytes:
        """Handle a node's request. Its messages go to the core. The response has the messages that the core then sends
        to that node.

        Raises RaftMessageInvalid, RaftStranger or RaftDiskReplaced.
        """
        try:
            parcel = wire.decode(body)
        except WireError as error:
            raise RaftMessageInvalid(reason=str(error)) from None
        self.on_parcel(parcel, sender)
        peer = self._peer(parcel.sender)
        piggybacked: list[Message] = []
        if self.events.admit(parcel.sender, parcel.disk) and not self._stopped:
            waiting = None if parcel.lane == Lane.SNAPSHOTS else peer.park(parcel.lane)
            try:
                peer.deliver(parcel)
            except WireError as error:
                raise RaftMessageInvalid(reason=str(error)) from None
            if waiting is not None:
                piggybacked = await self._wait(peer, parcel.lane, waiting)
        replies: list[object] = [wire.to_wire(message) for message in piggybacked]
        return wire.encode(self.parcel(parcel.sender, parcel.lane, replies))

    async def _wait(self, peer: Peer, lane: int, waiting: asyncio.Future[list[Message]]) -> list[Message]:
        try:
            async with asyncio.timeout(self._hold_s):
                return await waiting
        except TimeoutError:
            return []
        finally:
            if peer.parked.get(lane) is waiting:
                del peer.parked[lane]

    def parcel(self, to: NodeId, lane: int, messages: list[object]) -> Parcel:
        """A parcel from this node."""
        identity = self._identity
        known = self.events.disk_of(to)
        return Parcel(wire.VERSION, identity.cluster, identity.node, identity.disk, to, known, lane, messages)

    def on_parcel(self, parcel: Parcel, sender: NodeId) -> None:
        """Update `expected_disk`. Raises RaftStranger, and RaftDiskReplaced if the parcel is for another disk."""
        self._check_addresses(parcel, sender)
        mine = self._identity
        self.expected_disk = "" if parcel.to_disk == mine.disk else parcel.to_disk
        if self.expected_disk:
            # The sender relies on promises of another disk. Its messages make no sense to this one.
            raise RaftDiskReplaced(sender=mine.node, disk=mine.disk, known=parcel.to_disk)

    def _check_addresses(self, parcel: Parcel, sender: NodeId) -> None:
        """Raises RaftStranger for a parcel of another cluster, or one that is not from `sender` to this node."""
        mine = self._identity
        if parcel.cluster != mine.cluster:
            raise RaftStranger(sender=parcel.sender, reason=f"it belongs to cluster {parcel.cluster}")
        if parcel.to != mine.node:
            raise RaftStranger(sender=parcel.sender, reason=f"it takes this node for {parcel.to}")
        if parcel.sender != sender:
            raise RaftStranger(sender=parcel.sender, reason=f"it came from {sender}")

    async def stop(self) -> None:
        """Send nothing more, and complete the waiting requests."""
        self._stopped = True
        await asyncio.gather(*(peer.stop() for peer in self.peers.values()))


__all__ = ["PATHS", "Events", "Lane", "RaftDiskReplaced", "Transport"]
