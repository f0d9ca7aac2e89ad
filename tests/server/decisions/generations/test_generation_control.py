"""When and why a generation begins, which partitions get a quarantine, and what the leader does if Redis refuses the
fence."""

from collections.abc import Iterator
from typing import Any

import pytest

from simpul_server.decisions.generations.control import Foreign
from simpul_server.decisions.generations.core.raise_limit import RAISES_AN_HOUR, RaiseLimit
from simpul_server.decisions.node.fence_scripts import CHECK, INSTALL, RECORD_FINDING
from simpul_server.decisions.replicated.commands import ActivateScripts, AdoptData, RaiseGeneration
from simpul_server.decisions.replicated.rules.generations import SKIPPED_TO_MAX
from simpul_server.error_registry import GenerationMoved
from simpul_server.keys import COUNTER_BITS, PARTITIONS
from tests.harness.in_process.fenced_redis import SET, FencedRedis
from tests.harness.support import DEFAULT_FLAVOUR, RedisServer
from tests.server.decisions.generations.generation_leader import ALL, FIRST, NEXT, READ_ONLY, SECOND, Leader


@pytest.fixture
def redis(servers: dict[str, RedisServer]) -> Iterator[FencedRedis]:
    made = FencedRedis(servers[DEFAULT_FLAVOUR].port)
    yield made
    made.close()


@pytest.fixture
def two(servers: dict[str, RedisServer]) -> Iterator[FencedRedis]:
    """Two primaries."""
    made = FencedRedis(servers[DEFAULT_FLAVOUR].port, 2)
    yield made
    made.close()


@pytest.fixture
async def leader(redis: FencedRedis) -> Leader:
    made = Leader(redis)
    assert await made.settle(500_000) == "done"
    return made


async def test_a_new_redis_gets_the_first_generation_and_is_then_left_alone(leader: Leader) -> None:
    assert (leader.generation, leader.why, leader.fenced()) == (1, "first start", ALL)
    assert await leader.held_back() == []
    calls = leader.redis.links[0].calls
    calls.clear()
    assert await leader.settle() == "done"
    assert calls == []
    leader.redis.links[0].connection_number += 1
    assert await leader.settle() == "done"
    assert (calls, leader.generation) == ([CHECK] * PARTITIONS, 1)
    calls.clear()
    leader.control.take_over(lambda: True)
    assert await leader.settle() == "done"
    assert calls == [CHECK] * PARTITIONS


def forget_all(redis: FencedRedis) -> None:
    redis.forget()


def forget_one(redis: FencedRedis) -> None:
    redis.put("tokens", None, 7)


def replace_process(redis: FencedRedis) -> None:
    redis.links[0].replace(run_id="new", replication_id="new")


def replace_and_forget(redis: FencedRedis) -> None:
    replace_process(redis)
    forget_all(redis)


def go_back(redis: FencedRedis) -> None:
    redis.put("fence", f"0.{SET.version}")


def be_ahead(redis: FencedRedis) -> None:
    redis.put("fence", f"8.{SET.version}", 3)


@pytest.mark.parametrize(
    ("happens", "generation", "why", "is_certain"),
    [
        (forget_all, 2, "Redis at redis1 was emptied", True),
        (forget_one, 2, "Redis at redis1 lost keys in 1 of 64 partitions", True),
        (replace_process, 2, "Redis at redis1 was restarted or replaced, and may have lost its latest writes", False),
        (replace_and_forget, 2, "Redis at redis1 was restarted or replaced, and is empty", True),
        (
            go_back,
            2,
            "Redis at redis1 has older data than before: a backup, or that of a replica that lagged behind",
            True,
        ),
        (be_ahead, 9, "Redis at redis1 has data of generation 8, which this cluster has not decided yet", True),
    ],
)
async def test_a_loss_begins_a_generation_and_holds_locks_back(
    leader: Leader, happens: Any, generation: int, why: str, is_certain: bool
) -> None:
    happens(leader.redis)
    leader.control.check_all_again()
    assert await leader.settle(500_000) == "done"
    assert (leader.generation, leader.why, leader.is_certain) == (generation, why, is_certain)
    assert (leader.fenced(), await leader.held_back()) == (ALL, ALL)
    leader.control.check_all_again()
    assert await leader.settle(500_000) == "done"
    assert leader.generation == generation, "once"


