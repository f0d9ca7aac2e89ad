"""The leader asks real sentinels and primaries before a replica leaves the in-sync set.

test_removal_rule.py has the rule, and tests/chaos/second_faults has whole failovers.
"""

import signal
from pathlib import Path

import pytest

from tests.cluster.raft_cluster import complete_replicas
from tests.cluster.redis.test_replica_setups import PUBLISH, in_sync_ports
from tests.harness.redis_servers import SERVICE, ask, redis_cluster, watched
from tests.harness.support import DEFAULT_FLAVOUR, NodeProcess, RedisServer, cluster, wait_until

pytestmark = pytest.mark.slow


def hang(*servers: RedisServer) -> None:
    """Unlike `pause`, this keeps the long timeouts of the other servers, so no failover begins."""
    for server in servers:
        server.process.send_signal(signal.SIGSTOP)


def wait_for_fault(node: NodeProcess, text: str) -> dict:
    def find() -> dict | None:
        return next((fault for fault in node.get("/cluster").json["wrong"] if text in fault["detail"]), None)

    return wait_until(find, f"the status to say {text!r}")


def test_a_hung_replica_leaves_only_with_a_majority_of_sentinels_and_a_dead_one_without(tmp_path: Path) -> None:
    with (
        watched(tmp_path / "redis", DEFAULT_FLAVOUR, 3, ("--min-replicas-to-write", "1")) as redis,
        cluster(tmp_path, redis.url, nodes=1) as (node,),
    ):
        healthy, hung, dead = redis.replicas
        wait_until(lambda: complete_replicas(node) == 3, "the replicas to be in sync")
        hang(*redis.sentinels[1:], hung)
        dead.process.kill()
        assert node.post(*PUBLISH).status != 200
        assert node.post(*PUBLISH).json["code"] == "store_too_few_replicas"
        assert "min-replicas-to-write" in wait_for_fault(node, f"{redis.sentinels[2].port} could promote it")["action"]
        wait_until(lambda: {*in_sync_ports(node)} == {healthy.port, hung.port}, "the dead replica to leave")

        redis.sentinels[1].resume()
        wait_until(lambda: node.post(*PUBLISH).status == 200, "writes")
        assert in_sync_ports(node) == [healthy.port]
        assert "in-sync set" not in str(node.get("/cluster").json["wrong"])


def test_a_silent_replica_stays_in_the_set_while_one_sentinel_promotes_it(tmp_path: Path) -> None:
    with (
        watched(tmp_path / "redis", DEFAULT_FLAVOUR) as redis,
        cluster(tmp_path, redis.url, nodes=1) as (node,),
    ):
        wait_until(lambda: complete_replicas(node), "the replica to be in sync")
        promoter = redis.sentinels[2]
        ask(promoter, "SENTINEL", "SET", SERVICE, "failover-timeout", 600_000)
        # The failover cannot end, because the replica refuses its promotion.
        ask(redis.replica, "ACL", "SETUSER", "default", "-slaveof", "-replicaof")
        ask(promoter, "SENTINEL", "FAILOVER", SERVICE)
        hang(redis.replica)
        assert node.post(*PUBLISH).status != 200
        wait_for_fault(node, f"{promoter.port} reports a failover")


def test_a_hung_replica_of_a_redis_cluster_leaves_once_the_other_primaries_confirm_the_primary(tmp_path: Path) -> None:
    options = ("--repl-ping-replica-period", "1")  # an idle replica lags only behind pings
    with redis_cluster(tmp_path / "redis", DEFAULT_FLAVOUR, replicas=2, options=options) as redis:
        primary, *electors = redis.primaries
        with cluster(tmp_path, redis.url, nodes=1, SIMPUL_IN_SYNC_MIN="1") as (node,):
            wait_until(lambda: complete_replicas(node) == 6, "the replicas to be in sync")
            for elector in electors:
                ask(elector, "ACL", "SETUSER", "default", "-cluster")
            hang(redis.replica_of(primary))
            wait_for_fault(node, "did not confirm contact with the primary")
            ask(electors[0], "ACL", "SETUSER", "default", "+cluster")
            wait_until(lambda: complete_replicas(node) == 5, "the replica to leave")
