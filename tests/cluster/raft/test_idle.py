"""Counts the internal traffic of an idle cluster, whose main cost is waking the processes."""

import re
from pathlib import Path
from time import monotonic, perf_counter, sleep

import pytest
import redis

from simpul_server.keys import PARTITIONS
from simpul_server.monitoring import history
from tests.harness.nodes.raft_cluster import delegation_left_s, joined
from tests.harness.support import NodeProcess, RedisServer, shared_cluster, wait_until
from tests.simulator.timed import TimedCluster, on_virtual_time, real_report_rate

_REQUESTS = re.compile(rb"^simpul_raft_requests(?:_received)?_total\{.*\} ([0-9.]+)$", re.MULTILINE)
OBSERVED_S = 3.0
HEARTBEAT_S = 0.15


def requests(node: NodeProcess) -> float:
    """Number of Raft requests that this node sent and received."""
    return sum(map(float, _REQUESTS.findall(node.get("/metrics").body)))


def has_swept_every_partition(node: NodeProcess) -> bool:
    """A node does that once, a few seconds after its start."""
    sweeps = f'simpul_script_seconds_count{{script="cache.list_evictable"}} {PARTITIONS}.0'
    return sweeps.encode() in node.get("/metrics").body


def scripts_called(client: redis.Redis) -> int:
    return int(client.info("commandstats")["cmdstat_evalsha"]["calls"])


@pytest.mark.slow
def test_an_idle_cluster_sends_only_heartbeats_reports_and_periodic_redis_checks(
    tmp_path: Path, server: RedisServer
) -> None:
    with shared_cluster(tmp_path, server.url) as nodes, server.client() as client:
        leader = joined(nodes)
        wait_until(lambda: all(delegation_left_s(node) > 0 for node in nodes), "all nodes to be at work")
        wait_until(lambda: all(map(has_swept_every_partition, nodes)), "the first sweep of the eviction index")
        # All nodes sample their history at each full minute of this clock, which reads every partition.
        wait_until(lambda: 2 < monotonic() % history.EVERY_S < history.EVERY_S - 20, "a time between two samples")
        called = -1
        while called != (called := scripts_called(client)):
            sleep(1)  # a new owner checks each of its partitions once
        began, asked, commands = perf_counter(), requests(leader), client.info("stats")["total_commands_processed"]
        sleep(OBSERVED_S)  # nothing is waited for: it is a time in which nothing happens
        commands = client.info("stats")["total_commands_processed"] - commands
        asked = requests(leader) - asked
        took_s = perf_counter() - began
    heartbeats, reports = 2 * (took_s / HEARTBEAT_S + 1), 2 * (took_s + 1)
    assert asked <= heartbeats + reports, "a report causes no round of its own"
    # Each node asks: is it still the same Redis, how full is it, has its data gone back in time, may scripts publish,
    # and does its subscription still work?
    assert commands <= 3 * 5 * (took_s + 1) + 2


@on_virtual_time
@real_report_rate()
@pytest.mark.slow
def test_reports_are_confirmed_in_time_where_heartbeats_are_slow(cluster: TimedCluster) -> None:
    node = cluster.replace_with_one_node(SIMPUL_HEARTBEAT_MS="2500", SIMPUL_ELECTION_MS="15000")
    left_s, extensions = delegation_left_s(node), 0

    def is_extended_three_times() -> bool:
        """The first report brings news, which never waits; those after it do not."""
        nonlocal left_s, extensions
        cluster.pass_time(0.2)  # reading the metrics is expensive
        before_s, left_s = left_s, delegation_left_s(node)
        extensions += left_s > before_s
        return extensions >= 3

    cluster.wait_until(is_extended_three_times, "an extension of the delegation every second", 4)
