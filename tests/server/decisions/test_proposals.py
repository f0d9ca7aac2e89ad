"""Proposals from any node: the leader commits each once, and the proposer learns whether the outcome is certain."""

from __future__ import annotations

import asyncio
from collections.abc import AsyncIterator
from dataclasses import replace
from typing import Any

import pytest

from simpul_server.decisions import decide
from simpul_server.decisions.decide import FORWARD_BATCH_MAX, REQUEST_BYTES_MAX, Decisions
from simpul_server.decisions.replicated import commands
from simpul_server.decisions.replicated.commands import (
    ActivateScripts,
    AnnounceLongestLease,
    ChangeSetting,
    Command,
    EnforceKeys,
    Request,
    StageScripts,
)
from simpul_server.error_registry import (
    DecisionUnknown,
    FieldInvalid,
    NotCommitted,
    RaftMessageInvalid,
    ScriptSetInvalid,
)
from simpul_server.raft.peers.channel import Answer
from simpul_server.raft.peers.connection import Unreachable
from tests.harness.in_process.raft_members import Member, Members
from tests.harness.in_process.virtual_time import VIRTUAL_TIME, Backend, until

A, B, C = "http://a", "http://b", "http://c"


@pytest.fixture
def anyio_backend() -> Backend:
    return VIRTUAL_TIME


class Cluster(Members):
    """Its nodes reach each other through `Wire`."""

    def __init__(self) -> None:
        super().__init__(A, B, C)
        self.hangs: set[str] = set()
        """Nodes that get requests and do not answer."""
        self.refuses = ""
        """The code with which nodes refuse requests."""
        self.sent: list[int] = []
        """The numbers of proposals that were sent together."""

    async def begin(self) -> None:
        self.lead = await self.start()
        self.follower = next(one for one in self.all.values() if one is not self.lead)
        await until(lambda: self.follower.runner.soft_state.leader == self.lead.id)

    async def ask(self, node: str, body: bytes) -> Answer:
        self.sent.append(len(decide._batch_decoder.decode(body)))
        if self.refuses:
            return Answer(self.refuses, b"for a reason")
        answer = await self.all[node].decisions.receive("http://sender", body)
        if node in self.hangs:
            await asyncio.sleep(10)
            raise Unreachable("no answer")
        return Answer("", answer)


@pytest.fixture
async def cluster(monkeypatch: pytest.MonkeyPatch) -> AsyncIterator[Cluster]:
    class Wire:
        """A fake Connection."""

        def __init__(self, _: Any, node: str, __: int) -> None:
            self._node = node

        async def post(self, _: str, body: bytes, deadline_s: float) -> Answer:
            try:
                async with asyncio.timeout(deadline_s):
                    return await made.ask(self._node, body)
            except TimeoutError:
                raise Unreachable("no answer in time") from None

        def close(self) -> None: ...

    monkeypatch.setattr(decide, "Connection", Wire)
    made = Cluster()
    await made.begin()
    yield made
    for member in made.all.values():
        await member.decisions.stop()
    made.stop()


def enforced(member: Member) -> bool:
    return member.machine.state.are_keys_enforced


async def test_follower_forwards_proposals_and_counts_their_outcomes(cluster: Cluster) -> None:
    follower, tasks = cluster.follower, asyncio.all_tasks()
    assert await follower.decisions.propose(EnforceKeys(True)) == {"is_enforced": True}
    await follower.decisions.confirm_read()
    assert enforced(follower)
    with pytest.raises(FieldInvalid):
        await follower.decisions.propose(ChangeSetting("unknown", 1))
    assert follower.decisions.counts == {"ok": 1, "field_invalid": 1}
    await asyncio.sleep(0)
    assert asyncio.all_tasks() <= tasks, "a node that forwards all day collects no tasks"


