"""A node as a whole among the others: it joins, leaves, moves, and stops its work when it was removed."""

import asyncio
from collections.abc import AsyncIterator
from pathlib import Path
from types import SimpleNamespace
from typing import Any

import pytest

from simpul_server.decisions.authority import Authority
from simpul_server.decisions.member import storage_path
from simpul_server.decisions.node.fence import Fence
from simpul_server.decisions.replicated.commands import EnforceKeys
from simpul_server.decisions.status.metrics import decision_metrics
from simpul_server.error_registry import NodeRemoved
from simpul_server.keys import PARTITIONS, Keys
from simpul_server.runtime.clock import steady_s
from tests.harness.in_process.small_script_set import small_set
from tests.harness.in_process.virtual_time import VIRTUAL_TIME, Backend, until
from tests.harness.in_process.wired_members import Wire, url_of

KEYS = Keys("simpul")


@pytest.fixture
def anyio_backend() -> Backend:
    return VIRTUAL_TIME


class Nodes:
    """They have no Redis yet."""

    def __init__(self, wire: Wire) -> None:
        self.wire = wire
        self.all: dict[str, Authority] = {}

    def start(self, name: str, *founders: str, **env: str) -> Authority:
        member = self.wire.member(name, *founders, **env)
        authority = self.all[name] = Authority(member.config, member, Fence(member.machine), KEYS, small_set(1))
        primaries: Any = SimpleNamespace(
            links=(),
            finder=None,
            moving_address=None,
            group=None,
            has_one_address=True,
            is_cluster=False,
            partitions_of=lambda _: (),
        )
        scripts: Any = SimpleNamespace(latency={}, activate=lambda *_: None)
        authority.connect(primaries, scripts)
        self.wire.more_answers[member.id] = authority.answers()
        authority.start()
        return authority

    async def found(self) -> list[Authority]:
        names = ("n1", "n2", "n3")
        made = [self.start(name, *names) for name in names]
        await until(lambda: all(one.member.machine.state.owners for one in made))
        return sorted(made, key=lambda one: not one.member.runner.leads())


@pytest.fixture
async def nodes(monkeypatch: pytest.MonkeyPatch, tmp_path: Path) -> AsyncIterator[Nodes]:
    made = Nodes(Wire(monkeypatch, tmp_path))
    yield made
    for one in made.all.values():
        await one.stop()


async def test_partitions_have_owners_among_the_nodes(nodes: Nodes) -> None:
    alone = nodes.start("n9", "n9")
    assert (alone.owner_of(KEYS.partitions[0]), alone.owned()) == (None, [])
    founders = await nodes.found()
    owned = [one for authority in founders for one in authority.owned()]
    assert sorted(one.number for one in owned) == [*range(PARTITIONS)]
    assert founders[0].owner_of(founders[1].owned()[0]) == founders[1].member.config.node_id
    assert sorted(one._place() for one in founders) == [0, 1, 2]


async def test_the_metrics_of_the_leader_show_how_many_entries_each_follower_lacks(nodes: Nodes) -> None:
    leader, near, far = await nodes.found()
    nodes.wire.away.add(far.member.id)
    await leader.member.decisions.propose(EnforceKeys(True))
    (lag,) = (one for one in decision_metrics(leader) if one.name == "simpul_raft_follower_lag")
    shown = {one.labels["peer"]: one.value for one in lag.samples}
    assert shown == {near.member.config.node_id: 0, far.member.config.node_id: 1}


async def test_a_removed_node_uses_no_redis_and_grants_no_locks(nodes: Nodes) -> None:
    leader, removed, _ = await nodes.found()
    await leader.leader.change_member("remove", removed.member.url)
    await until(lambda: removed.fence._refusal_of_all is not None, 10)
    removed.delegation.ends_at = 0.0
    with pytest.raises(NodeRemoved):
        removed.delegation.check()


async def test_node_is_notified_when_its_lease_is_released_through_another_node(nodes: Nodes) -> None:
    granting, releasing, _ = await nodes.found()
    granting.leases.granted(b"lock", b"alice", 7, "exclusive", 600_000, sent_at=steady_s())
    releasing.ended_leases.note(b"lock", b"alice", 7, 1)
    await until(lambda: granting.leases.left_ms() == 0, 2)


async def test_a_node_that_was_stopped_knows_after_its_start_that_it_had_no_leases(nodes: Nodes) -> None:
    alone = nodes.start("n1", "n1")
    await until(lambda: alone.member.machine.state.owners)
    await alone.stop()
    again = nodes.start("n1", "n1")
    await until(again.delegation.left_s)
    assert again.leases.left_ms() == 0


async def test_nodes_that_were_stopped_leave_no_task_and_no_connection(nodes: Nodes) -> None:
    before = asyncio.all_tasks()
    await nodes.found()
    while nodes.all:
        await nodes.all.popitem()[1].stop()
    await asyncio.sleep(0.01)
    assert (asyncio.all_tasks() - before, nodes.wire.open) == (set(), {})


class TestLearners:
    async def join(self, nodes: Nodes, **env: str) -> Authority:
        made = nodes.start("n4", SIMPUL_JOIN=url_of("n1"), **env)
        await until(lambda: made.member.id in made.member.machine.state.nodes)
        return made

    @pytest.mark.parametrize("leaves", ["0", "1"])
    async def test_learner_leaves_on_stop_only_if_simpul_leave_is_set(self, nodes: Nodes, leaves: str) -> None:
        leader, *_ = await nodes.found()
        joined = await self.join(nodes, SIMPUL_LEAVE=leaves)
        assert joined.member.id in leader.member.members.learners
        path = storage_path(joined.member.config)
        path.write_text("stored")
        await joined.stop()
        del nodes.all["n4"]
        has_left = leaves == "1"
        assert (joined.member.id not in leader.member.members) is has_left
        assert path.exists() is not has_left

    async def test_a_voter_stays_a_member_when_it_stops(self, nodes: Nodes) -> None:
        names = ("n1", "n2", "n3")
        made = [nodes.start(name, *names, SIMPUL_LEAVE="1") for name in names]
        await until(lambda: all(one.member.machine.state.owners for one in made))
        await made[0].stop()
        del nodes.all["n1"]
        await asyncio.sleep(1)
        assert made[0].member.id in made[1].member.members


async def test_the_only_node_can_be_moved(nodes: Nodes) -> None:
    alone = nodes.start("n1", "n1")
    await until(lambda: alone.member.machine.state.owners)
    await alone.stop()
    moved = nodes.start("n1", SELF_URL="http://new:8001")
    await asyncio.sleep(2)
    assert not moved.member.runner.has_begun
    await moved.move_member(url_of("n1"), "http://new:8001", by="")
    assert moved.member.url == "http://new:8001"
    assert moved.owner_of(KEYS.partitions[0]) == "n1"
