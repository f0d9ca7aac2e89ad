"""The wait for replicas: how many WAIT asks for, and what happens when the primary hands over to one of them."""

import asyncio
import gc
from pathlib import Path
from unittest.mock import Mock

import pytest

from simpul_server.error_registry import OutcomeUnknown, StoreDiskFailed
from simpul_server.settings import redis_url
from simpul_server.store.connection import incarnation
from simpul_server.store.connection.dial import dial
from simpul_server.store.connection.multiplexer import Multiplexer
from simpul_server.store.durability import barrier, wait_connection
from simpul_server.store.durability.barrier import Barrier, Copies
from simpul_server.store.durability.replication import Replication
from simpul_server.store.durability.wait_connection import WaitConnection
from tests.harness.redis.redis_servers import ask, redis_cluster
from tests.harness.support import DEFAULT_FLAVOUR, RedisServer, eventually, redis_server


async def barrier_of(primary: RedisServer) -> Barrier:
    url = redis_url.parse(primary.url)
    server = url.server(url.seeds[0])
    line = await dial(server, client_name="test", timeout_s=60)
    known = incarnation.parse(await line.execute("INFO"))
    line.close()
    return Barrier(WaitConnection(lambda: server, known, client_name="barrier", timeout_s=60), lambda: [b"key"])


def barrier_on(multiplexer: Multiplexer) -> Barrier:
    connection = WaitConnection(Mock(), incarnation.parse(b""), client_name="", timeout_s=600)
    connection._multiplexer = multiplexer
    return Barrier(connection, lambda: [b"key"])


def first_replica(primary: RedisServer) -> dict:
    return ask(primary, "INFO", "replication")["slave0"]


async def until_idle(primary: RedisServer) -> None:
    await eventually(
        lambda: first_replica(primary)["offset"] == ask(primary, "INFO")["master_repl_offset"], "an idle primary"
    )


@pytest.mark.parametrize(
    ("offsets", "count"),
    [
        ({"member:1": 5, "far:1": 3}, 1),
        ({"member:1": 5, "near:1": 9, "far:1": 3}, 2),
        ({"near:1": 9, "far:1": 3}, 3),
    ],
)
async def test_a_repeated_wait_counts_replicas_outside_the_set_only_if_they_are_ahead_of_a_member(
    offsets: dict[str, int], count: int
) -> None:
    """In the last case the member is disconnected, and WAIT must time out instead of returning at once."""
    waiting = Barrier(Mock(), list)
    waiting.copies = Copies(("member:1",))
    assert waiting._replica_count(Replication(9, offsets, {}, frozenset())) == count


async def test_barrier_wakes_redis_while_waitaof_blocks_and_does_not_wait_for_the_pong() -> None:
    """The replies are those of an idle Redis 7.2 with `appendfsync always`. Later versions wake themselves."""
    text = b"# Replication\r\nrole:master\r\nmaster_repl_offset:1\r\n"
    info = b"$%d\r\n%b\r\n" % (len(text), text)
    transport = Mock(**{"get_extra_info.return_value": None})
    connection = Multiplexer(address="here", in_flight_max=100, timeout_s=600, on_lost=Mock())
    connection.attach(transport)
    waiting = barrier_on(connection)
    waiting.copies = Copies(is_on_disk=True)

    passed = waiting.passed()
    await eventually(lambda: transport.write.called, "the round")
    connection.data_received(b":1\r\n" + info + b":0\r\n")
    await eventually(lambda: b"PING" in transport.write.call_args.args[0], "a PING")
    assert not passed.done()
    connection.data_received(b"*2\r\n:1\r\n:0\r\n" + info)
    await passed
    waiting.close("the test is over")


