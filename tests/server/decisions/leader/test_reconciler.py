"""The leader's reconciliation passes: when they run, what they do, and what they report to nodes and operators."""

import asyncio
from collections.abc import AsyncIterator, Callable, Collection
from math import inf
from types import SimpleNamespace
from typing import Any

import pytest

from simpul_server.decisions.generations.control import Disputed, Foreign, ResponseFields
from simpul_server.decisions.generations.core.records import Records
from simpul_server.decisions.generations.restoration import Restoration
from simpul_server.decisions.leader import misplaced_leader, reconciler
from simpul_server.decisions.leader.external_policy import ExternalPolicy
from simpul_server.decisions.leader.reconciler import Reconciler
from simpul_server.decisions.leader.rollout import Rollout
from simpul_server.decisions.leader.suspensions import Suspensions
from simpul_server.decisions.node.fence_scripts import Refused
from simpul_server.decisions.node.reports import Report, ReportResponse, encoder, response_decoder
from simpul_server.decisions.recovery.highest_tokens import HighestTokens
from simpul_server.decisions.replicated.commands import (
    AcceptedPrimary,
    AnnounceLongestLease,
    ChangeSetting,
    RaiseGeneration,
)
from simpul_server.error_registry import NotCommitted, RaftMessageInvalid, StoreReadOnly, StoreUnavailable
from simpul_server.keys import PARTITIONS, Keys
from simpul_server.limits import LEASE_MS_MIN
from tests.harness.in_process.raft_members import Member, Members
from tests.harness.in_process.small_script_set import small_set
from tests.harness.in_process.virtual_time import VIRTUAL_TIME, Backend, until

A, B, C = "http://a", "http://b", "http://c"
READ_ONLY = StoreReadOnly(reason="it follows another server")
AWAY = StoreUnavailable(address="redis:6379", reason="connection refused")


@pytest.fixture
def anyio_backend() -> Backend:
    return VIRTUAL_TIME


class Redis:
    """A fake GenerationControl. Redis accepts the fence at once, unless `trouble` is set."""

    def __init__(self, member: Member) -> None:
        self.tokens = HighestTokens()
        self.records = Records(Keys("test").partitions)
        self.restoration = Restoration(
            member.machine,
            primaries=None,
            scripts=None,
            records=self.records,
            checks=SimpleNamespace(is_fenced=lambda _: False),
            clocks=None,
            node_statuses=member.statuses,
            known_holds=None,
        )
        self.restore, self.quarantine_left_s = self.restoration.reconcile, self.restoration.left_s
        self.trouble: Exception | None = None
        self.is_reached = True
        self.takes_s = 0.0
        self.is_to_be_checked = False
        self.checked_at: list[float] = []
        self.whole_checks: list[float] = []
        """The start times of completed full checks."""
        self.held_back_ms = -1
        """For how long the latest fence held locks back."""
        self.objections: tuple[str, ...] = ()
        self.terms = 0
        self.on_check: Callable[[], None] = lambda: None

    def take_over(self, is_in_term: Callable[[], bool]) -> None:
        self.terms += 1
        self.restoration.take_over(is_in_term)

    def on_report(self, report: Report) -> None:
        self.tokens.learn(report.tokens)

    def response_fields(self, _: float) -> ResponseFields:
        return ResponseFields(self.tokens.all(), None, (), ())

    def check_all_again(self) -> None:
        self.is_to_be_checked = True

    def reaches_redis(self) -> bool:
        return self.is_reached

    def partial_failure(self):
        return "", ()

    async def fence(self, opposing_nodes: Callable[[str, Collection[str]], tuple[str, ...]]) -> None:
        self.on_check()
        began_s = asyncio.get_running_loop().time()
        self.checked_at.append(began_s)
        is_whole, self.is_to_be_checked = self.is_to_be_checked, False
        await asyncio.sleep(self.takes_s)
        if is_whole:
            self.whole_checks.append(began_s)
        self.held_back_ms = self.restoration.old_leases_ms()
        self.objections = opposing_nodes("new", ["new"])
        if self.trouble is not None:
            raise self.trouble

    @property
    def pauses_s(self) -> list[float]:
        """Between one check and the next."""
        return [round(after - before, 2) for before, after in zip(self.checked_at, self.checked_at[1:], strict=False)]


