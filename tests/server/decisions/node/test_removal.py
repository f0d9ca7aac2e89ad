"""A node that was removed or moved notices it and stops using Redis."""

import asyncio
from collections.abc import AsyncIterator
from pathlib import Path

import pytest

from simpul_server.decisions.member import Member
from simpul_server.decisions.node import removal
from simpul_server.decisions.node.removal import RemovalWatch
from simpul_server.errors import SimpulError
from tests.harness.in_process.virtual_time import VIRTUAL_TIME, Backend, until
from tests.harness.in_process.wired_members import Wire


@pytest.fixture
def anyio_backend() -> Backend:
    return VIRTUAL_TIME


class Watched:
    """A member, and the error codes that its RemovalWatch reported."""

    def __init__(self, wire: Wire, member: Member) -> None:
        self.member = member
        self.refusals: list[str] = []
        self.watch = RemovalWatch(member, self.on_refusal)
        wire.more_answers[member.id] = {removal.PATH: self.watch.handle}

    def on_refusal(self, refusal: SimpulError | None) -> None:
        self.refusals.append(refusal.code if refusal else "")


class Cluster:
    def __init__(self, wire: Wire, members: list[Member]) -> None:
        self.wire = wire
        self.leader, self.one, self.other = (Watched(wire, member) for member in members)

    async def remove(self, watched: Watched) -> None:
        await self.leader.member.runner.change_members(lambda core: core.remove(watched.member.id))


@pytest.fixture
async def cluster(monkeypatch: pytest.MonkeyPatch, tmp_path: Path) -> AsyncIterator[Cluster]:
    wire = Wire(monkeypatch, tmp_path)
    made = Cluster(wire, await wire.found("n1", "n2", "n3"))
    made.other.watch.start()
    yield made
    await made.other.watch.stop()
    await wire.stop()


async def test_a_removed_node_knows_it_within_seconds(cluster: Cluster) -> None:
    await asyncio.sleep(3)
    assert cluster.other.refusals == []
    await cluster.remove(cluster.other)
    await until(lambda: cluster.other.refusals, 5)
    await asyncio.sleep(5)
    assert cluster.other.refusals == ["node_removed"]
    assert cluster.other.watch.refusal is not None
    assert cluster.other.member.id not in cluster.leader.member.transport.peers, "nothing is sent to it any more"


async def test_partitioned_node_does_not_consider_itself_removed(cluster: Cluster) -> None:
    cluster.wire.away.add(cluster.other.member.id)
    await asyncio.sleep(10)
    assert cluster.other.refusals == []


async def test_one_peer_alone_does_not_prove_a_removal(cluster: Cluster) -> None:
    await cluster.remove(cluster.other)
    cluster.wire.away.add(cluster.leader.member.id)
    await asyncio.sleep(5)
    assert cluster.other.refusals == []
    cluster.wire.away.clear()
    await until(lambda: cluster.other.refusals == ["node_removed"], 5)


async def test_joining_node_does_not_consider_itself_removed(cluster: Cluster) -> None:
    node = Watched(cluster.wire, cluster.wire.member("n4", "n1", "n2", "n4"))
    node.member.start()
    node.watch.start()
    await asyncio.sleep(5)
    assert node.refusals == []
    await node.watch.stop()


async def test_a_node_at_another_address_waits_until_the_others_find_it(cluster: Cluster) -> None:
    wire, name = cluster.wire, cluster.one.member.config.node_id
    await cluster.one.member.stop()
    wire.away.add(cluster.one.member.id)
    others = {"n1", "n2", "n3"} - {name}
    moved = Watched(wire, wire.member(name, *others, SELF_URL="http://moved:8001"))
    moved.member.start()
    moved.watch.start()
    await asyncio.sleep(3)
    assert moved.refusals == ["node_moved"]
    assert not moved.member.runner.has_begun
    wire.away.clear()
    await until(lambda: moved.refusals == ["node_moved", ""], 5)
    await moved.watch.stop()


async def test_a_node_without_a_leader_learns_whom_the_others_follow(cluster: Cluster) -> None:
    lead, one, other = cluster.leader, cluster.one, cluster.other
    assert await other.watch.leader_elsewhere() is None, "it has one itself"
    await cluster.remove(other)
    await until(lambda: other.member.runner.soft_state.leader is None)
    assert await other.watch.leader_elsewhere() is None, "non-members get no information"
    await lead.member.runner.change_members(lambda core: core.add_learner(other.member.id))
    other.member.runner.stop()
    await until(lambda: other.member.id in one.member.members)
    assert await other.watch.leader_elsewhere() in (lead.member.id, None)
