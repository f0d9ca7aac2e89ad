"""Tests that recovering from one fault takes a bounded amount of work."""

from random import Random

import pytest

from simpul_server.keys import PARTITIONS
from tests.chaos.world import SETTINGS
from tests.harness.forking import forks_with_threads
from tests.simulator.cluster import simulated_cluster
from tests.simulator.faults import redis_restarts, restart_redis_with
from tests.simulator.forks import in_fork
from tests.simulator.patches import replace
from tests.simulator.redis.server import DeterministicValkey
from tests.simulator.run import prepare
from tests.simulator.system import fake_system
from tests.simulator.system.world import MS, S


def _calls_after_all_data_is_lost() -> dict[str, int]:
    replace(fake_system, "PARTITIONS", PARTITIONS)
    valkey = DeterministicValkey()
    valkey.start()
    try:
        with simulated_cluster(1, valkey, **SETTINGS) as cluster:
            prepare(cluster)
            hits = cluster.network.injection_points.hits
            hits.clear()
            valkey.go_back(b"")
            cluster.world.run_until(cluster.world.now_us + 10 * S)
            return {script: times for (kind, script), times in hits.items() if kind == "answer"}
    finally:
        valkey.stop()


@pytest.mark.release
@forks_with_threads
def test_due_topics_are_checked_only_a_few_times_per_partition_after_data_loss() -> None:
    calls = in_fork(_calls_after_all_data_is_lost)
    # Partitions are checked at the new generation, when its quarantine ends, and a few more times.
    assert PARTITIONS <= calls["queue.due_topics"] < 3 * PARTITIONS


def _seconds_without_redis() -> float:
    """Return how long a node with a 100 ms round trip to Redis is unavailable after Redis restarts."""
    valkey = DeterministicValkey()
    valkey.start()
    try:
        with simulated_cluster(1, valkey, **SETTINGS) as cluster:
            prepare(cluster)
            far, redis = cluster.nodes[1], cluster.redis.machine.name
            cluster.network.slow_us |= {(far.name, redis): 50 * MS, (redis, far.name): 50 * MS}
            cluster.run(redis_restarts(cluster, Random(1)))
            began_us = cluster.world.now_us
            cluster.run_until(lambda: not far.context.primaries.serves, "the node to notice")
            cluster.run_until(lambda: far.context.primaries.serves, "the node to have Redis again")
            return (cluster.world.now_us - began_us) / S
    finally:
        valkey.stop()


@pytest.mark.release
@forks_with_threads
def test_a_node_far_from_redis_takes_few_round_trips_to_serve_again() -> None:
    assert in_fork(_seconds_without_redis) < 3


def _generations_of_a_promotion() -> int:
    """Return the generations used by a failover to a replica that refuses writes for its first ten seconds."""
    valkey = DeterministicValkey()
    valkey.start()
    try:
        with simulated_cluster(1, valkey, **SETTINGS) as cluster:
            prepare(cluster)
            state, world = cluster.nodes[0].context.member.machine.state, cluster.world
            before = state.generation
            cluster.run(restart_redis_with(cluster, Random(1), lambda: valkey.fail_over(valkey.copy())))
            valkey.refuse_writes("NOREPLICAS")
            world.run_until(world.now_us + 10 * S)
            valkey.accept_writes()
            cluster.run_until(lambda: all(node.context.primaries.serves for node in cluster.nodes), "them to serve")
            return state.generation - before
    finally:
        valkey.stop()


@pytest.mark.release
@forks_with_threads
def test_a_promoted_primary_without_a_replica_costs_one_generation() -> None:
    assert in_fork(_generations_of_a_promotion) == 1
