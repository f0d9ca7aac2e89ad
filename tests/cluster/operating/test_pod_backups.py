"""The backup of the Helm chart, with a real Redis. `make pods-test` runs it in pods."""

import os
from collections.abc import Iterator
from pathlib import Path

import pytest

from simpul_server.cli.common import Failure
from simpul_server.cli.host import backups, pod_backups
from tests.harness.redis.redis_servers import ask
from tests.harness.small_disk import fill, small_disk
from tests.harness.support import RedisServer, free_port, redis_server, wait_until

pytestmark = [pytest.mark.slow, pytest.mark.needs_server("redis-8")]

SYNC_AT_ONCE = ("--repl-diskless-sync-delay", "0")


@pytest.fixture
def primary(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> Iterator[RedisServer]:
    monkeypatch.setattr(backups, "SYNC_WAIT_S", 0)
    with redis_server(tmp_path / "primary", "redis-8", *SYNC_AT_ONCE) as started:
        monkeypatch.setenv("PATH", str(Path(started.binary).parent), prepend=os.pathsep)
        ask(started, "SET", "saved", "1")
        yield started


def back_up_without_a_node(folder: Path, *servers: RedisServer) -> str:
    """Returns why the Job fails."""
    options = [f"--node=http://127.0.0.1:{free_port()}", *(f"--redis=127.0.0.1:{server.port}" for server in servers)]
    with pytest.raises(Failure) as raised:
        pod_backups.back_up([str(folder), "--keep=1", *options], standalone_mode=False)
    return raised.value.message


def test_snapshot_comes_only_from_a_replica_in_sync_and_a_missing_export_fails_the_job(
    primary: RedisServer, tmp_path: Path
) -> None:
    folder, role = tmp_path / "backups", ("--replicaof", "127.0.0.1", str(primary.port))
    with redis_server(tmp_path / "replica", "redis-8", *SYNC_AT_ONCE, *role) as replica, replica.client() as client:
        wait_until(lambda: client.info()["master_link_status"] == "up", "the replica to be in sync")
        incomplete = back_up_without_a_node(folder, primary, replica)
        assert "it has Redis, but no cluster.json" in incomplete
        assert client.info()["sync_full"] == 1
    before = sorted(folder.iterdir())
    failed = back_up_without_a_node(folder, primary, replica)
    assert "is not a replica in sync" in failed
    assert sorted(folder.iterdir()) == before


def test_full_claim_ends_the_backup_after_one_sync_and_is_named(
    primary: RedisServer, tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(backups, "SYNC_WAIT_S", 5)
    ask(primary, "SET", "large", os.urandom(500_000))
    with small_disk(tmp_path / "claim", 2) as claim:
        fill(claim, 100_000)
        assert f"the disk of {claim}/shop is full" in back_up_without_a_node(claim / "shop", primary)
        assert os.listdir(claim / "shop") == []
    assert primary.kept_client().info()["sync_full"] == 1
