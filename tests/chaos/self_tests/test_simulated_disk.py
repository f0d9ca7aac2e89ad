"""The simulated disk keeps exactly what was fsynced, with each version of Redis and with SQLite."""

import subprocess
import sys
import time
from collections.abc import Iterator
from pathlib import Path

import pytest

from tests.harness.redis.simulated_disk import DiskServer, SimulatedDisk, cut_power
from tests.harness.support import FLAVOURS, redis_server, wait_until

pytestmark = pytest.mark.skipif(sys.platform != "linux", reason="the simulated disk needs Linux")


@pytest.fixture(params=FLAVOURS)
def flavour(request: pytest.FixtureRequest) -> str:
    return request.param


@pytest.fixture
def server(tmp_path: Path, flavour: str) -> Iterator[DiskServer]:
    server = DiskServer(tmp_path / "redis", flavour, "--appendonly", "yes", "--appendfsync", "always")
    yield server.start()
    cut_power(server)


def test_power_cut_drops_only_unsynced_writes(server: DiskServer, flavour: str, tmp_path: Path) -> None:
    server.disk.set_fsync_ms(60)
    with server.client() as client:
        fsyncs, started_at = server.disk.fsyncs, time.monotonic()
        client.set("synced", 1)
        assert time.monotonic() - started_at >= 0.06
        assert server.disk.fsyncs == fsyncs + 1

        server.disk.stall()
        client.connection_pool.get_connection().send_command("SET", "stalled", 1)
        wait_until(lambda: b"stalled" in server.append_only_file.read_bytes(), "the write")
        copy = server.disk.copy_durable_files(tmp_path / "copy")
        assert cut_power(server) > 0
    server.disk.resume()

    with redis_server(copy, flavour, "--appendonly", "yes") as from_copy:
        assert from_copy.kept_client().keys() == [b"synced"]
    with server.start().client() as client:
        assert client.keys() == [b"synced"]


def test_rewrite_is_held_then_fails_then_survives_a_power_cut(server: DiskServer) -> None:
    with server.client() as client:

        def rewrite_result() -> str:
            wait_until(lambda: not client.info()["aof_rewrite_in_progress"], "the end of the rewrite")
            return client.info()["aof_last_bgrewrite_status"]

        client.set("before", 1)
        server.disk.hold_rewrites()
        client.bgrewriteaof()
        wait_until(lambda: server.disk.intercepted_rewrites, "the rewrite to be held")
        client.set("during", 1)
        assert client.info()["aof_rewrite_in_progress"]
        server.disk.fail_rewrites()
        assert rewrite_result() == "err"
        server.disk.release_rewrites()
        client.bgrewriteaof()
        assert rewrite_result() == "ok"
    cut_power(server)
    with server.start().client() as client:
        assert sorted(client.keys()) == [b"before", b"during"]


@pytest.mark.slow
def test_power_cut_undoes_unsynced_overwrites_of_sqlite(tmp_path: Path) -> None:
    disk = SimulatedDisk(tmp_path / "node")
    disk.folder.mkdir()

    def execute(script: str) -> str:
        program = (
            "import sqlite3, sys; db = sqlite3.connect('db'); db.executescript(sys.argv[1]);"
            "print(*db.execute('SELECT value FROM t').fetchone())"
        )
        command = [sys.executable, "-c", program, script]
        return subprocess.check_output(command, cwd=disk.folder, env=disk.environment, text=True).strip()

    execute("CREATE TABLE t (value); INSERT INTO t VALUES ('first'); UPDATE t SET value = 'synced'")
    assert execute("PRAGMA synchronous = OFF; UPDATE t SET value = 'unsynced'") == "unsynced"
    assert disk.drop_unsynced() > 0
    assert execute("") == "synced"
