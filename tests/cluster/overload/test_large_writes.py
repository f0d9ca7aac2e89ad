"""With TLS and slow fsyncs, Redis takes seconds to read a large call. That must not hold up the other calls."""

import asyncio
import math
import sys
import threading
from collections import defaultdict
from collections.abc import Callable, Iterator
from concurrent.futures import ThreadPoolExecutor
from contextlib import contextmanager
from pathlib import Path
from typing import Any

import pytest
import redis

from simpul_server.error_registry import StoreNearlyFull
from simpul_server.settings import redis_url
from simpul_server.store.connection.dial import Line, dial
from simpul_server.store.connection.incarnation import Incarnation
from simpul_server.store.connection.large_writes import LargeWrites
from simpul_server.store.connection.memory_limit import MemoryLimit
from simpul_server.tls import private_authority
from tests.harness.metrics import metric
from tests.harness.network.proxy import Proxy, ProxyThread
from tests.harness.redis.redis_servers import ask
from tests.harness.redis.replication_group import PATIENT, ReplicationGroup
from tests.harness.redis.simulated_disk import DiskMember, DiskServer, cut_power
from tests.harness.support import DEADLINE_S, OWN_FLAVOUR, NodeProcess, cluster, free_port, wait_until

pytestmark = pytest.mark.skipif(sys.platform != "linux", reason="the simulated disk needs Linux")

LARGE = "x" * 1_000_000


def tls_options(folder: Path) -> tuple[str, ...]:
    private_authority.make_for(["127.0.0.1"], folder, *private_authority.authority_in(folder), "redis")
    files = {"cert": "redis.pem", "key": "redis-key.pem", "ca-cert": "ca.pem"}
    words = (word for kind, name in files.items() for word in (f"--tls-{kind}-file", str(folder / name)))
    return (*words, "--tls-auth-clients", "no", "--tls-replication", "yes")


class TlsMember(DiskMember):
    def command(self, *options: str) -> list[str]:
        return super().command(*options, "--port", "0", "--tls-port", str(self.port))

    def client(self, **options: Any) -> redis.Redis:
        return super().client(ssl=True, ssl_cert_reqs="none", **options)


@contextmanager
def tls_group(folder: Path) -> Iterator[tuple[ReplicationGroup, str]]:
    """Also yields its URL."""
    options = ("--appendfsync", "always", *tls_options(folder))
    servers = [TlsMember(folder / f"redis{number}", OWN_FLAVOUR, *options) for number in range(3)]
    try:
        group = ReplicationGroup([server.start() for server in servers])
        yield group, f"{group.url.replace('redis+', 'rediss+')}?ssl_ca_certs={folder}/ca.pem"
    finally:
        cut_power(*servers)


@pytest.fixture
def tls_port() -> int:
    return free_port()


@pytest.fixture
def server(tmp_path: Path, tls_port: int) -> Iterator[DiskServer]:
    options = ("--appendonly", "yes", "--appendfsync", "always", "--tls-port", str(tls_port), *tls_options(tmp_path))
    server = DiskServer(tmp_path / "redis", OWN_FLAVOUR, *options)
    server.start()
    yield server
    cut_power(server)


@contextmanager
def tls_node(folder: Path, port: int) -> Iterator[NodeProcess]:
    with cluster(folder, f"rediss://127.0.0.1:{port}?ssl_ca_certs={folder}/ca.pem", 1) as (node,):
        yield node


@pytest.fixture
def node(tmp_path: Path, server: DiskServer, tls_port: int) -> Iterator[NodeProcess]:
    with tls_node(tmp_path, tls_port) as node:
        yield node


def large_connections(server: DiskServer) -> list[dict[str, str]]:
    return [client for client in server.kept_client().client_list() if client["name"].endswith("-large")]


class StallingProxy(Proxy):
    def __init__(self, thread: ProxyThread, target_port: int) -> None:
        self._bytes_left: defaultdict[asyncio.StreamReader, float] = defaultdict(lambda: math.inf)
        self.stalled, self.resume = threading.Event(), threading.Event()
        super().__init__(thread, target_port)

    def stall_after(self, size: float) -> None:
        """A connection that sends this many more bytes to Redis stalls, until `resume` is set."""
        self._bytes_left = defaultdict(lambda: size)

    async def edit_request(self, chunk: bytes, rest: asyncio.StreamReader) -> bytes:
        self._bytes_left[rest] -= len(chunk)
        if self._bytes_left[rest] < 0:
            self.stalled.set()
            await asyncio.to_thread(self.resume.wait)
        return chunk


@pytest.fixture
def proxy(server: DiskServer, tls_port: int) -> Iterator[StallingProxy]:
    thread = ProxyThread()
    proxy = StallingProxy(thread, tls_port)
    yield proxy
    proxy.resume.set()
    thread.stop()


