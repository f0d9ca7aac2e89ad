"""`simpul host backup` with a real node and Redis. tests/hosts runs it under systemd, and restores its backups."""

import os
import shutil
from collections.abc import Iterator
from dataclasses import replace
from pathlib import Path

import pytest
from click.testing import CliRunner
from simpul.cli.main import cli

from simpul_server.cli.common import Failure
from simpul_server.cli.host import backups, machine
from simpul_server.cli.host.machine import Machine
from simpul_server.runtime import backup_status
from simpul_server.settings import config
from tests.harness.redis.redis_servers import ask
from tests.harness.support import RedisServer, cluster, free_port, redis_server, wait_until

pytestmark = [pytest.mark.slow, pytest.mark.needs_server("redis-7")]


@pytest.fixture
def replica(tmp_path: Path) -> Iterator[RedisServer]:
    with (
        redis_server(tmp_path / "primary", "redis-7", "--repl-diskless-sync-delay", "0") as primary,
        redis_server(tmp_path / "replica", "redis-7", "--replicaof", "127.0.0.1", str(primary.port)) as started,
    ):
        ask(primary, "SET", "saved", "in the snapshot")
        wait_until(lambda: ask(started, "EXISTS", "saved"), "the value to reach the replica")
        yield started


@pytest.fixture
def host(
    tmp_path: Path, server: RedisServer, replica: RedisServer, monkeypatch: pytest.MonkeyPatch
) -> Iterator[Machine]:
    (redis_cli := tmp_path / "simpul-redis-cli").write_text(f'#!/bin/sh\nexec redis-cli -p {replica.port} "$@"\n')
    redis_cli.chmod(0o700)
    monkeypatch.setenv("PATH", str(Path(replica.binary).parent), prepend=os.pathsep)
    monkeypatch.setattr(machine, "REDIS_CLI", redis_cli)
    monkeypatch.setattr(backups, "REDIS_FOLDER", replica.folder)
    with cluster(tmp_path, server.url, nodes=1) as (node,):
        yield Machine(config.load({"SELF_URL": node.url, "SIMPUL_DATA": str(tmp_path / "n1")}), has_redis=True)


def test_backup_keeps_the_newest_and_leaves_other_files_alone(
    host: Machine, tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    folder = tmp_path / "backups"
    for name in ("2020-01-01T030000.000Z", "2020-01-02T030000.000Z", "before-migration", ".incomplete"):
        (folder / name).mkdir(parents=True)
    backups.back_up(host, folder, keep=2)
    latest = (folder / "latest").resolve()
    assert set(os.listdir(folder)) == {"2020-01-02T030000.000Z", latest.name, "before-migration", "latest"}
    assert b"in the snapshot" in (latest / "redis.rdb").read_bytes()
    assert latest.stat().st_mode & 0o077 == 0

    monkeypatch.setattr(Machine, "load", lambda: host)
    earlier = set(os.listdir(folder))
    for day in range(3, 10):
        (folder / f"2020-01-0{day}T030000.000Z").mkdir()
    assert CliRunner().invoke(cli, ["host", "backup", "--to", str(folder)]).exit_code == 0
    assert len(os.listdir(folder)) == len(earlier) + 8, "without --keep, no backup is deleted"

    backups.back_up(replace(host, has_redis=False), folder, keep=1)
    assert (os.listdir(folder / "latest"), latest.exists()) == (["cluster.json"], False)


def test_failed_backup_changes_no_file_and_is_recorded(
    host: Machine, replica: RedisServer, tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    def assert_fails(reason: str, target: Path) -> None:
        with pytest.raises(Failure, match=reason):
            backups.back_up(host, target, keep=1)
        status = backup_status.read(tmp_path / "n1")
        assert (status.succeeded_at_s, reason in status.error) == (good.succeeded_at_s, True)
        assert set(folder.rglob("*")) == files

    backups.back_up(host, folder := tmp_path / "backups", keep=1)
    files, good = set(folder.rglob("*")), backup_status.read(tmp_path / "n1")
    assert_fails("Not a directory", folder / "latest/redis.rdb/below")
    with monkeypatch.context() as patch:
        full = shutil.disk_usage(folder)._replace(free=10)
        patch.setattr(shutil, "disk_usage", lambda _: full)
        assert_fails("has 0 MiB free", folder)
    (replica.folder / "dump.rdb").unlink()
    (replica.folder / "dump.rdb").mkdir()
    assert_fails("could not save a snapshot", folder)
    monkeypatch.setattr(backups, "SYNC_WAIT_S", 0)
    ask(replica, "REPLICAOF", "127.0.0.1", free_port())
    assert_fails("is cut off", folder)
