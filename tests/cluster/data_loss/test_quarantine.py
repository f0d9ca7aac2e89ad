"""After Redis lost its data no lock has two holders. Holds are restored, and only a missing node makes locks wait."""

from typing import Any

import pytest

from simpul_server.decisions.recovery import known_holds
from tests.cluster.lock_requests import acquire, holders, release_once, renew
from tests.simulator.timed import TimedCluster, TimedNode, on_virtual_time

REPORTS_SETTLED_S = 12
"""After this long without requests, every node has reported its state to the others."""


def lose(cluster: TimedCluster) -> None:
    """Lose all data in Redis without closing any connection."""
    cluster.redis.go_back(b"")


def check(node: TimedNode, grant: dict[str, Any]) -> str:
    """Return the result of a group's check of this hold."""
    operation = {"op": "lock.check", "resource": grant["resource"], "owner": grant["owner"], "token": grant["token"]}
    answer = node.post("/atomic", {"operations": [operation]})
    return "held" if answer.status == 200 else str(answer.json["refusal"]["code"])


def fail_over(cluster: TimedCluster, data: bytes = b"") -> None:
    """Fail over to a replica that has `data`, and wait until every node grants locks again."""
    cluster.fail_over(data)
    cluster.wait_until(
        lambda: all(acquire(node, f"probe {node.name}", "probe", ttl_ms=50).get("granted") for node in cluster.nodes),
        "grants",
        2,
    )


def end_quarantine(cluster: TimedCluster, node: TimedNode) -> None:
    cluster.wait_until(
        lambda: node.get("/cluster").json["partitions"]["quarantine_left_ms"] == 0, "the end of the quarantine", 2
    )


@pytest.mark.slow
@pytest.mark.parametrize("ttl_ms", [2_000, 3_600_000])
@on_virtual_time
def test_quarantine_blocks_only_the_locks_that_were_held(cluster: TimedCluster, ttl_ms: int) -> None:
    one, two, _ = cluster.nodes
    assert acquire(one, "held", "alice", ttl_ms=ttl_ms)["granted"]
    lose(cluster)
    assert acquire(two, "free", "bob")["granted"]
    refused = acquire(two, "held", "bob")
    assert (refused["code"], refused["holders"][0]["owner"]) == ("lock_held", "alice")


@on_virtual_time
def test_a_lost_lock_is_granted_again_when_its_lease_ends(cluster: TimedCluster) -> None:
    one, two, _ = cluster.nodes
    began = cluster.now_s
    assert acquire(one, "held", "alice", ttl_ms=2_000)["granted"]
    lose(cluster)
    assert acquire(two, "held", "bob", timeout=10, ttl_ms=100)["granted"]
    assert 2.0 <= cluster.now_s - began < 2.2


@pytest.mark.parametrize("more", [{}, {"mode": "shared"}, {"limit": 3, "permits": 2}, {"max_hold_ms": 9_000}])
@on_virtual_time
def test_a_holder_renews_and_releases_its_lost_lock_through_any_node(cluster: TimedCluster, more: dict) -> None:
    one, two, three = cluster.nodes
    hold = acquire(one, "r", "alice", ttl_ms=3_000, **more)
    before = one.get("/lock/r").json["holders"][0]
    lose(cluster)
    after = two.get("/lock/r").json["holders"][0]
    for field in ("owner", "token", "mode", "permits"):
        assert after.get(field) == before.get(field)
    longest_ms = more.get("max_hold_ms", 10_000)
    assert longest_ms - 500 < renew(three, hold, ttl_ms=10_000)["ttl_ms"] <= longest_ms
    assert release_once(two, hold | {"owner": "bob"})["code"] == "lock_not_held"
    assert release_once(two, hold)["released"]
    assert acquire(one, "r", "bob")["granted"]


