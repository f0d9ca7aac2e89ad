"""Requests that only the leader can serve, lost disks, and the errors that operators get without a response."""

import asyncio
from types import SimpleNamespace
from typing import Any

import pytest

from simpul_server.decisions.leader.leader_requests import (
    NEXT_LEADER_S,
    LeaderClient,
    LeaderRequests,
)
from simpul_server.decisions.leader.lost_disks import SILENT_MS, LostDisks
from simpul_server.decisions.leader.node_status import NodeStatuses
from simpul_server.decisions.node import leader_connection
from simpul_server.decisions.node.leader_connection import LeaderConnection, NotDelivered
from simpul_server.decisions.node.reports import Report
from simpul_server.decisions.replicated.commands import RegisterNode
from simpul_server.error_registry import DecisionUnknown, DiskInUse, DiskNotRegistered, NotCommitted, RaftMessageInvalid
from simpul_server.raft.peers.channel import Answer
from simpul_server.raft.peers.connection import Unreachable
from simpul_server.runtime.clock import steady_s
from tests.harness.in_process.fenced_redis import Log
from tests.harness.in_process.virtual_time import VIRTUAL_TIME, Backend

A, B = "http://a", "http://b"


@pytest.fixture
def anyio_backend() -> Backend:
    return VIRTUAL_TIME


class Leader:
    """A fake Runner, Rollout and Membership that records the calls it receives."""

    def __init__(self) -> None:
        self.log = Log()
        self.log.decide(RegisterNode(B, "b", "old disk"))
        self.is_leading = True
        self.silent_ms = SILENT_MS
        self.asked: list[tuple[Any, ...]] = []
        runner: Any = self
        decisions: Any = self.log
        self.statuses = NodeStatuses(steady_s)
        reconciler: Any = SimpleNamespace(rollout=self, membership=self, node_statuses=self.statuses)
        self.requests = LeaderRequests(runner, reconciler, LostDisks(runner, self.log.machine, decisions))
        self.soft_state = SimpleNamespace(leader=A)
        network: Any = None
        connection = LeaderConnection(A, runner, network, {"/raft/office": self.requests.handle})
        self.client = LeaderClient(connection, self.nobody)

    def leads(self) -> bool:
        return self.is_leading

    def silent_s(self, _: str) -> float:
        return self.silent_ms / 1000

    async def nobody(self) -> None:
        return None

    def __getattr__(self, name: str) -> Any:
        async def note(*about: Any, **_: Any) -> str:
            self.asked.append((name, *about))
            return "version"

        return note


@pytest.fixture
def leader() -> Leader:
    return Leader()


async def test_each_request_is_routed_to_its_component(leader: Leader) -> None:
    client = leader.client
    assert await client.go_back("id", by="") == "version"
    await client.activate("v", "id", by="")
    await client.change_member("promote", B)
    await client.replace_member(A, B)
    await client.move_member(A, B)
    assert leader.asked == [
        ("go_back", "id"),
        ("activate", "v", "id"),
        ("promote", B),
        ("replace", A, B),
        ("move", A, B),
    ]


async def test_malformed_request_and_request_to_a_follower_are_refused(leader: Leader) -> None:
    with pytest.raises(RaftMessageInvalid):
        await leader.requests.handle(B, b"?")
    leader.is_leading = False
    with pytest.raises(NotCommitted, match="is not the leader"):
        await leader.client.activate("v", None, by="")
    assert leader.asked == []


async def test_the_state_of_nodes_is_as_old_as_their_last_reports(leader: Leader) -> None:
    leader.statuses.record(Report(B, 3, 3_000, False, "set", {"set": ""}, {"redis": "up"}), leader.log.machine.state)
    for passed_ms, left_ms in ((2_000, 1_000), (4_000, 0)):
        await asyncio.sleep(2)
        shown = (await leader.client.nodes())[B]
        assert (shown.since_report_ms, shown.old_leases_ms) == (passed_ms, left_ms)
    assert (shown.generation, shown.shipped, shown.loaded, shown.redis) == (3, "set", {"set": ""}, {"redis": "up"})


