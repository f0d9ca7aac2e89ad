"""Every partition has one live owner: a silent node loses its partitions, and regains them when it reports again."""

from collections.abc import Sequence

import pytest

from simpul_server import keys
from tests.simulator.timed import TimedCluster, TimedNode, on_virtual_time

MOVED_S = 60.0
"""The time after which a silent node's partitions are reassigned, plus a margin."""


def owners(node: TimedNode) -> dict[int, str]:
    shown = node.get("/cluster").json["nodes"]
    return {number: url for url, one in shown.items() for number in one["partitions"]}


def wait_for_owners(cluster: TimedCluster, node: TimedNode, among: Sequence[TimedNode]) -> dict[int, str]:
    urls = {one.url for one in among}
    cluster.wait_until(lambda: set(owners(node).values()) == urls, f"partitions of {urls}", MOVED_S)
    return owners(node)


@on_virtual_time
def test_all_partitions_are_assigned_and_every_node_shows_the_same_map(cluster: TimedCluster) -> None:
    shown = [wait_for_owners(cluster, node, cluster.nodes) for node in cluster.nodes]
    assert set(shown[0]) == set(range(keys.PARTITIONS))
    assert shown[0] == shown[1] == shown[2]


@pytest.mark.slow
@on_virtual_time
def test_a_silent_node_loses_its_partitions_and_nobody_elses_move(cluster: TimedCluster) -> None:
    leader, silent, other = cluster.leader_and_followers()
    before = wait_for_owners(cluster, leader, cluster.nodes)
    silent.hang()
    after = wait_for_owners(cluster, leader, [leader, other])
    silent.go_on()
    assert all(after[number] == owner for number, owner in before.items() if owner != silent.url)
    cluster.wait_until(lambda: owners(silent) == owners(leader) == before, "all to be back where they were", MOVED_S)


@pytest.mark.slow
@on_virtual_time
def test_a_node_that_lost_redis_loses_its_partitions_until_it_is_back(cluster: TimedCluster) -> None:
    leader, alone, other = cluster.leader_and_followers()
    before = wait_for_owners(cluster, leader, cluster.nodes)
    alone.cut_from_redis()
    after = wait_for_owners(cluster, leader, [leader, other])
    alone.reaches_redis_again()
    assert all(after[number] == owner for number, owner in before.items() if owner != alone.url)
    cluster.wait_until(lambda: owners(leader) == before, "all of them to be back where they were", MOVED_S)


@on_virtual_time
def test_each_partition_owner_runs_its_background_tasks(cluster: TimedCluster) -> None:
    node = cluster.nodes[0]
    shown = wait_for_owners(cluster, node, cluster.nodes)
    assignment = node.get("/cluster").json["assignment"]

    def on_duty() -> dict[int, str]:
        names = [name for name in cluster.redis.names() if name.endswith(b":duty")]
        return {int(name.split(b"{p")[1][:2]): cluster.redis.command("GET", name).decode() for name in names}

    taken_up = {number: f"{assignment} {owner}" for number, owner in shown.items()}
    cluster.wait_until(lambda: on_duty() == taken_up, "all owners to start their background tasks")


@on_virtual_time
def test_a_topic_reports_its_partition_and_partition_owner(cluster: TimedCluster) -> None:
    shown = wait_for_owners(cluster, cluster.nodes[0], cluster.nodes)
    names = {one.url: one.node.name for one in cluster.nodes}
    for topic in ("a", "b", "c"):
        for node in cluster.nodes:
            state = node.get(f"/queue/{topic}").json
            assert state["owner"] == names[shown[state["partition"]]]
