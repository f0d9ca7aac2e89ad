"""A new leader decides nothing that depends on the other nodes before they have reported to it."""

from __future__ import annotations

from typing import Any

import pytest

from simpul_server.decisions.leader.node_status import NodeStatuses
from simpul_server.decisions.leader.rollout import Rollout
from simpul_server.decisions.node.reports import Report
from simpul_server.decisions.replicated.machine import DecisionMachine
from simpul_server.decisions.replicated.state import Node, State, StoredSet
from simpul_server.error_registry import ScriptSetNotLoaded
from simpul_server.store.lua_build.bundle import pack
from tests.harness.in_process.small_script_set import small_set

LEADER, OTHER = "http://n1", "http://n2"
NEW = "a newer script set"


class Leader:
    """A leader that has just been elected, with one other member."""

    def __init__(self) -> None:
        self.machine = DecisionMachine()
        self.machine.state = State(nodes={LEADER: Node("n1", "d1"), OTHER: Node("n2", "d2")})
        self.statuses = NodeStatuses(lambda: 1_000.0)
        self.receive_report(LEADER)

    def receive_report(self, node: str) -> None:
        report = Report(node, 1, 0, False, "set", {NEW: ""}, {})
        self.statuses.record(report, self.machine.state)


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
    leader.receive_report(OTHER)
    await rollout.activate(NEW)
    assert leader.machine.state.script_set == NEW