class Leader:
    """A member with its leader components."""

    def __init__(self, cluster: Members, member: Member) -> None:
        self.cluster, self.member, self.redis = cluster, member, Redis(member)
        self.statuses = member.statuses
        machine, decisions = member.machine, member.decisions
        primaries: Any = SimpleNamespace(moving_address=None, has_one_address=False)
        parts: Any = {
            "policy": ExternalPolicy(member.runner, machine, decisions, primaries, member.statuses),
            "generation_control": self.redis,
            "membership": self,
            "suspensions": Suspensions(machine, decisions, member.statuses, members=lambda: cluster.all),
            "in_sync": SimpleNamespace(reconcile=lambda: asyncio.sleep(0)),
        }
        self.reconciler = Reconciler(
            member.runner,
            machine,
            decisions,
            node_statuses=member.statuses,
            rollout=Rollout(machine, decisions, member.statuses, small_set(1), is_automatic=False),
            **parts,
        )
        self.tidied = 0

    async def tidy(self) -> None:
        self.tidied += 1

    async def report(self, node: str = A, **about: Any) -> ReportResponse:
        """Send a report and return the response. `about` overrides fields of a report that matches the cluster
        state."""
        usual = {"old_leases_ms": 0, "has_mismatch": False, "shipped": "", "loaded": {}, "redis": {}}
        usual |= {"generation": self.member.machine.state.generation}
        response = await self.reconciler.receive(node, encoder.encode(Report(node, **{**usual, **about})))
        return response_decoder.decode(response)


class Cluster(Members):
    def __init__(self) -> None:
        super().__init__(A, B, C)
        self.parts = {id: Leader(self, member) for id, member in self.all.items()}

    async def begin(self) -> None:
        await self.start()
        for one in self.parts.values():
            one.reconciler.start()
        self.lead = self.parts[(await self.leader()).id]
        command = RaiseGeneration(0, 1, (AcceptedPrimary("run", "data"),), "first start")
        await self.lead.member.decisions.propose(command)
        await until(lambda: self.lead.member.machine.state.script_set)
        await self.lead.report(self.lead.member.id)

    async def end(self) -> None:
        for one in self.parts.values():
            await one.reconciler.stop()
        self.stop()


@pytest.fixture
async def cluster() -> AsyncIterator[Cluster]:
    made = Cluster()
    await made.begin()
    yield made
    await made.end()


@pytest.fixture
def lead(cluster: Cluster) -> Leader:
    return cluster.lead


class TestReports:
    async def test_invalid_report_or_report_for_another_node_is_refused(self, lead: Leader) -> None:
        for body in (b"?", encoder.encode(Report(B, 1, 0, False, "", {}, {}))):
            with pytest.raises(RaftMessageInvalid):
                await lead.reconciler.receive(A, body)

    async def test_follower_refuses_reports_at_once(self, cluster: Cluster) -> None:
        follower = next(one for one in cluster.parts.values() if one is not cluster.lead)
        cluster.cut_off.add(follower.member.id)
        began_s = asyncio.get_running_loop().time()
        with pytest.raises(NotCommitted, match="is not the leader"):
            await follower.report()
        assert asyncio.get_running_loop().time() == began_s

    async def test_a_leader_that_was_deposed_meanwhile_lets_nobody_grant_locks(self, lead: Leader) -> None:
        await lead.report()
        response = asyncio.create_task(lead.report())
        await asyncio.sleep(0)
        assert await lead.member.runner.hand_over(1)
        with pytest.raises(NotCommitted, match="is not the leader"):
            await response

    async def test_leader_without_a_majority_grants_no_delegation(self, cluster: Cluster) -> None:
        cluster.cut_off.add(cluster.lead.member.id)
        with pytest.raises(NotCommitted):
            await cluster.lead.report()

    async def test_registered_nodes_may_grant_locks_once_they_have_the_generation(self, lead: Leader) -> None:
        usual_ms = lead.member.machine.setting("delegation_ms")
        assert (await lead.report()).delegation_ms == usual_ms
        assert (await lead.report(generation=0)).delegation_ms == 0
        assert (await lead.report("http://stranger")).delegation_ms == 0

    async def test_highest_tokens_known_to_any_node_are_sent_to_all(self, lead: Leader) -> None:
        await lead.report(A, tokens=(7,) * PARTITIONS)
        assert (await lead.report(B)).tokens == (7,) * PARTITIONS

    async def test_troubled_node_gets_the_result_of_a_check_that_began_after_its_report(self, lead: Leader) -> None:
        """That check does not wait for the regular interval."""
        redis, loop = lead.redis, asyncio.get_running_loop()
        redis.takes_s = 0.1
        await lead.report(has_mismatch=True)
        checks = len(redis.checked_at)
        first = asyncio.create_task(lead.report(has_mismatch=True))
        await until(lambda: len(redis.checked_at) == checks + 1)
        asked_s = loop.time()
        await lead.report(has_mismatch=True)
        assert redis.whole_checks[-1] >= asked_s
        assert loop.time() - asked_s < 0.5
        await first

    async def test_changed_report_triggers_a_check_at_once(self, lead: Leader) -> None:
        await lead.report()
        for is_news in (False, True):
            checks = len(lead.redis.checked_at)
            await until(lambda: len(lead.redis.checked_at) > checks)  # noqa: B023
            checks = len(lead.redis.checked_at)
            await lead.report(shipped="other" if is_news else "")
            await asyncio.sleep(0.3)
            assert (len(lead.redis.checked_at) > checks) is is_news

    async def test_a_troubled_node_is_refused_if_redis_does_not_answer_the_leader(self, lead: Leader) -> None:
        await lead.report()
        lead.redis.takes_s = reconciler.PASS_WAIT_S + 1
        with pytest.raises(NotCommitted, match="Redis does not respond to the leader"):
            await lead.report(has_mismatch=True)


