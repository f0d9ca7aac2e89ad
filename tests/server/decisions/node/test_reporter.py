"""What a node reports to the leader, when, and what the response allows it to do."""

import asyncio
import itertools
from collections.abc import AsyncIterator
from pathlib import Path
from types import SimpleNamespace
from typing import Any

import pytest

from simpul_server.decisions.node.delegation import GRANT_GRACE_S, Delegation
from simpul_server.decisions.node.fence import Fence
from simpul_server.decisions.node.reporter import LEADERLESS_S, Reporter
from simpul_server.decisions.node.reports import Report, ReportResponse, encoder, report_decoder
from simpul_server.decisions.node.topology_rules import ExternalNodeRules
from simpul_server.decisions.recovery.announcement import LeaseAnnouncement
from simpul_server.decisions.recovery.earlier_leases import EarlierLeases
from simpul_server.decisions.recovery.leases import Leases
from simpul_server.decisions.replicated.commands import (
    AcceptedPrimary,
    ChangeSetting,
    Command,
    EnforceKeys,
    RaiseGeneration,
    RegisterNode,
    StageScripts,
)
from simpul_server.error_registry import NoDelegation, NotCommitted
from simpul_server.keys import PARTITIONS
from simpul_server.raft.peers.connection import Unreachable
from simpul_server.runtime.clock import steady_s
from simpul_server.store.lua_build.bundle import pack
from tests.harness.in_process.fenced_redis import FencedRedis, Log
from tests.harness.in_process.small_script_set import small_set
from tests.harness.in_process.virtual_time import VIRTUAL_TIME, Backend, until
from tests.harness.support import DEFAULT_FLAVOUR, RedisServer

ME = "http://n1"
ACCEPTED = AcceptedPrimary("run of redis1", "data of redis1")


@pytest.fixture
def anyio_backend() -> Backend:
    return VIRTUAL_TIME


class Node:
    """A fake Runner, LeaderConnection and Scripts."""

    def __init__(self, redis: FencedRedis, folder: Path, *, is_disk_new: bool = True) -> None:
        self.log, self.redis = Log().found(), redis
        self.soft_state = SimpleNamespace(leader="http://n2", term=1)
        self.applied = 0
        self.answer = ReportResponse(10_000, 0, "", "")
        self.is_away = False
        self.reports: list[tuple[float, Report]] = []
        self.caught_up = 0
        self.leases = Leases()
        self.fence = Fence(self.log.machine)
        decisions: Any = self
        announcement = LeaseAnnouncement(ME, self.log.machine, decisions)
        self.delegation = Delegation(announcement, self.leases, usual_ms=60_000)
        settled = EarlierLeases(
            self.log.machine, decisions, announcement, self.leases, path=folder / "note", is_disk_new=is_disk_new
        )
        parts: Any = {"runner": self, "leader": self, "decisions": self, "primaries": redis}
        self.reporter = Reporter(
            ME,
            machine=self.log.machine,
            fence=self.fence,
            leases=self.leases,
            delegation=self.delegation,
            rules=ExternalNodeRules(None),
            shipped="set",
            earlier_leases=settled,
            **parts,
        )
        scripts: Any = self
        primaries: Any = redis
        self.fence.connect(primaries, scripts, self.reporter, ExternalNodeRules(None))
        self._changed = asyncio.Event()

    def activate(self, *_: Any) -> None: ...

    async def changed(self) -> None:
        await self._changed.wait()

    async def propose(self, command: Command, **_: Any) -> None:
        self.log.decide(command)

    async def confirm_read(self, *_: Any) -> None:
        self.caught_up += 1
        if self.is_away:
            raise NotCommitted(reason="no leader")

    async def ask(self, _: str, body: bytes, __: float) -> bytes:
        if self.is_away:
            raise Unreachable("lost")
        self.reports.append((steady_s(), report_decoder.decode(body)))
        await asyncio.sleep(0.01)
        return encoder.encode(self.answer)

    async def report(self) -> int:
        """Wait for the next report and return the number of reports."""
        before = len(self.reports)
        await until(lambda: len(self.reports) > before)
        return before + 1

    def pauses_s(self) -> list[float]:
        times = [at for at, _ in self.reports]
        return [round(after - before, 2) for before, after in itertools.pairwise(times)]


@pytest.fixture
async def reporting_node(servers: dict[str, RedisServer], tmp_path: Path) -> AsyncIterator[Node]:
    redis = FencedRedis(servers[DEFAULT_FLAVOUR].port)
    made = Node(redis, tmp_path)
    made.log.decide(RegisterNode(ME, "n1", "disk"))
    made.reporter.start()
    await until(lambda: made.reports)
    yield made
    await made.reporter.stop()
    redis.close()


async def test_a_node_reports_each_second_and_more_often_if_less_is_delegated(reporting_node: Node) -> None:
    await asyncio.sleep(5)
    assert reporting_node.pauses_s()[-3:] == [1.0, 1.0, 1.0]
    before = await reporting_node.report()
    reporting_node.log.decide(ChangeSetting("delegation_ms", 2_000))
    await asyncio.sleep(0.05)
    assert len(reporting_node.reports) > before, "at once"
    await asyncio.sleep(2)
    assert reporting_node.pauses_s()[-3:] == [0.2, 0.2, 0.2]


