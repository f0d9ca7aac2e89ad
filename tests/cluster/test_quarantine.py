"""After Redis lost its data no lock has two holders: new grants wait until every lease from before must have ended."""

from typing import Any

import pytest

from tests.simulator.timed import TimedCluster, TimedNode, on_virtual_time

IN_QUARANTINE = ("lock_held", "lock_quarantine")
NEWS_S = 12
"""So long nothing is asked: every node has told the others what it knows."""


def lose(cluster: TimedCluster) -> None:
    """Everything, without a connection being lost."""
    cluster.redis.go_back(b"")


def acquire(node: TimedNode, resource: str, owner: str, **more: Any) -> dict[str, Any]:
    body = {"resource": resource, "owner": owner, "timeout": 0, **more}
    answer: dict[str, Any] = node.post("/lock/acquire", body).json
    return answer


def renew(node: TimedNode, grant: dict[str, Any], **more: Any) -> dict[str, Any]:
    body = {"resource": grant["resource"], "owner": grant["owner"], "token": grant["token"], **more}
    answer: dict[str, Any] = node.post("/lock/renew", body).json
    return answer


def release_once(node: TimedNode, grant: dict[str, Any]) -> dict[str, Any]:
    body = {"resource": grant["resource"], "owner": grant["owner"], "token": grant["token"]}
    answer: dict[str, Any] = node.post("/lock/release", body).json
    return answer


def fail_over(cluster: TimedCluster, data: bytes = b"") -> None:
    """Fail over to a replica that has `data`, and wait until every node refuses new locks."""
    cluster.fail_over(data)
    cluster.wait_until(
        lambda: all(acquire(node, "probe", "probe").get("code") == "lock_quarantine" for node in cluster.nodes),
        "the quarantine",
    )


def end_quarantine(cluster: TimedCluster) -> None:
    node = cluster.nodes[0]
    cluster.wait_until(
        lambda: node.get("/cluster").json["partitions"]["quarantine_left_ms"] == 0, "the end of the quarantine"
    )


@on_virtual_time
def test_a_lost_lock_is_not_granted_again_while_its_lease_may_run(cluster: TimedCluster) -> None:
    one, two, _ = cluster.nodes
    assert acquire(one, "held", "alice", ttl_ms=2_000)["granted"]
    began = cluster.now_s
    lose(cluster)
    assert acquire(two, "held", "bob")["code"] == "lock_quarantine"
    # At first the worst is reckoned with, until every node has said how long its leases run.
    cluster.wait_until(lambda: acquire(two, "held", "bob").get("left_ms", 0) <= 2_000, "the nodes' word")
    got = acquire(two, "held", "bob", timeout=10, ttl_ms=100)
    assert got["granted"]
    assert cluster.now_s - began >= 2.0, "alice believed to hold it for so long"
    assert cluster.now_s - began < 3.0, "a wait ends with the quarantine"


@on_virtual_time
def test_a_holder_keeps_its_lost_lock_by_renewing_through_any_node(cluster: TimedCluster) -> None:
    one, two, three = cluster.nodes
    grants = [acquire(one, f"kept-{mode}", "alice", mode=mode, ttl_ms=3_000) for mode in ("exclusive", "shared")]
    lose(cluster)
    for grant in grants:
        assert renew(three, grant, ttl_ms=10_000)["renewed"]
        blocked = acquire(two, grant["resource"], "bob")
        assert blocked["code"] == "lock_held"
        assert [(h["owner"], h["token"], h["mode"]) for h in blocked["holders"]] == [
            ("alice", grant["token"], grant["mode"])
        ]
    end_quarantine(cluster)
    for grant in grants:
        assert renew(two, grant)["renewed"], "its lease outlives the quarantine"


