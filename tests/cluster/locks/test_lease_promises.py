"""What a client was told of a lease is true: until *time of sending + waited_ms + ttl_ms* nobody else has the lock."""

from __future__ import annotations

import asyncio
from typing import Any, NamedTuple

import pytest

from tests.harness.support import Answer
from tests.simulator.timed import TimedCluster, TimedNode, on_virtual_time

DELAY_MS = 250
"""Of what one node hears from Redis: longer than it takes to raise the generation."""


class Asked(NamedTuple):
    """A request about a lock that is under way."""

    cluster: TimedCluster
    sent_s: float
    answer: asyncio.Task[Answer]

    def told(self) -> Told:
        answer = self.cluster.result(self.answer).json
        is_held = "code" not in answer
        until_s = self.sent_s + (answer.get("waited_ms", 0) + answer["ttl_ms"]) / 1000 if is_held else 0.0
        return Told(until_s, answer)


class Told(NamedTuple):
    until_s: float
    """By the clock of the client; 0 for a refusal."""
    answer: Any


def ask(cluster: TimedCluster, node: TimedNode, operation: str, resource: str, owner: str, **more: Any) -> Asked:
    body = {"resource": resource, "owner": owner, **more}
    return Asked(cluster, cluster.now_s, node.begin_post(f"/lock/{operation}", body))


class Another:
    """A client that waits for the lock, and notes when it got it."""

    def __init__(self, cluster: TimedCluster, node: TimedNode, resource: str) -> None:
        self._cluster = cluster
        self._asked = ask(cluster, node, "acquire", resource, "another", timeout=14, ttl_ms=100)
        self._answered_s = 0.0
        self._asked.answer.add_done_callback(self._answered)

    def _answered(self, _: object) -> None:
        self._answered_s = self._cluster.now_s

    def had_it_at_s(self) -> float:
        told = self._asked.told()
        assert told.answer["granted"], told
        return self._answered_s or self._cluster.now_s  # callbacks come a moment after the answer


def lease_left_ms(node: TimedNode, resource: str) -> int:
    holders = node.get(f"/lock/{resource}").json["holders"]
    return int(holders[0]["expires_in_ms"]) if holders else 0


def forget_everything(cluster: TimedCluster) -> None:
    cluster.redis.go_back(b"")


@on_virtual_time
def test_a_client_that_waited_counts_from_when_its_lease_began(cluster: TimedCluster) -> None:
    """Its node hears late that the lock was given to it, and the client still later."""
    one, two, _ = cluster.leader_and_followers()
    ask(cluster, one, "acquire", "waited", "first").told()
    waiting = ask(cluster, two, "acquire", "waited", "alice", timeout=10, ttl_ms=900)
    cluster.wait_until(lambda: one.get("/lock/waited").json["waiters"], "alice to wait")
    two.hears_redis_late_by(DELAY_MS)
    one.post("/lock/release", {"resource": "waited", "owner": "first"})
    another = Another(cluster, one, "waited")
    assert waiting.told().answer["granted"]
    assert another.had_it_at_s() >= waiting.told().until_s


@on_virtual_time
def test_a_renewal_is_reckoned_with_though_another_node_hangs_and_redis_forgets_it(cluster: TimedCluster) -> None:
    one, two, three = cluster.leader_and_followers()
    grant = ask(cluster, one, "acquire", "hanging", "alice", ttl_ms=2_400).told().answer
    cluster.wait_until(lambda: lease_left_ms(one, "hanging") < 600, "most of the lease to pass")
    three.hang()
    renewal = ask(cluster, two, "renew", "hanging", "alice", token=grant["token"], ttl_ms=2_300)
    cluster.wait_until(lambda: lease_left_ms(one, "hanging") > 1_000, "the renewal in Redis")
    forget_everything(cluster)
    another = Another(cluster, one, "hanging")
    cluster.pass_time(0.4)
    three.go_on()
    assert renewal.told().answer["renewed"]
    assert another.had_it_at_s() >= renewal.told().until_s


@on_virtual_time
def test_a_renewal_that_a_new_generation_overtakes_is_made_under_that_one(cluster: TimedCluster) -> None:
    """Its node has already said how long its leases run, and this one was not among them."""
    one, two, _ = cluster.leader_and_followers()
    grant = ask(cluster, one, "acquire", "overtaken", "alice", ttl_ms=1_500).told().answer
    cluster.wait_until(lambda: lease_left_ms(one, "overtaken") < 700, "half of the lease to pass")
    two.hears_redis_late_by(DELAY_MS)
    renewal = ask(cluster, two, "renew", "overtaken", "alice", token=grant["token"], ttl_ms=1_500)
    cluster.wait_until(lambda: lease_left_ms(one, "overtaken") > 1_000, "the renewal in Redis")
    forget_everything(cluster)
    another = Another(cluster, one, "overtaken")
    two.hears_redis_late_by(0)
    assert another.had_it_at_s() >= renewal.told().until_s


@pytest.mark.parametrize("holds", [0, 2])
@on_virtual_time
def test_a_holder_whose_node_hangs_is_not_told_that_its_lost_lock_is_lost(cluster: TimedCluster, holds: int) -> None:
    one, two, three = cluster.leader_and_followers()
    hold = {"resource": "unproven", "owner": "alice"}
    for _ in range(holds or 1):
        grant = three.post("/lock/acquire", {**hold, "reentrant": bool(holds), "ttl_ms": 8_000}).json
    renewal = {**hold, "token": grant["token"]}
    three.hang()
    forget_everything(cluster)
    refused = cluster.wait_until(lambda: refusal(two, renewal, "lease_unproven"), "the refusal") or {}
    assert refused["retry"] == "later"
    three.go_on()
    cluster.wait_until(lambda: not refusal(one, renewal, "lease_unproven"), "the hold to be restored", 2)
    assert one.post("/lock/renew", renewal).json["renewed"]
    assert two.post("/lock/release", renewal).json.get("holds", 0) == max(0, holds - 1)


def refusal(node: TimedNode, renewal: dict[str, Any], code: str) -> dict[str, Any] | None:
    """None while the loss is not noticed, or another node is asked to lead."""
    answer: dict[str, Any] = node.post("/lock/renew", renewal).json
    assert answer.get("code") != "lock_lost", answer
    return answer if answer.get("code") == code else None


@on_virtual_time
def test_a_repeated_release_leaves_the_next_hold_of_the_owner(cluster: TimedCluster) -> None:
    node, body = cluster.nodes[0], {"resource": "again", "owner": "alice", "ttl_ms": 3_000}
    release = {"resource": "again", "owner": "alice", "request_id": "first-release"}
    assert node.post("/lock/acquire", body).json["granted"]
    assert node.post("/lock/release", release).status == 200
    held = node.post("/lock/acquire", body).json
    assert node.post("/lock/release", release).status == 200
    forget_everything(cluster)
    assert node.post("/lock/renew", {**body, "token": held["token"]}).status == 200


@pytest.mark.slow
@on_virtual_time
def test_a_lease_that_outlasts_the_quarantine_can_be_renewed_afterwards(cluster: TimedCluster) -> None:
    granting, other, missing = cluster.leader_and_followers()
    hold = {"resource": "outlasting", "owner": "alice"}
    token = granting.ok("/lock/acquire", **hold, ttl_ms=600_000)["token"]
    missing.hang()
    cluster.redis.go_back(b"")
    assert other.post("/lock/renew", {**hold, "token": token}).json["code"] == "lease_unproven"
    cluster.pass_time(75)
    assert other.ok("/lock/renew", **hold, token=token)["renewed"]
