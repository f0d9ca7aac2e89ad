"""A node that no leader answers stops granting locks and goes on with the rest; long leases are announced first."""

from typing import Any

import pytest

from tests.harness.support import Answer
from tests.simulator.timed import TimedCluster, TimedNode, on_virtual_time


def acquire(node: TimedNode, resource: str, **more: Any) -> dict[str, Any]:
    body = {"resource": resource, "owner": "alice", "timeout": 0, **more}
    answer: dict[str, Any] = node.post("/lock/acquire", body).json
    return answer


@pytest.mark.slow
@pytest.mark.parametrize("is_leader", [True, False], ids=["leader", "follower"])
@on_virtual_time
def test_an_isolated_node_refuses_grants_and_renewals_but_serves_other_requests(
    cluster: TimedCluster, *, is_leader: bool
) -> None:
    alone, *rest = cluster.leader_and_followers() if is_leader else reversed(cluster.leader_and_followers())
    held = acquire(alone, "r")["token"]
    for node in rest:
        node.hang()
    refused = cluster.wait_until(lambda: refused_without_delegation(alone), "the end of the delegation")
    assert refused
    assert (refused.status, refused.headers["retry-after"]) == (503, "1")
    renewal = alone.post("/lock/renew", {"resource": "r", "owner": "alice", "token": held})
    assert (renewal.status, renewal.json["code"]) == (503, "no_delegation")
    assert alone.post("/queue/publish", {"topic": "t", "data": 1}).status == 200
    assert alone.post("/queue/consume", {"topic": "t"}).status == 200
    assert alone.post("/cache/put", {"key": "k", "value": 1}).status == 200
    assert alone.post("/lock/release", {"resource": "r", "owner": "alice"}).json["released"]
    for node in rest:
        node.go_on()
    cluster.wait_until(lambda: acquire(alone, "r").get("granted"), "grants again")


def refused_without_delegation(node: TimedNode) -> Answer | None:
    answer = node.post("/lock/acquire", {"resource": "other", "owner": "bob", "timeout": 0})
    return answer if answer.status == 503 and answer.json["code"] == "no_delegation" else None


def cover_ms(node: TimedNode) -> int:
    return int(node.get("/cluster?consistency=strong").json["nodes"][node.url]["lease_cover_ms"])


@on_virtual_time
def test_a_long_lease_is_announced_before_the_grant_and_withdrawn_afterwards(cluster: TimedCluster) -> None:
    node = cluster.nodes[1]
    assert cover_ms(node) == 60_000
    assert acquire(node, "long", ttl_ms=300_000)["granted"]
    assert cover_ms(node) == 600_000
    node.post("/lock/release", {"resource": "long", "owner": "alice"})
    cluster.wait_until(lambda: cover_ms(node) == 60_000, "the announcement to be withdrawn")


@on_virtual_time
def test_a_long_renewal_is_announced_too(cluster: TimedCluster) -> None:
    one, two, _ = cluster.nodes
    token = acquire(one, "renewed")["token"]
    renewal = {"resource": "renewed", "owner": "alice", "token": token, "ttl_ms": 4_000_000}
    assert two.post("/lock/renew", renewal).json["renewed"]
    assert cover_ms(two) == 24 * 60 * 60 * 1000
    two.post("/lock/release", {"resource": "renewed", "owner": "alice"})
    cluster.wait_until(lambda: cover_ms(two) == 60_000, "the announcement to be withdrawn")


@on_virtual_time
def test_a_refusal_with_retry_later_has_no_side_effects(cluster: TimedCluster) -> None:
    """The node loses its right to grant locks while Redis executes its calls."""
    leader, alone, other = cluster.leader_and_followers()
    body = {
        operation: {"resource": operation, "owner": "alice", "token": acquire(leader, operation, mode=mode)["token"]}
        for operation, mode in (("renew", "exclusive"), ("upgrade", "shared"), ("downgrade", "exclusive"))
    }
    body["acquire"] = {"resource": "given-back", "owner": "alice", "timeout": 0}
    leader.hang()
    other.hang()
    cluster.pass_time(delegation_left_s(alone) - 0.3)
    alone.delay_redis_replies(600)
    asked = {operation: alone.begin_post(f"/lock/{operation}", body[operation]) for operation in body}
    refusals = {operation: cluster.result(answer).json.get("retry") for operation, answer in asked.items()}
    assert refusals == {"renew": "same-id", "upgrade": "same-id", "downgrade": "same-id", "acquire": "later"}
    alone.delay_redis_replies(0)
    shown = cluster.wait_until(lambda: holders_of(alone, "given-back"), "Redis to be in time again")
    assert shown == ([],), "the lock was released"


def delegation_left_s(node: TimedNode) -> float:
    left = node.get("/metrics").body.partition(b"\nsimpul_delegation_left_seconds ")[2]
    return float(left.split()[0])


def holders_of(node: TimedNode, resource: str) -> tuple[Any] | None:
    """None while the node refuses to call Redis because the last replies were late."""
    answer = node.get(f"/lock/{resource}")
    return (answer.json["holders"],) if answer.status == 200 else None