@on_virtual_time
def test_a_holder_can_release_what_redis_lost(cluster: TimedCluster) -> None:
    one, two, _ = cluster.nodes
    hold = acquire(one, "worked on", "alice", ttl_ms=5_000)
    several = one.post("/lock/acquire", {"resources": ["{w}1", "{w}2"], "owner": "alice", "ttl_ms": 5_000}).json
    lose(cluster)
    cluster.wait_until(lambda: acquire(two, "new", "bob")["code"] == "lock_quarantine", "the loss to be noticed")
    release = {"resource": "worked on", "owner": "alice", "token": hold["token"]}
    assert two.post("/lock/release", {**release, "owner": "bob"}).json["code"] == "lock_not_held"
    assert two.post("/lock/release", release).json["released"]
    both = {"resources": ["{w}1", "{w}2"], "owner": "alice", "tokens": several["tokens"]}
    assert set(two.post("/lock/release", both).json["outcomes"].values()) == {"released"}


@on_virtual_time
def test_a_reentrant_hold_that_redis_lost_is_released_as_often_as_it_was_taken(cluster: TimedCluster) -> None:
    one, two, _ = cluster.nodes
    acquire(one, "nested", "alice", reentrant=True)
    hold = acquire(one, "nested", "alice", reentrant=True)
    release = {"resource": "nested", "owner": "alice", "token": hold["token"]}
    lose(cluster)
    assert two.post("/lock/release", {**release, "request_id": "inner"}).json == {"released": True, "holds": 1}
    assert two.post("/lock/release", {**release, "request_id": "inner"}).json == {"released": True, "holds": 1}
    assert acquire(two, "nested", "bob")["holders"][0]["owner"] == "alice"
    assert one.post("/lock/release", {**release, "request_id": "outer"}).json == {"released": True, "holds": 0}
    assert not one.get("/lock/nested").json["holders"]


@on_virtual_time
def test_a_lost_hold_is_restored_for_as_long_as_a_silent_node_may_have_promised(cluster: TimedCluster) -> None:
    leader, other, _ = cluster.leader_and_followers()
    hold = acquire(leader, "renewed elsewhere", "alice", ttl_ms=20_000)
    cluster.pass_time(10)
    assert renew(other, hold)["ttl_ms"] == 20_000
    other.hang()
    lose(cluster)
    assert renew(leader, hold, ttl_ms=1_000)["ttl_ms"] == 20_000


@pytest.mark.parametrize("is_removed", [False, True])
@on_virtual_time
def test_a_longer_lease_that_only_a_missing_node_knows_still_keeps_others_out(
    cluster: TimedCluster, *, is_removed: bool
) -> None:
    leader, missing, other = cluster.leader_and_followers()
    hold = acquire(leader, "r", "alice", ttl_ms=5_000)
    promised_s = cluster.now_s + 20
    assert renew(missing, hold, ttl_ms=20_000)["ttl_ms"] == 20_000
    if is_removed:
        assert leader.post("/cluster/remove-node", {"url": missing.url}).status == 200
    else:
        missing.node.crash()
    lose(cluster)
    assert renew(leader, hold, ttl_ms=1_000)["ttl_ms"] == 5_000
    cluster.pass_time(promised_s - cluster.now_s)
    assert acquire(other, "r", "bob")["code"] == "lock_quarantine"


@on_virtual_time
def test_a_reentrant_hold_is_not_ended_by_a_count_that_a_restarted_node_has_forgotten(cluster: TimedCluster) -> None:
    leader, other, _ = cluster.leader_and_followers()
    hold = acquire(leader, "entered twice", "alice", reentrant=True, ttl_ms=60_000)
    assert acquire(other, "entered twice", "alice", reentrant=True, ttl_ms=60_000)["holds"] == 2
    other.node.crash()
    other.node.restart()
    cluster.wait_until(lambda: other.get("/readyz").status == 200, "the node to be back")
    lose(cluster)
    release = {"resource": "entered twice", "owner": "alice", "token": hold["token"]}
    assert leader.post("/lock/release", release).json["code"] == "lock_not_held"
    assert renew(leader, hold)["code"] == "lease_unproven"
    assert leader.post("/lock/release", {**release, "all": True}).json["released"], "this needs no count"


