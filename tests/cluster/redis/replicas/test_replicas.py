"""Responses wait for real replicas and for the disk. test_in_sync.py has the rules, on virtual time."""

from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path

import pytest

from tests.chaos.failovers import EVENTS, measure
from tests.cluster.redis.reported_status import risks
from tests.harness.clients.traffic import NAMES, ok, use_every_operation
from tests.harness.nodes.raft_cluster import complete_replicas
from tests.harness.redis.redis_servers import ask, redis_cluster
from tests.harness.redis.shipped_redis import QUICK_FAILOVER
from tests.harness.support import DEFAULT_FLAVOUR, RedisServer, cluster, founders, running, wait_until


@contextmanager
def replicated(folder: Path, flavour: str, *options: str) -> Iterator[tuple[RedisServer, RedisServer]]:
    primary = RedisServer(folder / "primary", flavour, "--repl-diskless-sync-delay", "0", *options)
    replica = RedisServer(folder / "replica", flavour, "--replicaof", "127.0.0.1", str(primary.port))
    try:
        yield primary.start(), replica.start()
    finally:
        primary.kill()
        replica.kill()


@pytest.mark.slow
def test_a_failover_to_replicas_that_lag_loses_no_acknowledged_message_and_no_lock(tmp_path: Path) -> None:
    cost = measure(EVENTS["lag"], tmp_path, QUICK_FAILOVER)
    assert (cost.publishes_lost, cost.locks_lost) == (0, 0)


def test_a_founder_that_has_never_run_does_not_keep_replicas_out_of_the_set(tmp_path: Path) -> None:
    with replicated(tmp_path, DEFAULT_FLAVOUR) as (primary, _), running(founders(tmp_path, primary.url)[:2]) as nodes:
        wait_until(lambda: complete_replicas(nodes[0]) == 1, "the replica to be in sync")


@pytest.mark.slow
@pytest.mark.parametrize("flavour", ["redis-6.2", DEFAULT_FLAVOUR])
def test_a_replica_has_each_write_when_it_is_acknowledged_even_if_redis_is_full(tmp_path: Path, flavour: str) -> None:
    with (
        replicated(tmp_path, flavour) as (primary, replica),
        cluster(tmp_path, primary.url, nodes=1, SIMPUL_IN_SYNC_MIN="1") as (node,),
    ):
        wait_until(lambda: complete_replicas(node) == 1, "the replica to be in sync")
        for name in NAMES:
            ok(node.post("/lock/acquire", {"resource": name, "owner": "o"}))
        assert len(ask(replica, "KEYS", "*:lock:*")) == len(NAMES)
        ask(primary, "CONFIG", "SET", "maxmemory", "1")
        for left, name in enumerate(reversed(NAMES), 1):
            ok(node.post("/lock/release", {"resource": name, "owner": "o"}))
            assert len(ask(replica, "KEYS", "*:lock:*")) == len(NAMES) - left
        assert ask(primary, "INFO", "commandstats")["cmdstat_eval"].get("failed_calls", 0) == 0
        assert ask(primary, "KEYS", "*barrier*") == []


@pytest.mark.slow
def test_each_primary_of_a_redis_cluster_has_its_own_in_sync_set(tmp_path: Path) -> None:
    with (
        redis_cluster(tmp_path / "redis", DEFAULT_FLAVOUR, replicas=1) as redis,
        cluster(tmp_path, redis.url, nodes=1) as (node,),
    ):
        wait_until(lambda: complete_replicas(node) == len(redis.primaries), "the replicas to be in sync")
        use_every_operation(node, "copied")
        for primary in redis.primaries:
            stats = ask(primary, "INFO", "commandstats")
            assert stats["cmdstat_wait"]["calls"] > len(NAMES)
            assert stats["cmdstat_eval"]["rejected_calls"] == 0, "the barrier writes to a slot of this primary"


def test_without_the_wait_permission_a_node_works_and_warns_of_loss_on_failover(tmp_path: Path) -> None:
    with replicated(tmp_path, DEFAULT_FLAVOUR) as (primary, replica):
        ask(primary, "ACL", "SETUSER", "default", "-wait")
        with cluster(tmp_path, primary.url, nodes=1) as (node,):
            wait_until(lambda: "refuses WAIT" in risks(node).get("failover_loses", ""), "the warning")
            replica.pause()
            ok(node.post("/queue/publish", {"topic": "t", "data": 1}))


@pytest.mark.parametrize(("flavour", "can_wait"), [("redis-6.2", False), ("redis-8", True)])
def test_durability_fsync_waits_for_the_disk_or_says_that_it_cannot(
    tmp_path: Path, flavour: str, *, can_wait: bool
) -> None:
    server = RedisServer(tmp_path / "redis", flavour, "--appendonly", "yes").start()
    try:
        with cluster(tmp_path, server.url, nodes=1, SIMPUL_DURABILITY="fsync") as (node,):
            ok(node.post("/queue/publish", {"topic": "t", "data": 1}))
            assert {*risks(node)} == (set() if can_wait else {"crash_loses", "fsync_absent"})
            assert f'simpul_store_risk{{risk="fsync_absent"}} {int(not can_wait)}' in node.get("/metrics").body.decode()
            assert node.log.read_text().count("responses do not wait for the disk") == int(not can_wait)
            if can_wait:
                assert ask(server, "INFO", "commandstats")["cmdstat_waitaof"]["calls"] > 2, "more than the two trials"
    finally:
        server.kill()