async def test_concurrent_proposals_are_forwarded_in_batches(cluster: Cluster) -> None:
    asked = [EnforceKeys(bool(number % 2)) for number in range(FORWARD_BATCH_MAX + 10)]
    await asyncio.gather(*map(cluster.follower.decisions.propose, asked))
    assert cluster.sent == [FORWARD_BATCH_MAX, 10]


async def test_oversized_proposal_is_refused_before_it_reaches_the_log(cluster: Cluster) -> None:
    decisions = cluster.follower.decisions
    with pytest.raises(FieldInvalid, match="request_id"):
        await decisions.propose(EnforceKeys(True), "i" * 513)
    without = len(commands.encode(Request("id", StageScripts("v", bytes(70_000)), int(cluster_ms()))))
    largest = StageScripts("v", bytes(REQUEST_BYTES_MAX - without + 70_000))
    with pytest.raises(ScriptSetInvalid):
        await decisions.propose(largest, "id")
    with pytest.raises(NotCommitted, match="the limit is"):
        await decisions.propose(StageScripts("v", largest.packed + b"1"), "id")


def cluster_ms() -> float:
    return asyncio.get_running_loop().time() * 1000


async def test_without_a_leader_nothing_was_decided(cluster: Cluster) -> None:
    cluster.cut_off |= {A, B, C}
    await until(lambda: not cluster.lead.runner.leads() and cluster.follower.runner.soft_state.leader is None)
    with pytest.raises(NotCommitted, match="a majority of the nodes cannot reach each other"):
        await cluster.follower.decisions.propose(EnforceKeys(True), timeout_s=3)
    with pytest.raises(NotCommitted, match="no leader confirmed"):
        await cluster.follower.decisions.confirm_read(3)
    assert cluster.follower.decisions.counts == {"not_committed": 1}


async def test_a_proposal_outlives_the_leader_that_it_was_sent_to_and_is_decided_once(cluster: Cluster) -> None:
    """The former one had decided it, and hung before it answered."""
    former = cluster.lead
    cluster.hangs.add(former.id)
    asked = asyncio.create_task(cluster.follower.decisions.propose(EnforceKeys(True), "id", 8))
    await until(lambda: enforced(cluster.follower))
    index = cluster.follower.machine.state.access_index
    cluster.cut_off.add(former.id)
    began_s = asyncio.get_running_loop().time()
    assert await asked == {"is_enforced": True}
    assert asyncio.get_running_loop().time() - began_s < 3, "it does not wait for the deadline of the first request"
    assert cluster.follower.machine.state.access_index == index


async def test_proposal_whose_response_is_lost_stays_in_doubt(cluster: Cluster) -> None:
    cluster.hangs |= {A, B, C}
    with pytest.raises(DecisionUnknown, match="was lost"):
        await cluster.follower.decisions.propose(EnforceKeys(True), timeout_s=4)
    with pytest.raises(DecisionUnknown, match="not committed within 1 s"):
        await cluster.follower.decisions.propose(EnforceKeys(True), timeout_s=1)
    asked = asyncio.create_task(cluster.follower.decisions.propose(EnforceKeys(True), timeout_s=9))
    await asyncio.sleep(1)
    cluster.cut_off |= {A, B, C}
    with pytest.raises(DecisionUnknown):
        await asked


async def test_a_leader_that_refuses_a_message_leaves_its_proposals_in_doubt(cluster: Cluster) -> None:
    cluster.refuses = "raft_stranger"
    with pytest.raises(DecisionUnknown, match="request refused: for a reason"):
        await cluster.follower.decisions.propose(EnforceKeys(True), timeout_s=1)


async def test_leader_only_command_is_refused_at_once_on_a_follower(cluster: Cluster) -> None:
    with pytest.raises(NotCommitted, match="is no longer the leader"):
        await cluster.follower.decisions.propose(ActivateScripts("v", ""))
    assert cluster.sent == []


