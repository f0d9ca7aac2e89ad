"""A lease in a response is honoured: until *time of sending + waited_ms + ttl_ms* nobody else has the lock."""

from __future__ import annotations

import asyncio
from typing import Any, NamedTuple

import pytest

from tests.harness.support import Answer
from tests.simulator.timed import TimedCluster, TimedNode, on_virtual_time

DELAY_MS = 250
"""The delay of Redis replies to one node: longer than it takes to raise the generation."""


class PendingRequest(NamedTuple):
    """An in-flight lock request."""

    cluster: TimedCluster
    sent_s: float
    answer: asyncio.Task[Answer]

    def outcome(self) -> Outcome:
        answer = self.cluster.result(self.answer).json
        is_held = "code" not in answer
        until_s = self.sent_s + (answer.get("waited_ms", 0) + answer["ttl_ms"]) / 1000 if is_held else 0.0
        return Outcome(until_s, answer)


class Outcome(NamedTuple):
    until_s: float
    """By the clock of the client; 0 for a refusal."""
    answer: Any


def ask(
    cluster: TimedCluster, node: TimedNode, operation: str, resource: str, owner: str, **more: Any
) -> PendingRequest:
    body = {"resource": resource, "owner": owner, **more}
    return PendingRequest(cluster, cluster.now_s, node.begin_post(f"/lock/{operation}", body))


class Contender:
    """A client that waits for the lock, and notes when it got it."""

    def __init__(self, cluster: TimedCluster, node: TimedNode, resource: str) -> None:
        self._cluster = cluster
        self._request = ask(cluster, node, "acquire", resource, "another", timeout=14, ttl_ms=100)
        self._answered_s = 0.0
        self._request.answer.add_done_callback(self._answered)

    def _answered(self, _: object) -> None:
        self._answered_s = self._cluster.now_s

    def granted_at_s(self) -> float:
        outcome = self._request.outcome()
        assert outcome.answer["granted"], outcome
        return self._answered_s or self._cluster.now_s  # callbacks come a moment after the answer


def lease_left_ms(node: TimedNode, resource: str) -> int:
    holders = node.get(f"/lock/{resource}").json["holders"]
    return int(holders[0]["expires_in_ms"]) if holders else 0


def lose_all_data(cluster: TimedCluster) -> None:
    cluster.redis.go_back(b"")


@on_virtual_time
def test_a_waiter_computes_its_lease_end_from_the_time_of_the_grant(cluster: TimedCluster) -> None:
    """The grant notification reaches the waiter's node late, and the client still later."""
    one, two, _ = cluster.leader_and_followers()
    ask(cluster, one, "acquire", "waited", "first").outcome()
    waiting = ask(cluster, two, "acquire", "waited", "alice", timeout=10, ttl_ms=900)
    cluster.wait_until(lambda: one.get("/lock/waited").json["waiters"], "alice to wait")
    two.delay_redis_replies(DELAY_MS)
    one.post("/lock/release", {"resource": "waited", "owner": "first"})
    another = Contender(cluster, one, "waited")
    assert waiting.outcome().answer["granted"]
    assert another.granted_at_s() >= waiting.outcome().until_s


@on_virtual_time
def test_a_renewal_is_honoured_when_another_node_hangs_and_redis_loses_it(cluster: TimedCluster) -> None:
    one, two, three = cluster.leader_and_followers()
    grant = ask(cluster, one, "acquire", "hanging", "alice", ttl_ms=2_400).outcome().answer
    cluster.wait_until(lambda: lease_left_ms(one, "hanging") < 600, "most of the lease to pass")
    three.hang()
    renewal = ask(cluster, two, "renew", "hanging", "alice", token=grant["token"], ttl_ms=2_300)
    cluster.wait_until(lambda: lease_left_ms(one, "hanging") > 1_000, "the renewal in Redis")
    lose_all_data(cluster)
    another = Contender(cluster, one, "hanging")
    cluster.pass_time(0.4)
    three.go_on()
    assert renewal.outcome().answer["renewed"]
    assert another.granted_at_s() >= renewal.outcome().until_s


@on_virtual_time
def test_a_renewal_overtaken_by_a_new_generation_is_applied_under_the_new_generation(cluster: TimedCluster) -> None:
    """The node has already reported how long its leases run, and this one was not among them."""
    one, two, _ = cluster.leader_and_followers()
    grant = ask(cluster, one, "acquire", "overtaken", "alice", ttl_ms=1_500).outcome().answer
    cluster.wait_until(lambda: lease_left_ms(one, "overtaken") < 700, "half of the lease to pass")
    two.delay_redis_replies(DELAY_MS)
    renewal = ask(cluster, two, "renew", "overtaken", "alice", token=grant["token"], ttl_ms=1_500)
    cluster.wait_until(lambda: lease_left_ms(one, "overtaken") > 1_000, "the renewal in Redis")
    lose_all_data(cluster)
    another = Contender(cluster, one, "overtaken")
    two.delay_redis_replies(0)
    assert another.granted_at_s() >= renewal.outcome().until_s


@pytest.mark.parametrize("holds", [0, 2])
@on_virtual_time
def test_a_holder_whose_node_hangs_during_data_loss_gets_no_lock_lost_error(cluster: TimedCluster, holds: int) -> None:
    one, two, three = cluster.leader_and_followers()
    hold = {"resource": "unproven", "owner": "alice"}
    for _ in range(holds or 1):
        grant = three.post("/lock/acquire", {**hold, "reentrant": bool(holds), "ttl_ms": 8_000}).json
    renewal = {**hold, "token": grant["token"]}
    three.hang()
    lose_all_data(cluster)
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
def test_a_retried_release_does_not_end_the_owners_next_hold(cluster: TimedCluster) -> None:
    node, body = cluster.nodes[0], {"resource": "again", "owner": "alice", "ttl_ms": 3_000}
    release = {"resource": "again", "owner": "alice", "request_id": "first-release"}
    assert node.post("/lock/acquire", body).json["granted"]
    assert node.post("/lock/release", release).status == 200
    held = node.post("/lock/acquire", body).json
    assert node.post("/lock/release", release).status == 200
    lose_all_data(cluster)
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
