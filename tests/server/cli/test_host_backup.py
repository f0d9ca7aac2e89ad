"""`simpul host backup` with a real Redis on a small disk. No node responds."""

import os
import shutil
from collections.abc import Iterator
from dataclasses import dataclass
from pathlib import Path

import pytest
import redis

from simpul_server.cli.common import Failure
from simpul_server.cli.host import backups, machine
from simpul_server.runtime import backup_status
from simpul_server.settings import config
from tests.harness.small_disk import fill, small_disk
from tests.harness.support import RedisServer, free_port, redis_server, wait_until

pytestmark = pytest.mark.slow


class ConfiguredRedis(RedisServer):
    """Has a configuration file, like a host."""

    def command(self, *options: str) -> list[str]:
        (file := self.folder / "redis.conf").write_text("appendonly yes\nrepl-diskless-sync-delay 0\n")
        program, *arguments = super().command(*options)
        return [program, str(file), *arguments]


@dataclass
class Host:
    disk: Path
    redis: redis.Redis

    def back_up(self) -> Path:
        settings = config.load({"HTTP_PORT": str(free_port()), "SIMPUL_DATA": str(self.disk)})
        backups.back_up(machine.Machine(settings, has_redis=True), self.disk / "backups", keep=1)
        return self.disk / "backups/latest"

    def store_32_mb(self) -> None:
        for number in range(32):
            self.redis.set(f"key{number}", os.urandom(1_000_000))


@pytest.fixture
def host(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> Iterator[Host]:
    with small_disk(tmp_path / "disk", 100) as disk, redis_server(tmp_path / "replica") as replica:
        primary = ConfiguredRedis(disk / "redis").start()
        try:
            (cli := tmp_path / "cli").write_text(f'#!/bin/sh\nexec redis-cli -p {primary.port} "$@"\n')
            cli.chmod(0o700)
            monkeypatch.setenv("PATH", str(Path(primary.binary).parent), prepend=os.pathsep)
            if not shutil.which("redis-check-rdb"):
                pytest.skip("no redis-check-rdb on this machine (Debian: redis-tools)")
            monkeypatch.setattr(machine, "REDIS_CLI", cli)
            monkeypatch.setattr(backups, "REDIS_FOLDER", primary.folder)
            replica.kept_client().replicaof("127.0.0.1", primary.port)
            wait_until(lambda: replica.kept_client().info()["master_link_status"] == "up", "the replica")
            (primary.folder / "dump.rdb").unlink(missing_ok=True)  # Redis 6.2 replicates through this file
            yield Host(disk, primary.kept_client())
        finally:
            primary.kill()


@pytest.mark.parametrize("free_mib", [20, 60], ids=["no room for the snapshot", "no room for the copy"])
def test_backup_without_room_leaves_redis_and_the_disk_as_they_were(host: Host, free_mib: int) -> None:
    host.store_32_mb()
    fill(host.disk, free_mib << 20)
    with pytest.raises(Failure, match=r"MiB free, and needs \d+ MiB"):
        host.back_up()
    assert host.redis.info()["rdb_last_bgsave_status"] == "ok"
    assert shutil.disk_usage(host.disk).free >> 20 >= free_mib - 1


def test_backup_without_nodes_saves_redis_keeps_the_last_export_and_warns(
    host: Host, capsys: pytest.CaptureFixture[str]
) -> None:
    (host.back_up() / "cluster.json").write_text("the last export")
    assert "no cluster.json" in capsys.readouterr().err
    host.redis.set("latest", "write")
    latest = host.back_up()
    assert b"latest" in (latest / "redis.rdb").read_bytes()
    assert (latest / "cluster.json").read_text() == "the last export"
    assert "cluster.json of an earlier backup, because no node responds" in backup_status.read(host.disk).error
