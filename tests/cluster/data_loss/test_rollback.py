"""The data of a running Redis goes back in time, as when a virtual machine is reset to a snapshot; its ids stay."""

from collections.abc import Callable
from typing import Any

import pytest

from simpul_server.keys import Keys
from tests.cluster.lock_requests import acquire
from tests.simulator.timed import TimedCluster, TimedNode, on_virtual_time

REPORTS_SETTLED_S = 12
"""After this long without requests, every node has reported its state and marked the writes that a snapshot lacks."""


def generation(node: TimedNode) -> int:
    return int(node.get("/raft/state").json["generation"])


@on_virtual_time
def test_no_token_is_issued_twice_after_a_rollback(cluster: TimedCluster) -> None:
    node = cluster.nodes[0]
    snapshot = cluster.redis.copy()
    tokens = [acquire(node, "r", "alice")["token"]]
    node.post("/lock/release", {"resource": "r", "owner": "alice"})
    cluster.redis.go_back(snapshot)
    tokens.append(acquire(node, "r", "bob", timeout=10)["token"])
    assert tokens[0] < tokens[1]


@pytest.mark.slow
@pytest.mark.parametrize("crashes", [False, True])
@on_virtual_time
def test_no_token_is_issued_twice_after_a_rollback_while_all_nodes_are_stopped(
    cluster: TimedCluster, *, crashes: bool
) -> None:
    """What a node stored when it was stopped also serves after a later crash."""
    node = cluster.nodes[0]
    snapshot = cluster.redis.copy()
    before = acquire(node, "r", "alice", ttl_ms=100)["token"]
    cluster.stop_nodes()
    if crashes:
        cluster.start_nodes()
        for one in cluster.nodes:
            one.node.crash()
    cluster.redis.go_back(snapshot)
    cluster.start_nodes()
    assert cluster.wait_until(lambda: acquire(node, "r", "bob").get("token"), "a grant", 90) > before


@pytest.mark.slow
@on_virtual_time
def test_restarted_nodes_report_no_false_data_loss(cluster: TimedCluster) -> None:
    node = cluster.nodes[0]
    acquire(node, "r", "alice", ttl_ms=100)
    cluster.stop_nodes()
    cluster.start_nodes()
    cluster.pass_time(3)
    assert acquire(node, "r", "bob")["granted"]
    assert generation(node) == 1


def by_several_locks(_: TimedCluster, node: TimedNode) -> dict[str, Any]:
    body = {"resources": ["{z}s1", "{z}s2"], "owner": "bob", "ttl_ms": 1_000, "timeout": 10}
    answer: dict[str, Any] = node.post("/lock/acquire", body).json
    return {"token": min(answer["tokens"].values())}


def by_upgrade(_: TimedCluster, node: TimedNode) -> dict[str, Any]:
    """The shared hold is kept by renewing it, should a quarantine come in between."""
    body = {"resource": "{z}shared", "owner": "bob", "token": shared_token(node), "timeout": 0}
    answer: dict[str, Any] = node.post("/lock/upgrade", body).json
    return answer


def shared_token(node: TimedNode) -> int:
    return int(node.get("/lock/%7Bz%7Dshared").json["holders"][0]["token"])


def by_hand_over(cluster: TimedCluster, node: TimedNode) -> dict[str, Any]:
    body = {"resource": "{z}held", "owner": "bob", "ttl_ms": 1_000, "timeout": 10}
    waiting = node.begin_post("/lock/acquire", body)
    cluster.wait_until(lambda: node.get("/lock/%7Bz%7Dheld").json["waiter_count"], "bob to join the queue")
    node.post("/lock/release", {"resource": "{z}held", "owner": "alice"})
    answer: dict[str, Any] = cluster.result(waiting).json
    return answer


@pytest.mark.parametrize("grant", [by_several_locks, by_upgrade, by_hand_over])
@on_virtual_time
def test_no_grant_path_issues_a_token_twice_after_a_rollback(
    cluster: TimedCluster, grant: Callable[[TimedCluster, TimedNode], dict[str, Any]]
) -> None:
    """Only one counter goes back, so that nothing but the grant itself can notice it."""
    node = cluster.nodes[0]
    acquire(node, "{z}held", "alice", ttl_ms=2_000)
    acquire(node, "{z}shared", "bob", mode="shared", ttl_ms=2_000)
    highest = acquire(node, "{z}last", "alice", ttl_ms=1_000)["token"]
    cluster.redis.command("DECRBY", Keys("simpul").partition_of(b"{z}last").tokens, b"1")
    answer = grant(cluster, node)
    assert answer.get("token", highest + 1) > highest, answer
    assert generation(node) == 2


def renew_for_a_minute(node: TimedNode, hold: dict[str, Any]) -> None:
    renewal = {"resource": "r", "owner": "alice", "token": hold["token"], "ttl_ms": 60_000}
    assert node.post("/lock/renew", renewal).json["renewed"]


