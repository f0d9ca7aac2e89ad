"""A force-released hold stays revoked, even if Redis loses data or rolls back."""

from collections.abc import Iterator
from contextlib import contextmanager
from typing import Any

import pytest

from tests.simulator.http import Http
from tests.simulator.timed import TimedCluster, TimedNode, on_virtual_time

REMEMBERED_WITH_REASON = 64


def acquire(node: TimedNode, resource: str, owner: str, **more: Any) -> dict[str, Any]:
    body = {"resource": resource, "owner": owner, "timeout": 0, "ttl_ms": 60_000, **more}
    answer: dict[str, Any] = node.post("/lock/acquire", body).json
    assert answer["granted"]
    return {name: answer[name] for name in ("resource", "owner", "token")}


@contextmanager
def rolled_back(cluster: TimedCluster, name: str) -> Iterator[None]:
    """After the block, the matching Redis keys have their current values again, and all nodes know the decision."""
    copies = {key: cluster.redis.command("DUMP", key) for key in cluster.redis.names() if name.encode() in key}
    assert copies
    yield
    decided = commit_index(cluster.nodes[0])
    cluster.wait_until(lambda: all(commit_index(node) >= decided for node in cluster.nodes), "the decisions")
    for key, copy in copies.items():
        cluster.redis.command("RESTORE", key, b"60000", copy, b"REPLACE")


def force_release(node: TimedNode, resource: str) -> None:
    assert node.post("/lock/force-release", {"resource": resource, "reason": "host is gone"}).status == 200


@on_virtual_time
def test_a_force_released_hold_that_reappears_in_redis_stays_revoked(cluster: TimedCluster) -> None:
    """As after a failover to a replica that was behind, or when the operator's node died before it ended the hold."""
    one, two, _ = cluster.nodes
    hold = acquire(one, "shown-again", "alice")
    with rolled_back(cluster, "lock:shown-again"):
        force_release(two, "shown-again")
    beside = acquire(one, "beside", "alice")
    tokens = {held["resource"]: held["token"] for held in (hold, beside)}
    several = {"resources": [*tokens], "owner": "alice", "tokens": tokens}
    for node in cluster.nodes:
        for path, body in (("/lock/renew", hold), ("/lock/renew", several), ("/lock/downgrade", hold)):
            refused = node.post(path, body).json
            assert (refused["code"], refused["reason"]) == ("lock_lost", "host is gone"), path


@on_virtual_time
def test_a_force_released_upgraded_hold_that_reappears_is_revoked_for_its_earlier_token(cluster: TimedCluster) -> None:
    one, two, _ = cluster.nodes
    hold = acquire(one, "upgraded", "alice", mode="shared")
    assert one.post("/lock/upgrade", hold).status == 200
    with rolled_back(cluster, ":upgraded"):
        force_release(two, "upgraded")
    for path in ("/lock/renew", "/lock/upgrade", "/lock/downgrade"):
        assert two.post(path, hold).json["code"] == "lock_lost", path


@pytest.mark.parametrize("again", [{"request_id": "again"}, {"reentrant": True}], ids=["retry", "re-entrant"])
@on_virtual_time
def test_a_force_released_hold_that_reappears_is_not_resumed_by_acquire(
    cluster: TimedCluster, again: dict[str, Any]
) -> None:
    one, two, three = cluster.nodes
    resource = f"{{acquired}}{[*again]}"
    hold = acquire(one, resource, "alice", **again)
    with rolled_back(cluster, f":{resource}"):
        force_release(two, resource)
    body = {"resource": resource, "owner": "alice", "timeout": 0, "ttl_ms": 60_000, **again}
    answer = three.post("/lock/acquire", body).json
    if "request_id" in again:
        assert answer["code"] == "lock_released"
    else:
        assert (answer["holds"], answer["token"] > hold["token"]) == (1, True)


