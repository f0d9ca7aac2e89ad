"""Routing of calls through Redis Cluster and Sentinel. Scripted fakes stand in for the servers, because real ones do
not fail on command."""

import asyncio
from collections.abc import AsyncIterator, Iterator
from contextlib import asynccontextmanager
from dataclasses import replace
from typing import Any

import pytest

from simpul_server.decisions.node.fence import Fence
from simpul_server.decisions.node.topology_rules import ExternalNodeRules
from simpul_server.decisions.replicated.commands import AcceptedPrimary
from simpul_server.decisions.replicated.machine import DecisionMachine
from simpul_server.decisions.replicated.state import Generation, State, StoredSet
from simpul_server.error_registry import OutcomeUnknown, ScriptAbsent, StoreRefused, StoreUnavailable, StoreUnsettled
from simpul_server.keys import Keys, Place
from simpul_server.runtime import system_calls
from simpul_server.store.connection.dial import DialError
from simpul_server.store.connection.link import Link, LinkSettings
from simpul_server.store.lua_build.bundle import pack, shipped
from simpul_server.store.scripts.script_call import Script
from simpul_server.store.scripts.scripts import Scripts
from simpul_server.store.topology.cluster import REDIRECTIONS_MAX, Redirection
from simpul_server.store.topology.primaries import Primaries, primaries_of
from tests.harness.support import DEADLINE_S, eventually
from tests.server.store.topology.scripted_redis import (
    HANG_UP,
    HOLD,
    OK,
    TIMEOUT_S,
    Answer,
    Node,
    array,
    bulk,
    error,
    sentinels,
    served,
)

KEYS = Keys("simpul")
PARTITION = KEYS.partitions[0]


@pytest.fixture(autouse=True)
def no_defect_stops_the_node(monkeypatch: pytest.MonkeyPatch) -> Iterator[None]:
    """The node would be this test run."""
    stops: list[None] = []
    monkeypatch.setattr(system_calls, "stop_process", lambda: stops.append(None))
    yield
    assert not stops, "a defect would have stopped the node: see the log"


class Fences:
    def refusal_of(self, partition: int) -> None: ...

    async def resolve_mismatch(self, seen: bytes | None, partition: int) -> bool:
        return False


class OpenGate:
    async def admit(self, link: Link) -> None:
        return


class ClosedGate:
    """Asks the server once, and then waits for ever."""

    def __init__(self) -> None:
        self.asked: Any = None
        self.was_cancelled = False

    async def admit(self, link: Link) -> None:
        self.asked = await link.execute("PING")
        try:
            await asyncio.Event().wait()
        finally:
            self.was_cancelled = True


def owned_by(owner: Node, epoch: int = 1) -> Answer:
    """What a node says about a cluster in which one primary owns every slot."""
    host, port = owner.address.split(":")

    def answer(command: list[bytes]) -> bytes | None:
        if command[:2] == [b"CLUSTER", b"SLOTS"]:
            place = array(bulk(host), b":%d\r\n" % int(port), bulk("id" + port))
            return array(array(b":0\r\n", b":16383\r\n", place))
        if command[:2] == [b"CLUSTER", b"NODES"]:
            return bulk(f"id{port} {owner.address}@1 master - 0 0 {epoch} connected 0-16383\n")
        return None

    return answer


def scripted(map_answer: Answer, *replies: bytes) -> Answer:
    """The map, and these replies to EVALSHA in turn; the last of them for ever."""
    left = list(replies)

    def answer(command: list[bytes]) -> bytes | None:
        if command[0] == b"EVALSHA":
            return left.pop(0) if len(left) > 1 else left[0]
        return map_answer(command)

    return answer


@asynccontextmanager
async def linked(url: str, gate: Any = None) -> AsyncIterator[Primaries]:
    settings = LinkSettings("t", 100, DEADLINE_S, TIMEOUT_S, gate or OpenGate(), 85, 95)
    made = primaries_of(url, KEYS, settings)
    made.start()
    try:
        yield made
    finally:
        await made.stop()


async def up(primaries: Primaries) -> Scripts:
    await eventually(lambda: primaries.is_up, "the primaries to be up")
    scripts = Scripts(primaries, Fences(), KEYS, outcome_keep_ms=60_000)
    scripts.activate(shipped(), 1, b"1.set")
    return scripts


def get(scripts: Scripts) -> Any:
    return scripts.call(Script("cache.get"), Place(PARTITION, b"k"))


