"""A new cluster takes over the data of former ones, and of no others."""

from functools import partial
from typing import Any

import pytest

from simpul_server.decisions.replicated.rules.generations import ADOPTED_MAX
from simpul_server.keys import Keys
from tests.cluster.lock_requests import acquire
from tests.harness.support import Answer
from tests.simulator.timed import TimedCluster, TimedNode, on_virtual_time


def assign_to_cluster(cluster: TimedCluster, cluster_id: str, *, only_half: bool = False) -> None:
    """Make partitions look like the data of another cluster."""
    partitions = Keys("simpul").partitions
    for partition in partitions[len(partitions) // 2 if only_half else 0 :]:
        cluster.redis.command("MSET", partition.cluster, cluster_id.encode(), partition.duty, b"1000000 http://former")


def adopt(node: TimedNode, cluster_id: str, quarantine_ms: int = 0) -> Answer:
    request = {"cluster_id": cluster_id, "quarantine_ms": quarantine_ms, "request_id": cluster_id}
    return node.post("/cluster/adopt", request)


@pytest.mark.slow
@on_virtual_time
def test_adoption_accepts_only_clusters_with_data_in_redis_and_waits_for_their_leases(
    cluster: TimedCluster,
) -> None:
    former = cluster.nodes[0]
    assert former.post("/cache/put", {"key": "k", "value": "kept"}).status == 200
    first = former.get("/cluster").json["cluster_id"]
    cluster.stop_nodes()
    assign_to_cluster(cluster, "second", only_half=True)
    node = cluster.replace_with_one_node(keeps_redis=True)
    for expected in (first, "second"):
        cluster.wait_until(partial(is_refused_for, node, expected), f"a refusal that names {expected}")
        for number in range(ADOPTED_MAX + 1):
            invented = adopt(node, f"invented-{number}")
            assert (invented.status, invented.json["code"]) == (422, "field_invalid")
        assert adopt(node, expected).status == 200
    node.wait_for("/readyz")
    assert adopt(node, expected).status == 200, "a repeat has the same answer"
    assert node.post("/cache/get", {"key": "k"}).json["value"] == "kept"
    schedule = {"topic": "t", "name": "s", "every_ms": 1_000, "data": 1}
    assert node.post("/queue/schedule", schedule).status == 200
    cluster.wait_until(lambda: node.get("/queue/t").json["ready"], "a tick, which a background task publishes")

    assign_to_cluster(cluster, "third")
    cluster.restart_redis(cluster.redis.copy())
    cluster.wait_until(partial(is_refused_for, node, "third"), "a refusal of data that came later")
    adopt_and_lose(cluster, node, "third")
    assert held_back_ms(cluster) > 500_000, "its leases run, though the data was lost before it was taken over"


@pytest.mark.slow
@on_virtual_time
def test_leases_of_an_adopted_cluster_are_honoured_across_further_data_loss(cluster: TimedCluster) -> None:
    cluster.stop_nodes()
    cluster.redis.go_back(b"")
    assign_to_cluster(cluster, "former")
    node = cluster.replace_with_one_node(keeps_redis=True)
    cluster.wait_until(partial(is_refused_for, node, "former"), "the refusal")
    adopt_and_lose(cluster, node, "former")
    assert held_back_ms(cluster) > 500_000, "Redis was lost before the data was taken over"
    cluster.redis.go_back(b"")
    assert held_back_ms(cluster) > 500_000, "Redis was lost in the quarantine"
    node.node.crash()
    cluster.redis.go_back(b"")
    node.start()
    assert held_back_ms(cluster) > 500_000, "the node was lost, too"


@pytest.mark.slow
@on_virtual_time
def test_adopted_backup_repeats_no_token_of_the_generations_after_it(cluster: TimedCluster) -> None:
    def new_token(node: TimedNode) -> int:
        return int(cluster.wait_until(lambda: acquire(node, "r", "o").get("token"), "a lock"))

    former = cluster.nodes[0]
    former_id, backup = former.get("/cluster").json["cluster_id"], cluster.redis.copy()
    cluster.restart_redis(backup)
    last_token = new_token(former)
    cluster.restart_redis(backup)
    node = cluster.replace_with_one_node(keeps_redis=True)
    cluster.wait_until(partial(is_refused_for, node, former_id), "the refusal")
    assert adopt(node, former_id).status == 200
    assert new_token(node) > last_token


def adopt_and_lose(cluster: TimedCluster, node: TimedNode, cluster_id: str) -> None:
    """Decide an adoption with a long quarantine. Redis restarts empty before the node can take the data over."""
    node.cut_from_redis()
    assert adopt(node, cluster_id, quarantine_ms=600_000).status == 200
    cluster.restart_redis(b"")
    node.reaches_redis_again()


def held_back_ms(cluster: TimedCluster) -> int:
    """Return for how long locks are held back. Waits until they are either granted or held back."""

    def answered() -> dict[str, Any] | None:
        answer: dict[str, Any] = acquire(cluster.nodes[0], "r", "o")
        return answer if answer.get("code", "lock_quarantine") == "lock_quarantine" else None

    return int((cluster.wait_until(answered, "an answer about a lock") or {}).get("left_ms", 0))


def is_refused_for(node: TimedNode, cluster_id: str) -> bool:
    """Whether the node says that Redis belongs to this other cluster."""
    answer = node.get("/readyz").json
    return bool(answer.get("code") == "cluster_foreign" and answer["cluster_id"] == cluster_id)
