"""Responses wait for the in-sync replicas, so a failover to one of them loses nothing and holds no lock back."""

import pytest

from tests.cluster.lock_requests import acquire, renew
from tests.cluster.redis.reported_status import view
from tests.cluster.redis.simulated_replicas import with_replicas
from tests.cluster.write_probes import PUBLISH
from tests.simulator.timed import TimedCluster, TimedNode, on_virtual_time


def first_answer(cluster: TimedCluster, node: TimedNode) -> str:
    """Return the node's response for a free lock once it uses the new primary."""
    generation = node.get("/raft/state").json["generation"]
    cluster.wait_until(lambda: node.get("/raft/state").json["generation"] > generation, "a generation")
    cluster.wait_until(lambda: node.post(*PUBLISH).status == 200, "writes", 2)
    return acquire(node, "free", "bob").get("code", "granted")


@pytest.mark.parametrize(
    ("path", "body"),
    [
        PUBLISH,
        ("/queue/consume", {"topic": "t"}),
        ("/lock/acquire", {"resource": "free", "owner": "bob"}),
        ("/lock/acquire", {"resource": "held", "owner": "alice", "request_id": "repeated"}),
        ("/lock/release", {"resource": "held", "owner": "alice"}),
        ("/cache/put", {"key": "k", "value": 1}),
        ("/cache/get", {"key": "k", "consistency": "strong"}),
        ("/cache/mget", {"keys": ["k"], "consistency": "strong"}),
    ],
)
@pytest.mark.slow
@on_virtual_time
@pytest.mark.first_cases(3)
def test_a_response_waits_for_every_in_sync_replica(cluster: TimedCluster, path: str, body: dict) -> None:
    node = cluster.nodes[0]
    _, slow = with_replicas(cluster)
    assert node.post("/lock/acquire", {"resource": "held", "owner": "alice", "request_id": "repeated"}).status == 200
    cluster.redis.let_lag(slow)
    cluster.redis_server.add_replica()  # WAIT counts this one, too
    asking = node.begin_post(path, body)
    cluster.pass_time(1)
    assert not asking.done()
    assert [node.get(path).status for path in ("/lock/held", "/queue/t", "/cache/other")] == [200, 200, 404]
    slow.data = None
    assert cluster.result(asking).status == 200


@pytest.mark.slow
@on_virtual_time
def test_failover_to_an_in_sync_replica_causes_no_quarantine_and_loses_no_lock(cluster: TimedCluster) -> None:
    replica, _ = with_replicas(cluster)
    lost, node, _ = cluster.leader_and_followers()
    hold = acquire(lost, "held", "alice", ttl_ms=7_200_000)
    lost.node.crash()
    cluster.promote(replica)
    assert first_answer(cluster, node) == "granted"
    assert renew(node, hold)["renewed"]
    assert not node.get("/readyz").json.get("data_losses")


@pytest.mark.parametrize("flaw", ["left the set", "was restarted", "has just joined", "has a clock that is ahead"])
@pytest.mark.slow
@on_virtual_time
def test_failover_to_an_out_of_sync_replica_counts_as_data_loss(cluster: TimedCluster, flaw: str) -> None:
    leader, lost, _ = cluster.leader_and_followers()
    replica, _ = with_replicas(cluster)
    if flaw == "left the set":
        cluster.redis.let_lag(replica)
        assert leader.post(*PUBLISH).status == 200
        assert replica.host in view(leader)["risks"]["failover_loses"]
    elif flaw == "was restarted":
        replica.run_id = "f" * 40
    elif flaw == "has just joined":
        lost.cut_from_other_nodes()
        replica = cluster.redis_server.add_replica()
        cluster.pass_time(5)
        assert len(view(leader)["in_sync"]) == 3, "but one node does not wait for it yet"
    else:
        replica.clock_ahead_s = 1
        cluster.wait_until(lambda: "replica_unknown" in view(leader)["risks"], "the warning")
    lost.node.crash()
    cluster.promote(replica)
    assert first_answer(cluster, leader) == "lock_quarantine"
    assert leader.get("/readyz").json["data_losses"]


@pytest.mark.parametrize(("is_dead", "within_s"), [(True, 1.5), (False, 3.5)])
@pytest.mark.slow
@on_virtual_time
def test_a_replica_that_dies_or_hangs_leaves_the_set_and_joins_again(
    cluster: TimedCluster, *, is_dead: bool, within_s: float
) -> None:
    node = cluster.nodes[0]
    replica, _ = with_replicas(cluster)
    cluster.redis.let_lag(replica)
    replica.is_connected, began_s = not is_dead, cluster.now_s
    assert node.post(*PUBLISH).status == 200
    assert cluster.now_s - began_s < within_s
    replica.is_connected, replica.data = True, None
    cluster.wait_until(lambda: len(view(node)["in_sync"]) == 2, "the replica to join", 3)


@on_virtual_time
def test_below_the_minimum_writes_are_refused_and_the_last_replica_stays_in_the_set(cluster: TimedCluster) -> None:
    node = cluster.replace_with_one_node(SIMPUL_IN_SYNC_MIN="1")
    assert node.post(*PUBLISH).json["code"] == "store_too_few_replicas"
    (replica,) = with_replicas(cluster, 1)
    assert node.post(*PUBLISH).status == 200
    cluster.redis.let_lag(replica)
    assert [node.post(*PUBLISH).json["code"] for _ in range(2)] == ["outcome_unknown", "store_too_few_replicas"]
    assert node.post("/cache/get", {"key": "k"}).status == 200
    replica.data = None
    cluster.wait_until(lambda: node.post(*PUBLISH).status == 200, "writes", 1)


@on_virtual_time
def test_without_a_leader_responses_wait_for_the_last_known_in_sync_set(cluster: TimedCluster) -> None:
    replica, _ = with_replicas(cluster)
    node = cluster.nodes[0]
    for other in cluster.nodes[1:]:
        other.node.crash()
    cluster.pass_time(5)
    assert (node.post(*PUBLISH).status, node.get("/readyz").status) == (200, 200)
    replica.is_connected = False
    assert node.post(*PUBLISH).json["code"] == "outcome_unknown"
    assert node.get("/readyz").json["code"] == "store_too_few_replicas", "a balancer must try another node"


@on_virtual_time
def test_with_durability_primary_responses_do_not_wait_and_the_status_reports_it(cluster: TimedCluster) -> None:
    node = cluster.replace_with_one_node(SIMPUL_DURABILITY="primary")
    cluster.redis_server.add_replica()
    cluster.pass_time(5)
    assert view(node)["in_sync"] == []
    assert "SIMPUL_DURABILITY=primary" in view(node)["risks"]["failover_loses"]