async def test_other_scripts_need_another_fence_but_no_generation(leader: Leader) -> None:
    leader.log.decide(ActivateScripts(NEXT.version, SET.version))
    assert await leader.settle() == "done"
    fences = {*leader.redis.values("fence")}
    assert (leader.generation, fences) == (1, {f"1.{NEXT.version}"})


async def test_a_server_that_does_not_know_the_scripts_gets_them(redis: FencedRedis) -> None:
    leader = Leader(redis)
    redis.links[0].on_call = dict.fromkeys((CHECK, INSTALL), lambda: "NOSCRIPT No matching script.")
    assert await leader.settle() == "done"
    assert leader.fenced() == ALL


async def test_a_counter_below_a_token_that_was_given_out_is_a_loss(leader: Leader) -> None:
    leader.tokens.note(leader.redis.keys.partitions[3], (1 << COUNTER_BITS) + 100)
    leader.control.check_all_again()
    assert await leader.settle(500_000) == "done"
    assert (leader.generation, "has older data" in leader.why) == (2, True)


async def test_a_redis_that_most_nodes_do_not_reach_changes_nothing(leader: Leader) -> None:
    replace_and_forget(leader.redis)
    assert await leader.settle(0, "n2", "n3") == "Disputed"
    assert (leader.generation, leader.fenced()) == (1, [])


class TestInterruptedInstallation:
    @pytest.mark.parametrize("installs", [(0,), (1,), (63,), (0, 0), (9, 3, 20)])
    async def test_first_start_reports_no_loss(self, redis: FencedRedis, installs: tuple[int, ...]) -> None:
        leader = Leader(redis)
        for count in installs:
            await leader.lose_term_after(count)
        assert await leader.settle(500_000) == "done"
        assert (leader.reports, leader.fenced(), await leader.held_back()) == ([], ALL, ALL)
        assert leader.why == "Redis at redis1 had not received the last generation, and nothing was lost"

    @pytest.mark.parametrize(("happens", "report"), [(replace_process, "maybe"), (forget_all, "lost")])
    async def test_later_generation_adds_no_report(self, leader: Leader, happens: Any, report: str) -> None:
        happens(leader.redis)
        await leader.lose_term_after(5)
        assert await leader.settle(500_000) == "done"
        assert (leader.generation, leader.reports, await leader.held_back()) == (3, [report], ALL)

    @pytest.mark.parametrize(
        ("happens", "report"), [(forget_all, "lost"), (forget_one, "lost"), (replace_process, "maybe")]
    )
    async def test_real_loss_is_reported_and_quarantined(self, redis: FencedRedis, happens: Any, report: str) -> None:
        leader = Leader(redis)
        await leader.lose_term_after(10)
        happens(redis)
        assert await leader.settle(500_000) == "done"
        assert (leader.reports, await leader.held_back()) == ([report], ALL)

    async def test_loss_in_a_partition_that_still_has_its_record_is_reported(self, leader: Leader) -> None:
        replace_process(leader.redis)
        await leader.lose_term_after(0)
        forget_one(leader.redis)
        assert await leader.settle() == "done"
        assert leader.reports == ["maybe", "lost"]

    @pytest.mark.parametrize("is_successor", [False, True])
    async def test_record_that_outlives_the_installation_hides_no_loss(
        self, redis: FencedRedis, is_successor: bool
    ) -> None:
        """A leader of 0.6.0 installs fences without deleting the records, and a snapshot can bring them back."""
        leader, (link,), key = Leader(redis), redis.links, redis.keys.partitions[7].findings
        records: list[bytes] = []
        link.on_call[INSTALL] = lambda: records.extend(link.ask("HKEYS", key))
        assert await leader.settle() == "done"
        link.ask("HSET", key, records[0], "")
        if is_successor:
            leader.begin_term()
            assert await leader.settle() == "done"
        forget_one(redis)
        leader.control.check_all_again()
        assert await leader.settle(500_000) == "done"
        assert (leader.reports, await leader.held_back()) == (["lost"], ALL)

    async def test_loss_while_the_same_leader_retries_the_installation_is_reported(self, leader: Leader) -> None:
        (link,) = leader.redis.links
        replace_process(leader.redis)
        link.on_call[INSTALL] = lambda: READ_ONLY
        assert await leader.settle() == "store_read_only"
        link.on_call.clear()
        forget_all(leader.redis)
        assert await leader.settle(500_000) == "done"
        assert (leader.reports, await leader.held_back()) == (["maybe", "lost"], ALL)

    async def test_first_generation_waits_for_its_records(self, redis: FencedRedis) -> None:
        leader = Leader(redis)
        redis.links[0].on_call[RECORD_FINDING] = lambda: "TRYAGAIN Multiple keys request during rehashing of slot"
        await leader.settle()
        assert leader.generation == 0
        redis.links[0].on_call.clear()
        assert (await leader.settle(), leader.why) == ("done", "first start")

    async def test_fences_that_the_leader_removed_are_no_certain_loss(
        self, leader: Leader, monkeypatch: pytest.MonkeyPatch
    ) -> None:
        replace_process(leader.redis)
        with monkeypatch.context() as patch:
            patch.setattr(RaiseLimit, "left_s", lambda *_: 60)
            assert (await leader.settle(), leader.fenced()) == ("generation_delayed", [])
        assert await leader.settle(500_000) == "done"
        assert (leader.reports, await leader.held_back()) == (["maybe"], ALL)


