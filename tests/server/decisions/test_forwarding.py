"""Forwarding of proposals to the leader: no response can break the forwarding node."""

import asyncio

import msgspec
import pytest

from simpul_server.decisions.decide import PATH, REQUEST_BYTES_MAX, _Forwarder
from simpul_server.decisions.replicated.commands import Outcome
from simpul_server.error_registry import NotCommitted
from simpul_server.raft.waiting import Unknown
from tests.harness.in_process.local_listener import bound, listen, network
from tests.harness.support import DEADLINE_S

ME = "http://127.0.0.1:1"


@pytest.fixture(autouse=True)
def _only_a_hang_times_out(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr("simpul_server.decisions.decide.FORWARD_DEADLINE_S", 2 * DEADLINE_S)
    monkeypatch.setattr("simpul_server.raft.peers.listener.PROVE_S", DEADLINE_S)


@pytest.mark.parametrize("answer", [[], [("done", None, "")] * 3, "nonsense"], ids=["none", "too many", "no answers"])
async def test_malformed_leader_response_leaves_the_outcome_unknown(answer: object) -> None:
    async def respond(_: str, __: bytes) -> bytes:
        return msgspec.msgpack.encode(answer)

    at, leader = bound()
    listener = await listen(at, network(leader, ME), {PATH: respond})
    forwarder = _Forwarder(leader, network(ME, leader))
    with pytest.raises(Unknown):
        await asyncio.wait_for(forwarder.propose(b"x"), DEADLINE_S)
    await forwarder.stop()
    await listener.stop()


async def test_many_large_proposals_at_once_all_reach_the_leader() -> None:
    async def respond(_: str, body: bytes) -> bytes:
        return msgspec.msgpack.encode([("done", Outcome("ok", {}), "")] * len(msgspec.msgpack.decode(body)))

    at, leader = bound()
    listener = await listen(at, network(leader, ME), {PATH: respond})
    forwarder = _Forwarder(leader, network(ME, leader))
    largest = bytes(REQUEST_BYTES_MAX)
    outcomes = await asyncio.gather(*(forwarder.propose(largest) for _ in range(40)))
    assert {outcome.code for outcome in outcomes} == {"ok"}
    await forwarder.stop()
    await listener.stop()


async def test_cancelled_proposal_does_not_affect_others_in_its_batch() -> None:
    has_come, may_answer = asyncio.Event(), asyncio.Event()

    async def respond(_: str, body: bytes) -> bytes:
        has_come.set()
        await may_answer.wait()
        return msgspec.msgpack.encode([("done", Outcome("ok", {}), "")] * len(msgspec.msgpack.decode(body)))

    at, leader = bound()
    listener = await listen(at, network(leader, ME), {PATH: respond})
    forwarder = _Forwarder(leader, network(ME, leader))
    given_up, other = (asyncio.create_task(forwarder.propose(b"x")) for _ in range(2))
    async with asyncio.timeout(DEADLINE_S):
        await has_come.wait()
        given_up.cancel()
        await asyncio.wait([given_up])
        may_answer.set()
        assert (await other).code == "ok"
    await forwarder.stop()
    await listener.stop()


def test_unknown_error_code_of_a_later_release_raises_not_committed() -> None:
    with pytest.raises(NotCommitted, match="it was refused as better_error"):
        Outcome("better_error", {"because": "of it"}).result()