@on_virtual_time
def test_several_locks_are_restored(cluster: TimedCluster) -> None:
    one, two, _ = cluster.nodes
    asked = {"resources": ["{w}1", "{w}2", "other"], "owner": "alice"}
    asked["tokens"] = one.post("/lock/acquire", asked).json["tokens"]
    lose(cluster)
    assert two.post("/lock/renew", asked).json["renewed"]
    assert two.post("/lock/release", asked).json["released"]
    lose(cluster)
    assert [holders(one, name) for name in ("%7Bw%7D1", "%7Bw%7D2", "other")] == [[], [], []]


@on_virtual_time
def test_holds_beyond_one_page_are_restored(cluster: TimedCluster) -> None:
    known_holds.PAGE_HOLDS = 2  # each test has a process of its own
    leader, follower, _ = cluster.leader_and_followers()
    grants = [acquire(node, f"{node.name} {number}", "alice") for node in (leader, follower) for number in range(4)]
    lose(cluster)
    assert all(renew(leader, grant)["renewed"] for grant in grants)


@pytest.mark.first_cases(2)
@pytest.mark.slow
@pytest.mark.parametrize("in_replica", [0, 1, 2, 3, 4])
@on_virtual_time
def test_a_reentrant_hold_has_its_latest_count_whichever_nodes_changed_it(
    cluster: TimedCluster, in_replica: int
) -> None:
    one, two, three = cluster.nodes
    replicas = [b""]
    for node, more in ((one, {}), (two, {"reentrant": True}), (three, {"reentrant": True})):
        hold = acquire(node, "r", "alice", **more)
        replicas.append(cluster.redis.copy())
    assert release_once(one, hold)["holds"] == 2
    replicas.append(cluster.redis.copy())
    fail_over(cluster, replicas[in_replica])
    assert acquire(two, "r", "alice", reentrant=True)["holds"] == 3
    fail_over(cluster, replicas[in_replica])
    assert [release_once(node, hold)["holds"] for node in cluster.nodes] == [2, 1, 0]
    fail_over(cluster, replicas[in_replica])
    assert holders(one, "r") == []


@on_virtual_time
def test_a_release_that_is_repeated_after_the_loss_counts_once(cluster: TimedCluster) -> None:
    one, two, _ = cluster.nodes
    for _ in range(2):
        hold = acquire(one, "r", "alice", reentrant=True)
    release = {"resource": "r", "owner": "alice", "token": hold["token"], "request_id": "inner"}
    assert one.post("/lock/release", release).json["holds"] == 1
    lose(cluster)
    assert two.post("/lock/release", release).json["holds"] == 1
    assert holders(one, "r") == ["alice"]


@pytest.mark.parametrize("is_in_replica", [False, True])
@on_virtual_time
def test_an_upgraded_hold_stays_exclusive_and_keeps_its_earlier_token(
    cluster: TimedCluster, *, is_in_replica: bool
) -> None:
    one, two, three = cluster.nodes
    shared = acquire(one, "r", "alice", mode="shared")
    replica = cluster.redis.copy() if is_in_replica else b""
    upgraded = two.post("/lock/upgrade", {"resource": "r", "owner": "alice", "token": shared["token"]}).json
    fail_over(cluster, replica)
    assert renew(one, shared)["token"] == upgraded["token"]
    assert acquire(three, "r", "bob", mode="shared")["code"] == "lock_held"
    assert release_once(three, shared)["released"]
    fail_over(cluster, replica)
    assert holders(one, "r") == []


@on_virtual_time
def test_a_downgraded_hold_is_restored_beside_the_readers_that_came_since(cluster: TimedCluster) -> None:
    one, two, three = cluster.nodes
    hold = acquire(one, "r", "alice")
    replica = cluster.redis.copy()
    assert two.post("/lock/downgrade", {"resource": "r", "owner": "alice", "token": hold["token"]}).status == 200
    acquire(three, "r", "bob", mode="shared")
    fail_over(cluster, replica)
    assert holders(one, "r") == ["alice", "bob"]


