"""Redis loses data in one way or another, and tokens and versions rise all the same."""

from collections.abc import Callable
from typing import Any

import pytest

from tests.simulator.timed import TimedCluster, TimedNode, on_virtual_time


def token(cluster: TimedCluster, node: TimedNode) -> int:
    """Acquire and release, through any transient refusal."""

    def granted() -> Any:
        answer = node.post("/lock/acquire", {"resource": "r", "owner": "o", "timeout": 0})
        return answer.json if answer.status == 200 else None

    found = cluster.wait_until(granted, "a grant")
    node.post("/lock/release", {"resource": "r", "owner": "o"})
    return int(found["token"])


def generation(node: TimedNode) -> int:
    return int(node.get("/raft/state").json["generation"])


def all_data(cluster: TimedCluster) -> None:
    cluster.redis.go_back(b"")


def the_fences(cluster: TimedCluster) -> None:
    cluster.redis.evict([name for name in cluster.redis.names() if name.endswith(b"fence")])


def the_counters(cluster: TimedCluster) -> None:
    cluster.redis.evict([name for name in cluster.redis.names() if name.endswith(b"tokens")])


def its_disk(cluster: TimedCluster) -> None:
    cluster.restart_redis(b"")


@pytest.mark.parametrize("lose", [all_data, the_fences, the_counters, its_disk])
@pytest.mark.slow
@on_virtual_time
def test_tokens_rise_across_a_loss_of_data(cluster: TimedCluster, lose: Callable[[TimedCluster], None]) -> None:
    before = [token(cluster, node) for node in cluster.nodes]
    assert before == sorted(set(before))
    lose(cluster)
    after = [token(cluster, node) for node in cluster.nodes]
    assert after == sorted(set(after))
    assert after[0] > before[-1]
    cluster.pass_time(1)
    assert {generation(node) for node in cluster.nodes} == {2}, "three nodes that see one loss raise it once"


@pytest.mark.slow
@on_virtual_time
def test_tokens_rise_when_all_nodes_and_an_empty_redis_start_again(cluster: TimedCluster) -> None:
    before = token(cluster, cluster.nodes[0])
    cluster.stop_nodes()
    cluster.restart_redis(b"")
    cluster.start_nodes()
    assert token(cluster, cluster.nodes[0]) > before


@pytest.mark.slow
@on_virtual_time
def test_the_tail_lost_by_a_restart_does_not_repeat_tokens(cluster: TimedCluster) -> None:
    node = cluster.nodes[0]
    token(cluster, node)
    on_disk = cluster.redis.copy()
    lost_with_the_tail = [token(cluster, node) for _ in range(5)]
    cluster.restart_redis(on_disk)
    assert token(cluster, node) > max(lost_with_the_tail)


@on_virtual_time
def test_versions_rise_across_a_loss_and_near_caches_are_emptied(cluster: TimedCluster) -> None:
    one, two, _ = cluster.nodes
    before = one.post("/cache/put", {"key": "k", "value": "old"}).json["version"]
    cluster.wait_until(lambda: two.post("/cache/get", {"key": "k"}).json["source"] == "local", "a copy")
    cluster.redis.go_back(b"")
    assert one.post("/cache/put", {"key": "k2", "value": "new"}).status == 200
    assert two.post("/cache/put", {"key": "k", "value": "new"}).json["version"] > before
    assert two.post("/cache/get", {"key": "k"}).json["value"] == "new"


@on_virtual_time
def test_message_processing_continues_across_a_redis_restart(cluster: TimedCluster) -> None:
    node = cluster.nodes[0]
    node.post("/queue/publish", {"topic": "t", "data": 1, "id": "m"})
    delivery = {"topic": "t", "receipt": node.post("/queue/consume", {"topic": "t"}).json["receipt"]}
    cluster.restart_redis(cluster.redis.copy())
    longer = {**delivery, "visibility_ms": 90_000}
    cluster.wait_until(lambda: node.post("/queue/extend", longer).status == 200, "the delivery to be extended")
    assert generation(node) == 2
    assert node.post("/queue/ack", delivery).json == {"ack": True}