@pytest.mark.slow
@on_virtual_time
def test_a_lease_is_honoured_when_a_rollback_loses_its_renewal(cluster: TimedCluster) -> None:
    """Tokens do not reveal this rollback: none was issued since the snapshot."""
    one, two, _ = cluster.nodes
    hold = acquire(one, "r", "alice", ttl_ms=5_000)
    snapshot = cluster.redis.copy()
    renew_for_a_minute(one, hold)
    for _ in range(3):  # a node marks once a second when it has used Redis since its last check
        assert one.get("/lock/r").status == 200
        cluster.pass_time(1)
    cluster.redis.go_back(snapshot)
    cluster.wait_until(lambda: generation(two) == 2, "the loss to be noticed")
    assert acquire(two, "r", "bob", timeout=8)["code"] in ("lock_held", "lock_quarantine")


@pytest.mark.slow
@on_virtual_time
def test_a_reconnecting_node_grants_no_lock_from_rolled_back_data(cluster: TimedCluster) -> None:
    one, two, _ = cluster.nodes
    hold = acquire(one, "r", "alice", ttl_ms=1_000)
    snapshot = cluster.redis.copy()
    renew_for_a_minute(one, hold)
    cluster.pass_time(REPORTS_SETTLED_S)
    cluster.redis.go_back(snapshot)
    cluster.lose_connections()
    answer = cluster.wait_until(lambda: answered(two), "an answer of Redis") or {}
    assert answer.get("code") == "lock_held"


def answered(node: TimedNode) -> dict[str, Any] | None:
    answer = acquire(node, "r", "bob")
    return None if answer.get("code", "").startswith("store_") else answer


@pytest.mark.parametrize("damage", ["DECR", "DEL"])
@on_virtual_time
def test_the_status_says_that_locks_are_refused_while_no_leader_repairs_a_counter(
    cluster: TimedCluster, damage: str
) -> None:
    leader, node, _ = cluster.leader_and_followers()
    acquire(node, "r", "alice", ttl_ms=100)
    leader.hang()
    node.cut_from_other_nodes()
    cluster.redis.command(damage, Keys("simpul").partition_of(b"r").tokens)
    assert acquire(node, "r", "bob")["code"] == "fence_missing"
    ready = node.get("/readyz").json
    assert (ready["locks"].get("code"), ready["queues"]["ok"]) == ("fence_missing", True)


@on_virtual_time
def test_a_status_request_triggers_counter_repair_like_an_acquire(cluster: TimedCluster) -> None:
    _, node, _ = cluster.leader_and_followers()
    acquire(node, "r", "alice", ttl_ms=100)
    cluster.pass_time(0.2)
    cluster.redis.command("DECRBY", Keys("simpul").partition_of(b"r").tokens, b"1000")
    assert node.get("/readyz").json["locks"].get("code") != "fence_missing"
    assert generation(node) == 2


@on_virtual_time
def test_the_status_says_that_a_lost_counter_of_versions_stops_caches(cluster: TimedCluster) -> None:
    leader, node, _ = cluster.leader_and_followers()
    leader.hang()
    node.cut_from_other_nodes()
    cluster.redis.command("DEL", *(partition.versions for partition in Keys("simpul").partitions))
    assert node.post("/cache/put", {"key": "k", "value": 1}).json["code"] == "fence_missing"
    ready = node.get("/readyz").json
    assert (ready["caches"].get("code"), ready["queues"]["ok"]) == ("fence_missing", True)
    assert ["caches"] in [wrong["concerns"] for wrong in node.get("/cluster").json["wrong"]]


@on_virtual_time
def test_a_lost_counter_does_not_make_the_status_slower_than_a_probe_allows(cluster: TimedCluster) -> None:
    _, node, _ = cluster.leader_and_followers()
    node.cut_from_other_nodes()
    cluster.redis.command("DEL", Keys("simpul").partition_of(b"r").tokens)
    began_s = cluster.now_s
    assert node.get("/readyz").json["queues"]["ok"]
    assert cluster.now_s - began_s < 1


@pytest.mark.slow
@on_virtual_time
def test_the_loss_of_a_renewal_just_before_all_nodes_stopped_is_noticed(cluster: TimedCluster) -> None:
    one, two, _ = cluster.nodes
    hold = acquire(one, "r", "alice", ttl_ms=10_000)
    cluster.pass_time(5)
    snapshot = cluster.redis.copy()
    renew_for_a_minute(one, hold)
    cluster.stop_nodes()
    cluster.pass_time(10)
    cluster.redis.go_back(snapshot)
    cluster.start_nodes()
    cluster.pass_time(3)
    assert acquire(two, "r", "bob").get("code") == "lock_held"


@on_virtual_time
def test_a_new_leader_learns_the_tokens_though_reports_to_the_dead_one_hang(cluster: TimedCluster) -> None:
    leader, giver, other = cluster.leader_and_followers()
    snapshot = cluster.redis.copy()
    leader.node.crash(power_loss=True)
    before = acquire(giver, "r", "alice", ttl_ms=100)["token"]
    cluster.wait_until(lambda: giver.node.leads or other.node.leads, "another leader")
    cluster.pass_time(1.1)
    cluster.redis.go_back(snapshot)
    assert acquire(other, "r", "bob").get("token") != before