@pytest.mark.parametrize("reply", [b"+PONG", b"-NOPERM", b"-LOADING", b"-BUSY"])
async def test_keep_alive_sends_nothing_during_a_round_and_its_late_reply_is_ignored(reply: bytes) -> None:
    text = b"# Replication\r\nrole:master\r\nmaster_repl_offset:1\r\n"
    info = b"$%d\r\n%b\r\n" % (len(text), text)
    connection = Multiplexer(address="here", in_flight_max=100, timeout_s=600, on_lost=Mock())
    connection.attach(Mock(**{"get_extra_info.return_value": None}))
    waiting = barrier_on(connection)

    waiting.keep_alive()
    passed = waiting.passed()
    await eventually(lambda: connection.in_flight == 5, "a PING and the four commands of a round")
    waiting.keep_alive()
    assert connection.in_flight == 5
    connection.data_received(reply + b"\r\n:1\r\n" + info + b":0\r\n" + info)
    await passed
    waiting.close("the test is over")


async def test_round_that_began_without_waitaof_does_not_pass_the_fsync_probe() -> None:
    """`appendonly` is switched on under `appendfsync no` while a round waits for a replica."""
    replica = b"slave0:ip=replica,port=1,state=online,offset=1,lag=0\r\n"
    text = b"# Replication\r\nrole:master\r\n%bmaster_repl_offset:1\r\n" % replica
    info = b"$%d\r\n%b\r\n" % (len(text), text)
    transport = Mock(**{"get_extra_info.return_value": None})
    connection = Multiplexer(address="here", in_flight_max=100, timeout_s=600, on_lost=Mock())
    connection.attach(transport)
    waiting = barrier_on(connection)
    waiting.copies = Copies(("replica:1",))

    def has_sent_waitaof() -> bool:
        return b"WAITAOF" in transport.write.call_args.args[0]

    passed = waiting.passed()
    await eventually(lambda: transport.write.called, "the round")
    waiting.copies = Copies(("replica:1",), is_on_disk=True)
    waiting.probe_fsync(is_disabled=True)
    connection.data_received(b":1\r\n" + info + b":1\r\n" + info)
    await eventually(lambda: passed.done() or has_sent_waitaof(), "the end of the round")
    assert isinstance(waiting.refusal, StoreDiskFailed)

    connection.data_received(b":1\r\n" + info + b":1\r\n*2\r\n:1\r\n:0\r\n" + info)
    await passed
    assert waiting.refusal is None
    waiting.close("the test is over")


@pytest.mark.slow
@pytest.mark.parametrize("continues", [True, False])
async def test_callers_pass_though_a_demotion_ends_the_connection_if_the_successor_continues_the_data(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch, continues: bool
) -> None:
    """Redis closes a connection that is in WAIT when it becomes a replica."""
    monkeypatch.setattr(wait_connection, "WAIT_MS", 20_000)
    monkeypatch.setattr(barrier, "PATIENCE_S", 20.0 if continues else 0.5)
    with redis_server(tmp_path / "old") as old, redis_server(tmp_path / "new") as new:
        for server in (old, new):
            ask(server, "CONFIG", "SET", "repl-diskless-sync-delay", "0")
        if continues:
            ask(new, "REPLICAOF", "127.0.0.1", old.port)
            await eventually(lambda: ask(new, "INFO", "replication")["master_link_status"] == "up", "the replica")
        waiting = await barrier_of(old)
        waiting.copies = Copies(("never:1", "confirms:2"))
        passed = waiting.passed()
        await eventually(lambda: ask(old, "INFO", "clients")["blocked_clients"], "WAIT")
        if continues:
            offset = ask(old, "INFO", "replication")["master_repl_offset"]
            await eventually(lambda: ask(new, "INFO", "replication")["slave_repl_offset"] >= offset, "the copy")
            ask(new, "REPLICAOF", "NO", "ONE")
        ask(old, "REPLICAOF", "127.0.0.1", new.port)
        await eventually(lambda: not waiting._connection.is_open or passed.done(), "the connection to end")
        waiting.close("the link was closed")
        (outcome,) = await asyncio.gather(passed, return_exceptions=True)
        assert outcome is None if continues else isinstance(outcome, OutcomeUnknown)
        await eventually(lambda: len(asyncio.all_tasks()) <= 2, "the barrier to end")