class TestOtherClusters:
    async def test_their_data_is_taken_over_only_when_an_operator_says_so(self, redis: FencedRedis) -> None:
        leader = Leader(redis)
        redis.be_of("theirs", 5)
        with pytest.raises(Foreign, match="Redis holds the data of the cluster theirs"):
            await leader.control.fence(lambda *_: ())
        leader.log.decide(AdoptData("theirs", 900_000))
        assert await leader.settle(500_000) == "done"
        assert (leader.generation, leader.why) == (1_006, "took over data of generation 5")
        assert (leader.fenced(), await leader.held_back(), leader.adopted) == (ALL, ALL, [900_000])

    async def test_foreign_data_can_be_adopted_by_a_cluster_that_has_its_own_data(self, leader: Leader) -> None:
        leader.redis.be_of("theirs", 5)
        leader.control.check_all_again()
        assert await leader.settle() == "Foreign"
        leader.log.decide(AdoptData("theirs", 900_000))
        leader.redis.forget(0)
        assert await leader.settle(500_000) == "done"
        assert (leader.generation, leader.fenced()) == (1_006, ALL)
        assert (await leader.held_back(), leader.adopted) == (ALL, [900_000])
        leader.redis.forget(0)
        leader.control.check_all_again()
        assert await leader.settle(500_000) == "done"
        assert leader.adopted == [900_000], "its leases were counted already"
        assert leader.generation == 1_007

    @pytest.mark.parametrize(("room_before", "room_after"), [(1_500, 999), (500, 499), (1, 0)])
    async def test_adoption_near_the_limit_skips_less_and_leaves_room_for_the_next(
        self, redis: FencedRedis, room_before: int, room_after: int
    ) -> None:
        leader = Leader(redis)
        redis.be_of("theirs", SKIPPED_TO_MAX - room_before)
        leader.log.decide(AdoptData("theirs", 0))
        assert await leader.settle() == "done"
        assert leader.generation == SKIPPED_TO_MAX - room_after

    async def test_data_that_was_not_taken_over_in_an_earlier_term_holds_nothing_back(self, leader: Leader) -> None:
        leader.redis.be_of("theirs", 5)
        leader.control.check_all_again()
        assert await leader.settle() == "Foreign"
        leader.log.decide(AdoptData("theirs", 900_000))
        leader.control.take_over(lambda: True)
        leader.redis.forget()
        assert await leader.settle() == "done"
        assert (leader.generation, leader.adopted) == (2, [])

    async def test_only_one_of_two_clusters_can_claim_a_new_redis(self, redis: FencedRedis) -> None:
        leader = Leader(redis)
        redis.links[0].on_call[INSTALL] = lambda: redis.be_of("theirs", 1)
        assert await leader.settle() == "Foreign"
        assert redis.links[0].calls.count(INSTALL) == 1