def cluster_url(*nodes: Node) -> str:
    return f"redis+cluster://{','.join(node.address for node in nodes)}"


async def test_a_forgotten_script_that_the_new_set_lacks_is_absent() -> None:
    def forget(command: list[bytes]) -> bytes | None:
        if command[0] != b"EVALSHA":
            return None
        scripts.activate(replace(shipped(), version="smaller", scripts={}), 1, b"1.smaller")
        return error("NOSCRIPT No matching script")

    async with served(1) as (node,):
        node.answer = forget
        async with linked(f"redis://{node.address}") as primaries:
            scripts = await up(primaries)
            with pytest.raises(ScriptAbsent, match="smaller"):
                await get(scripts)


async def test_a_forgotten_script_that_cannot_be_loaded_again_changed_nothing() -> None:
    async with served(1) as (node,), linked(f"redis://{node.address}") as primaries:
        scripts = await up(primaries)
        answers = {b"EVALSHA": error("NOSCRIPT No matching script"), b"SCRIPT": error("ERR Error compiling script")}
        node.answer = lambda command: answers.get(command[0])
        with pytest.raises(StoreRefused):
            await get(scripts)


async def test_redirect_loop_between_two_nodes_fails_the_call() -> None:
    async with served(2) as (one, two):
        one.answer = scripted(owned_by(one), error(f"MOVED 1 {two.address}"))
        two.answer = scripted(owned_by(one), error(f"MOVED 1 {one.address}"))
        async with linked(cluster_url(one)) as primaries:
            scripts = await up(primaries)
            primaries.link_to_importer(two.address)
            with pytest.raises(StoreUnsettled):
                await get(scripts)
        sent = len(one.calls()) + len(two.calls())
        assert 2 < sent <= REDIRECTIONS_MAX + 1


async def test_asking_is_sent_right_before_the_redirected_call() -> None:
    async with served(2) as (source, target):
        source.answer = scripted(owned_by(source), error(f"ASK 1 {target.address}"))
        target.answer = scripted(owned_by(source), error("NOSCRIPT No matching script"), OK)
        async with linked(cluster_url(source)) as primaries:
            scripts = await up(primaries)
            assert (await get(scripts)).counter == 7
            assert primaries.table[PARTITION.number].address == source.address, "the slot has not moved yet"
            assert primaries.partitions_of(primaries.links[1]) == ()
        sent = [command[0] for command in target.received if command[0] in (b"ASKING", b"EVALSHA", b"SCRIPT")]
        assert sent == [b"ASKING", b"EVALSHA", b"SCRIPT", b"ASKING", b"EVALSHA"]


@pytest.mark.parametrize("reason", ["TRYAGAIN Multiple keys request", "CLUSTERDOWN Hash slot not served"])
async def test_a_cluster_that_does_not_settle_is_a_503_after_the_timeout(
    reason: str, monkeypatch: pytest.MonkeyPatch
) -> None:
    pause, pauses_s = Redirection._pause, list[float]()

    async def pause_for_a_quarter_of_the_timeout(redirection: Redirection, text: str) -> None:
        pauses_s.append(redirection._pause_s)
        await pause(redirection, text)
        redirection._deadline -= TIMEOUT_S / 4

    monkeypatch.setattr(Redirection, "_pause", pause_for_a_quarter_of_the_timeout)
    async with served(1) as (node,):
        node.answer = scripted(owned_by(node), error(reason))
        async with linked(cluster_url(node)) as primaries:
            with pytest.raises(StoreUnsettled, match="cluster"):
                await get(await up(primaries))
        assert len(node.calls()) == 5
        assert pauses_s == sorted(set(pauses_s)), "they grow"


async def test_call_succeeds_after_transient_cluster_errors() -> None:
    async with served(1) as (node,):
        unsettled = [error("TRYAGAIN"), error("CLUSTERDOWN"), error("TRYAGAIN")]
        node.answer = scripted(owned_by(node), *unsettled, OK)
        async with linked(cluster_url(node)) as primaries:
            assert (await get(await up(primaries))).counter == 7


async def test_a_call_whose_connection_broke_is_never_sent_again() -> None:
    async with served(2) as (one, two):
        one.answer = scripted(owned_by(one), HANG_UP)
        two.answer = scripted(owned_by(one), OK)
        async with linked(cluster_url(one, two)) as primaries:
            scripts = await up(primaries)
            with pytest.raises(OutcomeUnknown):
                await get(scripts)
        assert (one.calls(), two.calls()) == ([b"EVALSHA"], [])