@pytest.mark.parametrize("late", ["call", "question"])
@on_virtual_time
def test_an_entry_still_counts_when_the_node_that_granted_it_no_longer_proves_the_lease(
    cluster: TimedCluster, late: str
) -> None:
    """A node whose call reached Redis late knows an earlier end. A node that is asked late has seen the end."""
    leader, first, second = cluster.leader_and_followers()
    acquire(leader, "prolongs the quarantine", "carol", ttl_ms=10_000)
    ends_s = cluster.now_s + 3
    hold = acquire(first, "r", "alice", reentrant=True, ttl_ms=3_000)
    if late == "call":
        second.cut_from_redis()
    again = {"resource": "r", "owner": "alice", "reentrant": True, "ttl_ms": 100, "timeout": 0}
    entering = second.begin_post("/lock/acquire", again)
    cluster.pass_time(0.4)
    second.reaches_redis_again()
    assert cluster.result(entering).json["holds"] == 2
    lose(cluster)
    assert acquire(leader, "r", "bob")["code"] == "lock_quarantine"
    cluster.pass_time(ends_s - 0.1 - cluster.now_s)
    if late == "question":
        second.hears_late(leader, 150)
    released = leader.post("/lock/release", {"resource": "r", "owner": "alice", "token": hold["token"]}).json
    assert released == {"released": True, "holds": 1}


@on_virtual_time
def test_a_node_does_not_restore_as_a_plain_hold_what_became_reentrant_elsewhere(cluster: TimedCluster) -> None:
    """The first of two releases would end it."""
    leader, other, _ = cluster.leader_and_followers()
    hold = acquire(leader, "taken twice", "alice", ttl_ms=60_000)
    assert acquire(other, "taken twice", "alice", reentrant=True, ttl_ms=60_000)["holds"] == 2
    other.hang()
    lose(cluster)
    assert renew(leader, hold)["code"] == "lease_unproven"
    other.go_on()
    cluster.wait_until(lambda: renew(leader, hold).get("renewed"), "the node that knows the hold")
    release = {"resource": "taken twice", "owner": "alice", "token": hold["token"]}
    assert leader.post("/lock/release", release).json["holds"] == 1


@pytest.mark.parametrize("is_lost", [True, False], ids=["lost", "kept"])
@pytest.mark.parametrize("more", [{}, {"limit": 3, "permits": 2}], ids=["exclusive", "semaphore"])
@on_virtual_time
def test_a_reentrant_hold_is_taken_again_without_waiting_for_its_own_end(
    cluster: TimedCluster, more: dict[str, Any], is_lost: bool
) -> None:
    one, two, _ = cluster.nodes
    hold = acquire(one, "again", "alice", reentrant=True, ttl_ms=20_000, **more)
    if is_lost:
        lose(cluster)
    else:
        cluster.restart_redis(cluster.redis.copy())
        cluster.wait_until(lambda: acquire(two, "again", "bob", **more)["code"] in IN_QUARANTINE, "Redis to be back")
    for _ in range(2):
        again = acquire(two, "again", "alice", reentrant=True, request_id="again", **more)
        assert (again["holds"], again["token"]) == (2, hold["token"])
    assert acquire(two, "again", "bob", **more)["code"] == "lock_held"
    assert acquire(two, "free", "alice", reentrant=True)["code"] == "lock_quarantine"
    for holds in (1, 0):
        release = {"resource": "again", "owner": "alice", "token": hold["token"]}
        assert one.post("/lock/release", release).json["holds"] == holds


@on_virtual_time
def test_a_token_whose_lease_ended_before_the_loss_is_taken_up_by_nobody(cluster: TimedCluster) -> None:
    one, two, _ = cluster.nodes
    ended = acquire(one, "ended", "alice", ttl_ms=50)
    assert acquire(two, "ended", "bob", ttl_ms=3_000, timeout=5)["granted"]
    lose(cluster)
    assert renew(one, ended)["code"] == "lock_lost", "bob holds it now"