@pytest.mark.parametrize("write", ["put", "put after a flush of the scripts", "publish", "ack with a result"])
def test_lock_calls_overtake_a_large_write_that_redis_is_still_reading(
    tmp_path: Path, server: DiskServer, proxy: StallingProxy, write: str
) -> None:
    """A proxy holds back the second half of the write, so the speed of the test's threads does not matter."""
    with tls_node(tmp_path, proxy.port) as node, ThreadPoolExecutor(1) as pool:
        path, body, sends = "/cache/put", {"key": "k", "value": LARGE}, 1
        if write == "publish":
            path, body = "/queue/publish", {"topic": "t", "data": LARGE}
        elif write == "ack with a result":
            node.ok("/queue/publish", topic="t", data=1, keep_finished_ms=60_000)
            receipt = node.ok("/queue/consume", topic="t")["receipt"]
            path, body = "/queue/ack", {"topic": "t", "receipt": receipt, "result": LARGE}
        elif write != "put":
            ask(server, "SCRIPT", "FLUSH")
            sends = 2
        node.ok("/lock/acquire", resource="first", owner="alice", ttl_ms=30_000)

        proxy.stall_after((sends - 0.5) * len(LARGE))
        large = pool.submit(node.ok, path, **body)
        assert proxy.stalled.wait(DEADLINE_S)
        node.ok("/lock/acquire", resource="overtaking", owner="alice", ttl_ms=30_000)
        assert not large.done()
        proxy.resume.set()
        large.result()


def test_large_write_in_a_group_is_acknowledged_only_when_the_replicas_have_it(tmp_path: Path) -> None:
    with tls_group(tmp_path) as (group, url), cluster(tmp_path, url, 1, **PATIENT) as (node,):
        primary, *replicas = group.wait_until_in_sync(node)
        node.ok("/cache/put", key="confirmed", value=LARGE)
        assert large_connections(primary)
        assert all(LARGE.encode() in replica.append_only_file.read_bytes() for replica in replicas)

        for replica in replicas:
            replica.pause()
        unconfirmed = node.post("/cache/put", {"key": "unconfirmed", "value": LARGE})
        assert unconfirmed.json.get("code") in ("outcome_unknown", "store_too_few_replicas")


def large_writes_to(server: DiskServer, run_id: str, on_dialed: Callable[[], None] = lambda: None) -> LargeWrites:
    url = redis_url.parse(server.url)

    async def open_line() -> Line:
        line = await dial(url.server(url.seeds[0]), client_name="test", timeout_s=DEADLINE_S)
        on_dialed()
        return line

    expected = Incarnation(run_id, server.kept_client().info()["master_replid"], "", "master", "", loading=False)
    return LargeWrites(open_line, expected, address="redis", in_flight_max=9, timeout_s=DEADLINE_S, held_s_max=1)


def test_connection_for_large_writes_is_not_used_if_it_reaches_another_process(server: DiskServer) -> None:
    async def connects_to(run_id: str) -> bool:
        large = large_writes_to(server, run_id)
        connection = await large.connection()
        large.close("the test is over")
        return connection is not None

    own_id = server.kept_client().info()["run_id"]
    assert (asyncio.run(connects_to(own_id)), asyncio.run(connects_to("another"))) == (True, False)


def test_connection_for_large_writes_does_not_outlive_a_close_while_it_opens(server: DiskServer) -> None:
    """It would carry a write to the old primary, and the barrier of the new one would confirm that write."""

    async def outlives_close(*, after_iterations: int) -> bool:
        dialed = asyncio.Event()
        large = large_writes_to(server, server.kept_client().info()["run_id"], dialed.set)
        opening = asyncio.create_task(large.connection())
        await dialed.wait()
        for _ in range(after_iterations):
            await asyncio.sleep(0)
        large.close("the main connection has ended")
        await opening
        connection = await large.connection()
        large.close("the test is over")
        return connection is not None

    assert [count for count in range(8) if asyncio.run(outlives_close(after_iterations=count))] == []


def test_large_write_reconnects_after_its_connection_alone_was_closed(server: DiskServer, node: NodeProcess) -> None:
    node.ok("/cache/put", key="small", value=1)
    assert large_connections(server) == []
    node.ok("/cache/put", key="k", value=LARGE)
    (first,) = large_connections(server)
    ask(server, "CLIENT", "KILL", "ID", first["id"])
    wait_until(lambda: node.post("/cache/put", {"key": "k", "value": LARGE}).status == 200, "a large write")
    assert (len(large_connections(server)), metric(node, "simpul_store_connects_total")) == (1, 1)


def test_large_write_uses_the_main_connection_if_redis_accepts_no_other(server: DiskServer, node: NodeProcess) -> None:
    server.kept_client().config_set("requirepass", "changed")
    node.ok("/cache/put", key="k", value=LARGE)
    assert large_connections(server) == []


def test_connection_for_large_writes_ends_with_the_main_one(server: DiskServer, node: NodeProcess) -> None:
    node.ok("/cache/put", key="k", value=LARGE)
    assert large_connections(server)
    (main,) = (client for client in server.kept_client().client_list() if client["name"] == "simpul-n1")
    ask(server, "CLIENT", "KILL", "ID", main["id"])
    wait_until(lambda: not large_connections(server), "the connection to end")


def test_large_write_in_flight_still_counts_against_the_memory_limit_after_a_poll() -> None:
    limit = MemoryLimit(85, request_info=lambda: None)
    limit.meter.overtaken_bytes = 900
    limit.update(b"maxmemory:1000\r\nused_memory:0\r\n")
    with pytest.raises(StoreNearlyFull):
        limit.take(1)