@pytest.mark.slow
async def test_connection_lost_during_wait_passes_no_caller_and_leaves_no_unretrieved_error(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch, caplog: pytest.LogCaptureFixture
) -> None:
    monkeypatch.setattr(wait_connection, "WAIT_MS", 60_000)
    monkeypatch.setattr(barrier, "PATIENCE_S", 60.0)
    with redis_server(tmp_path) as primary:
        waiting = await barrier_of(primary)
        waiting.copies = Copies(("never:1",))
        passed = waiting.passed()
        await eventually(lambda: ask(primary, "INFO", "clients")["blocked_clients"], "WAIT")
        ask(primary, "CLIENT", "KILL", "TYPE", "normal")
        await eventually(lambda: ask(primary, "INFO", "clients")["blocked_clients"], "WAIT on a new connection")
        assert not passed.done()

        waiting.close("the link was closed")
        with pytest.raises(OutcomeUnknown):
            await passed
    gc.collect()
    assert "never retrieved" not in caplog.text


@pytest.mark.slow
@pytest.mark.parametrize(
    ("refusal", "is_replica_silent", "passes"),
    [
        (("CONFIG", "SET", "min-replicas-to-write", 2), True, False),
        (("CONFIG", "SET", "min-replicas-to-write", 2), False, True),
        (("ACL", "SETUSER", "default", "-del"), True, True),
    ],
    ids=["cut off", "member responds", "other refusal"],
)
async def test_idle_primary_that_refuses_writes_passes_reads_unless_it_is_cut_off_from_a_member(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch, refusal: tuple, is_replica_silent: bool, passes: bool
) -> None:
    monkeypatch.setattr(barrier, "PATIENCE_S", 60.0)
    with redis_server(tmp_path / "primary") as primary, redis_server(tmp_path / "replica") as replica:
        ask(primary, "CONFIG", "SET", "repl-diskless-sync-delay", 0)
        ask(primary, "CONFIG", "SET", "repl-ping-replica-period", 3600)
        ask(replica, "REPLICAOF", "127.0.0.1", primary.port)
        waiting = await barrier_of(primary)
        waiting.copies = Copies((f"127.0.0.1:{replica.port}",))
        await waiting.passed()

        ask(primary, *refusal)
        await until_idle(primary)
        if is_replica_silent:
            replica.pause()
            await eventually(lambda: first_replica(primary)["lag"] > 1, "a missed confirmation")
        if not passes:
            monkeypatch.setattr(barrier, "PATIENCE_S", 0.5)
            with pytest.raises(OutcomeUnknown):
                await waiting.passed()
            monkeypatch.setattr(barrier, "PATIENCE_S", 60.0)
            replica.resume()
        await waiting.passed()
        assert waiting.refusal is None
        waiting.close("the test is over")


@pytest.mark.slow
async def test_cut_off_primary_passes_no_read_when_its_cluster_allows_reads_while_down(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    """With this setting the script starts, and the error for its write lacks the code CLUSTERDOWN."""
    monkeypatch.setattr(barrier, "PATIENCE_S", 60.0)
    with redis_cluster(tmp_path, DEFAULT_FLAVOUR, replicas=1) as cluster:
        primary = cluster.primaries[-1]  # it has the slot of the barrier's key
        replica = cluster.replica_of(primary)
        ask(primary, "CONFIG", "SET", "cluster-allow-reads-when-down", "yes")
        ask(primary, "CONFIG", "SET", "repl-ping-replica-period", 3600)
        waiting = await barrier_of(primary)
        waiting.copies = Copies((f"127.0.0.1:{replica.port}",))
        await waiting.passed()
        await until_idle(primary)

        for server in cluster.servers:
            if server is not primary:
                server.pause()
        await eventually(lambda: b"cluster_state:fail" in ask(primary, "CLUSTER", "INFO"), "the cluster to be down")
        await eventually(lambda: first_replica(primary)["lag"] > 1, "a missed confirmation")
        monkeypatch.setattr(barrier, "PATIENCE_S", 0.5)
        with pytest.raises(OutcomeUnknown):
            await waiting.passed()
        waiting.close("the test is over")