@on_virtual_time
def test_what_was_released_holds_nothing_back(cluster: TimedCluster) -> None:
    one, two, _ = cluster.nodes
    assert acquire(one, "over", "alice", ttl_ms=60_000)["granted"]
    one.post("/lock/release", {"resource": "over", "owner": "alice"})
    lose(cluster)
    began = cluster.now_s
    assert acquire(two, "over", "bob", timeout=10, ttl_ms=100)["granted"]
    assert cluster.now_s - began < 5, "alice's minute is not waited for"


@on_virtual_time
def test_nor_does_an_upgraded_hold_that_was_released_by_its_earlier_token(cluster: TimedCluster) -> None:
    one, two, _ = cluster.nodes
    hold = acquire(one, "upgraded", "alice", mode="shared", ttl_ms=60_000)
    named = {name: hold[name] for name in ("resource", "owner", "token")}
    assert two.post("/lock/upgrade", named).status == 200
    assert two.post("/lock/release", named).status == 200
    cluster.pass_time(NEWS_S)
    lose(cluster)
    assert acquire(one, "upgraded", "bob", timeout=5)["granted"]


@on_virtual_time
def test_nor_does_a_long_lease_that_was_released_through_another_node(cluster: TimedCluster) -> None:
    one, two, three = cluster.nodes
    for resource, mode in (("day", "exclusive"), ("{d}1", "shared")):
        assert acquire(one, resource, "alice", mode=mode, ttl_ms=86_400_000)["granted"]
    two.post("/lock/release", {"resource": "day", "owner": "alice"})
    two.post("/lock/release", {"resources": ["{d}1", "{d}2"], "owner": "alice"})
    cluster.pass_time(NEWS_S)
    lose(cluster)
    assert acquire(three, "day", "bob", timeout=10, ttl_ms=100)["granted"]


@on_virtual_time
def test_without_quarantine_a_lost_lock_is_granted_at_once_and_the_status_warns(cluster: TimedCluster) -> None:
    one, two, _ = cluster.nodes
    assert two.post("/cluster/settings", {"name": "quarantine", "value": 0}).status == 200
    assert acquire(one, "unsafe", "alice", ttl_ms=1_000)["granted"]
    lose(cluster)
    cluster.wait_until(lambda: acquire(two, "unsafe", "bob", ttl_ms=100).get("granted"), "a grant", 1.0)
    assert any("quarantine is off" in sentence for sentence in one.get("/cluster").json["warnings"])
    assert two.post("/cluster/settings", {"name": "quarantine", "value": 1}).status == 200


@on_virtual_time
def test_a_node_that_died_with_leases_counts_with_the_longest_it_may_have_granted(cluster: TimedCluster) -> None:
    victim, other, _ = cluster.nodes
    assert acquire(victim, "held", "alice", ttl_ms=30_000)["granted"]
    victim.node.crash()
    lose(cluster)
    refused = cluster.wait_until(lambda: quarantined(other), "a quarantine") or {}
    worst_ms = (10_000 + 60_000) * 1.01 / 0.99
    assert 30_000 < refused["left_ms"] <= worst_ms + 1, "delegation and the longest unannounced lease"


def quarantined(node: TimedNode) -> dict[str, Any] | None:
    answer = acquire(node, "held", "bob")
    return answer if answer.get("code") == "lock_quarantine" else None


@pytest.mark.parametrize("is_asked", [True, False], ids=["stopped", "killed"])
@on_virtual_time
def test_nodes_that_stopped_as_asked_remember_that_nothing_is_held(cluster: TimedCluster, *, is_asked: bool) -> None:
    node = cluster.nodes[0]
    assert acquire(node, "r", "alice")["granted"]
    node.post("/lock/release", {"resource": "r", "owner": "alice"})
    if is_asked:
        cluster.stop_nodes()
    else:
        for one in cluster.nodes:
            one.node.crash()
    cluster.restart_redis(b"")
    cluster.start_nodes()
    answer = acquire(node, "r", "bob")
    assert answer.get("code", "granted") == ("granted" if is_asked else "lock_quarantine")


