"""The barrier of a group, on real servers without a node. The test decides in which order its connections arrive."""

import asyncio
from collections.abc import AsyncIterator, Iterator
from contextlib import asynccontextmanager
from typing import Any

import hiredis
import pytest

from simpul_server.error_registry import OutcomeUnknown
from simpul_server.keys import Keys
from simpul_server.settings import redis_url
from simpul_server.store.connection import incarnation
from simpul_server.store.connection.congestion import CallPriority
from simpul_server.store.connection.dial import dial
from simpul_server.store.connection.multiplexer import Multiplexer
from simpul_server.store.durability import barrier, wait_connection
from simpul_server.store.durability.barrier import Copies
from simpul_server.store.durability.group_barrier import GroupBarrier
from simpul_server.store.durability.unlisted_replicas import UnlistedReplicas
from simpul_server.store.durability.wait_connection import WaitConnection
from tests.cluster.redis_group.status import wait_until_on_disk
from tests.harness.network.proxy import Proxy, ProxyThread
from tests.harness.redis.redis_servers import ask
from tests.harness.redis.simulated_disk import DiskMember, disk_group
from tests.harness.suite.release_tier import cases
from tests.harness.support import DEADLINE_S, DEFAULT_FLAVOUR, eventually, server_binaries, wait_until

PARTITION = Keys("test").partitions[0]
each_flavour = pytest.mark.parametrize("flavour", cases(server_binaries(), in_ci=["redis-6.2"]))


class Caller:
    """The two connections of a node. The main one passes a proxy."""

    def __init__(self, main: Multiplexer, waiting: GroupBarrier, proxy: Proxy) -> None:
        self.main, self.barrier, self.proxy = main, waiting, proxy

    def send(self, *command: Any) -> "asyncio.Future[None]":
        """Returns the call's ticket."""
        ticket = self.barrier.ticket(is_renewal=False)
        self.main.send(hiredis.pack_command(command), CallPriority.NEW_REQUEST, ticket=ticket).cancel()
        return ticket


@pytest.fixture
def flavour() -> str:
    return DEFAULT_FLAVOUR


@pytest.fixture
def servers(tmp_path, flavour, monkeypatch) -> Iterator[list[DiskMember]]:
    monkeypatch.setattr(barrier, "PATIENCE_S", DEADLINE_S)
    with disk_group(tmp_path, [flavour] * 3, "--repl-ping-replica-period", "3600") as group:
        primary, *replicas = group.servers
        ask(primary, "REPLICAOF", "NO", "ONE")
        for replica in replicas:
            ask(replica, "REPLICAOF", "127.0.0.1", primary.port)
        wait_until(lambda: all(replica.info()["master_link_status"] == "up" for replica in replicas), "the replicas")
        for replica in replicas:
            wait_until_on_disk(replica)
        yield group.servers


@asynccontextmanager
async def caller_of(servers: list[DiskMember]) -> AsyncIterator[Caller]:
    primary, *replicas = servers
    thread = ProxyThread()
    proxy = Proxy(thread, primary.port)
    direct, proxied = (redis_url.parse(f"redis://127.0.0.1:{port}") for port in (primary.port, proxy.port))
    line = await dial(proxied.server(proxied.seeds[0]), client_name="main", timeout_s=DEADLINE_S)
    found = incarnation.parse(await line.execute("INFO"))
    connection = WaitConnection(lambda: direct.server(direct.seeds[0]), found, client_name="wait", timeout_s=DEADLINE_S)
    waiting = GroupBarrier(connection, PARTITION)
    waiting.copies = Copies(tuple(replica.address for replica in replicas), 1)
    main = Multiplexer(address="main", in_flight_max=100, timeout_s=DEADLINE_S, on_lost=waiting.close)
    main.attach(line.detach())
    main.trailer = waiting.trailer
    try:
        await waiting.passed()
        yield Caller(main, waiting, proxy)
    finally:
        main.close("the test is over")
        line.close()
        await eventually(lambda: not connection.is_open, "the barrier to end")
        thread.stop()


def rounds(server: DiskMember) -> int:
    return int(ask(server, "GET", PARTITION.rounds))


def calls_of(server: DiskMember, command: str) -> int:
    return server.info("commandstats")[f"cmdstat_{command}"]["calls"]


async def two_more_rounds(primary: DiskMember) -> None:
    """The first one may have begun earlier. The third WAIT shows that the second has ended."""
    waits = calls_of(primary, "wait")
    await eventually(lambda: calls_of(primary, "wait") >= waits + 3, "further rounds")


async def until_reads_are_free(caller: Caller, primary: DiskMember) -> None:
    """Every round is counted for two seconds after a start or a snapshot."""

    async def is_recorded() -> bool:
        await caller.send("GET", "key")
        return bool(ask(primary, "EXISTS", PARTITION.barrier))

    await eventually(is_recorded, "a record of the last count")


async def test_replica_outside_the_set_is_awaited_without_a_delegation_and_does_not_count_for_the_minimum(servers):
    primary, member, outsider = servers
    async with caller_of(servers) as caller:
        caller.barrier.unlisted = UnlistedReplicas(lambda: True)
        caller.barrier.copies = Copies((member.address,), 1)
        await caller.send("SET", "key", 1)
        ask(outsider, "REPLICAOF", "NO", "ONE")
        ticket = caller.send("SET", "key", 2)
        await two_more_rounds(primary)
        assert not ticket.done()

        caller.barrier.copies = Copies((), 1)
        ask(outsider, "REPLICAOF", "127.0.0.1", primary.port)
        await eventually(lambda: outsider.info()["master_link_status"] == "up", "the copy")
        await two_more_rounds(primary)
        assert not ticket.done()

        caller.barrier.copies = Copies((member.address,), 1)
        await ticket


