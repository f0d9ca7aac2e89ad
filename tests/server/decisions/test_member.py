"""How a node becomes a member, what status it reports, and when it must exit."""

import asyncio
import logging
import os
import re
from collections.abc import AsyncIterator
from pathlib import Path

import pytest

from simpul_server.decisions import decide
from simpul_server.decisions.member import EXIT_CODE, JOIN_RETRY_S, Member, _end_process, storage_path
from simpul_server.decisions.replicated.commands import ChangeSetting, EnforceKeys, ReplaceDisk
from simpul_server.decisions.status import raft_status
from simpul_server.error_registry import DecisionUnknown, NotCommitted
from simpul_server.raft.disk.storage import Compact, Register
from simpul_server.raft.errors import RaftError
from simpul_server.raft.members import name_of
from simpul_server.raft.messages import Snapshot
from simpul_server.raft.peers.listener import JOIN_PATH
from simpul_server.runtime.clock import steady_s
from tests.harness.in_process.virtual_time import VIRTUAL_TIME, Backend, until
from tests.harness.in_process.wired_members import Wire, url_of


@pytest.fixture
def anyio_backend() -> Backend:
    return VIRTUAL_TIME


@pytest.fixture
async def wire(monkeypatch: pytest.MonkeyPatch, tmp_path: Path) -> AsyncIterator[Wire]:
    made = Wire(monkeypatch, tmp_path)
    yield made
    await made.stop()


async def test_founders_found_one_cluster_and_call_each_other_by_their_names(wire: Wire) -> None:
    early = wire.member("n1", "n1", "n2", "n3")
    assert (early.name_of(early.id), early.name_of(url_of("n2"))) == ("n1", "n2:8001")
    members = await wire.found("n1", "n2", "n3")
    (cluster_id,) = {one.machine.state.cluster_id for one in members}
    assert cluster_id
    assert {one.name_of(url_of("n2")) for one in members} == {"n2"}
    assert members[0].by_url() == {url_of(name): url_of(name) for name in ("n1", "n2", "n3")}


async def test_the_leader_shows_operators_how_far_each_follower_is(wire: Wire) -> None:
    leader, follower, behind = await wire.found("n1", "n2", "n3")
    assert raft_status.of(leader, steady_s()).snapshot_index == 0
    wire.away.add(behind.id)
    for _ in range(20):
        await leader.decisions.propose(ChangeSetting("snapshot_entries", 16))
    await asyncio.sleep(1)
    seen = raft_status.of(leader, steady_s())
    last, near, far = seen.last_index, seen.peers[follower.url], seen.peers[behind.url]
    assert (seen.role, seen.leader, seen.leader_url) == ("leader", leader.url, leader.url)
    assert 0 < seen.snapshot_index <= seen.commit_index == seen.applied_index == last
    assert seen.peer_address == str(leader.config.peer_address)
    assert any("became leader of term" in moment.event for moment in seen.history)
    assert [peer.name for peer in seen.peers.values() if peer.is_self] == [seen.node]
    assert (near.match, near.next, near.mode) == (last, last + 1, "replicate")
    assert (near.last_contact_ms or 0) < 1_000 <= (far.last_contact_ms or 0)
    assert {peer.match for peer in raft_status.of(follower, steady_s()).peers.values()} == {None}


async def test_a_restarted_node_knows_what_was_decided_and_decides_nothing_more(wire: Wire) -> None:
    (node,) = await wire.found("n1")
    await node.decisions.propose(EnforceKeys(True))
    last = node.runner.core.log.last
    assert node.is_first_life
    for has_snapshot in (False, True):
        await node.stop()
        if has_snapshot:
            wire.disks["n1"].jobs.append(Compact(snapshot_of(node)))
        node = wire.member("n1", "n1")
        assert node.machine.state.are_keys_enforced is has_snapshot
        assert not node.is_first_life
        node.start()
        await asyncio.sleep(2)
        assert node.machine.state.are_keys_enforced
        last += 1
        assert node.runner.core.log.last == last, "the entry with which a leader begins its term"


