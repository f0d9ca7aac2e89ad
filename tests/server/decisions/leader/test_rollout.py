"""Which script set becomes active, and when: the first one, one that all nodes ship, and those that operators name."""

from typing import Any

import pytest

from simpul_server.decisions.leader.node_status import NodeStatuses
from simpul_server.decisions.leader.rollout import Rollout
from simpul_server.decisions.node.reports import Report
from simpul_server.decisions.replicated.commands import ActivateScripts, EnforceKeys, RegisterNode, StageScripts
from simpul_server.error_registry import (
    RequestIdReused,
    ScriptSetFirst,
    ScriptSetMoved,
    ScriptSetNotLoaded,
    ScriptSetUnknown,
)
from simpul_server.store.lua_build.bundle import pack
from tests.harness.in_process.fenced_redis import Log
from tests.harness.in_process.large_script_set import grown_set
from tests.harness.in_process.small_script_set import small_set

A, B = "http://a", "http://b"
OLD, NEW = small_set(1), small_set(2)


class Leader:
    def __init__(self, *, is_automatic: bool = False, ships: Any = OLD) -> None:
        self.log = Log()
        for node in (A, B):
            self.log.decide(RegisterNode(node, node.removeprefix("http://"), node))
        self.statuses = NodeStatuses(lambda: 0.0)
        self.rollout = self.upgraded(ships, is_automatic=is_automatic)

    def upgraded(self, ships: Any, *, is_automatic: bool) -> Rollout:
        """The Rollout of a leader that was installed with this script set."""
        decisions: Any = self.log
        return Rollout(self.log.machine, decisions, self.statuses, ships, is_automatic=is_automatic)

    def receive_report(self, node: str, ships: Any, **why_not: str) -> None:
        """Record a report that the node has loaded both sets, or the reason why it has not."""
        loaded = {OLD.version: "", NEW.version: why_not.get("new", "")}
        self.statuses.record(Report(node, 1, 0, False, ships.version, loaded, {}), self.log.machine.state)

    @property
    def active(self) -> str:
        return self.log.machine.state.script_set


@pytest.fixture
async def leader() -> Leader:
    """Both sets are known, both nodes have them, and the new one is active."""
    made = Leader()
    await made.rollout.reconcile()
    made.log.decide(StageScripts(NEW.version, pack(NEW)))
    for node in (A, B):
        made.receive_report(node, OLD)
    await made.rollout.activate(NEW.version, "to new")
    assert made.active == NEW.version
    return made


async def test_leader_logs_once_that_an_upgrade_still_needs_activation(caplog: pytest.LogCaptureFixture) -> None:
    leader = Leader()
    await leader.rollout.reconcile()
    rollout = leader.upgraded(NEW, is_automatic=False)
    for node, reminders in ((A, 0), (B, 1), (B, 1)):
        leader.receive_report(node, NEW)
        await rollout.reconcile()
        assert caplog.text.count("simpul scripts activate") == reminders


async def test_a_new_cluster_begins_with_the_set_of_its_leader() -> None:
    leader = Leader()
    await leader.rollout.reconcile()
    assert leader.active == OLD.version


@pytest.mark.parametrize(
    ("is_automatic", "ships", "why_not", "is_activated"),
    [
        (True, (NEW, NEW), "", True),
        (True, (NEW, OLD), "", False),
        (True, (NEW, NEW), "not yet", False),
        (False, (NEW, NEW), "", False),
    ],
)
async def test_the_set_that_all_nodes_ship_and_have_loaded_becomes_active_by_itself(
    is_automatic: bool, ships: tuple[Any, Any], why_not: str, is_activated: bool
) -> None:
    leader = Leader()
    await leader.rollout.reconcile()
    upgraded = leader.upgraded(NEW, is_automatic=is_automatic)
    await upgraded.reconcile()
    assert leader.active == OLD.version, "nobody has reported yet"
    for node, shipped in zip((A, B), ships, strict=True):
        leader.receive_report(node, shipped, new=why_not)
    index = leader.log.index
    for _ in range(2):
        await upgraded.reconcile()
    assert (leader.active == NEW.version) is is_activated
    assert leader.log.index <= index + 2, "staged and activated once"


async def test_operators_activate_only_what_is_known_and_loaded_everywhere(leader: Leader) -> None:
    with pytest.raises(ScriptSetUnknown):
        await leader.rollout.activate("unknown")
    index = leader.log.index
    await leader.rollout.activate(NEW.version)
    assert leader.log.index == index, "it is active already"
    await leader.rollout.activate(OLD.version)
    leader.receive_report(B, OLD, new="no memory")
    with pytest.raises(ScriptSetNotLoaded, match="b: no memory"):
        await leader.rollout.activate(NEW.version)
    assert leader.active == OLD.version


async def test_retried_rollback_is_applied_once(leader: Leader) -> None:
    for _ in range(3):
        assert await leader.rollout.go_back("back") == OLD.version
        assert leader.active == OLD.version
    assert await leader.rollout.go_back("again") == NEW.version
    assert leader.active == NEW.version
    leader.log.decide(EnforceKeys(True), "other")
    with pytest.raises(RequestIdReused):
        await leader.rollout.go_back("other")


async def test_refused_rollback_stays_refused_on_retry() -> None:
    leader = Leader()
    await leader.rollout.reconcile()
    leader.log.decide(StageScripts(NEW.version, pack(NEW)))
    with pytest.raises(ScriptSetMoved):
        leader.log.decide(ActivateScripts(OLD.version, NEW.version), "back")
    leader.log.decide(ActivateScripts(NEW.version, OLD.version))
    with pytest.raises(ScriptSetMoved):
        await leader.rollout.go_back("back")
    assert leader.active == NEW.version


async def test_first_script_set_cannot_be_rolled_back() -> None:
    leader = Leader()
    for _ in range(2):
        with pytest.raises(ScriptSetFirst):
            await leader.rollout.go_back()
        await leader.rollout.reconcile()


async def test_set_too_large_for_automatic_activation_is_logged_once_and_stops_no_pass(caplog):
    leader, too_large = Leader(), grown_set(400_000)
    await leader.rollout.reconcile()
    rollout = leader.upgraded(too_large, is_automatic=True)
    for node in (A, B, B):
        leader.receive_report(node, too_large)
        await rollout.reconcile()
    assert leader.active == OLD.version
    assert caplog.text.count("bytes when it is packed") == 1
