"""Notifies other nodes about long leases that were released through this node.

If a lease of a day was released through another node, the node that granted it would go on announcing such leases. If
it then fell silent, a loss of data would hold back all locks for a day.
"""

import asyncio
from collections import defaultdict

import msgspec

from simpul_server.decisions.recovery.leases import ENDED, Leases
from simpul_server.error_registry import RaftMessageInvalid
from simpul_server.raft.batch import first_batch
from simpul_server.raft.messages import NodeId
from simpul_server.raft.peers.connection import Connection, Unreachable
from simpul_server.raft.peers.network import Network
from simpul_server.runtime import background

PATH = "/raft/ended-leases"
NOTIFY_EVERY_S = 1.0
DEADLINE_S = 0.5
"""The timeout for each stage of connecting, and for a request."""
BATCH_MAX = 1_000
PENDING_MAX = 10_000
"""Maximum number of ended leases to report to each node. Beyond it, the oldest are dropped, and that node waits for
their regular end."""
RESPONSE_BYTES_MAX = 1 << 10


class Ended(msgspec.Struct, array_like=True, frozen=True):
    """A hold that was released."""

    lock: bytes
    owner: bytes
    token: int
    exits: int = ENDED


_encode = msgspec.msgpack.Encoder().encode
_decode = msgspec.msgpack.Decoder(list[Ended]).decode


class EndedLeases(background.Daemon, work="reporting ended leases"):
    def __init__(self, leases: Leases, network: Network) -> None:
        self._leases = leases
        self._network = network
        self._pending: defaultdict[NodeId, dict[Ended, None]] = defaultdict(dict)
        self._connections: dict[NodeId, Connection] = {}

    def note(self, lock: bytes, owner: bytes, token: int, exits: int) -> None:
        """Record that Redis has ended this hold for its owner."""
        for node in self._network.others:
            pending = self._pending[node]
            pending[Ended(lock, owner, token, exits)] = None
            if len(pending) > PENDING_MAX:
                del pending[next(iter(pending))]

    async def stop(self) -> None:
        await super().stop()
        for connection in self._connections.values():
            connection.close()

    async def handle(self, _: NodeId, body: bytes) -> bytes:
        """Forget leases that were released through another node. Raises RaftMessageInvalid."""
        try:
            ended = _decode(body)
        except msgspec.DecodeError as error:
            raise RaftMessageInvalid(reason=f"not a valid list of ended leases: {error}") from None
        for hold in ended:
            self._leases.ended(hold.lock, hold.owner, hold.token, hold.exits)
        return b""

    async def _run(self) -> None:
        while True:
            await asyncio.sleep(background.until_beat_s(NOTIFY_EVERY_S))
            self._forget_former_members()
            await asyncio.gather(*(self._notify(node) for node, pending in self._pending.items() if pending))

    def _connection(self, node: NodeId) -> Connection:
        if node not in self._connections:
            self._connections[node] = Connection(self._network, node, RESPONSE_BYTES_MAX, connect_s=DEADLINE_S)
        return self._connections[node]

    def _forget_former_members(self) -> None:
        """Removes the lists for nodes that are no longer members."""
        for node in {*self._pending, *self._connections} - {*self._network.others}:
            self._pending.pop(node, None)
            if node in self._connections:
                self._connections.pop(node).close()

    async def _notify(self, node: NodeId) -> None:
        """Sends the ended leases to a node, and retries later if it does not respond."""
        pending = self._pending[node]
        batch = first_batch(pending, BATCH_MAX, lambda hold: len(hold.lock) + len(hold.owner))
        try:
            response = await self._connection(node).post(PATH, _encode(batch), DEADLINE_S)
        except Unreachable:
            return
        if not response.refusal:
            for hold in batch:
                pending.pop(hold, None)
