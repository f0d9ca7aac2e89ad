"""Real Raft runners with the decision state machine in one process, without sockets, Redis or background tasks.

Use it for one component, such as proposals or the reconciler, that the test builds on a real leader. The test itself
supplies registrations and reports. For what a member does on its own, use `wired_members`; if Raft does not matter,
`fenced_redis.Log`.
"""

import asyncio
from collections.abc import Callable
from random import Random
from typing import Any

from simpul_server.decisions.decide import Decisions
from simpul_server.decisions.leader.node_status import NodeStatuses
from simpul_server.decisions.node.reports import Report
from simpul_server.decisions.replicated.commands import VERSION, FoundCluster, RegisterNode
from simpul_server.decisions.replicated.machine import DecisionMachine
from simpul_server.raft.config import Config
from simpul_server.raft.core import Raft
from simpul_server.raft.event_history import Chronicle
from simpul_server.raft.messages import Message, NodeId
from simpul_server.raft.runner import Runner, Timing
from simpul_server.runtime.clock import steady_s
from tests.harness.in_process.local_listener import network
from tests.harness.in_process.prompt_disk import PromptDisk
from tests.harness.in_process.virtual_time import until

TICK_S = 0.1


class Member:
    def __init__(self, id: NodeId, founders: tuple[NodeId, ...], send: Callable[[list[Message]], None]) -> None:
        """Without founders it joins."""
        self.id = id
        self.machine = DecisionMachine()
        self.ended: list[str] = []
        """Why its process had to end."""
        self.disk = PromptDisk()
        self.runner = Runner(
            Raft(Config(id, founders, heartbeat_ticks=2, election_ticks=10), Random(id)),
            self.machine,
            self.disk,
            Timing(TICK_S, disk_hung_ticks=1_000),
            Chronicle(id, 100, str),
            send=send,
            fatal=self.ended.append,
            snapshot_entries=lambda: 1_000_000,
        )
        self.decisions = Decisions(self.runner, network(id, *founders))
        self.statuses = NodeStatuses(steady_s)


class Members:
    """A Raft group. Members in `cut_off` neither send nor receive messages."""

    def __init__(self, *founders: NodeId) -> None:
        self.cut_off: set[NodeId] = set()
        self.all = {id: Member(id, founders, self._carry) for id in founders}

    async def start(self) -> Member:
        """Start all members, wait until a leader knows every node, and return the leader."""
        for member in self.all.values():
            member.runner.start()
        leader = await self.leader()
        await leader.decisions.propose(FoundCluster("cluster"))
        for id in self.all:
            await leader.decisions.propose(RegisterNode(id, id.removeprefix("http://"), f"disk of {id}"))
            self.report(leader, id)
        return leader

    def report(self, leader: Member, id: NodeId, **about: Any) -> None:
        """Deliver a state report of that node to the leader."""
        usual = {"generation": 0, "old_leases_ms": 0, "has_mismatch": False, "shipped": "", "loaded": {}, "redis": {}}
        leader.statuses.record(Report(id, **{**usual, "log_version": VERSION, **about}), leader.machine.state)

    def begin_to_join(self, id: NodeId) -> Member:
        """A node that gets the log as soon as it is a member."""
        member = self.all[id] = Member(id, (), self._carry)
        member.runner.start()
        return member

    async def leader(self) -> Member:
        """Wait for a leader that is not cut off, and return it."""
        leading: list[Member] = []

        def has_leader() -> bool:
            leading[:] = [one for one in self.all.values() if one.runner.leads() and one.id not in self.cut_off]
            return len(leading) == 1 and leading[0].runner.core.may_serve_reads()

        await until(has_leader)
        return leading[0]

    def stop(self) -> None:
        for member in self.all.values():
            member.runner.stop()

    def _carry(self, messages: list[Message]) -> None:
        for message in messages:
            if message.to in self.all and not self.cut_off & {message.sender, message.to}:
                asyncio.get_running_loop().call_soon(self.all[message.to].runner.step, message)
