"""A restart of `simpul up` reports a possible data loss unless Redis was stopped with everything saved."""

import asyncio
import os
import shutil
import signal
from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path

import pytest
import redis

from simpul_server.development import local_redis
from tests.harness.nodes.up_process import Up
from tests.harness.support import DEADLINE_S, call, wait_until

pytestmark = pytest.mark.slow


@contextmanager
def running(data: Path, same_as: Up | None = None) -> Iterator[Up]:
    """Runs `simpul up` until Ctrl-C. With the port of an earlier run, it is the same cluster."""
    up = Up(data, *(("--port", str(same_as.ports[0])) if same_as else ()), nodes=1).ready()
    up.urls = (same_as or up).urls
    try:
        yield up
    finally:
        if up.process.poll() is None:
            up.end()


def generation_and_losses(up: Up) -> tuple[int, list[int]]:
    cluster = call(f"{up.urls[0]}/cluster").json
    return cluster["generation"], [loss["generation"] for loss in cluster["data_losses"]]


def test_restart_after_ctrl_c_reports_no_loss_but_a_later_crash_does(tmp_path: Path) -> None:
    with running(tmp_path / "data") as first:
        hold = {"resource": "r", "owner": "alice", "ttl_ms": 600_000}
        token = call(f"{first.urls[0]}/lock/acquire", "POST", hold).json["token"]
    with running(first.data, first) as second:
        assert generation_and_losses(second) == (2, [])
        assert "WARN" not in second.said.partition("generation 2 (was 1)")[0].splitlines()[-1].upper()
        assert [holder["token"] for holder in call(f"{second.urls[0]}/lock/r").json["holders"]] == [token]
        os.kill(second.children()["redis"], signal.SIGKILL)
        second.process.wait(DEADLINE_S)
    with running(first.data, first) as third:
        assert generation_and_losses(third) == (3, [3])


@pytest.mark.release
def test_flush_after_a_clean_restart_and_a_restored_copy_are_reported(tmp_path: Path) -> None:
    with running(tmp_path / "data") as first:
        pass
    shutil.copytree(first.data / "redis", tmp_path / "copy")
    with running(first.data, first) as second:
        with redis.Redis.from_url((first.data / "redis-url").read_text().strip()) as client:
            client.flushall()
        wait_until(lambda: generation_and_losses(second) == (3, [3]), "the report of the flush")
    shutil.rmtree(first.data / "redis")
    shutil.copytree(tmp_path / "copy", first.data / "redis")
    with running(first.data, first) as third:
        assert generation_and_losses(third) == (4, [4, 3])


@pytest.mark.release
def test_clean_stop_of_a_redis_that_was_never_admitted_hides_no_crash(tmp_path: Path) -> None:
    with running(tmp_path / "data") as first:
        os.kill(first.children()["redis"], signal.SIGKILL)
        first.process.wait(DEADLINE_S)
    asyncio.run(run_redis(first.data / "redis"))
    with running(first.data, first) as second:
        assert generation_and_losses(second) == (2, [2])


async def run_redis(folder: Path, command: str = "INCR simpul:count") -> bool:
    """Starts Redis for one command. Returns whether that start followed a clean stop."""
    server = await local_redis.start(folder)
    with redis.Redis.from_url(server.url) as client:
        client.execute_command(*command.split())
    await server.stop()
    return bool(server.cleanly_stopped_run_id)


@pytest.mark.parametrize("pattern", ["*.aof", "clean-stop"])
def test_restart_is_not_clean_if_a_file_was_truncated_after_the_stop(tmp_path: Path, pattern: str) -> None:
    assert [asyncio.run(run_redis(tmp_path)) for _ in range(2)] == [False, True]
    (file,) = tmp_path.rglob(pattern)
    file.write_bytes(file.read_bytes()[:-5])
    assert not asyncio.run(run_redis(tmp_path))


def test_restart_is_not_clean_if_the_aof_was_turned_off(tmp_path: Path) -> None:
    asyncio.run(run_redis(tmp_path, "CONFIG SET appendonly no"))
    assert not asyncio.run(run_redis(tmp_path))
