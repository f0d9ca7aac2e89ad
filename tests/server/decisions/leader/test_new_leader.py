"""A new leader decides nothing that depends on the other nodes before they have reported to it."""

from __future__ import annotations

from types import SimpleNamespace
from typing import Any

import pytest

from simpul_server.decisions.leader.membership import MOVES_SINCE, Membership
from simpul_server.decisions.leader.node_status import NodeStatuses
from simpul_server.decisions.leader.rollout import Rollout
from simpul_server.decisions.node.reports import Report
from simpul_server.decisions.replicated.machine import DecisionMachine
from simpul_server.decisions.replicated.state import Node, State, StoredSet
from simpul_server.error_registry import MemberUnknown, NodeOutdated, NotCommitted, ScriptSetNotLoaded
from simpul_server.errors import SimpulError
from simpul_server.raft.members import Members
from simpul_server.store.lua_build.bundle import pack
from tests.harness.in_process.small_script_set import small_set

LEADER, OTHER = "http://n1", "http://n2"
NEW = "a newer script set"


class Leader:
    """A leader that has just been elected, with one other member."""

    def __init__(self) -> None:
        self.now_s = 1_000.0
        self.machine = DecisionMachine()
        self.machine.state = State(nodes={LEADER: Node("n1", "d1"), OTHER: Node("n2", "d2")})
        self.runner = SimpleNamespace(members=Members((LEADER, OTHER)))
        self.statuses = NodeStatuses(lambda: self.now_s)
        parts: dict[str, Any] = {"decisions": None, "network": None, "self_url": LEADER}
        runner: Any = self.runner
        self.membership = Membership(runner, self.machine, node_statuses=self.statuses, **parts)
        self.receive_report(LEADER, MOVES_SINCE)

    def receive_report(self, node: str, log_version: int) -> None:
        report = Report(node, 1, 0, False, "set", {NEW: ""}, {}, log_version=log_version)
        self.statuses.record(report, self.machine.state)

    async def refusal(self) -> type[SimpulError]:
        """The error that refuses a move. `MemberUnknown` is raised only after the check of the nodes' releases."""
        with pytest.raises(SimpulError) as refused:
            await self.membership.move("http://unknown", "http://new")
        return refused.type


async def test_a_new_leader_changes_no_members_before_it_knows_their_releases() -> None:
    leader = Leader()
    assert await leader.refusal() is NotCommitted
    leader.receive_report(OTHER, MOVES_SINCE)
    assert await leader.refusal() is MemberUnknown


async def test_a_silent_node_does_not_prevent_its_own_replacement() -> None:
    leader = Leader()
    leader.now_s += leader.machine.setting("owner_silent_ms") / 1000 + 1
    assert await leader.refusal() is MemberUnknown


async def test_a_node_of_an_earlier_release_prevents_changes_only_while_it_is_a_member() -> None:
    leader = Leader()
    leader.receive_report(OTHER, MOVES_SINCE - 1)
    assert await leader.refusal() is NodeOutdated
    leader.runner.members = Members((LEADER,))
    assert await leader.refusal() is MemberUnknown


async def test_a_new_leader_activates_no_scripts_before_it_knows_who_has_loaded_them() -> None:
    class Log:
        async def propose(self, *_: Any, **__: Any) -> None:
            leader.machine.state.activations.append(NEW)

    leader = Leader()
    leader.machine.state.script_sets[NEW] = StoredSet(pack(small_set(1)), 1, (1,), 0)
    parts: dict[str, Any] = {"decisions": Log(), "shipped": None, "is_automatic": False}
    rollout = Rollout(leader.machine, node_statuses=leader.statuses, **parts)
    with pytest.raises(ScriptSetNotLoaded):
        await rollout.activate(NEW)
    leader.receive_report(OTHER, MOVES_SINCE)
    await rollout.activate(NEW)
    assert leader.machine.state.script_set == NEW
