"""Waits until all nodes have applied the latest decisions.

A decision is made as soon as a majority has it on disk, and nodes apply it later. Without this wait, a node could
refuse a key that a client has just created.
"""

import asyncio
from contextlib import suppress

from simpul_server.decisions.decide import Decisions
from simpul_server.error_registry import NotCommitted
from simpul_server.raft.messages import NodeId
from simpul_server.raft.peers.connection import request_once
from simpul_server.raft.peers.network import Network

PATH = "/raft/catch-up"
DEADLINE_S = 1.0
"""Long enough for two slow writes: a node stores the entry, and then that it is committed."""


class CatchUp:
    def __init__(self, decisions: Decisions, network: Network) -> None:
        self._decisions = decisions
        self._network = network

    async def everywhere(self) -> None:
        """Return when each node has applied all earlier decisions, or has not done so within DEADLINE_S."""
        others = (request_once(self._network, node, PATH, b"", DEADLINE_S) for node in self._network.others)
        await asyncio.gather(self._here(), *others)

    async def _here(self) -> None:
        """Wait for this node. A follower may get the outcome from the leader before it has applied the decision."""
        with suppress(NotCommitted):  # the decision is committed regardless
            await self._decisions.confirm_read(DEADLINE_S)

    async def handle(self, _: NodeId, __: bytes) -> bytes:
        """Respond to another node once this one has applied all earlier decisions. Raises NotCommitted."""
        await self._decisions.confirm_read(DEADLINE_S)
        return b""
