"""What a node sends to Redis: only to processes that the cluster has accepted, with scripts and fence of the log."""

import asyncio
from collections.abc import AsyncIterator
from types import SimpleNamespace
from typing import Any
from unittest.mock import Mock

import pytest

from simpul_server.decisions.node import fence as fences
from simpul_server.decisions.node.admission import ACCEPTANCE_TIMEOUT_S
from simpul_server.decisions.node.delegation import Delegation
from simpul_server.decisions.node.fence import Fence
from simpul_server.decisions.node.fence_scripts import CHECK_WRITABLE
from simpul_server.decisions.node.reports import ReportResponse
from simpul_server.decisions.node.rollback import RAISE_TOKEN_COUNTER, RollbackWatch
from simpul_server.decisions.node.topology_rules import ExternalNodeRules
from simpul_server.decisions.recovery.leases import Leases
from simpul_server.decisions.replicated.commands import (
    AcceptedPrimary,
    ActivateScripts,
    Command,
    RaiseGeneration,
    StageScripts,
    refused,
)
from simpul_server.decisions.replicated.rules import script_sets
from simpul_server.decisions.status import node_health
from simpul_server.error_registry import NodeRemoved, StoreReadOnly, StoreUnavailable
from simpul_server.errors import SimpulError
from simpul_server.keys import COUNTER_BITS
from simpul_server.runtime.clock import steady_s
from simpul_server.store.lua_build.bundle import ScriptSet, pack
from simpul_server.store.scripts.script_call import Script
from tests.harness.in_process.fenced_redis import SET, FencedRedis, Log, Primary
from tests.harness.in_process.small_script_set import small_set
from tests.harness.in_process.virtual_time import VIRTUAL_TIME, Backend, until
from tests.harness.support import DEFAULT_FLAVOUR, RedisServer

ACCEPTED = AcceptedPrimary("run of redis1", "data of redis1")
READ_ONLY = StoreReadOnly(reason="it follows another server")
NEXT = small_set(2)


@pytest.fixture
def anyio_backend() -> Backend:
    return VIRTUAL_TIME


class Node:
    """A fake reporter and a fake Scripts."""

    def __init__(self, redis: FencedRedis) -> None:
        self.redis, self.log = redis, Log().found()
        self.fence = Fence(self.log.machine)
        self.answer: ReportResponse | None = ReportResponse(0, 0, "", "")
        """The leader's response."""
        self.decides: list[Command] = []
        """Commands that the leader commits before it responds."""
        self.asked = 0
        self.takes_s = 0.0
        self.active: list[tuple[str, int, bytes]] = []
        self.changes: list[int] = []
        self.load_notifications = 0
        self.fence.on_generation(lambda: self.changes.append(self.fence.generation))
        self.fence.on_scripts_loaded(self.on_scripts_loaded)

    def on_scripts_loaded(self) -> None:
        self.load_notifications += 1

    def connect(self) -> None:
        parts: Any = self.redis, self, self
        self.fence.connect(*parts, ExternalNodeRules(None))

    def activate(self, script_set: ScriptSet, generation: int, fence: bytes) -> None:
        self.active.append((script_set.version, generation, fence))

    async def report_mismatch(self) -> ReportResponse | None:
        self.asked += 1
        await asyncio.sleep(self.takes_s)
        while self.decides:
            self.log.decide(self.decides.pop(0))
        return self.answer

    @property
    def link(self) -> Primary:
        return self.redis.links[0]

    async def admit(self) -> str:
        """The refusal of the connection, or "ok"."""
        link: Any = self.link
        try:
            await self.fence.admit(link)
        except SimpulError as error:
            return error.detail
        return "ok"


def raised(number: int, *primaries: AcceptedPrimary) -> RaiseGeneration:
    return RaiseGeneration(number - 1, number, primaries, "why")


