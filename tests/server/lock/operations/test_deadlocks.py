"""A leader receives reports of its own waits, breaks deadlocks among them, and shows them to operators."""

import asyncio
from collections.abc import AsyncIterator
from functools import partial
from types import SimpleNamespace
from typing import Any
from unittest.mock import patch

import pytest

from simpul_server.api.caller import PRESENT, Caller
from simpul_server.api.scope import Access, Scope
from simpul_server.error_registry import LockDeadlock, NotCommitted
from simpul_server.limits import LOCK_WAITERS_SHOWN_MAX
from simpul_server.lock.deadlock import wait_reporter
from simpul_server.lock.deadlock.detector import RETRY_DELAY_S
from simpul_server.lock.deadlock.wait_reporter import ENDS_AFTER_S, GRACE_S
from simpul_server.lock.deadlock.wiring import Deadlocks
from simpul_server.runtime.time_slices import SLICE_S, TimeSlice
from tests.server.lock.operations.nodes import LockNode, loading

EVERYTHING = (b"",)


class Leader:
    def __init__(self, node: LockNode) -> None:
        self.node = node
        state = SimpleNamespace(leader=node.id, term=1)
        runner: Any = SimpleNamespace(soft_state=state, leads=lambda: True, changed=asyncio.Event().wait)
        self.runner = runner
        parts = {"primaries": node.primaries, "grant_times": node.tokens.grant_times}
        self.deadlocks = Deadlocks(node.id, runner, node.network, node.scripts, node.redis.keys, **parts)
        self.detector = self.deadlocks.detector
        self.shown = partial(self.deadlocks.overview_client.waits, EVERYTHING)
        self.waiting: list[asyncio.Task[Any]] = []
        node.waiting._wait_reporter = self.deadlocks.wait_reporter

    async def hold(self, **owners: str) -> None:
        for resource, owner in owners.items():
            await self.node.ask("acquire", resource=resource, owner=owner)

    def wait(self, owner: str, resource: str, caller: Caller = PRESENT, timeout: float = 9) -> asyncio.Task[Any]:
        asked = self.node.ask("acquire", caller, resource=resource, owner=owner, timeout=timeout)
        self.waiting.append(asyncio.create_task(asked))
        return self.waiting[-1]


@pytest.fixture
async def leader(one: LockNode) -> AsyncIterator[Leader]:
    made = Leader(one)
    made.deadlocks.start()
    yield made
    one.waiting.close()
    await asyncio.gather(*made.waiting, return_exceptions=True)
    await made.deadlocks.stop()


def client(name: str, scope: str) -> Caller:
    class Client(Caller):
        access = Access("key", (Scope.parse(scope),), client=name)

    return Client()


@pytest.mark.parametrize("grace_s", [GRACE_S, 0])
async def test_the_wait_that_closes_a_cycle_is_refused_and_counted(
    leader: Leader, monkeypatch: pytest.MonkeyPatch, grace_s: float
) -> None:
    monkeypatch.setattr(wait_reporter, "GRACE_S", grace_s)
    await leader.hold(x="alice", y="bob")
    leader.wait("alice", "y")
    await asyncio.sleep(1)
    with pytest.raises(LockDeadlock):
        await leader.wait("bob", "x")
    await asyncio.sleep(ENDS_AFTER_S + 0.1)
    shown = await leader.shown()
    assert (shown.deadlocks, shown.told, sum(leader.detector.seconds.counts)) == (1, 1, 1)


@pytest.mark.parametrize(("other", "deadlocks"), [("mine", 1), ("theirs", 0)])
async def test_same_owner_name_of_another_client_closes_no_cycle(leader: Leader, other: str, deadlocks: int) -> None:
    await leader.hold(x="alice", y="bob")
    leader.wait("alice", "y", client("mine", "lock:use:"))
    leader.wait("bob", "x", client(other, "lock:use:" if other == "mine" else "lock:use:x"))
    await asyncio.sleep(1)
    assert leader.detector.ended == deadlocks


async def test_detector_pauses_after_a_failure_and_for_four_times_its_search_time(leader: Leader) -> None:
    loop: Any = asyncio.get_running_loop()
    link = leader.node.link
    await leader.hold(x="alice")
    leader.wait("bob", "x")
    link.before["lock.blockers"] = loading
    await asyncio.sleep(GRACE_S + RETRY_DELAY_S - 0.01)
    assert link.calls.count("lock.blockers") == 1
    link.before["lock.blockers"] = partial(loop.pass_time, 0.04)
    leader.wait("carol", "x")
    await asyncio.sleep(0.2)
    assert link.calls.count("lock.blockers") == 2
    await asyncio.sleep(0.02)
    assert link.calls.count("lock.blockers") == 3


async def test_other_requests_are_served_while_long_queues_are_explored_or_shown(leader: Leader) -> None:
    loop: Any = asyncio.get_running_loop()

    def take_long(*_: Any) -> int:
        loop.pass_time(2 * SLICE_S)
        return 0

    await leader.hold(x="alice")
    leader.wait("bob", "x")
    leader.node.link.before["lock.blockers"] = take_long
    with patch.object(TimeSlice, "yield_to_loop") as passed_on:
        await asyncio.sleep(1)
        assert passed_on.await_count == 1
        with patch.object(leader.node.tokens.grant_times, "age_ms", take_long):
            await leader.shown()
        assert passed_on.await_count == 2


async def test_wait_list_exactly_at_the_limit_is_not_marked_as_truncated(leader: Leader) -> None:
    await leader.hold(x="alice")
    for number in range(LOCK_WAITERS_SHOWN_MAX):
        leader.wait(f"w{number}", "x")
    await asyncio.sleep(1)
    shown = await leader.shown()
    assert (len(shown.waits), shown.more) == (LOCK_WAITERS_SHOWN_MAX, False)
    assert [wait.behind for wait in shown.waits[:2]] == [None, "w0"]


async def test_only_a_leader_shows_waits(leader: Leader) -> None:
    leader.runner.leads = lambda: False
    with pytest.raises(NotCommitted, match="is not the leader"):
        await leader.shown()
    leader.runner.soft_state.leader = None
    with pytest.raises(NotCommitted, match="no leader is known"):
        await leader.shown()


async def test_a_node_that_stops_leaves_no_task_behind(one: LockNode) -> None:
    before, deadlocks = asyncio.all_tasks(), Leader(one).deadlocks
    deadlocks.start()
    await deadlocks.stop()
    assert asyncio.all_tasks() <= before
