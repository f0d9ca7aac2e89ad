"""Detects that this node was removed from the cluster or has moved, and then stops its use of Redis.

The others send nothing to such a node, so it would miss revoked keys, for example. A node without a leader therefore
asks the voters whether it is still a member.
"""

import asyncio
import logging
from collections.abc import Callable

from simpul_server.decisions.member import Member
from simpul_server.error_registry import NodeMoved, NodeRemoved, RaftStranger
from simpul_server.errors import SimpulError
from simpul_server.raft.messages import NodeId
from simpul_server.raft.peers.channel import Answer
from simpul_server.raft.peers.connection import request_once
from simpul_server.runtime import background

log = logging.getLogger("simpul.raft")

PATH = "/raft/membership"
"""Members get the name of the leader. Others are refused, as on every path."""
ASK_EVERY_S = 1.0
DEADLINE_S = 0.5


class RemovalWatch(background.Daemon, work="watching for its own removal"):
    def __init__(self, member: Member, on_change: Callable[[SimpulError | None], None]) -> None:
        """`on_change` gets the error with which requests must be refused, or None if this node is a member again."""
        self._member = member
        self._on_change = on_change
        self.refusal: SimpulError | None = None
        """Set while this node counts as removed, or waits until the others find it."""

    async def handle(self, _: NodeId, __: bytes) -> bytes:
        """Respond to another member with the name of the leader; empty if none is known."""
        return (self._member.runner.soft_state.leader or "").encode()

    async def leader_elsewhere(self) -> NodeId | None:
        """The leader that other members follow, if this node has none."""
        if self._member.runner.soft_state.leader is not None:
            return None
        responses = await asyncio.gather(*map(self._ask, self._member.network.others))
        leaders = (response.text for response in responses if response and not response.refusal)
        return next((leader for leader in leaders if leader not in ("", self._member.id)), None)

    async def _run(self) -> None:
        runner = self._member.runner
        while True:
            if not runner.has_begun:
                self._conclude(NodeMoved(url=self._member.config.self_url, known=self._member.url))
                await runner.changed()
                continue
            if runner.soft_state.leader is not None:
                self._conclude(None)
                await runner.changed()
                continue
            await background.first_of((runner.changed(),), ASK_EVERY_S)
            if runner.soft_state.leader is None:
                is_removed = await self._is_removed() and runner.soft_state.leader is None
                self._conclude(NodeRemoved(url=self._member.url) if is_removed else None)

    async def _is_removed(self) -> bool:
        """Whether most of the other voters refuse this node. A single one may be behind, and not know a new member."""
        member = self._member
        if member.id not in member.machine.state.nodes:
            return False  # it was never registered
        voters = [node for node in member.members.voters if node != member.id]
        responses = await asyncio.gather(*map(self._ask, voters))
        refusals = [response for response in responses if response and response.refusal == RaftStranger.code]
        return 2 * len(refusals) > len(voters)

    async def _ask(self, node: NodeId) -> Answer | None:
        return await request_once(self._member.network, node, PATH, b"", DEADLINE_S)

    def _conclude(self, refusal: SimpulError | None) -> None:
        if type(refusal) is not type(self.refusal):
            self.refusal = refusal
            if refusal is not None:
                log.warning("%s", refusal.advice)
            self._on_change(refusal)
