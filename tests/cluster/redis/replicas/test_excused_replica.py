"""Renewals pass a detached replica. A failover to it, whose copies of the leases have expired, restores the holds."""

import msgspec
import pytest

from simpul_server.decisions.leader import in_sync
from simpul_server.decisions.replicated.standing import Standing
from simpul_server.store.durability.removal_rule import EXCUSED_AFTER_S
from tests.cluster.lock_requests import acquire, holders, release_once, renew
from tests.cluster.redis.simulated_replicas import hidden_replica, promoted, with_replicas
from tests.cluster.write_probes import publishes
from tests.simulator.timed import TimedCluster, on_virtual_time

pytestmark = pytest.mark.slow

UNTIL_EXCUSED_S = EXCUSED_AFTER_S + 3
LEASE_S = 15


def keep_renewing(cluster, node, grants):
    """Renews until the leases at the detached replica have expired."""
    for _ in range(2):
        cluster.pass_time(UNTIL_EXCUSED_S)
        assert [renew(node, grant).get("renewed") for grant in grants] == [True] * len(grants)


def responses_to_rival_after_late_move(cluster: TimedCluster, fault: str) -> set[str]:
    """The rival tries for as long as the last confirmed lease is valid."""
    replica, _ = with_replicas(cluster)
    leader, renewing, other = cluster.leader_and_followers()
    grant = acquire(other, "r", "alice", ttl_ms=LEASE_S * 1000)
    with promoted(cluster, replica) as successor:
        keep_renewing(cluster, renewing, [grant])
        ends_s, moving = cluster.now_s + LEASE_S, cluster.nodes
        if fault == "leader killed":
            leader.node.crash()
        elif fault == "renewing node killed":
            renewing.node.crash()
        elif fault == "renewing node cut off with the old primary":
            renewing.cut_from_other_nodes()
            moving = [leader, other]
        cluster.move_address(successor, moving)
        codes = set()
        while (sent_s := cluster.now_s) < ends_s - 1:
            if renewing not in moving and renew(renewing, grant).get("renewed"):
                ends_s = sent_s + LEASE_S
            codes.add(acquire(other, "r", "bob").get("code", "granted"))
            cluster.pass_time(0.5)
        assert not other.get("/readyz").json.get("data_losses")
        return codes


@pytest.mark.first_cases(1)
@pytest.mark.parametrize(
    ("fault", "code"),
    [
        ("leader killed", "lock_held"),
        ("renewing node killed", "lock_quarantine"),
        ("renewing node cut off with the old primary", "lock_quarantine"),
    ],
)
@on_virtual_time
def test_a_late_move_to_an_excused_replica_gives_no_second_holder(cluster, fault, code):
    codes = responses_to_rival_after_late_move(cluster, fault)
    assert code in codes
    assert "granted" not in codes


@pytest.mark.first_cases(1)
@pytest.mark.parametrize(
    ("node_stops", "address_moves_after_s", "outcome"),
    [("before", 11, "lock_quarantine"), ("before", 2, "granted"), ("after", 11, "granted")],
)
@on_virtual_time
def test_draining_a_host_causes_a_quarantine_only_if_its_node_stops_before_a_late_move(
    cluster, node_stops, address_moves_after_s, outcome
):
    replica, _ = with_replicas(cluster)
    _, staying, drained = cluster.leader_and_followers()
    grant = acquire(staying, "held", "alice", ttl_ms=30_000)
    if node_stops == "before":
        drained.stop()
    with promoted(cluster, replica) as successor:
        cluster.pass_time(address_moves_after_s)
        cluster.move_address(successor, cluster.nodes)
        cluster.wait_until(lambda: publishes(staying), "writes at the new primary", 10)
        if node_stops == "after":
            drained.stop()
        assert acquire(staying, "free", "bob").get("code", "granted") == outcome
        assert bool(renew(staying, grant).get("renewed")) == (outcome == "granted")


@pytest.mark.release
@on_virtual_time
def test_an_excused_replica_that_stayed_complete_would_give_a_second_holder(cluster):
    with pytest.MonkeyPatch.context() as patch:
        patch.setattr(in_sync, "_excused", lambda member: msgspec.structs.replace(member, is_excused=True))
        patch.setattr(Standing, "is_complete", property(lambda self: self in (Standing.COMPLETE, Standing.EXCUSED)))
        assert "granted" in responses_to_rival_after_late_move(cluster, "none")


@on_virtual_time
def test_holds_of_every_mode_are_renewed_while_writes_wait_and_restored_after_a_late_move(cluster):
    replica, _ = with_replicas(cluster)
    _, renewing, other = cluster.leader_and_followers()
    semaphore = {"mode": "semaphore", "limit": 2}
    holds = [
        ("plain", "alice", {}),
        ("shared", "alice", {"mode": "shared"}),
        ("shared", "carol", {"mode": "shared"}),
        ("semaphore", "alice", semaphore | {"permits": 2}),
        ("reentrant", "alice", {"reentrant": True}),
        ("reentrant", "alice", {"reentrant": True}),
    ]
    grants = [acquire(other, name, owner, ttl_ms=LEASE_S * 1000, **options) for name, owner, options in holds]
    with promoted(cluster, replica) as successor:
        keep_renewing(cluster, renewing, grants)
        assert not publishes(renewing)
        assert not acquire(renewing, "free", "bob").get("granted")
        cluster.move_address(successor, cluster.nodes)
        cluster.wait_until(lambda: all(map(publishes, cluster.nodes)), "writes at the new primary", 8)

        assert all(renew(other, grant)["renewed"] for grant in grants)
        assert holders(other, "shared") == ["alice", "carol"]
        release_once(other, grants[-1])
        for name, options in (("plain", {}), ("shared", {}), ("semaphore", semaphore), ("reentrant", {})):
            assert acquire(other, name, "bob", **options)["code"] == "lock_held"
        release_once(other, grants[-1])
        assert acquire(other, "reentrant", "bob")["granted"]
        assert not other.get("/readyz").json.get("data_losses")


@pytest.mark.release
@on_virtual_time
def test_renewals_pass_an_unreachable_replica_that_one_node_has_moved_to(cluster):
    replica = hidden_replica(cluster)
    _, renewing, moved = cluster.leader_and_followers()
    grant = acquire(renewing, "r", "alice", ttl_ms=LEASE_S * 1000)
    with promoted(cluster, replica) as successor:
        cluster.move_address(successor, [moved])
        keep_renewing(cluster, renewing, [grant])
        assert not publishes(renewing)


@pytest.mark.release
@on_virtual_time
def test_renewals_wait_again_for_an_excused_replica_that_is_back(cluster):
    (replica,) = with_replicas(cluster, 1)
    node = cluster.nodes[0]
    grant = acquire(node, "r", "alice", ttl_ms=30_000)
    for _ in range(2):
        replica.is_connected, replica.is_promoted = False, True
        assert not renew(node, grant).get("renewed")
        cluster.pass_time(5)
        assert renew(node, grant)["renewed"]
        replica.is_connected, replica.is_promoted = True, False
        cluster.pass_time(6)
        assert publishes(node)
