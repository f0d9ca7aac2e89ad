"""Lanes, piggybacked replies, bounds and chunks: two transports with real connections between them."""

import asyncio
from collections.abc import AsyncIterator, Callable
from contextlib import asynccontextmanager

from simpul_server.raft.disk.storage import Identity
from simpul_server.raft.members import Members
from simpul_server.raft.messages import (
    AppendReply,
    AppendRequest,
    Entry,
    Heartbeat,
    HeartbeatReply,
    InstallSnapshot,
    Message,
    Snapshot,
    VoteReply,
    VoteRequest,
)
from simpul_server.raft.peers import wire
from simpul_server.raft.peers.transport import PATHS, QUEUE_MESSAGES_MAX, Events, Transport
from tests.harness.in_process.local_listener import bound, listen, network
from tests.harness.support import DEADLINE_S, eventually

OnMessage = Callable[["End", Message], None]


class End:
    """One node's end: a transport with its listener, and what it reported to its runner."""

    def __init__(self, on_message: OnMessage = lambda _end, _message: None) -> None:
        self.received: list[Message] = []
        self.unreachable: list[str] = []
        self.snapshots_ended: list[bool] = []
        self.bodies: list[int] = []
        self.may_respond = asyncio.Event()
        self.may_respond.set()
        self.on_message = on_message
        self._socket, self.url = bound()

    async def join(self, members: tuple[str, ...], hold_s: float) -> None:
        events = Events(
            message=self._on_received,
            unreachable=self.unreachable.append,
            snapshot_ended=lambda _peer, delivered: self.snapshots_ended.append(delivered),
            admit=lambda _node, _disk: True,
            disk_of=lambda _node: "",
        )
        identity = Identity("c", self.url, "n", members, f"disk of {self.url}")
        own = network(self.url, *(url for url in members if url != self.url))
        self.transport = Transport(identity, events, own, deadline_s=2 * DEADLINE_S, hold_s=hold_s)
        self._listener = await listen(self._socket, own, dict.fromkeys(PATHS, self._answer))

    def _on_received(self, message: Message) -> None:
        self.received.append(message)
        self.on_message(self, message)

    async def _answer(self, sender: str, body: bytes) -> bytes:
        self.bodies.append(len(body))
        await self.may_respond.wait()
        return await self.transport.receive(sender, body)

    async def close(self) -> None:
        await self.transport.stop()
        await self._listener.stop()


@asynccontextmanager
async def ends(on_message: OnMessage, hold_s: float = 1.5 * DEADLINE_S) -> AsyncIterator[tuple[End, End]]:
    """Two connected ends. The second handles messages with `on_message`."""
    here, there = End(), End(on_message)
    for end in (here, there):
        await end.join((here.url, there.url), hold_s)
    yield here, there
    await here.close()
    await there.close()


def answering(end: End, message: Message) -> None:
    if isinstance(message, VoteRequest):
        end.transport.send([VoteReply(message.to, message.sender, message.term, granted=True)])
    elif isinstance(message, Heartbeat):
        end.transport.send([HeartbeatReply(message.to, message.sender, message.term, message.read_round)])


def silent(_end: End, _message: Message) -> None:
    pass


async def test_a_reply_is_piggybacked_on_the_response() -> None:
    async with ends(answering) as (here, there):
        here.transport.send([VoteRequest(here.url, there.url, 3, 0, 0), Heartbeat(here.url, there.url, 3, 0, 7)])
        await eventually(lambda: len(here.received) == 2, "both answers")
        assert set(here.received) == {
            VoteReply(there.url, here.url, 3, granted=True),
            HeartbeatReply(there.url, here.url, 3, 7),
        }
        assert not there.transport.counts.requests, "no request of its own"


async def test_a_late_reply_is_sent_in_its_own_request() -> None:
    async with ends(silent, hold_s=0.02) as (here, there):
        here.transport.send([VoteRequest(here.url, there.url, 3, 0, 0)])
        await eventually(lambda: there.received, "the request")
        await eventually(lambda: not there.transport.peers[here.url].parked, "its response to leave empty")
        there.transport.send([VoteReply(there.url, here.url, 3, granted=True)])
        await eventually(lambda: here.received == [VoteReply(there.url, here.url, 3, granted=True)], "the answer")
        assert sum(there.transport.counts.requests.values()) == 1


async def test_a_heartbeat_is_not_blocked_by_unacknowledged_entries() -> None:
    async with ends(answering) as (here, there):
        here.transport.send([AppendRequest(here.url, there.url, 3, 0, 0, (Entry(3, 1, b"x"),), 0)])
        await eventually(lambda: len(there.received) == 1, "the entries")
        here.transport.send([Heartbeat(here.url, there.url, 3, 0, 7)])
        await eventually(lambda: here.received == [HeartbeatReply(there.url, here.url, 3, 7)], "the heartbeat's answer")


async def test_the_send_queue_for_a_hung_peer_is_bounded_and_keeps_the_newest_messages() -> None:
    async with ends(silent, hold_s=0.01) as (here, there):
        there.may_respond.clear()
        here.transport.send([AppendReply(here.url, there.url, 3, 0)])
        await eventually(lambda: there.bodies, "the first message to be in flight")
        for number in range(1, 2 * QUEUE_MESSAGES_MAX):
            here.transport.send([AppendReply(here.url, there.url, 3, number)])
        assert len(here.unreachable) == QUEUE_MESSAGES_MAX - 1, "as many were dropped"
        there.may_respond.set()
        await eventually(lambda: len(there.received) == 1 + QUEUE_MESSAGES_MAX, "the others")
        matches = [message.match for message in there.received if isinstance(message, AppendReply)]
        assert matches == [0, *range(QUEUE_MESSAGES_MAX, 2 * QUEUE_MESSAGES_MAX)]


async def test_a_snapshot_is_sent_in_bounded_chunks_and_its_completion_is_reported() -> None:
    async with ends(silent) as (here, there):
        members = Members((here.url, there.url))
        snapshot = Snapshot(9, 2, members, bytes(range(256)) * 4096)
        here.transport.send([InstallSnapshot(here.url, there.url, 3, snapshot)])
        await eventually(lambda: here.snapshots_ended == [True], "its end")
        assert there.received == [InstallSnapshot(here.url, there.url, 3, snapshot)]
        assert len(there.bodies) == len(snapshot.data) // wire.CHUNK_BYTES
        assert max(there.bodies) < wire.CHUNK_BYTES + 1024


async def test_a_snapshot_to_a_peer_that_does_not_answer_ends_as_not_delivered() -> None:
    async with ends(silent) as (here, there):
        there.may_respond.clear()
        here.transport.deadline_s = 0.1
        here.transport.send(
            [InstallSnapshot(here.url, there.url, 3, Snapshot(9, 2, Members((here.url, there.url)), b"x"))]
        )
        await eventually(lambda: here.snapshots_ended == [False], "its end")
        assert here.unreachable == [there.url]