@each_flavour
@pytest.mark.parametrize("is_full", cases([True, False], in_ci=[True]))
async def test_round_is_counted_and_fsynced_once_only_after_a_change_by_anybody(servers, is_full):
    primary = servers[0]
    async with caller_of(servers) as caller:

        async def cost_of(*command: Any) -> tuple[int, ...]:
            before = [rounds(primary), *(server.disk.fsyncs for server in servers)]
            await caller.send(*command)
            after = [rounds(primary), *(server.disk.fsyncs for server in servers)]
            return tuple(new - old for new, old in zip(after, before, strict=True))

        ask(primary, "MSET", "own", 1, "foreign", 1)
        ask(primary, "CONFIG", "SET", "maxmemory", int(is_full))
        await until_reads_are_free(caller, primary)
        assert await cost_of("GET", "own") == (0, 0, 0, 0)
        assert await cost_of("DEL", "own") == (1, 1, 1, 1)
        assert await cost_of("DEL", "own") == (0, 0, 0, 0)
        ask(primary, "DEL", "foreign")
        assert (await cost_of("GET", "foreign"))[0] == 1
        assert await cost_of("GET", "foreign") == (0, 0, 0, 0)


@each_flavour
async def test_write_is_counted_although_snapshots_reset_the_number_of_changes(servers):
    """Each count makes two or three changes itself, so one of these cases repeats the number of the case before."""
    primary = servers[0]
    async with caller_of(servers) as caller:
        await until_reads_are_free(caller, primary)
        for changes in (0, 2, 4, 7, 10):
            ask(primary, "SAVE")
            for _ in range(changes):
                ask(primary, "INCR", "key")
            before = rounds(primary)
            await caller.send("GET", "key")
            assert rounds(primary) > before


async def test_write_needs_one_round_trip(servers, monkeypatch):
    """WAIT is sent before the script's reply is read, and nothing is sent after it."""
    monkeypatch.setattr(wait_connection, "WAIT_MS", int(DEADLINE_S * 1000))
    primary = servers[0]
    async with caller_of(servers) as caller:
        waits = calls_of(primary, "wait")
        caller.main._transport.pause_reading()
        ticket = caller.send("SET", "key", 1)
        caller.main.flush()
        wait_until(lambda: ask(primary, "EXISTS", "key"), "the write")  # this blocks, so that WAIT cannot overtake
        await eventually(lambda: calls_of(primary, "wait") > waits, "WAIT")
        assert not ticket.done()
        caller.main._transport.resume_reading()
        await ticket
        assert calls_of(primary, "wait") == waits + 1


async def test_wait_that_overtakes_the_write_confirms_nothing(servers):
    primary, _, slow = servers
    async with caller_of(servers) as caller:
        waits = calls_of(primary, "wait")
        caller.proxy.hold()
        slow.disk.stall()
        ticket = caller.send("SET", "key", 1)
        await eventually(lambda: calls_of(primary, "wait") > waits, "WAIT")
        caller.proxy.heal()
        await two_more_rounds(primary)
        assert not ticket.done()
        slow.disk.resume()
        await ticket


async def test_caller_without_a_ticket_waits_for_its_own_offset_among_those_with_one(servers):
    primary, _, slow = servers
    async with caller_of(servers) as caller:
        slow.disk.stall()
        first = caller.send("SET", "first", 1)
        ask(primary, "SET", "resent", 1)
        without_ticket = caller.barrier.passed()
        last = caller.send("SET", "last", 1)
        await two_more_rounds(primary)
        assert not any(waiter.done() for waiter in (first, without_ticket, last))
        slow.disk.resume()
        await asyncio.gather(first, without_ticket, last)


async def test_idle_primary_that_is_cut_off_passes_no_read(servers, monkeypatch):
    primary, promoted, _ = servers
    async with caller_of(servers) as caller:
        await until_reads_are_free(caller, primary)

        def is_idle() -> bool:
            info = primary.info()
            return info["slave0"]["offset"] == info["slave1"]["offset"] == info["master_repl_offset"]

        await eventually(is_idle, "the replicas to confirm the whole stream")
        promoted.pause()  # the primary still lists it, with an offset that covers every write
        monkeypatch.setattr(barrier, "PATIENCE_S", 0.5)
        with pytest.raises(OutcomeUnknown):
            await caller.send("GET", "key")


async def test_read_of_an_uncounted_write_waits_while_redis_refuses_the_count(servers):
    primary = servers[0]
    async with caller_of(servers) as caller:
        ask(primary, "SET", "key", 1)
        ask(primary, "ACL", "SETUSER", "default", "-incr")
        before = rounds(primary)
        ticket = caller.send("GET", "key")
        await two_more_rounds(primary)
        assert not ticket.done()
        ask(primary, "ACL", "SETUSER", "default", "+incr")
        await ticket
        assert rounds(primary) > before


async def test_write_is_counted_after_a_script_flush_and_the_next_one_costs_one_fsync_again(servers):
    primary = servers[0]
    async with caller_of(servers) as caller:
        ask(primary, "SCRIPT", "FLUSH")
        before = rounds(primary)
        await caller.send("SET", "key", 1)
        assert rounds(primary) > before
        fsyncs = primary.disk.fsyncs
        await caller.send("SET", "key", 2)
        assert primary.disk.fsyncs == fsyncs + 1


async def test_trailers_leave_the_smallest_congestion_window_to_the_clients(servers):
    async with caller_of(servers) as caller:
        caller.proxy.hold()
        tickets = []
        for number in range(4):
            assert caller.main.has_room(CallPriority.NEW_REQUEST)
            tickets.append(caller.send("SET", "key", number))
            caller.main.flush()
        caller.proxy.heal()
        await asyncio.gather(*tickets)
