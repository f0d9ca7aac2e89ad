"""A node without a delegation may have missed a failover, so it treats plain reads as strong ones."""

import pytest

from tests.cluster.redis.simulated_replicas import promoted, with_replicas
from tests.harness.support import Answer
from tests.simulator.timed import TimedCluster, TimedNode, on_virtual_time

DELEGATION_S = 10
KEEPS_COPY = {"key": "k", "max_age_ms": 60_000}
PLAIN_READS = [
    ("/cache/get", {"key": "k"}),
    ("/cache/get", KEEPS_COPY),
    ("/cache/get", {"key": "k", "min_version": 1}),
    ("/cache/get", {"key": "k", "stale_ms": 1000}),
    ("/cache/get", {"key": "k", "fill_ms": 1000}),
    ("/cache/mget", {"keys": ["k"], "max_age_ms": 60_000}),
    ("/cache/mget", {"keys": ["k", *(f"other-{number}" for number in range(40))]}),
]


def read_in_every_way(node: TimedNode) -> list[Answer]:
    return [node.get("/cache/k"), *(node.post(path, body) for path, body in PLAIN_READS)]


@pytest.mark.slow
@on_virtual_time
def test_node_that_is_cut_off_with_the_old_primary_serves_no_value_after_its_delegation(cluster: TimedCluster) -> None:
    replica, _ = with_replicas(cluster)
    leader, follower, cut_off = cluster.leader_and_followers()
    leader.ok("/cache/put", key="k", value="old")
    assert cut_off.ok("/cache/get", **KEEPS_COPY)["fresh_ms"] > 0
    cut_off.cut_from_other_nodes()
    delegation_ends_by_s = cluster.now_s + DELEGATION_S
    with promoted(cluster, replica) as new_primary:
        cluster.move_address(new_primary, [leader, follower])
        cluster.wait_until(lambda: leader.post("/cache/put", {"key": "k", "value": "new"}).status == 200, "a write")

        while cluster.now_s < delegation_ends_by_s:
            began_s = cluster.now_s
            fresh_ms = cut_off.post("/cache/get", KEEPS_COPY).json.get("fresh_ms", 0)
            assert began_s + fresh_ms / 1000 <= delegation_ends_by_s
            cluster.pass_time(0.2)

        assert {response.status for response in read_in_every_way(cut_off)} <= {503, 504}


@pytest.mark.slow
@pytest.mark.parametrize("replicas", [0, 2])
@on_virtual_time
def test_plain_reads_need_no_leader_and_use_copies_only_during_a_delegation(
    cluster: TimedCluster, replicas: int
) -> None:
    if replicas:
        with_replicas(cluster, replicas)
    node, *rest = reversed(cluster.leader_and_followers())
    node.ok("/cache/put", key="k", value="kept")

    def source() -> str:
        return str(node.ok("/cache/get", key="k")["source"])

    for other in rest:
        other.hang()
    cluster.pass_time(DELEGATION_S / 2)  # longer than an election
    cluster.wait_until(lambda: source() == "local", "a copy", most_s=1)

    cluster.pass_time(DELEGATION_S / 2)
    assert {response.status for response in read_in_every_way(node)} == {200}
    assert (source(), node.ok("/cache/get", **KEEPS_COPY)["fresh_ms"]) == ("redis", 0)
    assert node.ok("/cache/mget", keys=["k"], max_age_ms=60_000)["entries"][0]["fresh_ms"] == 0

    for other in rest:
        other.go_on()
    cluster.wait_until(lambda: source() == "local", "a copy again")


@pytest.mark.slow
@on_virtual_time
def test_node_that_starts_without_a_leader_serves_plain_reads_from_redis(cluster: TimedCluster) -> None:
    with_replicas(cluster)
    node = cluster.nodes[0]
    node.ok("/cache/put", key="k", value="kept")
    cluster.stop_nodes()
    node.start()

    assert {response.status for response in read_in_every_way(node)} == {200}
    assert node.ok("/cache/get", key="k")["source"] == "redis"
