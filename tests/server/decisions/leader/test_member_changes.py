"""How the leader changes the members: who may join, get a vote, lose it, move or leave, and what it refuses."""

import asyncio
from collections.abc import AsyncIterator
from typing import Any, cast

import pytest

from simpul_server.decisions.leader import membership
from simpul_server.decisions.leader.membership import Membership
from simpul_server.errors import SimpulError
from tests.harness.in_process.raft_members import Member, Members
from tests.harness.in_process.virtual_time import VIRTUAL_TIME, Backend, VirtualTime

A, B, C = "http://a", "http://b", "http://c"
D, AT_D = "http://d#disk", "http://d"
"""A node that joins has a name of its own."""


@pytest.fixture
def anyio_backend() -> Backend:
    return VIRTUAL_TIME


class Cluster(Members):
    """A cluster whose leader receives the membership changes."""

    def __init__(self) -> None:
        super().__init__(A, B, C)
        self.urls = {A: A, B: B, C: C}
        """Where each node runs."""

    async def begin(self) -> None:
        self.lead = await self.start()
        self.one, self.other = (id for id in self.all if id != self.lead.id)

    async def is_at(self, node: str, url: str) -> bool:
        """As simpul_server.raft.peers.network, which reaches the other nodes."""
        return node != self.lead.id and self.urls[node] == url

    def membership(self, at: Member | None = None) -> Membership:
        lead = at or self.lead
        parts: Any = {"network": self, "self_url": self.urls[lead.id]}
        return Membership(lead.runner, lead.machine, lead.decisions, lead.statuses, **parts)

    async def change(self, what: str, *about: str, at: Member | None = None) -> str:
        """The reason of a refusal, or its code if it has none."""
        try:
            await getattr(self.membership(at), what)(*about)
        except SimpulError as error:
            return str(error.fields.get("reason", error.code))
        return "done"

    async def join(self, id: str) -> None:
        assert await self.change("add", id) == "done"
        self.begin_to_join(id)
        await asyncio.sleep(1)

    @property
    def voters(self) -> set[str]:
        return {*self.lead.runner.members.voters}

    @property
    def learners(self) -> set[str]:
        return {*self.lead.runner.members.learners}


@pytest.fixture
async def cluster() -> AsyncIterator[Cluster]:
    made = Cluster()
    await made.begin()
    yield made
    made.stop()


async def test_a_node_joins_without_a_vote_and_gets_one_once_it_has_the_log(cluster: Cluster) -> None:
    for _ in range(2):
        assert await cluster.change("add", D) == "done"
    assert (cluster.voters, cluster.learners) == ({A, B, C}, {D})
    assert await cluster.change("promote", AT_D) == "member_behind"
    cluster.begin_to_join(D)
    await asyncio.sleep(1)
    for _ in range(2):
        assert await cluster.change("promote", AT_D) == "done"
        assert (cluster.voters, cluster.learners) == ({A, B, C, D}, set())
    assert await cluster.change("promote", "http://e") == "member_unknown"


async def test_new_disk_replaces_a_silent_learner_but_not_a_responding_member(
    cluster: Cluster,
) -> None:
    await cluster.join(D)
    for running in (f"{AT_D}#new", f"{cluster.one}#new"):
        assert "each node needs a SELF_URL of its own" in await cluster.change("add", running)
    cluster.cut_off |= {D, cluster.one}
    await asyncio.sleep(membership.GONE_S + 1)
    assert await cluster.change("add", f"{AT_D}#new") == "done"
    assert cluster.learners == {f"{AT_D}#new"}
    assert await cluster.change("add", f"{cluster.one}#new") == "done"
    assert cluster.voters == {A, B, C}, "the voter that is gone keeps its vote until it is replaced"


async def test_a_member_leaves_or_loses_its_vote(cluster: Cluster) -> None:
    for _ in range(2):
        assert await cluster.change("demote", cluster.one) == "done"
        assert (cluster.voters, cluster.learners) == ({cluster.lead.id, cluster.other}, {cluster.one})
    assert await cluster.change("remove", cluster.one) == "done"
    assert cluster.learners == set()
    assert (
        await cluster.change("remove", cluster.one) == await cluster.change("demote", cluster.one) == "member_unknown"
    )


async def test_voter_is_not_removed_if_that_would_lose_the_quorum(cluster: Cluster) -> None:
    """Even while a member that has just stopped still seems to respond."""
    cluster.cut_off.add(cluster.one)
    assert await cluster.change("remove", cluster.other) == "quorum_at_risk"
    assert await cluster.change("remove", cluster.one) == "done"
    assert await cluster.change("remove", cluster.other) == "done"
    assert await cluster.change("remove", cluster.lead.id) == "quorum_at_risk", "it is the last one"


@pytest.mark.parametrize("change", ["remove", "demote"])
async def test_leader_hands_over_before_it_is_removed_or_demoted(cluster: Cluster, change: str) -> None:
    former = cluster.lead.id
    assert await cluster.change(change, former) == f"{former} was the leader, and has transferred leadership"
    cluster.lead = await cluster.leader()
    assert await cluster.change(change, former) == "done"
    assert cluster.voters == {A, B, C} - {former}


async def test_changes_asked_at_once_are_made_one_after_the_other(cluster: Cluster) -> None:
    assert await asyncio.gather(*(cluster.change("add", f"http://{name}#disk") for name in "def")) == ["done"] * 3
    assert len(cluster.learners) == 3
    both = await asyncio.gather(*(cluster.change("remove", cluster.one) for _ in range(2)))
    assert {*both} == {"done", "member_unknown"}