async def test_keys_of_two_slots_are_a_defect_and_not_sent_again() -> None:
    async with served(1) as (node,):
        node.answer = scripted(owned_by(node), error("CROSSSLOT Keys in request don't hash to the same slot"))
        async with linked(cluster_url(node)) as primaries:
            with pytest.raises(StoreRefused, match="see this node's log"):
                await get(await up(primaries))
        assert node.calls() == [b"EVALSHA"]


async def test_a_partition_leaves_its_old_primary_only_for_one_that_carries_traffic() -> None:
    async with served(2) as (old, new):
        old.answer = scripted(owned_by(old), OK)
        async with linked(cluster_url(old)) as primaries:
            scripts = await up(primaries)
            new.role = "slave"
            old.answer = scripted(owned_by(new, epoch=2), error(f"MOVED 1 {new.address}"))
            new.answer = scripted(owned_by(new, epoch=2), OK)
            waiting = asyncio.ensure_future(get(scripts))

            await eventually(
                lambda: any(command[0] == b"INFO" for command in new.received), "the new primary to be asked who it is"
            )
            assert primaries.table[PARTITION.number].address == old.address
            assert len(primaries.partitions_of(primaries.links[-1])) == 64, "it is admitted for all it owns"
            new.role = "master"
            assert (await waiting).counter == 7
            assert primaries.table[PARTITION.number].address == new.address
            assert [link.address for link in primaries.links] == [new.address], "the old link is closed"
        assert (len(old.calls()), len(new.calls())) == (1, 1)


async def test_a_link_is_closed_only_after_its_last_call_was_answered() -> None:
    async with served(2) as (old, new):
        old.answer = scripted(owned_by(old), HOLD)
        new.answer = scripted(owned_by(new, epoch=2), OK)
        async with linked(cluster_url(old)) as primaries:
            scripts = await up(primaries)
            slow = asyncio.ensure_future(get(scripts))

            await eventually(lambda: old.calls() == [b"EVALSHA"], "the call to be sent")
            old.answer = scripted(owned_by(new, epoch=2), HOLD)
            primaries.finder.request_refresh()  # type: ignore[union-attr]

            await eventually(
                lambda: [link.address for link in primaries.links] == [new.address], "the partitions to move"
            )
            assert (await get(scripts)).counter == 7
            assert not slow.done()
            old.release.set()
            assert (await slow).counter == 7, "not lost with its link"


def named(address: str, epoch: int, flags: str = "master") -> Answer:
    host, port = address.split(":")
    fields = {"ip": host, "port": port, "config-epoch": str(epoch), "flags": flags}

    def answer(command: list[bytes]) -> bytes | None:
        if command[:2] == [b"SENTINEL", b"MASTER"]:
            return array(*(bulk(text) for pair in fields.items() for text in pair))
        return None

    return answer


