"""Sends a request to the current leader from any node. On the leader itself, it bypasses the network."""

import asyncio
from collections import defaultdict
from collections.abc import Mapping

from simpul_server.raft.messages import NodeId
from simpul_server.raft.peers.connection import Connection, Unreachable
from simpul_server.raft.peers.listener import PeerHandler
from simpul_server.raft.peers.network import Network
from simpul_server.raft.runner import Runner

RESPONSE_BYTES_MAX = 1 << 20


class NotDelivered(Unreachable):
    """No leader has acted on the request, and none will."""


class LeaderConnection:
    """Sends one request at a time on each path. Other requests are queued."""

    def __init__(self, me: NodeId, runner: Runner, network: Network, handlers: Mapping[str, PeerHandler]) -> None:
        """`handlers` are this node's own handlers by path, for use when it leads."""
        self._me = me
        self._runner = runner
        self._network = network
        self._handlers = handlers
        self._connections: dict[tuple[NodeId, str], Connection] = {}
        self._locks: defaultdict[str, asyncio.Lock] = defaultdict(asyncio.Lock)

    async def ask(self, path: str, body: bytes, deadline_s: float, leader: NodeId | None = None) -> bytes:
        """Returns the response of the current leader, else of `leader`. Raises NotDelivered, or Unreachable if
        the leader may have received the request."""
        leader = self._runner.soft_state.leader or leader
        if leader is None:
            raise NotDelivered("no leader is known")
        if leader == self._me:
            return await self._handlers[path](self._me, body)
        connection = self._connections.get((leader, path))
        if connection is None:
            connection = self._connections[leader, path] = Connection(self._network, leader, RESPONSE_BYTES_MAX)
        try:
            async with asyncio.timeout(deadline_s), self._locks[path]:
                response = await connection.post(path, body, deadline_s)
        except TimeoutError:
            raise Unreachable(f"{leader} did not respond within {deadline_s:g} s") from None
        if response.refusal:
            raise NotDelivered(f"{leader} refused the request: {response.text}")
        return response.body

    def close(self) -> None:
        for connection in self._connections.values():
            connection.close()
