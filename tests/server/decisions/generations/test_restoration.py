"""A restoration is finished whatever interrupts it, and no partition is opened before its holds are back."""

from collections.abc import AsyncIterator
from typing import Any

import pytest

from simpul_server.decisions.generations.hold_batches import BATCH_HOLDS
from simpul_server.decisions.node.fence_scripts import (
    CHECK_WRITABLE,
    INSTALL,
    RESTORE_HOLD,
    SHORTEN_QUARANTINE,
    Refused,
)
from simpul_server.decisions.recovery.known_holds import Page
from simpul_server.decisions.recovery.leases import KnownHold
from simpul_server.error_registry import NotCommitted, OutcomeUnknown
from simpul_server.runtime.clock import steady_s
from tests.harness.in_process.fenced_redis import SET, FencedRedis
from tests.harness.support import DEFAULT_FLAVOUR, RedisServer
from tests.server.decisions.generations.generation_leader import ALL, FIRST, READ_ONLY, Leader

LEASE_MS = 600_000


class Restoring(Leader):
    """A leader that has two primaries, and one node that knows a hold on each."""

    def begin_term(self) -> None:
        super().begin_term()
        self.locks = [one.lock + self._name_in(one) for one in self.redis.keys.partitions[:2]]
        self.is_silent, self.released = False, []

    def working_with(self, _):
        return ["node"]

    may_know_holds = working_with

    def granted_until(self, *_):
        return 0.0

    def _name_in(self, partition: object) -> bytes:
        return next(b"%d" % n for n in range(9_999) if self.redis.keys.partition_of(b"%d" % n) is partition)

    async def of(self, *_: Any) -> list[tuple[float, Page]]:
        lease = {"ttl_ms": LEASE_MS, "left_ms": LEASE_MS, "certain_ms": LEASE_MS}
        holds = [KnownHold(lock, b"alice", 7, "exclusive", **lease) for lock in self.locks]
        return [] if self.is_silent else [(steady_s(), Page([*holds, *self.released], 0, 0))]

    async def run_pass(self) -> None:
        assert await self.settle(LEASE_MS) == "done"
        await self.restoration.reconcile()

    def granting(self) -> list[int]:
        """The partitions that are open and have no quarantine. Their holds must be there."""
        seconds, microseconds = map(int, self.redis.links[0].ask("TIME"))
        found = [
            number
            for number, (fence, tokens) in enumerate(zip(*map(self.redis.values, ("fence", "tokens")), strict=True))
            if fence == f"{self.generation}.{SET.version}"
            and int(tokens.rpartition(" ")[0] or 0) <= seconds * 1000 + microseconds // 1000
        ]
        assert all(self.redis.links[0].ask("EXISTS", self.locks[number]) for number in (0, 1) if number in found)
        return found


@pytest.fixture
async def leader(servers: dict[str, RedisServer]) -> AsyncIterator[Restoring]:
    """Redis has just lost everything."""
    made = Restoring(FencedRedis(servers[DEFAULT_FLAVOUR].port, 2))
    await made.run_pass()
    made.redis.forget()
    made.control.check_all_again()
    yield made
    made.redis.close()


async def test_a_primary_that_is_away_delays_only_its_own_partitions(leader: Restoring) -> None:
    away = leader.redis.links[1]
    there, away.incarnation = away.incarnation, None
    await leader.run_pass()
    assert (leader.granting(), leader.restoration.holds_complete_for_ms()) == (FIRST, None)
    away.incarnation = there
    await leader.run_pass()
    assert (leader.granting(), leader.generation) == (ALL, 2)


@pytest.mark.parametrize("is_new_leader", [False, True])
@pytest.mark.parametrize("is_done", [False, True], ids=["refused", "answer lost"])
@pytest.mark.parametrize("script", [RESTORE_HOLD, SHORTEN_QUARANTINE, INSTALL])
@pytest.mark.slow
@pytest.mark.each_value
async def test_a_restoration_that_was_interrupted_is_finished_in_the_same_generation(
    leader: Restoring, script: str, *, is_done: bool, is_new_leader: bool
) -> None:
    link = leader.redis.links[1]
    assert await leader.settle(LEASE_MS) == "done"
    link.on_call[script], link.answers_lost = lambda: "" if is_done else READ_ONLY, {script}
    await leader.restoration.reconcile()
    assert [type(error) for error in leader.checks.errors.values()] == [OutcomeUnknown if is_done else Refused]
    assert (leader.granting() == FIRST) is (script != INSTALL or not is_done), "the other primary is open"
    link.on_call, link.answers_lost = {}, set()
    if is_new_leader:
        leader.begin_term()
    await leader.run_pass()
    assert (leader.granting(), leader.generation, leader.restoration.left_s()) == (ALL, 2, 0)


@pytest.mark.parametrize("is_new_leader", [False, True])
async def test_quarantine_ends_when_the_missing_node_responds(leader: Restoring, *, is_new_leader: bool) -> None:
    leader.is_silent = True
    await leader.run_pass()
    calls = leader.redis.links[0].calls
    calls.clear()
    await leader.run_pass()
    assert (leader.granting(), {*calls} - {SHORTEN_QUARANTINE}) == ([], set())
    assert leader.restoration.left_s() > LEASE_MS / 2_000
    leader.is_silent = False
    if is_new_leader:
        leader.begin_term()
    await leader.run_pass()
    assert leader.granting() == ALL


async def test_a_primary_that_keeps_refusing_does_not_close_the_other_again(leader: Restoring) -> None:
    working, refusing = leader.redis.links
    leader.is_silent = True  # so the quarantine goes on
    assert await leader.settle(LEASE_MS) == "done"
    refusing.on_call = dict.fromkeys((CHECK_WRITABLE, INSTALL, SHORTEN_QUARANTINE), lambda: READ_ONLY)
    await leader.restoration.reconcile()
    working.calls.clear()
    for _ in range(2):
        assert await leader.settle(LEASE_MS) == "store_read_only"
        await leader.restoration.reconcile()
    assert INSTALL not in working.calls
    leader.is_silent = False
    assert await leader.settle(LEASE_MS) == "store_read_only"
    await leader.restoration.reconcile()
    assert leader.granting() == FIRST


async def test_running_leases_are_restored_in_batches(leader: Restoring) -> None:
    partition = leader.redis.keys.partitions[0]
    name = leader.locks[0].removeprefix(partition.lock)
    leader.locks += [b"%b{%b}%d" % (partition.lock, name, number) for number in range(2 * BATCH_HOLDS)]
    await leader.run_pass()
    link = leader.redis.links[0]
    assert (link.calls.count(RESTORE_HOLD), link.ask("EXISTS", *leader.locks)) == (3, len(leader.locks))


async def test_a_node_that_leads_no_more_opens_nothing(leader: Restoring) -> None:
    assert await leader.settle(LEASE_MS) == "done"
    leader.restoration.take_over(lambda: False)
    with pytest.raises(NotCommitted):
        await leader.restoration.reconcile()
    assert leader.granting() == []


async def test_releases_of_locks_that_are_free_cost_no_call_each(leader: Restoring) -> None:
    partition_of = leader.redis.keys.partition_of
    names = (b"free %d" % number for number in range(5_000))
    leader.released = [KnownHold(partition_of(name).lock + name, b"bob", 5, exits=1) for name in names]
    await leader.run_pass()
    assert leader.granting() == ALL
    assert sum(link.calls.count(RESTORE_HOLD) for link in leader.redis.links) == len(leader.locks)