@pytest.fixture
async def fenced_node(servers: dict[str, RedisServer]) -> AsyncIterator[Node]:
    redis = FencedRedis(servers[DEFAULT_FLAVOUR].port)
    yield Node(redis)
    redis.close()


class TestAdmission:
    async def test_traffic_begins_when_the_log_names_the_process_and_redis_has_the_scripts(
        self, fenced_node: Node
    ) -> None:
        fenced_node.connect()
        waiting = asyncio.create_task(fenced_node.admit())
        await asyncio.sleep(1)
        assert not waiting.done()
        fenced_node.log.decide(raised(1, ACCEPTED))
        assert await waiting == "ok"
        assert fenced_node.fence.loaded() == {SET.version: ""}
        (script,) = SET.scripts.values()
        assert fenced_node.link.ask("SCRIPT", "EXISTS", script.sha) == [1]
        assert fenced_node.asked == 1

    async def test_scripts_that_redis_already_has_are_not_sent_again(
        self, fenced_node: Node, monkeypatch: pytest.MonkeyPatch
    ) -> None:
        fenced_node.log.decide(raised(1, ACCEPTED))
        fenced_node.connect()
        assert await fenced_node.admit() == "ok"
        ask = Mock(wraps=fenced_node.link.ask)
        monkeypatch.setattr(fenced_node.link, "ask", ask)

        def loads() -> int:
            return sum(call.args[:2] == ("SCRIPT", "LOAD") for call in ask.call_args_list)

        assert (await fenced_node.admit(), loads()) == ("ok", 0)
        ask("SCRIPT", "FLUSH")
        assert (await fenced_node.admit(), loads()) == ("ok", 1)

    async def test_decision_made_before_the_leaders_response_takes_effect_at_once(self, fenced_node: Node) -> None:
        fenced_node.connect()
        fenced_node.decides = [raised(1, ACCEPTED)]
        began_s = asyncio.get_running_loop().time()
        assert await fenced_node.admit() == "ok"
        assert asyncio.get_running_loop().time() == began_s

    @pytest.mark.parametrize(
        ("answer", "why"),
        [
            (None, "there is no leader to accept it"),
            (ReportResponse(0, 0, "theirs", "foreign"), "theirs"),
            (ReportResponse(0, 0, "", "", refused(READ_ONLY)), READ_ONLY.detail),
            (ReportResponse(0, 0, "", "a reason"), "a reason"),
            (ReportResponse(0, 0, "", ""), "the leader reaches a different Redis"),
        ],
    )
    async def test_a_process_that_the_cluster_does_not_accept_is_refused_with_the_reason(
        self, fenced_node: Node, answer: ReportResponse | None, why: str
    ) -> None:
        fenced_node.log.decide(raised(1, AcceptedPrimary("other", "data")))
        fenced_node.connect()
        fenced_node.answer = answer
        began_s = asyncio.get_running_loop().time()
        assert why in await fenced_node.admit()
        assert asyncio.get_running_loop().time() - began_s == pytest.approx(ACCEPTANCE_TIMEOUT_S)

    async def test_slow_first_start_is_not_blamed_on_a_different_redis(self, fenced_node: Node) -> None:
        fenced_node.connect()
        fenced_node.answer = ReportResponse(0, 0, "", "")
        assert "the leader has not accepted a Redis yet" in await fenced_node.admit()

    async def test_redis_that_is_accepted_during_a_slow_report_is_admitted(
        self, fenced_node: Node, monkeypatch: pytest.MonkeyPatch
    ) -> None:
        async def report_slowly() -> None:
            fenced_node.log.decide(raised(1, ACCEPTED))
            await asyncio.sleep(2 * ACCEPTANCE_TIMEOUT_S)

        fenced_node.connect()
        monkeypatch.setattr(fenced_node.fence._reporting, "report_mismatch", report_slowly)
        assert await fenced_node.admit() == "ok"

    async def test_requests_during_admission_get_the_reason_why_redis_refuses_the_fence(
        self, fenced_node: Node
    ) -> None:
        fenced_node.connect()
        fenced_node.answer = ReportResponse(0, 0, "", "", refused(READ_ONLY))
        await fenced_node.admit()
        assert [type(one) for one in fenced_node.link.explained] == [StoreReadOnly]

    async def test_data_that_went_back_in_time_is_not_used(self, fenced_node: Node) -> None:
        fenced_node.log.decide(raised(1, ACCEPTED))
        fenced_node.connect()
        fenced_node.fence.tokens.note(fenced_node.redis.keys.partitions[7], (1 << COUNTER_BITS) + 9)
        assert "its data has changed since the leader accepted it" in await fenced_node.admit()

    async def test_a_redis_that_cannot_load_the_active_scripts_is_refused(self, fenced_node: Node) -> None:
        fenced_node.log.decide(raised(1, ACCEPTED))
        fenced_node.connect()
        fenced_node.link.errors["SCRIPT"] = "NOPERM this user has no permissions to run the 'script|load' command"
        assert "lacks a permission" in await fenced_node.admit()
        assert "cache.get at redis1" in fenced_node.fence.loaded()[SET.version]
        fenced_node.link.errors["SCRIPT"] = StoreUnavailable(address="redis1", reason="it is lost")
        assert "it is lost" in await fenced_node.admit()
        assert "it is lost" in fenced_node.fence.loaded()[SET.version]

    async def test_script_with_a_syntax_error_is_named_in_the_log(
        self, fenced_node: Node, caplog: pytest.LogCaptureFixture
    ) -> None:
        fenced_node.log.decide(raised(1, ACCEPTED))
        fenced_node.connect()
        fenced_node.link.errors["SCRIPT"] = (
            "ERR Error compiling script (new function): user_script:86: '<eof>' expected"
        )
        assert "see this node's log" in await fenced_node.admit()
        assert "'<eof>' expected (in the script cache.get, at lua/cache/get.lua:" in caplog.text

    async def test_a_removed_node_uses_no_redis_until_it_is_a_member_again(self, fenced_node: Node) -> None:
        fenced_node.log.decide(raised(1, ACCEPTED))
        fenced_node.connect()
        removed = NodeRemoved(url="http://n1")
        fenced_node.fence.refuse_all(removed)
        assert await fenced_node.admit() == removed.detail
        fenced_node.fence.refuse_all(None)
        assert await fenced_node.admit() == "ok"
        assert fenced_node.link.ended == [removed.detail, "this node is a member again"]


