"""A primary is killed and started again at once, by the start command of `simpul init`."""

import os
import shutil
from collections.abc import Iterator
from pathlib import Path

import pytest

from simpul_server.cli.host.start_redis import LocalRedis
from tests.harness.redis.redis_servers import Watched, ask, watched
from tests.harness.redis.shipped_redis import DOWN_AFTER, FAILOVER_TIMEOUT, ConfiguredServer
from tests.harness.support import OWN_FLAVOUR, wait_until

pytestmark = pytest.mark.slow

WRITES = 100


@pytest.fixture
def redis(tmp_path: Path) -> Iterator[Watched]:
    """No election begins until the test calls `set_timeout`."""
    with watched(tmp_path, OWN_FLAVOUR, 2, overrides={DOWN_AFTER: "60000", FAILOVER_TIMEOUT: "5000"}) as started:
        ask(started.primary, "SET", "earlier", 1)
        yield started


def write(primary: ConfiguredServer, replicas: int) -> None:
    """Returns when so many replicas have confirmed the writes, and the script has recorded that."""
    with primary.client() as client:
        client.rpush("jobs", *range(WRITES))
        assert client.wait(replicas, 0) >= replicas
    offset = primary.info()["master_repl_offset"]
    wait_until(lambda: LocalRedis(primary.conf).read_position().offset >= offset, "the offset to be recorded")


def restart(server: ConfiguredServer) -> None:
    server.log.write_text("")
    server.start(wait=False)


def copies_after_recovery(*servers: ConfiguredServer) -> set[int]:
    def is_replicated() -> bool:
        return sum(server.info().get("master_link_status") == "up" for server in servers) == len(servers) - 1

    wait_until(is_replicated, "all servers to follow one primary")
    return {ask(server, "LLEN", "jobs") for server in servers}


@pytest.mark.first_cases(1)
@pytest.mark.parametrize("loses_all_data", [False, True])
def test_primary_that_lost_confirmed_writes_returns_as_a_replica(redis: Watched, loses_all_data: bool) -> None:
    primary = redis.primary
    size = primary.append_only_file.stat().st_size
    write(primary, replicas=2)
    primary.kill()
    os.truncate(primary.append_only_file, 0 if loses_all_data else size)
    if loses_all_data:
        shutil.rmtree(primary.folder / "appendonlydir", ignore_errors=True)  # Redis 6.2 has no such folder
    restart(primary)
    wait_until(lambda: primary.info() or "Waiting up to" in primary.log.read_text(), "a decision")
    redis.set_timeout(3000)
    assert copies_after_recovery(primary, *redis.replicas) == {WRITES}
    assert "Starting as a replica" in primary.log.read_text()
    local = LocalRedis(primary.conf)
    wait_until(lambda: local.read_position().replication_id == primary.info()["master_replid"], "a new record")


def test_crashed_primary_starts_at_once_if_only_a_stale_replica_is_left(redis: Watched) -> None:
    stale, current = redis.replicas
    ask(stale, "CONFIG", "SET", "masterauth", "wrong")
    ask(stale, "CLIENT", "KILL", "TYPE", "master")
    write(redis.primary, replicas=1)
    current.kill()
    redis.primary.kill()
    restart(redis.primary)
    ask(stale, "CONFIG", "SET", "masterauth", stale.settings["masterauth"])
    assert copies_after_recovery(redis.primary, stale) == {WRITES}
    assert "Waiting up to" not in redis.primary.log.read_text()


def test_cleanly_stopped_primary_and_crashed_replica_start_without_a_check(redis: Watched) -> None:
    write(redis.primary, replicas=2)
    redis.primary.process.terminate()
    redis.primary.process.wait()
    redis.replica.kill()
    for server in (redis.primary, redis.replica):
        restart(server)
    assert copies_after_recovery(redis.primary, *redis.replicas) == {WRITES}
    assert "This primary" not in redis.primary.log.read_text() + redis.replica.log.read_text()