@pytest.mark.first_cases(2)
@pytest.mark.slow
@pytest.mark.parametrize("more", [{}, {"mode": "shared"}, {"limit": 1}])
@pytest.mark.parametrize("names_token", [False, True])
@on_virtual_time
def test_a_hold_that_was_released_through_another_node_stays_ended(
    cluster: TimedCluster, more: dict, *, names_token: bool
) -> None:
    one, two, three = cluster.nodes
    hold = acquire(one, "r", "alice", **more)
    replica = cluster.redis.copy()
    two.post("/lock/release", {"resource": "r", "owner": "alice"} | ({"token": hold["token"]} if names_token else {}))
    for data in (replica, b""):
        fail_over(cluster, data)
        assert renew(one, hold)["code"] == "lock_lost"
    assert acquire(three, "r", "bob")["granted"]


@pytest.mark.parametrize("more", [{}, {"limit": 1}])
@on_virtual_time
def test_the_later_holder_stays_when_a_replica_shows_an_earlier_one(cluster: TimedCluster, more: dict) -> None:
    one, two, _ = cluster.nodes
    first = acquire(one, "r", "alice", **more)
    replica = cluster.redis.copy()
    release_once(one, first)
    second = acquire(two, "r", "bob", **more)
    fail_over(cluster, replica)
    assert holders(one, "r") == ["bob"]
    assert renew(one, second)["renewed"]


@on_virtual_time
def test_a_hold_whose_lease_ended_before_the_loss_is_not_restored(cluster: TimedCluster) -> None:
    one, two, _ = cluster.nodes
    ended = acquire(one, "r", "alice", ttl_ms=50)
    cluster.pass_time(0.06)
    lose(cluster)
    assert renew(two, ended)["code"] == "lock_lost"


@pytest.mark.slow
@on_virtual_time
def test_a_restored_hold_keeps_the_longest_ttl_that_any_node_granted(cluster: TimedCluster) -> None:
    one, two, _ = cluster.nodes
    hold = acquire(one, "r", "alice", ttl_ms=10_000)
    cluster.pass_time(8)
    assert renew(two, hold, ttl_ms=3_000)["ttl_ms"] == 3_000
    lose(cluster)
    assert renew(two, hold)["ttl_ms"] == 10_000
    assert [check(one, hold), check(two, hold)] == ["held", "held"]


@on_virtual_time
def test_a_hold_that_a_silent_node_may_have_changed_is_blocked_until_that_node_answers(cluster: TimedCluster) -> None:
    leader, silent, other = cluster.leader_and_followers()
    shared = acquire(leader, "r", "alice", mode="shared")
    upgraded = silent.post("/lock/upgrade", {"resource": "r", "owner": "alice", "token": shared["token"]}).json
    silent.hang()
    lose(cluster)
    assert renew(leader, shared)["code"] == "lease_unproven"
    assert [acquire(other, name, "bob", mode="shared")["code"] for name in ("r", "free")] == ["lock_quarantine"] * 2
    silent.go_on()
    end_quarantine(cluster, leader)
    assert renew(leader, shared)["token"] == upgraded["token"]
    assert acquire(other, "r", "bob", mode="shared")["code"] == "lock_held"


@on_virtual_time
def test_releases_while_a_node_is_silent_do_not_end_a_hold_that_it_entered_again(cluster: TimedCluster) -> None:
    leader, silent, _ = cluster.leader_and_followers()
    for node in (leader, leader, silent):
        hold = acquire(node, "r", "alice", reentrant=True)
    silent.hang()
    lose(cluster)
    assert all(release_once(leader, hold)["released"] for _ in range(2))
    silent.go_on()
    end_quarantine(cluster, leader)
    assert leader.get("/lock/r").json["holders"][0]["holds"] == 1


