"""A replica that is still getting its copy can be promoted later, so its settings count, and its state does not."""

import os
from pathlib import Path

import pytest

from tests.cluster.redis.check_command import checked
from tests.cluster.redis.risks.safe_redis import SAFE, STRICT
from tests.harness.redis.redis_servers import ask
from tests.harness.support import DEFAULT_FLAVOUR, RedisServer, redis_server, wait_until

pytestmark = pytest.mark.slow

NO_COPY_YET = ("--repl-diskless-sync", "yes", "--repl-diskless-sync-delay", "3600")
SLOW_LOADING = ("--key-load-delay", "100000", "--loading-process-events-interval-bytes", "1024")
NO_STALE_DATA = ("--replica-serve-stale-data", "no")


def attach(replica: RedisServer, primary: RedisServer) -> None:
    ask(replica, "REPLICAOF", "127.0.0.1", primary.port)
    wait_until(lambda: ask(primary, "INFO", "replication")["connected_slaves"], "the replica to connect")


def unaccepted_risks(url: str, **settings: str) -> list[str]:
    risks: list[str] = checked(url, "--json", **STRICT, **settings)[1]["unaccepted_risks"]
    return risks


def test_replica_that_waits_for_its_copy_is_checked_without_its_old_keys(tmp_path: Path) -> None:
    with (
        redis_server(tmp_path / "primary", DEFAULT_FLAVOUR, *SAFE, *NO_COPY_YET) as primary,
        redis_server(tmp_path / "replica", DEFAULT_FLAVOUR, "--maxmemory-policy", "allkeys-lru") as replica,
    ):
        ask(replica, "SET", "overwritten-by-the-copy", 1)
        attach(replica, primary)
        assert unaccepted_risks(primary.url, SIMPUL_IN_SYNC_MIN="0") == ["crash", "eviction"]


def test_backup_replica_that_waits_for_its_copy_is_no_risk_of_a_failover(tmp_path: Path) -> None:
    with (
        redis_server(tmp_path / "primary", DEFAULT_FLAVOUR, *SAFE, *NO_COPY_YET) as primary,
        redis_server(tmp_path / "backup", DEFAULT_FLAVOUR, "--replica-priority", "0") as backup,
    ):
        attach(backup, primary)
        assert unaccepted_risks(primary.url) == []


@pytest.mark.parametrize("hindrance", [SLOW_LOADING, NO_STALE_DATA], ids=["LOADING", "MASTERDOWN"])
def test_replica_that_cannot_serve_yet_still_has_waitaof(tmp_path: Path, hindrance: tuple[str, ...]) -> None:
    """Without WAITAOF, `everysec` would be the risk `crash`."""
    everysec = ("--appendonly", "yes", "--appendfsync", "everysec")
    with (
        redis_server(tmp_path / "first", "redis-8", *everysec, "--repl-diskless-sync-delay", "0") as primary,
        redis_server(tmp_path / "second", "redis-8", *everysec, *hindrance) as replica,
    ):
        if hindrance is SLOW_LOADING:
            primary.kept_client().mset({f"simpul:padding:{number}": os.urandom(1024) for number in range(5000)})
            attach(replica, primary)
            wait_until(lambda: ask(replica, "INFO", "persistence")["loading"], "the replica to load")
        else:
            ask(primary, "CONFIG", "SET", "repl-diskless-sync-delay", "3600")
            attach(replica, primary)
        group = f"redis+group://127.0.0.1:{primary.port},127.0.0.1:{replica.port}"
        for url in (primary.url, group):
            assert unaccepted_risks(url, SIMPUL_DURABILITY="fsync", SIMPUL_IN_SYNC_MIN="0") == [], url


@pytest.mark.parametrize("host", ["[::1]", "[a,b]"])
def test_replica_that_announces_no_host_is_a_risk_of_a_failover(tmp_path: Path, host: str) -> None:
    with (
        redis_server(tmp_path / "primary", DEFAULT_FLAVOUR, *SAFE, *NO_COPY_YET) as primary,
        redis_server(tmp_path / "replica", DEFAULT_FLAVOUR, *SAFE, "--replica-announce-ip", host) as replica,
    ):
        attach(replica, primary)
        assert unaccepted_risks(primary.url) == ["failover"]