@pytest.fixture(autouse=True)
def _sentinels_have_time(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr("simpul_server.store.topology.sentinel.SENTINEL_TIMEOUT_S", TIMEOUT_S)


async def test_a_sentinel_that_missed_the_failover_is_outvoted() -> None:
    async with served(3) as (stale, second, third):
        stale.answer = named("10.0.0.1:6379", 4)
        second.answer = third.answer = named("10.0.0.2:6379", 5)
        for order in ((stale, second, third), (second, third, stale)):
            assert (await sentinels(*order).primary()).address == "10.0.0.2:6379"


async def test_the_sentinel_that_still_leads_a_failover_is_outvoted_by_one_that_has_switched() -> None:
    async with served(2) as (leading, switched):
        leading.answer = named("10.0.0.9:6379", 5, "master,failover_in_progress")
        switched.answer = named("10.0.0.2:6379", 5)
        assert (await sentinels(leading, switched).primary()).address == "10.0.0.2:6379"


@pytest.mark.parametrize(
    ("answer", "expected"),
    [
        (named("127.0.0.1:1", 5, "master,failover_in_progress"), "127.0.0.1:2"),
        (lambda _: HANG_UP, "127.0.0.1:2"),
        (named("127.0.0.1:1", 6), "127.0.0.1:1"),
        (named("127.0.0.1:3", 6, "master,failover_in_progress"), "127.0.0.1:3"),
    ],
    ids=["failover is completing", "no response", "failed back", "later failover"],
)
async def test_announced_primary_is_used_unless_the_sentinels_contradict_it(
    answer: Answer, expected: str, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr("simpul_server.store.topology.sentinel.ANNOUNCEMENT_S", TIMEOUT_S)
    async with served(1) as (node,):
        node.answer = answer
        finder = sentinels(node)
        finder._switched(b"orders 127.0.0.1 1 127.0.0.1 2")
        assert (await finder.primary()).address == expected


async def test_old_primary_is_not_admitted_when_a_failover_is_announced_while_connecting() -> None:
    def announce(command: list[bytes]) -> None:
        if command[0] == b"INFO":
            old.answer, sentinel.answer = lambda _: None, named(new.address, 2)
            primaries.finder.on_switch(new.address)

    async with served(3) as (sentinel, old, new):
        sentinel.answer, old.answer = named(old.address, 1), announce
        async with linked(f"redis+sentinel://{sentinel.address}/orders") as primaries:
            await eventually(lambda: primaries.is_up, "a primary")
            assert (primaries.address, primaries.connects) == (new.address, 1)


async def test_a_sentinel_that_hangs_costs_no_time_while_a_majority_answers() -> None:
    async with served(3) as (hangs, second, third):
        hangs.answer = lambda _: HOLD
        second.answer = third.answer = named("10.0.0.2:6379", 5)
        async with asyncio.timeout(DEADLINE_S):
            found = await sentinels(hangs, second, third).primary()
        assert found.address == "10.0.0.2:6379"


@pytest.mark.parametrize("url", ["redis+sentinel://{}/orders", "redis+cluster://{}"])
async def test_primary_is_found_when_every_server_misses_the_short_query_timeout(
    url: str, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr("simpul_server.store.topology.sentinel.SENTINEL_TIMEOUT_S", 1e-9)
    monkeypatch.setattr("simpul_server.store.topology.cluster.QUERY_TIMEOUT_S", 1e-9)
    monkeypatch.setattr("simpul_server.store.topology.ask_majority.RETRY_TIMEOUT_FACTOR", TIMEOUT_S / 1e-9)
    async with served(1) as (node,):
        node.answer = named(node.address, 1) if "sentinel" in url else scripted(owned_by(node), OK)
        async with linked(url.format(node.address)) as primaries:
            await eventually(lambda: primaries.is_up, "the primary")


async def test_the_gate_may_speak_to_a_server_that_carries_no_traffic_yet() -> None:
    async with served(1) as (node,):
        gate = ClosedGate()
        async with linked(f"redis://{node.address}", gate) as primaries:
            await eventually(lambda: gate.asked is not None, "the gate")
            (link,) = primaries.links
            assert link.incarnation is not None
            assert link.incarnation.run_id == node.address
            assert (link.is_up, primaries.is_up, primaries.serves) == (False, False, False)
            with pytest.raises(StoreUnavailable):
                link.send(b"*1\r\n$4\r\nPING\r\n")
            assert await link.execute("PING") == b"OK"
            link.reconnect("the test says so")

            await eventually(lambda: gate.was_cancelled, "the wait for a decision to end with its connection")


async def test_server_that_is_not_redis_gets_no_traffic_and_the_error_says_why() -> None:
    async with served(1) as (node,):
        node.answer = lambda command: b":1\r\n" if command[0] == b"INFO" else None
        async with linked(f"redis://{node.address}") as primaries:
            await eventually(
                lambda: "reply to INFO is not that of a Redis server" in primaries.refusal.detail, "the reason"
            )
            node.answer = lambda _: None
            await eventually(lambda: primaries.is_up, "the link to try again")


@pytest.mark.parametrize("answer", [array(), array(bulk("ip")), b":1\r\n", array(bulk("config-epoch"), bulk("new"))])
async def test_a_server_that_answers_unlike_a_sentinel_names_no_primary(answer: bytes) -> None:
    async with served(1) as (node,):
        node.answer = lambda command: answer if command[0] == b"SENTINEL" else None
        with pytest.raises(DialError, match="did not return a valid Sentinel reply"):
            await sentinels(node).primary()


async def test_a_failover_announced_during_an_attempt_ends_the_back_off(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr("simpul_server.store.connection.connector.BACKOFF_FIRST_S", 3600.0)
    monkeypatch.setattr("simpul_server.store.connection.connector.BACKOFF_MOST_S", 3600.0)

    def announce(command: list[bytes]) -> bytes | None:
        if command[0] != b"INFO":
            return None
        node.answer = lambda _: None
        monkeypatch.setattr("simpul_server.store.connection.connector.BACKOFF_FIRST_S", 0.01)
        primaries.links[0].reconnect("a failover")
        return error("LOADING Redis is loading")

    async with served(1) as (node,):
        node.answer = announce
        async with linked(f"redis://{node.address}") as primaries:
            await eventually(lambda: primaries.is_up, "the next attempt")


class Leader:
    async def report_mismatch(self) -> None:
        return None


async def test_an_accepted_redis_that_refuses_the_scripts_is_not_called_another() -> None:
    machine = DecisionMachine()
    fence = Fence(machine)

    def refuse(command: list[bytes]) -> bytes | None:
        return error("ERR Error compiling script") if command[:2] == [b"SCRIPT", b"LOAD"] else None

    async with served(1) as (node,):
        accepted = Generation(1, "new", 0, (AcceptedPrimary(node.address, "r"),))
        stored = StoredSet(pack(shipped()), shipped().layout, shipped().reads, 0)
        machine.state = State(generations=[accepted], script_sets={"one": stored}, activations=["one"])
        node.answer = refuse
        async with linked(f"redis://{node.address}", fence) as primaries:
            fence.connect(
                primaries,
                Scripts(primaries, fence, KEYS, outcome_keep_ms=60_000),
                Leader(),
                ExternalNodeRules(primaries.moving_address),
            )
            await eventually(lambda: isinstance(primaries.refusal, StoreRefused), "the refusal")
            assert "see this node's log" in primaries.refusal.detail
            node.answer = lambda _: None
            await eventually(lambda: primaries.is_up, "the scripts to be loaded")


async def test_primary_whose_first_replica_connects_during_the_admission_is_admitted_without_a_warning(
    caplog: pytest.LogCaptureFixture,
) -> None:
    """Redis then takes a new replication id and forgets the earlier one, so the leader accepts other ids."""
    machine = DecisionMachine()
    fence = Fence(machine)

    def promoted_without_replicas(command: list[bytes]) -> bytes | None:
        if command[0] != b"INFO":
            return None
        node.answer = lambda _: None
        info = f"run_id:{node.address}\r\nrole:master\r\nmaster_replid:before\r\nmaster_replid2:as a replica\r\n"
        return b"$%d\r\n%b\r\n" % (len(info), info.encode())

    async with served(1) as (node,):
        accepted = Generation(1, "new", 0, (AcceptedPrimary(node.address, "r"),))
        stored = StoredSet(pack(shipped()), shipped().layout, shipped().reads, 0)
        machine.state = State(generations=[accepted], script_sets={"one": stored}, activations=["one"])
        node.answer = promoted_without_replicas
        async with linked(f"redis://{node.address}", fence) as primaries:
            scripts = Scripts(primaries, fence, KEYS, outcome_keep_ms=60_000)
            fence.connect(primaries, scripts, Leader(), ExternalNodeRules(primaries.moving_address))
            await eventually(lambda: primaries.is_up, "the admission")
            assert primaries.links[0].connection_number == 1
    assert "is not in use" not in caplog.text


async def test_promoted_replica_carries_traffic_once_it_has_the_scripts_in_use() -> None:
    machine = DecisionMachine()
    fence = Fence(machine)
    unused = {script.source.encode() for name, script in shipped().scripts.items() if name != "cache.get"}

    async with served(1) as (node,):
        accepted = Generation(1, "new", 0, (AcceptedPrimary(node.address, "r"),))
        stored = StoredSet(pack(shipped()), shipped().layout, shipped().reads, 0)
        machine.state = State(generations=[accepted], script_sets={"one": stored}, activations=["one"])
        node.answer = scripted(lambda _: None, OK)
        async with linked(f"redis://{node.address}", fence) as primaries:
            scripts = Scripts(primaries, fence, KEYS, outcome_keep_ms=60_000)
            fence.connect(primaries, scripts, Leader(), ExternalNodeRules(primaries.moving_address))
            await eventually(lambda: primaries.is_up, "the first connection")
            await get(scripts)

            node.received.clear()
            node.earlier_replication_id = "of the old primary"
            node.answer = lambda command: HOLD if command[-1] in unused else None
            primaries.links[0].reconnect("a failover")
            await eventually(lambda: primaries.connects == 2, "admission without the unused scripts")
            assert [b"SCRIPT", b"LOAD", shipped().scripts["cache.get"].source.encode()] in node.received
            node.release.set()
            await eventually(lambda: unused <= {command[-1] for command in node.received}, "the other scripts")