async def test_uncommitted_change_is_fence_ambiguous_and_the_next_one_is_refused(cluster: Cluster) -> None:
    for id in (cluster.one, cluster.other):
        cluster.all[id].disk.hangs = True
    both = await asyncio.gather(*(cluster.change("add", f"http://{name}#disk") for name in "de"))
    in_doubt, never_made = sorted(both, key=len)
    assert in_doubt == "it was not committed in time"
    assert never_made.endswith("the change before this one is not committed yet")
    assert await cluster.change("remove", cluster.other, at=cluster.all[cluster.one]) != "done", "it does not lead"


class TestReplacing:
    async def test_a_node_gets_the_vote_of_one_that_has_just_gone(self, cluster: Cluster) -> None:
        await cluster.join(D)
        cluster.cut_off.add(cluster.one)
        assert await cluster.change("replace", cluster.one, AT_D) == "done"
        assert cluster.voters == {cluster.lead.id, cluster.other, D}
        assert await cluster.change("replace", cluster.one, AT_D) == "member_unknown"

    async def test_a_new_disk_gets_the_vote_of_the_one_that_was_lost_at_its_address(self, cluster: Cluster) -> None:
        cluster.cut_off.add(cluster.one)
        await asyncio.sleep(membership.GONE_S + 1)
        await cluster.join(f"{cluster.one}#new")
        for _ in range(2):
            assert await cluster.change("replace", cluster.one, cluster.one) == "done"
            assert cluster.voters == {cluster.lead.id, cluster.other, f"{cluster.one}#new"}

    async def test_a_voter_that_came_back_keeps_its_vote(self, cluster: Cluster) -> None:
        cluster.cut_off.add(cluster.one)
        await asyncio.sleep(membership.GONE_S + 1)
        await cluster.join(f"{cluster.one}#new")
        cluster.cut_off.clear()
        await asyncio.sleep(1)
        assert await cluster.change("replace", cluster.one, cluster.one) == "it still responds to the leader"
        assert cluster.voters == {A, B, C}

    async def test_responding_voter_can_replace_a_silent_one(self, cluster: Cluster) -> None:
        cluster.cut_off.add(cluster.one)
        assert await cluster.change("replace", cluster.one, cluster.other) == "done"
        assert cluster.voters == {cluster.lead.id, cluster.other}

    async def test_invalid_replacements_are_refused(self, cluster: Cluster) -> None:
        await cluster.join(D)
        assert await cluster.change("replace", cluster.one, AT_D) == "it still responds to the leader"
        assert await cluster.change("replace", AT_D, cluster.one) == "it is not a voter"
        assert await cluster.change("replace", "http://e", AT_D) == "member_unknown"
        assert await cluster.change("replace", cluster.one, "http://e") == "member_unknown"
        cluster.cut_off.add(cluster.one)
        assert await cluster.change("replace", cluster.one, cluster.one) == "member_behind"
        follower = cluster.all[cluster.other]
        assert await cluster.change("replace", cluster.one, AT_D, at=follower) == "this node is no longer the leader"
        assert cluster.voters == {A, B, C}

    async def test_paused_leader_does_not_mistake_a_dead_node_for_its_replacement(self, cluster: Cluster) -> None:
        cluster.cut_off.add(cluster.one)
        replacing = asyncio.ensure_future(cluster.change("replace", cluster.one, cluster.one))
        await asyncio.sleep(0)
        cast(VirtualTime, asyncio.get_running_loop()).pass_time(5)
        assert await replacing == "member_behind"


class TestMoving:
    async def test_running_member_is_moved_to_its_new_address(self, cluster: Cluster) -> None:
        for id in (cluster.one, cluster.lead.id):
            cluster.urls[id] = f"{id}-new"
            for _ in range(2):
                assert await cluster.change("move", id, f"{id}-new") == "done"
                assert cluster.lead.runner.members.url_of(id) == f"{id}-new"

    async def test_stopped_member_can_be_moved_to_its_future_address(self, cluster: Cluster) -> None:
        cluster.cut_off.add(cluster.one)
        assert await cluster.change("move", cluster.one, AT_D) == "done"

    async def test_stopped_member_can_be_moved_to_an_address_that_hangs(
        self, cluster: Cluster, monkeypatch: pytest.MonkeyPatch
    ) -> None:
        monkeypatch.setattr(cluster, "is_at", lambda *_: asyncio.sleep(10, result=False))
        cluster.cut_off.add(cluster.one)
        assert await cluster.change("move", cluster.one, AT_D) == "done"

    async def test_invalid_moves_are_refused(self, cluster: Cluster) -> None:
        for id in (cluster.one, cluster.lead.id):
            assert await cluster.change("move", id, AT_D) == "it still runs at its earlier address"
        assert await cluster.change("move", cluster.one, cluster.other) == "another member is there"
        assert await cluster.change("move", AT_D, "http://e") == "member_unknown"


async def test_tidy_removes_silent_learners_and_former_members_whose_leases_ended(
    cluster: Cluster, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(membership, "LEARNER_SILENT_S", 30)
    await cluster.join(D)
    for id in (D, cluster.one):
        cluster.all[id].runner.stop()
    assert await cluster.change("remove", cluster.one) == "done"
    nodes = cluster.lead.machine.state.nodes
    await cluster.change("tidy")
    assert (cluster.learners, {*nodes}) == ({D}, {A, B, C})
    await asyncio.sleep(31)
    await cluster.change("tidy")
    assert (cluster.learners, {*nodes}) == (set(), {A, B, C}), "its last lease may run"
    await asyncio.sleep(60)
    await cluster.change("tidy")
    assert {*nodes} == {A, B, C} - {cluster.one}
