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
TELL_EVERY_S = 1.0
DEADLINE_S = 0.5
TOLD_AT_ONCE_MAX = 1_000
UNTOLD_MAX = 10_000
"""Maximum number of ended leases to report to each node. Beyond it, the oldest are dropped, and that node waits for
their regular end."""
ANSWER_BYTES_MAX = 1 << 10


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
        self._untold: defaultdict[NodeId, dict[Ended, None]] = defaultdict(dict)
        self._connections: dict[NodeId, Connection] = {}

    def note(self, lock: bytes, owner: bytes, token: int, exits: int) -> None:
        """Record that Redis has ended this hold for its owner."""
        for node in self._network.others:
            untold = self._untold[node]
            untold[Ended(lock, owner, token, exits)] = None
            if len(untold) > UNTOLD_MAX:
                del untold[next(iter(untold))]

    async def stop(self) -> None:
        await super().stop()
        for connection in self._connections.values():
            connection.close()

    async def answer(self, _: NodeId, body: bytes) -> bytes:
        """Forget leases that were released through another node. Raises RaftMessageInvalid."""
        try:
            ended = _decode(body)
        except msgspec.DecodeError as error:
            raise RaftMessageInvalid(reason=f"not a valid list of ended leases: {error}") from None
        for one in ended:
            self._leases.ended(one.lock, one.owner, one.token, one.exits)
        return b""

    async def _run(self) -> None:
        while True:
            await asyncio.sleep(background.until_beat_s(TELL_EVERY_S))
            self._forget_the_gone()
            await asyncio.gather(*(self._tell(node) for node, untold in self._untold.items() if untold))

    def _connection(self, node: NodeId) -> Connection:
        if node not in self._connections:
            self._connections[node] = Connection(self._network, node, ANSWER_BYTES_MAX)
        return self._connections[node]

    def _forget_the_gone(self) -> None:
        """Removes the lists for nodes that are no longer members."""
        for node in {*self._untold, *self._connections} - {*self._network.others}:
            self._untold.pop(node, None)
            if node in self._connections:
                self._connections.pop(node).close()

    async def _tell(self, node: NodeId) -> None:
        """Sends the ended leases to a node, and retries later if it does not respond."""
        untold = self._untold[node]
        told = first_batch(untold, TOLD_AT_ONCE_MAX, lambda one: len(one.lock) + len(one.owner))
        try:
            answer = await self._connection(node).post(PATH, _encode(told), DEADLINE_S)
        except Unreachable:
            return
        if not answer.refusal:
            for one in told:
                untold.pop(one, None)