class TestRefusals:
    async def test_no_generation_begins_that_redis_would_not_take(self, leader: Leader) -> None:
        leader.redis.forget()
        leader.control.check_all_again()
        (link,) = leader.redis.links
        for script in ("fence.check_writable", INSTALL):
            link.on_call[script] = lambda: READ_ONLY
        for _ in range(3):
            assert await leader.settle() == "store_read_only"
        assert (leader.generation, leader.redis.heeded[0]) == (1, READ_ONLY)

    async def test_one_primary_that_takes_writes_is_enough_and_the_other_gets_the_fence_later(
        self, two: FencedRedis
    ) -> None:
        leader = Leader(two)
        assert await leader.settle() == "done"
        two.forget()
        leader.control.check_all_again()
        for script in ("fence.check_writable", INSTALL):
            two.links[0].on_call[script] = lambda: READ_ONLY
        for _ in range(2):
            assert await leader.settle(500_000) == "store_read_only"
            assert (leader.generation, leader.fenced()) == (2, SECOND)
        two.links[0].on_call.clear()
        assert await leader.settle(500_000) == "done"
        assert (leader.generation, leader.fenced(), await leader.held_back()) == (2, ALL, ALL)

    async def test_other_errors_are_no_lasting_refusal(self, leader: Leader) -> None:
        leader.control.check_all_again()
        (link,) = leader.redis.links
        link.on_call[CHECK] = lambda: "LOADING Redis is loading the dataset in memory"
        assert await leader.settle() == "store_loading"
        assert not link.has_doubtful_rights
        link.on_call[CHECK] = lambda: "NOPERM this user has no permissions to run the 'evalsha' command"
        assert await leader.settle() == "store_refused"
        assert link.has_doubtful_rights

    @pytest.mark.parametrize(("is_lost_again", "generation"), [(False, 2), (True, 3)])
    async def test_lost_install_reply_raises_the_generation_only_if_the_fence_is_missing(
        self, leader: Leader, is_lost_again: bool, generation: int
    ) -> None:
        leader.redis.forget()
        leader.control.check_all_again()
        leader.redis.links[0].answers_lost = {INSTALL}
        assert await leader.settle(500_000) == "outcome_unknown"
        leader.redis.links[0].answers_lost = set()
        if is_lost_again:
            leader.redis.forget()
        assert await leader.settle(500_000) == "done"
        assert (leader.generation, leader.fenced(), await leader.held_back()) == (generation, ALL, ALL)

    async def test_a_partition_that_was_fenced_after_all_may_lose_its_data_later(self, leader: Leader) -> None:
        leader.redis.forget()
        leader.control.check_all_again()
        leader.redis.links[0].answers_lost = {INSTALL}
        assert await leader.settle() == "outcome_unknown"
        leader.redis.links[0].answers_lost = set()
        assert await leader.settle() == "done"
        leader.redis.put("fence", f"1.{SET.version}", 0)
        leader.control.check_all_again()
        assert await leader.settle() == "done"
        assert leader.generation == 3

    @pytest.mark.parametrize("has_newer", [True, False])
    async def test_fence_install_is_refused_if_the_fence_changed_after_the_check(
        self, leader: Leader, has_newer: bool
    ) -> None:
        leader.redis.forget()
        if not has_newer:
            leader.redis.be_of("ours", 1)
            leader.log.decide(ActivateScripts(NEXT.version, SET.version))

        def change() -> None:
            leader.redis.put("fence", f"7.{SET.version}" if has_newer else None)

        leader.control.check_all_again()
        leader.redis.links[0].on_call[INSTALL] = change
        await leader.control.fence(lambda *_: ())
        with pytest.raises(GenerationMoved) as refused:
            leader.checks.raise_first()
        assert refused.value.fields["generation"] == (f"7.{SET.version}" if has_newer else "incomplete")

    async def test_a_partition_that_loses_its_data_after_the_check_is_held_back(self, two: FencedRedis) -> None:
        leader = Leader(two)
        assert await leader.settle() == "done"
        two.forget(*FIRST)
        leader.control.check_all_again()

        def lose() -> None:
            two.links[1].on_call.clear()
            two.forget(*SECOND)

        two.links[1].on_call[INSTALL] = lose
        assert await leader.settle(500_000) == "done"
        assert (leader.generation, await leader.held_back()) == (2, ALL)

    async def test_too_many_losses_close_what_was_lost_until_the_next_generation(self, two: FencedRedis) -> None:
        leader = Leader(two)
        assert await leader.settle() == "done"
        primaries = leader.log.machine.state.primaries
        for number in range(2, RAISES_AN_HOUR + 1):
            leader.log.decide(RaiseGeneration(number - 1, number, primaries, "lost"))
        two.be_of("ours", RAISES_AN_HOUR)
        assert await leader.settle() == "done"
        two.put("tokens", None, 1)
        leader.control.check_all_again()
        assert await leader.settle() == "generation_delayed"
        assert (leader.generation, leader.fenced()) == (RAISES_AN_HOUR, sorted([1, *FIRST]))