class TestFollowing:
    async def test_generation_and_scripts_change_together_and_parts_learn_of_generations(
        self, fenced_node: Node
    ) -> None:
        fenced_node.log.decide(raised(1, ACCEPTED))
        fenced_node.connect()
        for command in (StageScripts(NEXT.version, pack(NEXT)), ActivateScripts(NEXT.version, SET.version)):
            fenced_node.log.decide(command)
        fenced_node.log.decide(raised(2, ACCEPTED))
        assert fenced_node.active == [
            (SET.version, 1, f"1.{SET.version}".encode()),
            (NEXT.version, 1, f"1.{NEXT.version}".encode()),
            (NEXT.version, 2, f"2.{NEXT.version}".encode()),
        ]
        assert fenced_node.changes == [1, 2]

    async def test_connections_to_processes_that_are_no_longer_accepted_end(self, fenced_node: Node) -> None:
        fenced_node.log.decide(raised(1, ACCEPTED))
        fenced_node.connect()
        fenced_node.log.decide(raised(2, ACCEPTED))
        assert fenced_node.link.ended == []
        fenced_node.log.decide(raised(3, AcceptedPrimary("other", "data")))
        assert fenced_node.link.ended == ["the cluster now uses a different Redis"]

    async def test_staged_set_is_loaded_at_once_and_reported_to_the_leader(self, fenced_node: Node) -> None:
        fenced_node.log.decide(raised(1, ACCEPTED))
        fenced_node.connect()
        fenced_node.log.decide(StageScripts(NEXT.version, pack(NEXT)))
        assert fenced_node.fence.loaded()[NEXT.version] == "not loaded at redis1 yet"
        load_notifications = fenced_node.load_notifications
        await until(lambda: fenced_node.fence.loaded()[NEXT.version] == "")
        assert fenced_node.load_notifications > load_notifications
        assert {*fenced_node.fence.known_sets()} == {SET.version, NEXT.version}

    async def test_sets_that_the_cluster_forgot_are_forgotten(
        self, fenced_node: Node, monkeypatch: pytest.MonkeyPatch
    ) -> None:
        monkeypatch.setattr(script_sets, "SETS_KEPT", 2)
        fenced_node.log.decide(raised(1, ACCEPTED))
        fenced_node.connect()
        later = small_set(3)
        for one in (NEXT, later):
            fenced_node.log.decide(StageScripts(one.version, pack(one)))
        await asyncio.sleep(0.1)
        assert {*fenced_node.fence.known_sets()} == {*fenced_node.fence.loaded()} == {SET.version, later.version}
        for one in (NEXT, later):
            fenced_node.log.decide(StageScripts(one.version, pack(one)))
        assert fenced_node.fence.loaded()[later.version] == "not loaded at redis1 yet", (
            "Redis may have been restarted since"
        )