@on_virtual_time
def test_a_lease_that_outlives_its_nodes_is_remembered_over_a_stop(cluster: TimedCluster) -> None:
    """Nodes that remembered nothing would count with a lease that began when they started."""
    node = cluster.nodes[0]
    acquire(node, "r", "alice", ttl_ms=60_000)
    ends_s = cluster.now_s + 60 * 1.01 / 0.99
    cluster.stop_nodes()
    cluster.restart_redis(b"")
    cluster.start_nodes()
    answer = acquire(node, "r", "bob")
    rounded_up_ms = 300
    assert 0 < answer["left_ms"] <= (ends_s - cluster.now_s) * 1_000 + rounded_up_ms


@on_virtual_time
def test_after_a_failover_to_a_lagging_replica_the_later_holder_stays(cluster: TimedCluster) -> None:
    node = cluster.nodes[0]
    first = acquire(node, "r", "alice", ttl_ms=20_000)
    replicated = cluster.redis.copy()
    node.post("/lock/release", {"resource": "r", "owner": "alice"})
    second = acquire(node, "r", "bob", ttl_ms=20_000)
    cluster.fail_over(replicated)
    held = cluster.wait_until(lambda: acquire(node, "r", "carol").get("holders"), "Redis to be back") or []
    assert [holder["owner"] for holder in held] == ["alice"], "the replica lagged"
    assert second["token"] > first["token"]
    assert renew(node, second)["renewed"]
    assert renew(node, first)["code"] == "lock_lost"
    assert acquire(node, "r", "carol")["holders"][0]["owner"] == "bob"


@on_virtual_time
def test_after_a_failover_to_a_lagging_replica_a_permit_that_was_released_since_makes_room(
    cluster: TimedCluster,
) -> None:
    one, two, three = cluster.nodes
    semaphore = {"limit": 2, "ttl_ms": 20_000}
    kept = acquire(one, "s", "alice", **semaphore)
    acquire(one, "s", "bob", **semaphore)
    replicated = cluster.redis.copy()
    one.post("/lock/release", {"resource": "s", "owner": "bob"})
    later = acquire(two, "s", "carol", **semaphore)
    cluster.fail_over(replicated)
    held = cluster.wait_until(lambda: acquire(one, "s", "dave", limit=2).get("holders"), "Redis to be back") or []
    assert {holder["owner"] for holder in held} == {"alice", "bob"}, "the replica lagged"
    three.hang()
    assert renew(one, later)["code"] == "lease_unproven", "that node may know that bob has a permit"
    three.go_on()
    assert renew(one, later)["renewed"]
    assert renew(two, kept)["renewed"]
    assert {holder["owner"] for holder in one.get("/lock/s").json["holders"]} == {"alice", "carol"}


@on_virtual_time
def test_a_hold_is_restored_for_the_longest_length_that_the_answering_nodes_know(cluster: TimedCluster) -> None:
    one, two, _ = cluster.nodes
    hold = acquire(one, "r", "alice", ttl_ms=10_000)
    cluster.pass_time(8)
    assert renew(two, hold, ttl_ms=3_000)["ttl_ms"] == 3_000
    lose(cluster)
    assert renew(two, hold)["ttl_ms"] == 10_000


@on_virtual_time
def test_an_upgraded_hold_is_not_restored_as_the_shared_one_that_it_was(cluster: TimedCluster) -> None:
    one, two, three = cluster.nodes
    shared = acquire(one, "r", "alice", mode="shared", ttl_ms=5_000)
    upgraded = two.post("/lock/upgrade", {"resource": "r", "owner": "alice", "token": shared["token"]}).json
    fail_over(cluster)
    assert [renew(node, shared).get("code") for node in cluster.nodes] == ["lock_lost"] * 3
    assert renew(three, upgraded, ttl_ms=30_000)["renewed"]
    end_quarantine(cluster)
    assert acquire(three, "r", "bob", mode="shared")["code"] == "lock_held"