async def test_response_extends_the_delegation_up_to_the_configured_length(reporting_node: Node) -> None:
    await asyncio.sleep(0.02)
    assert reporting_node.delegation.left_s() == pytest.approx(10, abs=0.1)
    reporting_node.answer = ReportResponse(600_000, 0, "", "", tokens=(7,) * PARTITIONS)
    await asyncio.sleep(1.1)
    assert reporting_node.delegation.left_s() == pytest.approx(10, abs=1.1)
    assert reporting_node.fence.tokens.all() == (7,) * PARTITIONS
    reporting_node.is_away = True
    await asyncio.sleep(11)
    assert reporting_node.delegation.left_s() == 0
    with pytest.raises(NoDelegation) as refused:
        reporting_node.delegation.check()
    assert refused.value.fields["silent_ms"] == pytest.approx(11_500, abs=600)


async def test_report_has_the_lease_time_of_the_earlier_generation_only(reporting_node: Node) -> None:
    reporting_node.leases.granted(b"lock", b"alice", 1, "exclusive", 30_000, sent_at=steady_s())
    before = await reporting_node.report()
    reporting_node.log.decide(RaiseGeneration(0, 1, (ACCEPTED,), "lost"))
    reporting_node.leases.granted(b"lock", b"bob", 2, "exclusive", 90_000, sent_at=steady_s())
    await asyncio.sleep(0.05)
    assert len(reporting_node.reports) == before + 1, "at once"
    report = reporting_node.reports[-1][1]
    assert (report.generation, report.run_ids) == (1, ("run of redis1",))
    assert report.old_leases_ms == pytest.approx(30_000, abs=1_100)


async def test_only_decisions_that_the_leader_waits_for_trigger_a_report(reporting_node: Node) -> None:
    scripts = small_set(2)
    for command, is_awaited in ((EnforceKeys(True), False), (StageScripts(scripts.version, pack(scripts)), True)):
        before = await reporting_node.report()
        reporting_node.log.decide(command)
        await asyncio.sleep(0.05)
        assert (len(reporting_node.reports) > before) is is_awaited


async def test_a_longer_lease_is_announced_only_while_it_runs(reporting_node: Node) -> None:
    await asyncio.sleep(0.05)
    await reporting_node.delegation.obtain(600_000)
    assert reporting_node.log.machine.state.cover(ME).lease_ms == 600_000
    await until(lambda: reporting_node.log.machine.state.cover(ME).lease_ms == 60_000, GRANT_GRACE_S + 2)


async def test_leases_of_an_earlier_process_are_reported(servers: dict[str, RedisServer], tmp_path: Path) -> None:
    redis = FencedRedis(servers[DEFAULT_FLAVOUR].port)
    node = Node(redis, tmp_path, is_disk_new=False)
    node.log.decide(RegisterNode(ME, "n1", "disk"))
    node.reporter.start()
    await until(lambda: node.reports)
    assert node.reports[0][1].old_leases_ms > 59_000
    await node.reporter.stop()
    redis.close()


class TestTrouble:
    async def test_trouble_returns_the_response_to_a_report_sent_after_the_call(self, reporting_node: Node) -> None:
        await reporting_node.report()
        asked_s = steady_s()
        answers = await asyncio.gather(*(reporting_node.reporter.report_mismatch() for _ in range(3)))
        assert answers == [reporting_node.answer] * 3
        assert steady_s() - asked_s < 0.1, "at once"
        assert [(at >= asked_s, one.has_mismatch) for at, one in reporting_node.reports[-2:]] == [
            (False, False),
            (True, True),
        ]
        await asyncio.sleep(1.1)
        assert not reporting_node.reports[-1][1].has_mismatch

    async def test_node_catches_up_with_the_leaders_log_before_trouble_returns(self, reporting_node: Node) -> None:
        await asyncio.sleep(0.5)
        for applied, catches_up in ((5, 1), (4, 0)):
            reporting_node.applied, reporting_node.caught_up = 4, 0
            reporting_node.answer = ReportResponse(0, applied, "", "")
            await reporting_node.reporter.report_mismatch()
            assert reporting_node.caught_up == catches_up

    async def test_trouble_returns_none_without_a_leader(self, reporting_node: Node) -> None:
        reporting_node.is_away, reporting_node.soft_state.leader = True, None
        asked_s = steady_s()
        assert await reporting_node.reporter.report_mismatch() is None
        assert steady_s() - asked_s == pytest.approx(LEADERLESS_S, abs=0.1)


async def test_nothing_is_reported_before_the_leases_of_earlier_processes_are_known(
    servers: dict[str, RedisServer], tmp_path: Path
) -> None:
    redis = FencedRedis(servers[DEFAULT_FLAVOUR].port)
    node = Node(redis, tmp_path)
    node.is_away = True
    node.reporter.start()
    await asyncio.sleep(3)
    assert node.reports == []
    node.is_away = False
    await until(lambda: node.reports, 1.5)
    node.log.decide(RegisterNode(ME, "n1", "disk"))
    before = len(node.reports)
    await asyncio.sleep(0.05)
    assert len(node.reports) > before, "the leader may let it grant locks now"
    await node.reporter.stop()
    redis.close()