def snapshot_of(node: Member) -> Snapshot:
    log = node.runner.core.log
    term = log.term_at(log.applied)
    assert term is not None
    return Snapshot(log.applied, term, log.members_at(log.applied), node.machine.save())


async def test_a_disk_that_cannot_be_read_is_closed(wire: Wire) -> None:
    node = wire.member("n1", "n1")
    disk = wire.disks["n1"]
    disk.error = RaftError("damaged")
    with pytest.raises(RaftError, match="damaged"):
        wire.member("n1", "n1")
    assert disk.stopped == 1
    del node


class TestStopping:
    async def test_no_task_and_no_connection_is_left(self, wire: Wire) -> None:
        """One member has never found a leader, and another one still waits for the answer to a proposal."""
        before = asyncio.all_tasks()
        _, follower, _ = await wire.found("n1", "n2", "n3")
        wire.member("n9", "n7", "n8", "n9").start()
        wire.more_answers = {node: {decide.PATH: lambda *_: asyncio.sleep(60, b"")} for node in wire.members}
        with pytest.raises(DecisionUnknown):
            await follower.decisions.propose(EnforceKeys(True), timeout_s=0.01)
        await wire.stop()
        await asyncio.sleep(0.01)
        assert (asyncio.all_tasks() - before, wire.open, follower.runner.is_dead) == (set(), {}, True)

    async def test_a_leader_hands_over_before_it_stops(self, wire: Wire, caplog: pytest.LogCaptureFixture) -> None:
        caplog.set_level("INFO", "simpul.raft")
        leader, *others = await wire.found("n1", "n2", "n3")
        await leader.hand_over()
        assert leader.runner.is_dead
        assert "leadership handed over before stopping" in caplog.text
        await until(lambda: any(one.runner.leads() for one in others), 0.5)

    async def test_the_only_member_hands_over_to_nobody(self, wire: Wire, caplog: pytest.LogCaptureFixture) -> None:
        caplog.set_level("INFO", "simpul.raft")
        (node,) = await wire.found("n1")
        began_s = steady_s()
        await node.hand_over()
        assert (steady_s(), node.runner.is_dead) == (began_s, True)
        assert "before stopping" not in caplog.text

    async def test_a_node_that_left_forgets_what_it_stored(self, wire: Wire) -> None:
        node = wire.member("n1", "n1")
        path = storage_path(node.config)
        for one in (path, Path(f"{path}-journal")):
            one.write_text("stored")
        node.forget()
        node.forget()
        assert [*path.parent.iterdir()] == []


class TestJoining:
    async def test_node_retries_joining_until_a_leader_admits_it(
        self, wire: Wire, caplog: pytest.LogCaptureFixture
    ) -> None:
        leader, *_ = await wire.found("n1")
        refusals = [NotCommitted(reason="not yet")] * 3

        async def admit(newcomer: str, _: bytes) -> bytes:
            if refusals:
                raise refusals.pop()
            if newcomer not in leader.members:
                await leader.runner.change_members(lambda core: core.add_learner(newcomer))
            return b""

        wire.more_answers[leader.id] = {JOIN_PATH: admit}
        node = wire.member("n2", SIMPUL_JOIN=url_of("n1"))
        assert node.id == name_of(url_of("n2"), node.identity.disk)
        began_s = steady_s()
        node.start()
        await until(lambda: node.id in leader.machine.state.nodes)
        assert 2.5 < steady_s() - began_s < 6
        assert caplog.text.count("has not admitted this node yet") == 1
        assert node.machine.state.cluster_id == leader.machine.state.cluster_id
        assert JOIN_PATH not in wire.open.values()
        asked = wire.sent.count((url_of("n1"), JOIN_PATH))
        await node.stop()
        again = wire.member("n2", SIMPUL_JOIN=url_of("n1"))
        again.start()
        await until(lambda: again.runner.soft_state.leader is not None)
        await asyncio.sleep(2)
        assert wire.sent.count((url_of("n1"), JOIN_PATH)) == asked, "it is a member already"
        await leader.runner.change_members(lambda core: core.remove(again.id))
        assert Register(again.id, "") in wire.disks["n1"].jobs, "the disk of a member that left is forgotten"

    async def test_duplicate_node_names_are_logged(self, wire: Wire, caplog: pytest.LogCaptureFixture) -> None:
        names = ("n1", "n2", "n3")
        members = [wire.member(name, *names, NODE_ID="n1" if name == "n3" else name) for name in names]
        for one in members:
            one.start()
        await until(lambda: all(len(one.machine.state.nodes) == 3 for one in members))
        await asyncio.sleep(1)
        assert re.search(r"the node at http://n[13]:8001 is also named n1", caplog.text)
        assert "is also named n2" not in caplog.text


