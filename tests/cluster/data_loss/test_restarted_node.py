"""A restarted node accounts for the leases that it granted before, and is ready only when it can grant new ones."""

import pytest

from tests.cluster.lock_requests import acquire, acquire_held
from tests.simulator.timed import TimedCluster, on_virtual_time

LONG_MS = 600_000


@pytest.mark.slow
@on_virtual_time
def test_a_long_lease_granted_before_a_crash_holds_the_lock_back_after_a_loss(cluster: TimedCluster) -> None:
    victim, other, _ = cluster.nodes
    assert acquire_held(victim, "alice", ttl_ms=LONG_MS)["granted"]
    victim.node.crash()
    victim.node.restart()
    cluster.pass_time(12)  # it has had the time to announce shorter leases
    announced = other.get("/cluster?consistency=strong").json["nodes"][victim.url]["lease_cover_ms"]
    assert announced == LONG_MS
    cluster.redis.go_back(b"")
    assert acquire_held(other, "bob")["code"] == "lock_quarantine"
    # Shorter than the worst, so every node has said how long its leases run.
    cluster.wait_until(lambda: acquire_held(other, "bob")["left_ms"] < 1.02 * LONG_MS + 5_000, "the nodes' word")
    assert acquire_held(other, "bob")["left_ms"] > LONG_MS - 60_000


@on_virtual_time
@pytest.mark.slow
def test_a_node_that_stalls_during_its_start_is_not_ready_before_it_can_grant_locks(cluster: TimedCluster) -> None:
    leader, restarted, _ = cluster.leader_and_followers()
    restarted.stop()
    restarted.delay_messages_from(leader, 50)
    restarted.node.restart()
    restarted.hang()  # as in the flush of its data folder
    cluster.pass_time(6)
    restarted.go_on()
    restarted.wait_for("/readyz")
    assert acquire_held(restarted, "alice")["granted"]


@pytest.mark.slow
@on_virtual_time
def test_a_restarted_node_with_a_slow_disk_is_not_ready_before_it_can_grant_locks(cluster: TimedCluster) -> None:
    _, restarted, _ = cluster.leader_and_followers()
    restarted.stop()
    restarted.node.machine.disk.slow_us = 3_500_000
    restarted.start()
    assert acquire_held(restarted, "alice")["granted"]


def release_and_stop_everything(cluster: TimedCluster) -> None:
    """The first node knows only of the grant, and the last only of the release."""
    granting, _, releasing = cluster.nodes
    token = acquire_held(granting, "alice")["token"]
    assert releasing.post("/lock/release", {"resource": "held", "owner": "alice", "token": token}).status == 200
    cluster.stop_nodes()
    cluster.restart_redis(cluster.redis.copy())


def start_last_node_late(cluster: TimedCluster) -> None:
    first, second, last = cluster.nodes
    first.start(ready=False)
    second.start()
    cluster.wait_until(lambda: cluster.logged(f"without those of {last.name}"), "the first restoration")
    last.start()
    cluster.wait_until(lambda: acquire_held(first, "bob").get("granted"), "the released lock", 5)


@pytest.mark.slow
@on_virtual_time
def test_history_shows_a_release_once_if_the_releasing_node_starts_late(cluster: TimedCluster) -> None:
    *_, late = cluster.nodes
    assert late.post("/cluster/settings", {"name": "lock_history", "value": 1}).status == 200
    cluster.pass_time(1)
    assert acquire(late, "other", "carol")["granted"]
    release_and_stop_everything(cluster)
    start_last_node_late(cluster)
    events = late.get("/lock/held?history=10").json["history"]["events"]
    assert [event["event"] for event in events if event["owner"] == "alice"] == ["released", "granted"]


@pytest.mark.slow
@on_virtual_time
def test_late_node_without_leases_still_reports_its_releases(cluster: TimedCluster) -> None:
    release_and_stop_everything(cluster)
    start_last_node_late(cluster)


@pytest.mark.slow
@on_virtual_time
def test_starting_node_reports_its_holds_before_its_announcement_is_decided(cluster: TimedCluster) -> None:
    release_and_stop_everything(cluster)
    *others, last = cluster.nodes
    for other in others:
        other.delay_messages_from(last, 20)
    cluster.start_nodes()
    assert cluster.logged("holds were restored")
    assert not cluster.logged("without those of")