class TestTrouble:
    @pytest.mark.parametrize(
        ("trouble", "expected"),
        [
            (Refused(READ_ONLY), (READ_ONLY.detail, "", READ_ONLY.code)),
            (Foreign("other"), ("Redis holds the data of the cluster other", "other", "")),
            (Disputed("another Redis"), (reconciler._AWAITING_REPORTS, "", "")),
            (AWAY, (AWAY.detail, "", "")),
        ],
        ids=["refused", "foreign", "disputed", "away"],
    )
    async def test_response_explains_why_redis_cannot_be_used(
        self, lead: Leader, trouble: Exception, expected: tuple[str, str, str]
    ) -> None:
        lead.redis.trouble = trouble
        for _ in range(2):
            response = await lead.report(has_mismatch=True)
            assert (response.mismatch, response.foreign, response.refusal.code if response.refusal else "") == expected
        lead.redis.trouble = None
        await asyncio.sleep(1.1)
        response = await lead.report(has_mismatch=True)
        assert (response.mismatch, response.foreign, response.refusal) == ("", "", None)

    async def test_refused_fence_is_retried_with_backoff_and_blocks_no_report(self, lead: Leader) -> None:
        lead.redis.trouble = Refused(READ_ONLY)
        await lead.report(has_mismatch=True)
        lead.redis.checked_at.clear()
        await asyncio.sleep(9)
        asked_s = asyncio.get_running_loop().time()
        assert (await lead.report(has_mismatch=True)).refusal is not None
        assert asyncio.get_running_loop().time() - asked_s < 0.2
        assert lead.redis.pauses_s[-3:] == [1.0, 1.0, 1.0]
        assert lead.redis.pauses_s[:3] == [0.06, 0.07, 0.09]
        lead.redis.trouble = None
        await asyncio.sleep(1.1)
        lead.redis.trouble = Refused(READ_ONLY)
        await asyncio.sleep(1.1)
        assert 0.05 in lead.redis.pauses_s

    async def test_failing_redis_is_checked_often_and_a_healthy_one_once_a_second(self, lead: Leader) -> None:
        await asyncio.sleep(5)
        assert lead.redis.pauses_s[-3:] == [1.0, 1.0, 1.0]
        lead.redis.trouble = AWAY
        await asyncio.sleep(2)
        assert lead.redis.pauses_s[-3:] == [0.05, 0.05, 0.05]

    async def test_a_refusal_is_known_until_redis_says_something_else(self, lead: Leader) -> None:
        lead.redis.trouble = Refused(READ_ONLY)
        await lead.report(has_mismatch=True)
        lead.redis.trouble = AWAY
        await asyncio.sleep(2)
        assert lead.reconciler.mismatch.refusal is READ_ONLY
        lead.redis.is_reached, lead.redis.trouble = False, None
        await asyncio.sleep(2)
        assert lead.reconciler.mismatch.refusal is READ_ONLY

    async def test_each_trouble_is_logged_once_until_it_is_over(
        self, lead: Leader, caplog: pytest.LogCaptureFixture
    ) -> None:
        caplog.set_level("INFO", "simpul.decisions")

        def logged() -> list[str]:
            found = [one.getMessage() for one in caplog.records if "does not match" in one.msg or "again" in one.msg]
            caplog.clear()
            return found

        for _ in range(2):
            lead.redis.trouble = Refused(READ_ONLY)
            await asyncio.sleep(3)
            assert logged() == [f"Redis does not match the cluster state: {READ_ONLY.detail}"]
            lead.redis.trouble = None
            await asyncio.sleep(3)
            assert logged() == ["Redis accepts the generation again"]


