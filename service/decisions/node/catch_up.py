"""Has all nodes apply what was decided, for decisions on which a client relies at any node at once.

A decision is made as soon as a majority has it on disk. The other nodes apply it later. A client that got a new key
would otherwise be told by one of them that the key is unknown.
"""

import asyncio
from contextlib import suppress

from service.decisions.decide import Decisions
from service.error_registry import NotCommitted
from service.raft.connection import ask_once
from service.raft.messages import NodeId
from service.raft.network import Network

PATH = "/raft/catch-up"
DEADLINE_S = 0.5


class CatchUp:
    def __init__(self, decisions: Decisions, network: Network) -> None:
        self._decisions = decisions
        self._network = network

    async def everywhere(self) -> None:
        """Return when each node has applied all earlier decisions, or has not done so within DEADLINE_S."""
        others = (ask_once(self._network, node, PATH, b"", DEADLINE_S) for node in self._network.others)
        await asyncio.gather(self._here(), *others)

    async def _here(self) -> None:
        """A follower gets the outcome of its proposal from the leader, perhaps before it has applied the decision."""
        with suppress(NotCommitted):  # the decision is made all the same
            await self._decisions.confirm_read(DEADLINE_S)

    async def answer(self, _: NodeId, __: bytes) -> bytes:
        """Answer another node once this one has applied all earlier decisions. Raises NotCommitted."""
        await self._decisions.confirm_read(DEADLINE_S)
        return b""
