"""A lease longer than usual is announced first: decided by the leader, seen by the node when its log has come to it."""

import asyncio
from functools import partial
from typing import Any, cast

import pytest

from simpul_server.decisions.decide import Decisions
from simpul_server.decisions.node.delegation import GRANT_GRACE_S, LEADERLESS_START_S, START_WITH_LEADER_S, Delegation
from simpul_server.decisions.recovery.announcement import LeaseAnnouncement
from simpul_server.decisions.recovery.leases import Leases
from simpul_server.decisions.replicated import commands
from simpul_server.decisions.replicated.commands import Command, RegisterNode, Request
from simpul_server.decisions.replicated.machine import DecisionMachine
from simpul_server.error_registry import LeaseNotCovered, NoDelegation, NodeRemoved, NotCommitted
from simpul_server.runtime import system_calls
from simpul_server.runtime.clock import steady_s
from tests.harness.in_process.late_decisions import LateDecisions

ME = "http://127.0.0.1:8001"


class LogBehind:
    """Fake Decisions of a lagging node: a proposal's outcome arrives before its log entry."""

    def __init__(self, machine: DecisionMachine, *, catches_up: bool = True) -> None:
        self._machine = machine
        self.catches_up = catches_up
        self._log: list[bytes] = []
        self._index = 1
        self.proposed = 0

    async def propose(self, command: Command, **_: Any) -> None:
        self.proposed += 1
        self._log.append(commands.encode(Request(f"id-{self.proposed}", command)))

    async def confirm_read(self, *_: Any) -> None:
        if not self.catches_up:
            raise NotCommitted(reason="no leader")
        for data in self._log:
            self._index += 1
            self._machine.apply(self._index, data)
        self._log.clear()


def delegation(decisions_of: Any) -> tuple[Delegation, Any]:
    machine = DecisionMachine()
    machine.apply(1, commands.encode(Request("me", RegisterNode(ME, "n1", "disk"))))
    decisions = decisions_of(machine)
    announcement = LeaseAnnouncement(ME, machine, cast("Decisions", decisions))
    made = Delegation(announcement, Leases(), usual_ms=60_000)
    made.extend(steady_s(), 10_000)
    return made, decisions


def test_a_node_whose_log_is_behind_grants_as_soon_as_it_sees_what_was_decided() -> None:
    made, decisions = delegation(LogBehind)
    asyncio.run(made.obtain(600_000))
    assert made.covers(600_000)
    assert decisions.proposed == 1, "decided once is enough"


@pytest.fixture
def clock(monkeypatch: pytest.MonkeyPatch) -> list[float]:
    now = [100.0]
    monkeypatch.setattr(system_calls, "clock_s", lambda _: now[0])
    return now


def test_the_announced_length_is_granted_without_a_decision_until_the_delegation_ends(clock: list[float]) -> None:
    made, decisions = delegation(LogBehind)
    clock[0] += 10
    asyncio.run(made.obtain(60_000))
    assert (made.covers(60_000), made.covers(60_001), decisions.proposed) == (True, False, 0)
    clock[0] += 0.001
    assert not made.covers(60_000)
    with pytest.raises(NoDelegation):
        asyncio.run(made.obtain(600_000))
    assert decisions.proposed == 0, "a node without a delegation announces nothing"


async def test_announcement_is_lowered_only_if_longer_than_usual_and_delegated(clock: list[float]) -> None:
    made, decisions = delegation(LogBehind)

    async def proposed() -> int:
        made.lower_if_due()
        await asyncio.sleep(0)
        return int(decisions.proposed)

    assert await proposed() == 0
    await made.obtain(600_000)
    assert not made.covers(600_001), "the shortest length that is enough"
    assert await proposed() == 1, "Redis may not have granted the lease yet"
    clock[0] += 11
    assert await proposed() == 1
    made.extend(steady_s(), 10_000)
    assert await proposed() == 2


@pytest.mark.parametrize(("has_leader", "limit_s"), [(False, LEADERLESS_START_S), (True, START_WITH_LEADER_S)])
def test_a_starting_node_waits_a_limited_time_for_its_first_delegation(clock, has_leader, limit_s) -> None:
    nothing: Any = None
    made = Delegation(nothing, Leases(), usual_ms=60_000)
    made.extend(steady_s(), 0)
    clock[0] += limit_s - 1
    assert made.is_awaited(has_leader=has_leader)
    clock[0] += 1
    assert not made.is_awaited(has_leader=has_leader)


def test_a_node_that_is_a_member_again_waits_for_its_first_delegation() -> None:
    made, _ = delegation(LogBehind)
    is_awaited = []
    for happens in (
        partial(made.close, NodeRemoved(url="http://n1:8001")),
        partial(made.close, None),
        partial(made.extend, steady_s(), 10_000),
    ):
        happens()
        is_awaited.append(made.is_awaited(has_leader=True))
    assert is_awaited == [False, True, False]


def test_long_lease_is_refused_if_the_log_never_shows_its_announcement() -> None:
    made, _ = delegation(lambda machine: LogBehind(machine, catches_up=False))
    with pytest.raises(LeaseNotCovered):
        asyncio.run(made.obtain(600_000))


def test_a_node_whose_delegation_ended_while_it_announced_a_lease_grants_nothing() -> None:
    class Slow(LogBehind):
        async def confirm_read(self, *_: Any) -> None:
            await super().confirm_read()
            made.ends_at = steady_s() - 1

    made, _ = delegation(Slow)
    with pytest.raises(NoDelegation):
        asyncio.run(made.obtain(600_000))


def test_a_shorter_announcement_that_is_decided_late_leaves_no_long_lease_uncovered(clock: list[float]) -> None:
    async def lease_beside_a_late_decision() -> Delegation:
        made, decisions = delegation(LateDecisions)
        await made.obtain(600_000)
        clock[0] += GRANT_GRACE_S
        decisions.is_late = True
        made.lower_if_due()
        await decisions.has_given_up.wait()
        decisions.is_late = False
        await made.obtain(600_000)
        decisions.decide_late()
        return made

    assert asyncio.run(lease_beside_a_late_decision()).covers(600_000)


async def test_pending_shorter_announcement_counts_despite_a_later_longer_proposal(clock: list[float]) -> None:
    made, decisions = delegation(LogBehind)
    await made.obtain(600_000)
    clock[0] += GRANT_GRACE_S
    decisions.catches_up = False
    made.lower_if_due()
    await asyncio.sleep(0)
    with pytest.raises(LeaseNotCovered):
        await made.obtain(600_000)


async def test_report_during_an_announcement_does_not_lower_it() -> None:
    class Reporting(LogBehind):
        async def confirm_read(self, *_: Any) -> None:
            await super().confirm_read()
            made.lower_if_due()
            await asyncio.sleep(0)

    made, decisions = delegation(Reporting)
    await made.obtain(600_000)
    assert (made.covers(600_000), decisions.proposed) == (True, 1)


async def test_concurrent_leases_of_different_lengths_are_all_announced() -> None:
    class Remote(LogBehind):
        async def propose(self, command: Command, **_: Any) -> None:
            await super().propose(command)
            await asyncio.sleep(0)

    made, _ = delegation(Remote)
    await asyncio.gather(*map(made.obtain, (600_000, 3_600_000, 7_200_000)))
    assert made.covers(7_200_000)
