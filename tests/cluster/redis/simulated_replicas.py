"""Adds, hides and promotes the Redis replicas of a cluster on virtual time."""

from collections.abc import Iterator
from contextlib import contextmanager

from tests.cluster.redis.reported_status import view
from tests.simulator.redis.replicas import Replica
from tests.simulator.system.redis_server import RedisServer
from tests.simulator.timed import TimedCluster


def with_replicas(cluster: TimedCluster, count: int = 2) -> list[Replica]:
    """Connect replicas, and wait until a failover to any of them would be proved to lose nothing."""
    replicas = [cluster.redis_server.add_replica() for _ in range(count)]
    cluster.pass_time(5)
    assert len(view(cluster.nodes[0])["in_sync"]) == count
    return replicas


@contextmanager
def promoted(cluster: TimedCluster, replica: Replica) -> Iterator[RedisServer]:
    """The replica as a primary beside the old one. No node's address leads to it yet."""
    replica.is_connected, replica.is_promoted = False, True
    with cluster.another_redis() as server:
        server.valkey.identity = cluster.redis.identity
        server.valkey.fail_over(cluster.redis.copy())
        server.valkey.identity = server.valkey.identity._replace(run_id=replica.run_id)
        yield server


def hidden_replica(cluster: TimedCluster) -> Replica:
    replica = cluster.redis_server.add_replica()
    cluster.hide(replica)
    cluster.wait_until(lambda: "replica_unknown" in view(cluster.nodes[0])["risks"], "the replica to join")
    return replica