class TestRefusedCalls:
    async def begun(self, node: Node) -> Fence:
        node.log.decide(raised(1, ACCEPTED))
        node.connect()
        return node.fence

    async def test_a_node_that_has_caught_up_since_sends_the_call_again(self, fenced_node: Node) -> None:
        fence = await self.begun(fenced_node)
        assert await fence.resolve_mismatch(fence.text.encode(), 0)
        assert fenced_node.asked == 0

    async def test_concurrently_refused_calls_ask_the_leader_once(self, fenced_node: Node) -> None:
        fence = await self.begun(fenced_node)
        fenced_node.takes_s = 0.1
        for number in (1, 2):
            assert await asyncio.gather(*(fence.resolve_mismatch(b"0.old", 0) for _ in range(5))) == [True] * 5
            assert fenced_node.asked == number

    async def test_without_a_leader_a_call_is_not_sent_again(self, fenced_node: Node) -> None:
        fence = await self.begun(fenced_node)
        fenced_node.answer = None
        assert not await fence.resolve_mismatch(None, 0)
        assert fence.refusal_of(0) is None

    async def test_leader_is_asked_at_intervals_while_redis_refuses_the_fence(self, fenced_node: Node) -> None:
        fence = await self.begun(fenced_node)
        fenced_node.answer = ReportResponse(0, 0, "", "", refused(READ_ONLY))
        for _ in range(3):
            assert not await fence.resolve_mismatch(None, 0)
        assert (fenced_node.asked, type(fence.refusal_of(0))) == (1, StoreReadOnly)
        await asyncio.sleep(fences.REFUSAL_CACHE_S)
        fenced_node.decides = [raised(2, ACCEPTED)]
        assert await fence.resolve_mismatch(None, 0), "there is a new fence to try"
        assert fenced_node.asked == 2
        fenced_node.answer = ReportResponse(0, 0, "", "")
        await asyncio.sleep(fences.REFUSAL_CACHE_S + 0.01)
        assert await fence.resolve_mismatch(None, 0)
        assert fence.refusal_of(0) is None