@on_virtual_time
def test_late_news_that_a_hold_became_reentrant_erases_no_later_entry(cluster: TimedCluster) -> None:
    one, _, three = cluster.leader_and_followers()
    hold = acquire(one, "r", "alice", ttl_ms=8_000)
    three.hang()
    assert acquire(one, "r", "alice", reentrant=True, ttl_ms=8_000)["holds"] == 2
    three.go_on()
    cluster.pass_time(0.1)
    assert acquire(three, "r", "alice", reentrant=True, ttl_ms=8_000)["holds"] == 3
    cluster.pass_time(2)
    fail_over(cluster)
    assert release_once(one, hold)["holds"] == 2


@pytest.mark.parametrize("in_replica", [1, 2])
@on_virtual_time
def test_a_release_does_not_make_a_node_take_over_the_lower_count_of_a_replica(
    cluster: TimedCluster, in_replica: int
) -> None:
    node, replicas = cluster.nodes[0], []
    for _ in range(3):
        hold = acquire(node, "r", "alice", reentrant=True, ttl_ms=8_000)
        replicas.append(cluster.redis.copy())
    fail_over(cluster, replicas[in_replica - 1])
    assert release_once(node, hold)["released"]
    assert renew(node, hold, ttl_ms=30_000)["renewed"]
    end_quarantine(cluster)
    assert [release_once(node, hold)["holds"] for _ in range(2)] == [1, 0]


@pytest.mark.parametrize("is_repeated", [False, True])
@on_virtual_time
def test_an_entry_in_a_quarantine_is_taken_back_unless_a_client_heard_of_it(
    cluster: TimedCluster, *, is_repeated: bool
) -> None:
    one, two, _ = cluster.nodes
    hold = acquire(one, "r", "alice", reentrant=True, ttl_ms=20_000)
    fail_over(cluster)
    two.hears_redis_late_by(200)
    body = {"resource": "r", "owner": "alice", "reentrant": True, "timeout": 0, "request_id": "x"}
    entering = two.begin_post("/lock/acquire", body)
    cluster.wait_until(lambda: one.get("/lock/r").json["holders"], "the hold to be restored")
    if is_repeated:
        assert one.post("/lock/acquire", body).json["holds"] == 2
    entering.cancel()
    one.get("/livez")
    cluster.pass_time(3)
    assert release_once(one, hold)["holds"] == is_repeated


@on_virtual_time
def test_a_release_with_the_token_before_an_upgrade_keeps_the_higher_count_too(cluster: TimedCluster) -> None:
    node = cluster.nodes[0]
    shared = acquire(node, "r", "alice", mode="shared", reentrant=True, ttl_ms=8_000)
    node.post("/lock/upgrade", {"resource": "r", "owner": "alice", "token": shared["token"]})
    acquire(node, "r", "alice", reentrant=True, ttl_ms=8_000)
    replica = cluster.redis.copy()
    hold = acquire(node, "r", "alice", reentrant=True, ttl_ms=8_000)
    fail_over(cluster, replica)
    assert release_once(node, shared)["released"]
    assert renew(node, hold, ttl_ms=30_000)["renewed"]
    assert release_once(node, hold)["holds"] == 1


@on_virtual_time
def test_the_count_in_redis_is_trusted_again_after_the_quarantine(cluster: TimedCluster) -> None:
    one, two, _ = cluster.nodes
    hold = acquire(one, "r", "alice", reentrant=True, ttl_ms=2_000)
    fail_over(cluster, cluster.redis.copy())
    assert renew(one, hold, ttl_ms=30_000)["renewed"]
    end_quarantine(cluster)
    acquire(one, "r", "alice", reentrant=True, ttl_ms=3_600_000)
    assert [release_once(node, hold)["holds"] for node in (two, one)] == [1, 0]
    cluster.pass_time(NEWS_S)
    lose(cluster)
    assert acquire(one, "other", "bob", timeout=2)["granted"]


@on_virtual_time
def test_the_last_release_in_a_quarantine_ends_a_reentrant_hold_for_good(cluster: TimedCluster) -> None:
    node = cluster.nodes[0]
    hold = acquire(node, "r", "alice", reentrant=True, ttl_ms=8_000)
    fail_over(cluster, cluster.redis.copy())
    assert release_once(node, hold)["holds"] == 0
    assert renew(node, hold)["code"] == "lock_lost"