class TestTerms:
    async def test_a_leader_begins_with_nothing_known_of_an_earlier_term(self, cluster: Cluster) -> None:
        """Also if another one led for a moment only, and let nodes grant locks that this one does not know of."""
        lead = cluster.lead
        lead.redis.trouble = Refused(READ_ONLY)
        await lead.report(has_mismatch=True)
        lead.redis.records.on_quarantine_reported(lead.redis.records.partitions[0], inf)
        assert lead.reconciler.quarantine_left_s() > 0
        terms = lead.redis.terms
        assert await lead.member.runner.hand_over(1)
        lead.redis.trouble = AWAY
        other = await cluster.leader()
        assert await other.runner.hand_over(1, lead.member.id)
        await until(lambda: lead.redis.terms == terms + 1, 2)
        await until(lambda: lead.reconciler.mismatch.description, 1)
        assert lead.statuses.latest == {}
        assert lead.reconciler.mismatch.refusal is None
        assert lead.reconciler.quarantine_left_s() == 0

    async def test_lease_knowledge_of_an_earlier_term_is_not_used_for_the_quarantine(self, lead: Leader) -> None:
        """Otherwise locks could be granted too early."""
        lead.redis.takes_s = 1
        checks = len(lead.redis.checked_at)
        await until(lambda: len(lead.redis.checked_at) > checks)
        lead.redis.held_back_ms = -1
        assert await lead.member.runner.hand_over(1)
        other = await lead.cluster.leader()
        assert await other.runner.hand_over(1, lead.member.id)
        await until(lead.member.runner.leads, 0.5)
        await asyncio.sleep(lead.redis.checked_at[-1] + 1.1 - asyncio.get_running_loop().time())
        assert lead.redis.held_back_ms == -1

    async def test_report_waiting_for_a_check_is_refused_when_the_leader_is_deposed(self, lead: Leader) -> None:
        lead.redis.takes_s = 0.3
        waiting = asyncio.create_task(lead.report(has_mismatch=True))
        await asyncio.sleep(0.1)
        assert await lead.member.runner.hand_over(1)
        began_s = asyncio.get_running_loop().time()
        with pytest.raises(NotCommitted, match="is not the leader"):
            await waiting
        assert asyncio.get_running_loop().time() - began_s < 1

    async def test_new_leader_applies_all_earlier_decisions_before_it_checks_redis(self, cluster: Cluster) -> None:
        other = next(one for one in cluster.parts.values() if one is not cluster.lead)
        core, knew = other.member.runner.core, list[bool]()
        other.redis.on_check = lambda: knew.append(core.may_serve_reads() and core.log.applied == core.log.commit)
        assert await cluster.lead.member.runner.hand_over(1, other.member.id)
        await asyncio.sleep(3)
        assert knew
        assert all(knew)


async def test_quarantine_lasts_as_long_as_the_leases_that_nodes_report(lead: Leader) -> None:
    for longest_s in (20, 5):
        for node in (A, B, C):
            await lead.report(node, old_leases_ms=longest_s * 1000 if node == C else 0)
        await asyncio.sleep(2)
        assert lead.redis.held_back_ms == pytest.approx(1000 * longest_s - 2_000, abs=1_500)
    await lead.member.decisions.propose(ChangeSetting("quarantine", 0))
    await asyncio.sleep(1.1)
    assert lead.redis.held_back_ms == 0


async def test_quarantine_for_the_leases_of_an_adopted_cluster_counts_down(lead: Leader) -> None:
    await lead.member.decisions.propose(
        RaiseGeneration(1, 2, (AcceptedPrimary("run", "data"),), "adopted", hold_ms=20_000)
    )
    for node in (A, B, C):
        await lead.report(node)
    await asyncio.sleep(10)
    assert lead.redis.held_back_ms == pytest.approx(10_000, abs=2_500)