class TestReadiness:
    """GET /readyz reports the errors that clients would get."""

    @pytest.fixture(autouse=True)
    async def _serving(self, fenced_node: Node) -> None:
        fenced_node.log.decide(raised(1, ACCEPTED))
        fenced_node.connect()
        fenced_node.redis.be_of("ours", 1)
        nothing: Any = None
        self.delegation = Delegation(nothing, Leases(), usual_ms=60_000)
        self.delegation.extend(steady_s(), 10_000)

    async def refusals(self, node: Node) -> list[str | None]:
        """The error codes for requests that need Redis, and for new locks."""
        primaries: Any = node.redis
        authority: Any = SimpleNamespace(fence=node.fence, fence_scripts=node.redis.scripts, delegation=self.delegation)
        found = await node_health.check(primaries, authority)
        return [one.code if one else None for one in (found.store, found.locks)]

    async def test_only_locks_need_a_delegation_and_everything_needs_writes(self, fenced_node: Node) -> None:
        assert await self.refusals(fenced_node) == [None, None]
        fenced_node.redis.put(
            "tokens", f"{2**50} {(1 << COUNTER_BITS) + 1}", 7
        )  # the end of a quarantine, and the counter
        assert await self.refusals(fenced_node) == [None, "locks_held_back"]
        await asyncio.sleep(11)
        assert await self.refusals(fenced_node) == [None, "no_delegation"]
        fenced_node.link.on_call[CHECK_WRITABLE] = lambda: "READONLY You can't write against a read only replica."
        assert await self.refusals(fenced_node) == ["store_read_only"] * 2

    async def test_a_lost_fence_counts_only_if_the_leader_does_not_repair_it(self, fenced_node: Node) -> None:
        fenced_node.redis.forget(7)
        assert await self.refusals(fenced_node) == ["fence_missing"] * 2
        fenced_node.decides = [raised(2, ACCEPTED)]
        fenced_node.fence.on_generation(lambda: fenced_node.redis.be_of("ours", 2))
        assert await self.refusals(fenced_node) == [None, None]

    async def test_reachable_redis_is_not_ready_before_it_is_admitted(self, fenced_node: Node) -> None:
        fenced_node.link.is_admitted = False
        assert await self.refusals(fenced_node) == ["store_unavailable"] * 2


class TestRollback:
    """A running Redis may get older data back, and neither its ids nor its fences show it."""

    async def watch(self, node: Node) -> RollbackWatch:
        node.log.decide(raised(1, ACCEPTED))
        node.connect()
        node.redis.be_of("ours", 1)
        redis: Any = node.redis
        calls: Any = Calls(node)
        made = RollbackWatch(node.log.machine, node.fence.tokens, redis, calls, node, place_of=lambda: 3)
        made.start()
        return made

    async def test_node_that_used_redis_raises_a_counter_that_reveals_a_rollback(self, fenced_node: Node) -> None:
        watch = await self.watch(fenced_node)
        partition = fenced_node.redis.keys.partitions[3]
        await asyncio.sleep(1.1)
        first = fenced_node.fence.tokens.highest(partition)
        assert first == (1 << COUNTER_BITS) + 1
        await asyncio.sleep(5)
        assert fenced_node.fence.tokens.highest(partition) == first, "nothing was called since"
        Calls.made += 1
        await asyncio.sleep(1.1)
        assert fenced_node.fence.tokens.highest(partition) == first + 1
        assert fenced_node.asked == 0
        fenced_node.link.ask("DECR", partition.tokens)  # only the last token is forgotten
        await asyncio.sleep(1.1)
        assert fenced_node.asked == 1
        fenced_node.link.incarnation = None
        await asyncio.sleep(3)
        assert fenced_node.asked == 1
        await watch.stop()


class Calls:
    """A fake Scripts."""

    made = 1

    def __init__(self, node: Node) -> None:
        self._node = node
        self._raised = 0

    @property
    def latency(self) -> dict[str, Any]:
        class Counted:
            def __init__(self, count: int) -> None:
                self.counts = [count]

        return {"lock.acquire": Counted(Calls.made), RAISE_TOKEN_COUNTER.name: Counted(self._raised)}

    async def call(self, script: Script, partition: Any) -> Any:
        assert script is RAISE_TOKEN_COUNTER
        self._raised += 1

        class Reply:
            token = self._node.link.ask("INCR", partition.tokens) - 1  # the counter is the next token

        return Reply
