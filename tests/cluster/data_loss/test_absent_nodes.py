"""After the reboot or the death of a node, locks wait only for leases that may really run."""

import pytest

from tests.cluster.lock_requests import acquire, acquire_held
from tests.simulator.timed import TimedCluster, TimedNode, on_virtual_time

TWO_HOURS_MS = 7_200_000
LEASES_END_S = 75
"""By then, the leases of a silent node have ended under default settings."""


def reboot(node: TimedNode) -> None:
    node.node.machine.reboot()
    node.start()


@pytest.mark.slow
@pytest.mark.parametrize("keeps_data", [True, False])
@pytest.mark.parametrize("ttl_ms", [30_000, TWO_HOURS_MS])
@on_virtual_time
def test_a_clean_reboot_of_node_and_redis_holds_back_only_the_held_lock(
    cluster: TimedCluster, ttl_ms: int, keeps_data: bool
) -> None:
    rebooted, other, _ = cluster.nodes
    token = acquire_held(rebooted, "alice", ttl_ms=ttl_ms)["token"]
    rebooted.stop()
    cluster.restart_redis(cluster.redis.copy() if keeps_data else b"")
    cluster.pass_time(5)
    reboot(rebooted)
    assert acquire(other, "free", "bob", timeout=2).get("granted")
    assert [holder["token"] for holder in other.get("/lock/held").json["holders"]] == [token]
    renewal = other.post("/lock/renew", {"resource": "held", "owner": "alice", "token": token})
    assert (renewal.status == 200) is keeps_data, "only Redis can confirm that the lease outlasted the reboot"


@pytest.mark.slow
@on_virtual_time
def test_a_lease_file_from_a_disk_snapshot_is_rejected_after_a_reboot(cluster: TimedCluster) -> None:
    victim, other, _ = cluster.nodes
    victim.stop()
    path = victim.lease_file
    snapshot = path.read_bytes()
    victim.start()
    assert acquire_held(victim, "alice", ttl_ms=60_000)["granted"]
    victim.node.crash()
    path.write_bytes(snapshot)
    reboot(victim)
    cluster.restart_redis(b"")
    cluster.pass_time(5)
    assert acquire_held(other, "bob")["code"] == "lock_quarantine"


def restart_leader_and_redis(cluster: TimedCluster, running: list[TimedNode]) -> None:
    leader = cluster.wait_until(lambda: next((node for node in running if node.node.leads), None), "a leader")
    leader.stop()
    leader.start()
    cluster.restart_redis(b"")
    cluster.pass_time(3)


@pytest.mark.first_cases(1)
@pytest.mark.slow
@pytest.mark.parametrize("dead_node_led", [True, False])
@on_virtual_time
def test_a_node_that_died_long_ago_causes_no_quarantine_under_a_new_leader(
    cluster: TimedCluster, dead_node_led: bool
) -> None:
    leader, follower, other = cluster.leader_and_followers()
    dead, alive = (leader, follower) if dead_node_led else (follower, leader)
    dead.node.crash()
    cluster.pass_time(LEASES_END_S)
    token = acquire_held(other, "alice", ttl_ms=60_000)["token"]
    restart_leader_and_redis(cluster, [alive, other])
    assert acquire(other, "free", "bob").get("granted")
    other.ok("/lock/renew", resource="held", owner="alice", token=token)

    dead.start()
    cluster.restart_redis(b"")
    cluster.pass_time(3)
    assert acquire(dead, "also free", "bob").get("granted"), "its crash is too long ago to matter"


@pytest.mark.slow
@on_virtual_time
def test_a_node_that_returns_after_a_long_pause_counts_again(cluster: TimedCluster) -> None:
    leader, absent, other = cluster.leader_and_followers()
    absent.hang()
    cluster.pass_time(LEASES_END_S)
    absent.go_on()
    cluster.wait_until(lambda: acquire_held(absent, "alice", ttl_ms=60_000).get("granted"), "a grant")
    absent.node.crash()
    restart_leader_and_redis(cluster, [leader, other])
    assert acquire_held(other, "bob")["code"] == "lock_quarantine"