@on_virtual_time
def test_force_release_makes_an_in_flight_renewal_fail(cluster: TimedCluster) -> None:
    """Also when Redis renews it, as after a failover that forgot its end."""
    one, two, _ = cluster.nodes
    holds = [acquire(one, f"{{underway}}{number}", "alice") for number in range(3)]
    tokens = {hold["resource"]: hold["token"] for hold in holds[1:]}
    several = {"resources": [*tokens], "owner": "alice", "tokens": tokens}
    with rolled_back(cluster, "lock:{underway}"):
        two.cut_from_redis()
        renewals = [two.begin_post("/lock/renew", body) for body in (holds[0], several)]
        cluster.wait_until(lambda: script_calls_in_flight(two) >= len(renewals), "the renewals to be sent")
        for hold in holds[:2]:
            force_release(one, hold["resource"])
    two.reaches_redis_again()
    assert all(cluster.result(renewal).status != 200 for renewal in renewals)


def script_calls_in_flight(node: TimedNode) -> float:
    return float(node.get("/metrics").body.partition(b"\nsimpul_store_in_flight ")[2].split()[0])


def commit_index(node: TimedNode) -> int:
    return int(node.get("/raft/state").json["commit_index"])


@on_virtual_time
def test_a_force_release_that_redis_refuses_has_an_unknown_outcome_and_can_be_retried(cluster: TimedCluster) -> None:
    """Its decision stands: the holder cannot renew, and a repeat ends the hold."""
    one, two, three = cluster.nodes
    acquire(one, "refused", "alice")
    body = {"resource": "refused", "reason": "host is gone", "request_id": "refused"}
    cluster.redis.refuse_writes("NOREPLICAS")
    refused = two.post("/lock/force-release", body).json
    cluster.redis.accept_writes()
    assert (refused["code"], refused["retry"]) == ("outcome_unknown", "same-id")
    assert three.post("/lock/force-release", body).status == 200
    acquire(one, "refused", "bob")


@on_virtual_time
def test_force_release_ends_a_hold_despite_a_concurrent_mode_change(cluster: TimedCluster) -> None:
    """Each upgrade gives the hold a different token from the one that the cluster decides on."""
    one, two, three = cluster.nodes
    for number in range(3):
        hold = {"resource": f"changing{number}", "owner": "alice"}
        held = one.post("/lock/acquire", {**hold, "mode": "shared", "ttl_ms": 60_000}).json
        changing = cluster.begin(change_until_lost(one, {**hold, "token": held["token"]}))
        force_release(two, hold["resource"])
        left = three.get(f"/lock/{hold['resource']}").json["holders"]
        one.post("/lock/release", hold)  # which ends the changes where the force-release did not
        cluster.result(changing)
        assert not left


async def change_until_lost(node: TimedNode, hold: dict[str, Any]) -> None:
    http = Http(node.url)
    while True:
        for way in ("upgrade", "downgrade"):
            answer = await http.post(f"/lock/{way}", hold)
            if answer.status != 200:
                return
            hold["token"] = answer.json["token"]


@pytest.mark.slow
@on_virtual_time
def test_a_hold_stays_revoked_after_many_other_force_releases_and_data_loss(cluster: TimedCluster) -> None:
    one, two, _ = cluster.nodes
    hold = acquire(one, "stuck", "alice")
    force_release(two, "stuck")
    for _ in range(REMEMBERED_WITH_REASON):
        acquire(one, "other", "carol")
        force_release(two, "other")
    acquire(two, "stuck", "bob")
    cluster.redis.go_back(b"")
    assert one.post("/lock/renew", hold).json["code"] == "lock_lost", "bob has it"


@on_virtual_time
def test_a_hold_force_released_in_quarantine_is_not_restored_by_an_unaware_node(
    cluster: TimedCluster,
) -> None:
    """The node is cut off from the others, and may grant locks until its delegation ends."""
    leader, node, _ = cluster.leader_and_followers()
    hold = acquire(node, "lost", "alice")
    generation = int(leader.get("/cluster").json["generation"])
    cluster.redis.go_back(b"")
    cluster.wait_until(
        lambda: all(one.get("/cluster").json["generation"] > generation for one in cluster.nodes), "a new generation"
    )
    node.cut_from_other_nodes()
    named = {"resource": "lost", "owner": "alice", "token": hold["token"], "reason": "host is gone"}
    assert leader.post("/lock/force-release", named).status == 200
    assert node.post("/lock/renew", hold).json["code"] == "lock_lost"