@pytest.mark.parametrize("is_restarted", [False, True])
@pytest.mark.slow
@on_virtual_time
def test_a_hold_that_was_renewed_after_a_node_died_is_kept_during_the_quarantine(
    cluster: TimedCluster, *, is_restarted: bool
) -> None:
    leader, dead, node = cluster.leader_and_followers()
    stale, hold = (acquire(node, name, "alice", reentrant=True) for name in ("stale", "r"))
    dead.node.crash()
    if is_restarted:
        dead.start()
    cluster.pass_time(11)
    assert renew(node, hold)["renewed"]
    lose(cluster)
    assert acquire(leader, "free", "bob")["code"] == "lock_quarantine"
    cluster.wait_until(lambda: renew(node, hold).get("renewed"), "the leader's word", 2)
    assert acquire(node, "r", "alice", reentrant=True)["holds"] == 2
    assert renew(node, stale)["code"] == "lease_unproven"
    assert [check(node, hold), check(node, stale)] == ["held", "lock_quarantine"]


@pytest.mark.parametrize("is_removed", [False, True])
@pytest.mark.slow
@on_virtual_time
def test_a_lease_known_only_to_a_missing_node_blocks_other_owners(cluster: TimedCluster, *, is_removed: bool) -> None:
    leader, missing, other = cluster.leader_and_followers()
    assert acquire(missing, "r", "alice", ttl_ms=20_000)["granted"]
    if is_removed:
        assert leader.post("/cluster/remove-node", {"url": missing.url}).status == 200
    else:
        missing.node.crash()
    lose(cluster)
    cluster.pass_time(20)
    refused = acquire(other, "r", "bob")
    assert refused["code"] == "lock_quarantine"
    assert refused["left_ms"] <= (10_000 + 60_000) * 1.01 / 0.99 - 20_000, "delegation and the longest announced lease"


@pytest.mark.slow
@on_virtual_time
def test_a_long_lease_that_was_released_through_another_node_is_announced_no_longer(cluster: TimedCluster) -> None:
    leader, one, two = cluster.leader_and_followers()
    assert acquire(one, "day", "alice", ttl_ms=86_400_000)["granted"]
    two.post("/lock/release", {"resource": "day", "owner": "alice"})
    cluster.pass_time(REPORTS_SETTLED_S)
    one.node.crash()
    lose(cluster)
    assert acquire(leader, "day", "bob")["left_ms"] < 72_000


@on_virtual_time
def test_without_quarantine_a_lock_of_a_silent_node_is_granted_at_once_and_the_status_warns(
    cluster: TimedCluster,
) -> None:
    leader, silent, _ = cluster.leader_and_followers()
    assert leader.post("/cluster/settings", {"name": "quarantine", "value": 0}).status == 200
    assert acquire(silent, "unsafe", "alice")["granted"]
    assert acquire(leader, "known", "alice")["granted"]
    silent.hang()
    lose(cluster)
    assert acquire(leader, "unsafe", "bob")["granted"]
    assert acquire(leader, "known", "bob")["code"] == "lock_held"
    assert any("quarantine is off" in sentence for sentence in leader.get("/cluster").json["warnings"])


@pytest.mark.parametrize("is_asked", [True, False], ids=["stopped", "killed"])
@pytest.mark.slow
@on_virtual_time
def test_gracefully_stopped_nodes_remember_their_holds(cluster: TimedCluster, *, is_asked: bool) -> None:
    one, two, _ = cluster.nodes
    held, released = (acquire(one, name, "alice", ttl_ms=60_000) for name in ("held", "released"))
    release_once(two, released)
    if is_asked:
        cluster.stop_nodes()
    else:
        for node in cluster.nodes:
            node.node.crash()
    cluster.restart_redis(b"")
    cluster.start_nodes()
    if is_asked:
        end_quarantine(cluster, one)
    assert acquire(one, "released", "bob").get("code", "granted") == ("granted" if is_asked else "lock_quarantine")
    assert renew(one, held).get("code", "renewed") == ("renewed" if is_asked else "lease_unproven")
