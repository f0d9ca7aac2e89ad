"""The status names a server whose disk is slow, and no server that is slow for another reason."""

import asyncio
import sys
import threading
from collections.abc import Callable, Iterator
from contextlib import contextmanager
from pathlib import Path

import pytest

from simpul_server.decisions.status.slow_disks import measure_disk
from simpul_server.settings import redis_url
from simpul_server.store.durability.disk_speed import Verdict
from tests.cluster.redis.documented_user import group_options, with_user
from tests.cluster.redis.reported_status import details
from tests.harness.network.delay_line import DelayLines
from tests.harness.redis.replication_group import PATIENT
from tests.harness.redis.simulated_disk import DiskServer, cut_power, disk_group
from tests.harness.support import EXTREMES, OWN_FLAVOUR, cluster, wait_until

pytestmark = pytest.mark.skipif(sys.platform != "linux", reason="the simulated disk needs Linux")

SLOW_MS = 60
HEAVY_SCRIPT = "for i = 1, 10000000 do end return redis.call('INCR', 'count')"


@contextmanager
def repeated(step: Callable[[], object]) -> Iterator[None]:
    is_over = threading.Event()

    def repeat() -> None:
        while not is_over.is_set():
            step()

    thread = threading.Thread(target=repeat)
    thread.start()
    try:
        yield
    finally:
        is_over.set()
        thread.join()


@pytest.fixture(params=EXTREMES)
def server(tmp_path: Path, request: pytest.FixtureRequest) -> Iterator[DiskServer]:
    server = DiskServer(tmp_path / "redis", request.param, "--appendonly", "yes", "--appendfsync", "always")
    yield server.start()
    cut_power(server)


def verdict_on(port: int) -> Verdict:
    address = f"127.0.0.1:{port}"
    server = redis_url.parse(f"redis://{address}").server(address)
    return wait_until(lambda: asyncio.run(measure_disk(server, client_name="test")), "a verdict")


def test_slow_network_is_not_taken_for_a_slow_disk_and_does_not_hide_one(server: DiskServer) -> None:
    with DelayLines(2 * SLOW_MS) as lines, repeated(lambda: server.kept_client().incr("count")):
        port = lines.to(server.port).port
        assert verdict_on(port) == Verdict()
        server.disk.set_fsync_ms(SLOW_MS)
        assert "slow disk" in verdict_on(port).problem


def test_heavy_script_is_not_taken_for_a_slow_disk(server: DiskServer) -> None:
    with repeated(lambda: server.kept_client().eval(HEAVY_SCRIPT, 0)):
        assert verdict_on(server.port) == Verdict()


def test_stalled_background_fsync_is_a_slow_disk(server: DiskServer) -> None:
    server.kept_client().config_set("appendfsync", "everysec")
    server.disk.stall()
    with repeated(lambda: server.kept_client().incr("count")):
        wait_until(lambda: server.kept_client().info()["aof_pending_bio_fsync"], "an fsync to begin")
        assert "takes more than 1 s" in verdict_on(server.port).problem


@pytest.mark.release
def test_status_names_a_single_server_with_a_slow_disk(server: DiskServer, tmp_path: Path) -> None:
    with cluster(tmp_path, server.url, nodes=1) as (node,):
        server.disk.set_fsync_ms(SLOW_MS)
        with repeated(lambda: node.post("/cache/put", {"key": "k", "value": 1})):
            assert f":{server.port} " in wait_until(lambda: details(node, "slow_disk"), "the warning")


@pytest.mark.release
@pytest.mark.parametrize("fsync_ms", [400, 1000])
def test_status_blames_the_disk_of_a_single_server_that_responds_late(tmp_path: Path, fsync_ms: int) -> None:
    server = DiskServer(tmp_path / "redis", OWN_FLAVOUR, "--appendonly", "yes", "--appendfsync", "always").start()
    try:
        with cluster(tmp_path, server.url, nodes=1) as (node,):
            server.disk.set_fsync_ms(fsync_ms)
            with repeated(lambda: node.post("/cache/put", {"key": "k", "value": 1})):
                wait_until(lambda: "slow disk" in str(node.get("/cluster").json["wrong"]), "the fault to name the disk")
            server.disk.set_fsync_ms(0)
    finally:
        cut_power(server)


def test_status_names_only_the_slow_replica_of_a_group_with_the_documented_user(tmp_path: Path) -> None:
    with (
        disk_group(tmp_path, [OWN_FLAVOUR] * 3, *group_options()) as group,
        cluster(tmp_path, with_user(group.url), nodes=1, **PATIENT) as (node,),
    ):
        *healthy, slow = group.wait_until_in_sync(node)
        slow.disk.set_fsync_ms(SLOW_MS)
        with repeated(lambda: node.post("/cache/put", {"key": "k", "value": 1})):
            warning = wait_until(lambda: details(node, "slow_disk"), "the warning")
        assert slow.address in warning
        assert not any(server.address in warning for server in healthy)