class TestFatalErrors:
    async def test_node_with_a_new_disk_joins_only_after_the_old_one_is_declared_lost(self, wire: Wire) -> None:
        leader, other, _ = await wire.found("n1", "n2", "n3")
        await other.stop()
        name = other.config.node_id
        del wire.disks[name]
        again = wire.member(name, "n1", "n2", "n3")
        again.start()
        await asyncio.sleep(5)
        assert again.machine.state.cluster_id == "", "the others do not speak to it"
        wire.away.add(other.id)
        await leader.decisions.propose(ReplaceDisk(other.id, other.identity.disk))
        await asyncio.sleep(0.1)
        assert raft_status.of(leader, steady_s()).peers[other.url].match == 0, "what the lost disk had is gone"
        wire.away.clear()
        await until(lambda: leader.machine.state.nodes[other.id].disk == again.identity.disk)
        assert wire.ended == []

    async def test_node_exits_when_its_disk_fails(self, wire: Wire) -> None:
        (node,) = await wire.found("n1")
        node._disk_failed("it is full")
        assert (wire.ended, node.runner.is_dead) == ([node.id], True)

    async def test_node_exits_if_its_log_names_another_disk(self, wire: Wire) -> None:
        """Somebody copied its log to a new disk."""
        (node,) = await wire.found("n1")
        await node.stop()
        wire.disks["n1"].identity = None
        copy = wire.member("n1", "n1")
        copy.start()
        await until(lambda: wire.ended == [copy.id], 20)

    async def test_a_node_registers_again_if_the_other_disk_was_declared_lost_meanwhile(
        self, wire: Wire, monkeypatch: pytest.MonkeyPatch
    ) -> None:
        """Its log has that decision only when it has caught up."""
        (node,) = await wire.found("n1")
        await node.stop()
        wire.disks["n1"].identity = None
        again, caught_up_s = wire.member("n1", "n1"), list[float]()

        async def catch_up() -> None:
            await again.decisions.propose(ReplaceDisk(node.id, node.identity.disk), "once")
            caught_up_s.append(steady_s())

        monkeypatch.setattr(again.decisions, "confirm_read", catch_up)
        again.start()
        await until(lambda: len(caught_up_s) == 2)
        assert (wire.ended, again.machine.state.nodes[node.id].disk) == ([], again.identity.disk)
        assert caught_up_s[1] - caught_up_s[0] == pytest.approx(JOIN_RETRY_S, abs=0.1), "after a pause"

    def test_process_flushes_its_log_before_it_exits(self, monkeypatch: pytest.MonkeyPatch) -> None:
        happened: list[object] = []
        monkeypatch.setattr(logging, "shutdown", lambda: happened.append("the log is written"))
        monkeypatch.setattr(os, "_exit", happened.append)
        _end_process()
        assert happened == ["the log is written", EXIT_CODE]