class TestLostDisks:
    async def test_a_disk_is_lost_once_its_node_is_silent(self, leader: Leader) -> None:
        leader.silent_ms = SILENT_MS - 1
        with pytest.raises(DiskInUse) as refused:
            await leader.client.declare_lost(B, "old disk", "id", by="")
        assert refused.value.fields["heard_ms"] == SILENT_MS - 1
        leader.silent_ms = SILENT_MS
        for _ in range(2):
            await leader.client.declare_lost(B, "old disk", "id", by="")
            assert leader.log.machine.state.lost_disks == ["old disk"]

    async def test_leader_without_a_majority_declares_no_disk_lost(
        self, leader: Leader, monkeypatch: pytest.MonkeyPatch
    ) -> None:
        """Every node seems silent to it."""

        async def confirm_read(_: float) -> None:
            raise NotCommitted(reason="no majority")

        monkeypatch.setattr(leader.log, "confirm_read", confirm_read)
        with pytest.raises(NotCommitted):
            await leader.client.declare_lost(B, "old disk", "id", by="")
        assert leader.log.machine.state.lost_disks == []

    @pytest.mark.parametrize(("node", "disk"), [(A, "old disk"), (B, "other disk")])
    async def test_only_a_registered_disk_can_be_lost(self, leader: Leader, node: str, disk: str) -> None:
        leader.silent_ms = 0
        with pytest.raises(DiskNotRegistered):
            await leader.client.declare_lost(node, disk, None, by="")
        assert leader.log.machine.state.lost_disks == []


class Silent:
    """A fake LeaderConnection that never gets a response."""

    def __init__(self, error: Exception) -> None:
        self.error = error
        self.asked: list[Any] = []
        """For each request, the leader to ask if this node follows none."""

    async def ask(self, *about: Any) -> bytes:
        self.asked.append(about[-1])
        raise self.error


async def test_a_node_that_was_moved_asks_the_leader_of_the_others() -> None:
    async def elsewhere() -> str:
        return A

    silent = Silent(NotDelivered("no leader"))
    connection: Any = silent
    client = LeaderClient(connection, elsewhere)
    for change, asked in ((client.move_member(B, A), A), (client.change_member("remove", B), None)):
        silent.asked.clear()
        with pytest.raises(NotCommitted):
            await change
        assert {*silent.asked} == {asked}


@pytest.mark.parametrize(
    ("leader", "answer", "error"),
    [(None, None, "no leader is known"), (B, Answer("raft_stranger", b"a reason"), "refused the request: a reason")],
)
async def test_refused_request_raises_not_delivered(
    leader: str | None, answer: Answer | None, error: str, monkeypatch: pytest.MonkeyPatch
) -> None:
    async def post(*_: Any) -> Answer | None:
        return answer

    monkeypatch.setattr(leader_connection, "Connection", lambda *_: SimpleNamespace(post=post))
    runner: Any = SimpleNamespace(soft_state=SimpleNamespace(leader=leader))
    network: Any = None
    with pytest.raises(NotDelivered, match=error):
        await LeaderConnection(A, runner, network, {}).ask("/raft/office", b"", 1)


@pytest.mark.parametrize(
    ("error", "of_nodes", "of_changes"),
    [(NotDelivered("no leader"), NotCommitted, NotCommitted), (Unreachable("lost"), NotCommitted, DecisionUnknown)],
)
async def test_change_without_a_response_is_fence_ambiguous_only_if_it_may_have_been_delivered(
    error: Exception, of_nodes: Any, of_changes: Any
) -> None:
    async def nobody() -> None:
        return None

    connection: Any = Silent(error)
    client = LeaderClient(connection, nobody)
    with pytest.raises(of_nodes):
        await client.nodes()
    with pytest.raises(of_changes):
        await client.activate("v", None, by="")
    began_s = steady_s()
    with pytest.raises(of_changes):
        await client.change_member("remove", B)
    assert steady_s() - began_s == pytest.approx(NEXT_LEADER_S, abs=0.2)