async def test_a_node_with_too_many_proposals_refuses_more(cluster: Cluster, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(decide, "FORWARD_QUEUE_MAX", 3)
    cluster.hangs.add(cluster.lead.id)
    decisions = cluster.follower.decisions
    asked = [asyncio.create_task(decisions.propose(EnforceKeys(True), timeout_s=0.5))]
    await asyncio.sleep(0.1)
    asked += [asyncio.create_task(decisions.propose(EnforceKeys(True), timeout_s=0.2)) for _ in range(4)]
    answers = await asyncio.gather(*asked, return_exceptions=True)
    refused = [one for one in answers if isinstance(one, NotCommitted)]
    assert len(refused) == 1
    assert "3 proposals are already queued for" in refused[0].detail


def proposed(*asked: Command) -> bytes:
    return decide._encoder.encode([commands.encode(Request("id", one)) for one in asked])


class TestReceiving:
    @pytest.mark.parametrize(
        ("body", "why"),
        [
            (b"?", "not a valid batch"),
            (decide._encoder.encode([b"?"]), "not a valid batch"),
            (proposed(ActivateScripts("v", "")), "ActivateScripts is not for http://b to propose"),
            (proposed(AnnounceLongestLease(A, 0, 1_000)), "AnnounceLongestLease is not for http://b to propose"),
            (proposed(*[EnforceKeys(True)] * (FORWARD_BATCH_MAX + 1)), "more than 256 proposals"),
            (proposed(StageScripts("v", bytes(REQUEST_BYTES_MAX))), "one is too large"),
        ],
    )
    async def test_invalid_or_forbidden_forwarded_proposals_are_refused(
        self, cluster: Cluster, body: bytes, why: str
    ) -> None:
        with pytest.raises(RaftMessageInvalid, match=why):
            await cluster.lead.decisions.receive(B, body)

    async def test_a_node_proposes_for_itself_and_as_much_as_fits(self, cluster: Cluster) -> None:
        assert await outcomes(cluster.lead.decisions, AnnounceLongestLease(B, 0, 1_000)) == ["done"]
        many = [EnforceKeys(True)] * FORWARD_BATCH_MAX
        assert await outcomes(cluster.lead.decisions, *many) == ["done"] * FORWARD_BATCH_MAX
        without = len(commands.encode(Request("id", StageScripts("v", bytes(70_000)))))
        assert await outcomes(
            cluster.lead.decisions, StageScripts("v", bytes(REQUEST_BYTES_MAX - without + 70_000))
        ) == ["done"]

    async def test_verdict_distinguishes_refused_from_unknown(self, cluster: Cluster) -> None:
        assert await outcomes(cluster.follower.decisions, EnforceKeys(True)) == ["refused"]
        for member in cluster.all.values():
            member.disk.hangs = member is not cluster.lead
        assert await outcomes(cluster.lead.decisions, EnforceKeys(True)) == ["unknown"]
        asked = asyncio.create_task(outcomes(cluster.lead.decisions, EnforceKeys(True)))
        await asyncio.sleep(0.1)
        cluster.lead.runner.stop()
        assert await asked == ["unknown"]


async def outcomes(decisions: Decisions, *asked: Command) -> list[str]:
    return [verdict for verdict, *_ in decide._results_decoder.decode(await decisions.receive(B, proposed(*asked)))]


async def test_refused_proposal_is_retried_with_the_next_leader(cluster: Cluster) -> None:
    """A node may take another one for the leader for a moment."""
    mistaken = next(one for one in cluster.all.values() if one not in (cluster.lead, cluster.follower))
    runner = cluster.follower.runner
    runner.soft_state = replace(runner.soft_state, leader=mistaken.id)
    with pytest.raises(NotCommitted, match="not the leader"):
        await cluster.follower.decisions.propose(EnforceKeys(True), timeout_s=1)
    asked = asyncio.create_task(cluster.follower.decisions.propose(EnforceKeys(True), timeout_s=3))
    await asyncio.sleep(0.3)
    await cluster.lead.runner.hand_over(1)
    assert await asked == {"is_enforced": True}