class TestBackgroundTasks:
    async def test_node_that_stays_cut_off_from_redis_loses_its_partitions(self, lead: Leader) -> None:
        for _ in range(10):
            for node in (A, B, C):
                lead.cluster.report(lead.member, node, run_ids=() if node == C else ("run",))
            await asyncio.sleep(1)
        assert set(lead.member.machine.state.owners) == {A, B}

    async def test_partitions_are_assigned_to_the_nodes_that_report(self, lead: Leader) -> None:
        state = lead.member.machine.state
        assert not state.owners, "not all nodes had the time to report"
        for node in (A, B, C):
            await lead.report(node)
        await until(lambda: {*state.owners} == {A, B, C})
        assignment = state.assignment
        await asyncio.sleep(3)
        assert state.assignment == assignment, "nothing has changed"
        await asyncio.sleep(3)
        for node in (A, B):
            await lead.report(node)
        await until(lambda: {*state.owners} == {A, B})

    async def test_members_are_tidied_and_longer_delegations_forgotten(self, lead: Leader) -> None:
        assert lead.tidied
        for node in (A, B, C):
            await lead.member.decisions.propose(AnnounceLongestLease(node, 0, LEASE_MS_MIN))
        await lead.member.decisions.propose(ChangeSetting("delegation_ms", 1_000))
        assert lead.member.machine.state.delegation_most_ms() == 10_000
        await asyncio.sleep(12)
        assert lead.member.machine.state.delegation_most_ms() == 1_000


class TestLeaderWithoutRedis:
    def sees(self, lead: Leader, node: str, *run_ids: str) -> None:
        lead.cluster.report(lead.member, node, run_ids=run_ids)

    async def test_a_leader_without_redis_hands_over_to_a_node_that_reaches_it(
        self, lead: Leader, caplog: pytest.LogCaptureFixture
    ) -> None:
        better = next(id for id in lead.cluster.all if id != lead.member.id)
        lead.redis.is_reached = False
        await asyncio.sleep(3)
        assert lead.member.runner.leads(), "nobody else reaches Redis"
        self.sees(lead, better, "run")
        await until(lambda: not lead.member.runner.leads(), 1.5)
        assert (await lead.cluster.leader()).id == better
        assert "leadership handed over" in caplog.text

    async def test_a_short_absence_of_redis_costs_no_election(self, lead: Leader) -> None:
        better = next(id for id in lead.cluster.all if id != lead.member.id)
        for is_reached in (False, True, False):
            lead.redis.is_reached = is_reached
            self.sees(lead, better, "run")
            await asyncio.sleep(misplaced_leader.WITHOUT_REDIS_S - 0.5)
        assert lead.member.runner.leads()

    async def test_failed_leadership_handover_is_retried_at_intervals(
        self, lead: Leader, caplog: pytest.LogCaptureFixture
    ) -> None:
        better = next(id for id in lead.cluster.all if id != lead.member.id)
        lead.cluster.cut_off.add(better)
        lead.redis.is_reached = False
        for _ in range(10):
            self.sees(lead, better, "run")
            await asyncio.sleep(1)
        assert 2 <= caplog.text.count("leadership kept") <= 4

    async def test_a_leader_that_reaches_another_redis_than_most_hands_over(self, lead: Leader) -> None:
        better = next(id for id in lead.cluster.all if id != lead.member.id)
        lead.redis.trouble = Disputed("another Redis")
        self.sees(lead, better, "other")
        await asyncio.sleep(3)
        assert lead.member.runner.leads(), "nor do the others reach the one that was accepted"
        self.sees(lead, better, "run")
        await asyncio.sleep(2)
        assert lead.member.runner.leads(), "that report may be older than a restart of Redis"
        self.sees(lead, better, "run")
        await until(lambda: not lead.member.runner.leads(), 1.5)
        await until(lambda: lead.reconciler.mismatch.description == "another Redis")
        assert lead.redis.objections == (better.removeprefix("http://"),)


async def test_redis_is_left_alone_before_the_cluster_is_founded() -> None:
    members = Members(A)
    lead = Leader(members, members.all[A])
    lead.member.runner.start()
    lead.reconciler.start()
    await asyncio.sleep(3)
    assert lead.redis.checked_at == []
    await members.start()
    await asyncio.sleep(3)
    assert lead.redis.checked_at
    await lead.reconciler.stop()
    members.stop()