class TestPrimariesAway:
    async def test_first_generation_waits_for_all_primaries(self, two: FencedRedis) -> None:
        leader, away = Leader(two), two.links[1]
        there, away.incarnation = away.incarnation, None
        assert await leader.settle() == "done"
        assert (leader.generation, leader.control.reaches_redis()) == (0, True)
        away.incarnation = there
        assert await leader.settle() == "done"
        assert leader.fenced() == ALL
        for link in two.links:
            link.incarnation = None
        assert not leader.control.reaches_redis()
        assert await leader.settle() == "done"

    async def test_primary_that_returns_unchanged_is_fenced_without_a_new_generation(self, two: FencedRedis) -> None:
        leader, away = Leader(two), two.links[1]
        assert await leader.settle() == "done"
        there, away.incarnation = away.incarnation, None
        two.forget(*FIRST)
        leader.control.check_all_again()
        assert await leader.settle(500_000) == "done"
        assert (leader.generation, leader.fenced(), await leader.held_back()) == (2, FIRST, FIRST)
        away.incarnation = there
        assert await leader.settle(500_000) == "done"
        assert (leader.generation, leader.fenced(), await leader.held_back()) == (2, ALL, ALL)

    async def test_primary_that_returns_empty_without_grants_needs_no_new_generation(self, two: FencedRedis) -> None:
        leader, away = Leader(two), two.links[1]
        assert await leader.settle() == "done"
        there, away.incarnation = away.incarnation, None
        two.forget()
        leader.control.check_all_again()
        assert await leader.settle(500_000) == "done"
        away.incarnation = there
        assert await leader.settle(500_000) == "done"
        assert (leader.generation, leader.fenced()) == (2, ALL)

    async def test_new_leader_raises_the_generation_for_a_returning_primary(self, two: FencedRedis) -> None:
        leader, away = Leader(two), two.links[1]
        assert await leader.settle() == "done"
        there, away.incarnation = away.incarnation, None
        two.forget(*FIRST)
        leader.control.check_all_again()
        assert await leader.settle() == "done"
        leader.control.take_over(lambda: True)
        away.incarnation = there
        assert await leader.settle(500_000) == "done"
        assert (leader.generation, leader.fenced(), leader.reports) == (3, ALL, ["lost", "maybe"])
