"""A lock keeps its holder when the clock of Redis jumps forwards, and nothing else is taken for such a jump."""

from typing import Any

import pytest

from simpul_server.decisions.generations import clock_control
from simpul_server.decisions.generations.clock_control import RESTORATIONS_AN_HOUR
from simpul_server.lock import force_release
from simpul_server.store.lua_build import movable_time
from simpul_server.store.scripts.trusted_time import SLEW_MAX
from tests.cluster.lock_requests import Waiting, acquire, acquire_all, holder, in_partitions, release
from tests.cluster.redis.simulated_replicas import with_replicas
from tests.harness.metrics import metric
from tests.harness.suite.release_tier import cases
from tests.simulator.system.world import MS
from tests.simulator.timed import TimedCluster, TimedNode, on_virtual_time

LEASE = {"ttl_ms": 60_000}
SHORTENED_S_MAX = 0.9
"""The bound that docs/failures.md states."""


def jump(cluster: TimedCluster, by_s: float = 100) -> None:
    cluster.redis_server.machine.clocks.set_wall(by_s)


def generation(node: TimedNode) -> int:
    return int(node.get("/raft/state").json["generation"])


def hold_of(granted: dict[str, Any], resource: str = "r", owner: str = "alice") -> dict[str, Any]:
    return {"resource": resource, "owner": owner, "token": granted["token"]}


def clock_warnings(node: TimedNode) -> str:
    warnings = node.get("/cluster").json["early_warnings"]
    return " ".join(warning["detail"] for warning in warnings if warning["kind"] == "clock_jump")


def delay_calls(cluster: TimedCluster, node: TimedNode, delay_ms: int) -> None:
    """Delay what the node sends to Redis."""
    cluster.redis_server.machine.network.slow_us[node.name, cluster.redis_server.machine.name] = delay_ms * MS


# A jump


@pytest.mark.parametrize("by_s", [100, pytest.param(1e8, marks=pytest.mark.slow)])
@on_virtual_time
def test_lease_keeps_its_holder_and_its_length_through_a_jump(cluster: TimedCluster, by_s: float) -> None:
    _, one, two = cluster.leader_and_followers()
    before, began_s = generation(one), cluster.now_s
    acquire(one, "r", "alice", ttl_ms=5_000)
    cluster.pass_time(2)
    jump(cluster, by_s)
    assert acquire(two, "r", "bob")["code"] == "lock_held"
    assert acquire(two, "free", "bob")["granted"]
    assert acquire(two, "r", "bob", timeout=10)["granted"]
    assert 5 < cluster.now_s - began_s < 5.2
    assert generation(one) == before + 1
    assert not one.get("/cluster").json["data_losses"]
    assert metric(one, "simpul_recent_generations") == 0


@pytest.mark.slow
@pytest.mark.parametrize("operation", ["renew", "release", "check", "inspect", "upgrade", "downgrade", "repeat"])
@on_virtual_time
@pytest.mark.first_cases(2)
def test_first_request_of_the_holder_after_a_jump_finds_its_hold(cluster: TimedCluster, operation: str) -> None:
    _, one, two = cluster.leader_and_followers()
    taken = {"mode": "shared" if operation == "upgrade" else "exclusive", "request_id": "first", **LEASE}
    hold = hold_of(acquire(one, "r", "alice", **taken))
    jump(cluster)
    if operation == "inspect":
        assert holder(two, "r") == "alice"
    elif operation == "repeat":
        assert acquire(two, "r", "alice", **taken)["token"] == hold["token"]
    elif operation == "check":
        assert two.post("/atomic", {"operations": [{"op": "lock.check", **hold}]}).status == 200
    else:
        assert two.post(f"/lock/{operation}", hold).status == 200
    cluster.pass_time(3)
    assert holder(one, "r") == (None if operation == "release" else "alice")


@pytest.mark.slow
@pytest.mark.parametrize("by_s", [30, 100])
@pytest.mark.parametrize(
    ("held", "asked", "releases"),
    [
        ({"mode": "shared"}, {}, 1),
        ({"mode": "semaphore", "limit": 3, "permits": 2}, {"mode": "semaphore", "limit": 3, "permits": 2}, 1),
        ({"reentrant": True}, {}, 2),
        ({"max_hold_ms": 60_000}, {}, 1),
    ],
    ids=["shared", "semaphore", "reentrant", "max_hold"],
)
@on_virtual_time
@pytest.mark.each_value
def test_every_kind_of_hold_lasts_until_its_release_after_a_jump(
    cluster: TimedCluster, held: dict[str, Any], asked: dict[str, Any], releases: int, by_s: int
) -> None:
    leader, one, two = cluster.leader_and_followers()
    granted = [acquire(node, "r", "alice", **held, **LEASE) for node in (one, leader)[:releases]]
    jump(cluster, by_s)
    assert acquire(two, "r", "bob", **asked)["code"] == "lock_held"
    for _ in range(2):
        cluster.pass_time(20)
        assert one.post("/lock/renew", hold_of(granted[0])).status == 200
    for _ in range(releases):
        assert acquire(two, "r", "bob", **asked)["code"] == "lock_held"
        release(one, "r", "alice")
    assert acquire(two, "r", "bob", **asked)["granted"]


@pytest.mark.slow
@on_virtual_time
def test_several_locks_are_released_together_after_a_jump(cluster: TimedCluster) -> None:
    _, one, two = cluster.leader_and_followers()
    names = ["{group}a", "{group}b", *in_partitions("r", 2)]
    acquire_all(one, names, "alice", **LEASE)
    jump(cluster)
    assert acquire_all(two, names, "bob")["code"] == "lock_held"
    jump(cluster)
    assert two.post("/lock/release", {"resources": names, "owner": "alice"}).status == 200
    assert acquire_all(two, names, "bob")["granted"]


@pytest.mark.slow
@on_virtual_time
def test_waiter_and_upgrade_are_not_granted_by_a_jump(cluster: TimedCluster) -> None:
    leader, one, two = cluster.leader_and_followers()
    acquire(one, "r", "alice", **LEASE)
    acquire(one, "shared", "alice", mode="shared", ttl_ms=20_000)
    token = acquire(two, "shared", "carol", mode="shared", **LEASE)["token"]
    waiter = Waiting(cluster, two, "r", "bob", timeout=25)
    upgrade = Waiting(cluster, leader, "shared", "carol", path="/lock/upgrade", token=token, timeout=25)
    for by_s in (30, 100):
        jump(cluster, by_s)
        cluster.pass_time(4)
    assert not waiter.is_answered
    assert not upgrade.is_answered
    release(one, "r", "alice")
    release(one, "shared", "alice")
    assert waiter.result()["granted"]
    assert upgrade.result()["token"] > token


@pytest.mark.slow
@pytest.mark.parametrize("by_s", cases([0.3, 0.6, 0.7, 0.75, 0.8, 1.2], in_ci=[0.7, 0.8]))
@on_virtual_time
def test_small_jump_shortens_a_lease_by_less_than_the_stated_bound(cluster: TimedCluster, by_s: float) -> None:
    _, one, two = cluster.leader_and_followers()
    shortened_s = 0.0
    for step in range(8):  # jumps at different moments between the leader's readings and the node's reports
        cluster.pass_time(8.13)
        resource, began_s = f"r{step}", cluster.now_s
        acquire(one, resource, "alice", ttl_ms=2_000)
        cluster.pass_time(2.05 - by_s)
        jump(cluster, by_s)
        assert acquire(two, resource, "bob", timeout=5)["granted"]
        shortened_s = max(shortened_s, 2 - (cluster.now_s - began_s))
    print(f"a jump of {by_s} s shortened a lease by {shortened_s:.2f} s")
    assert shortened_s < SHORTENED_S_MAX


@pytest.mark.slow
@on_virtual_time
def test_holds_are_restored_although_the_clock_is_put_back(cluster: TimedCluster) -> None:
    leader, one, two = cluster.leader_and_followers()
    before = generation(leader)
    acquire(one, "r", "alice", **LEASE)
    jump(cluster)
    cluster.wait_until(lambda: generation(leader) > before, "a generation")
    jump(cluster, -100)
    cluster.pass_time(2)
    assert acquire(two, "r", "bob")["code"] == "lock_held"
    jump(cluster)
    assert acquire(two, "r", "bob")["code"] == "lock_held"


@pytest.mark.slow
@on_virtual_time
def test_failover_to_an_in_sync_replica_whose_clock_has_just_jumped_keeps_the_holder(cluster: TimedCluster) -> None:
    _, one, two = cluster.leader_and_followers()
    replica, _ = with_replicas(cluster)
    acquire(one, "r", "alice", **LEASE)
    cluster.promote(replica)
    jump(cluster)
    cluster.wait_until(lambda: acquire(two, "free", "bob").get("granted"), "grants")
    assert acquire(two, "r", "bob")["code"] == "lock_held"
    assert not two.get("/cluster").json["data_losses"]


@pytest.mark.slow
@on_virtual_time
def test_force_release_that_meets_a_jump_reports_the_hold_that_it_ends(cluster: TimedCluster) -> None:
    _, one, two = cluster.leader_and_followers()
    hold = hold_of(acquire(one, "r", "alice", **LEASE))
    end_in_redis = force_release._end

    def end_after_jump(*arguments: Any) -> Any:
        jump(cluster)
        return end_in_redis(*arguments)

    with pytest.MonkeyPatch.context() as patch:
        patch.setattr(force_release, "_end", end_after_jump)
        assert two.post("/lock/force-release", {**hold, "reason": "its host is gone"}).status == 200
    assert acquire(two, "r", "bob")["granted"]


# With a second fault


@pytest.mark.slow
@on_virtual_time
def test_jump_with_a_missing_node_restores_the_others_holds_without_a_quarantine(cluster: TimedCluster) -> None:
    leader, one, missing = cluster.leader_and_followers()
    acquire(one, "r", "alice", **LEASE)
    missing.node.crash()
    jump(cluster)
    assert acquire(one, "free", "bob")["granted"]
    assert acquire(leader, "r", "bob")["code"] == "lock_held"
    cluster.pass_time(2)
    assert f"the holds of {missing.name} could not be restored" in clock_warnings(one)
    assert not one.get("/cluster").json["data_losses"]


@pytest.mark.slow
@on_virtual_time
def test_jump_does_not_end_or_lengthen_a_quarantine(cluster: TimedCluster) -> None:
    _, one, missing = cluster.leader_and_followers()
    acquire(missing, "r", "alice", **LEASE)
    missing.node.crash()
    cluster.redis.go_back(b"")
    left_ms = acquire(one, "r", "bob")["left_ms"]
    ends_s = cluster.now_s + left_ms / 1000
    for by_s in (10, 1_000):
        jump(cluster, by_s)
        cluster.pass_time(3)
        refusal = acquire(one, "r", "bob")
        assert refusal["code"] == "lock_quarantine"
        assert cluster.now_s + refusal["left_ms"] / 1000 == pytest.approx(ends_s, abs=0.5)


@pytest.mark.slow
@pytest.mark.parametrize("has_begun_generation", [False, True])
@on_virtual_time
def test_next_leader_restores_the_holds_without_a_quarantine(cluster: TimedCluster, has_begun_generation: bool) -> None:
    leader, one, two = cluster.leader_and_followers()
    acquire(one, "r", "alice", **LEASE)
    cluster.pass_time(2)
    jump(cluster)
    if has_begun_generation:
        cluster.result(cluster.lose_answer("fence.install", leader, leader.node.crash))
    else:
        leader.node.crash()
    cluster.wait_until(lambda: acquire(two, "r", "bob").get("code") != "clock_ahead", "a leader")
    cluster.wait_until(lambda: acquire(two, "free", "bob").get("granted"), "grants", 5)
    assert holder(two, "r") == "alice"


@pytest.mark.slow
@on_virtual_time
def test_node_without_a_leader_grants_nothing_after_a_jump_and_later_still_releases(cluster: TimedCluster) -> None:
    _, one, _ = cluster.leader_and_followers()
    acquire(one, "r", "alice", **LEASE)
    acquire(one, "shared", "alice", mode="shared", **LEASE)
    for other in cluster.nodes:
        if other is not one:
            other.node.crash()
    jump(cluster, 30)
    assert acquire(one, "r", "bob")["code"] == "clock_ahead"
    assert one.get("/readyz").json["locks"]["code"] == "clock_ahead"
    assert one.post("/cache/put", {"key": "k", "value": 1}).status == 200
    cluster.pass_time(11)
    assert holder(one, "r") == "alice"
    release(one, "shared", "alice")


@pytest.mark.slow
@pytest.mark.parametrize("shares_the_clock", [False, True])
@on_virtual_time
def test_wild_clock_raises_few_generations_and_the_status_warns(cluster: TimedCluster, shares_the_clock: bool) -> None:
    leader, one, _ = cluster.leader_and_followers()
    before = generation(one)
    for step in range(RESTORATIONS_AN_HOUR + 3):
        jump(cluster, 10_000 if shares_the_clock else 100)
        if shares_the_clock:
            leader.node.machine.clocks.set_wall(10_000)
        assert acquire(one, f"r{step}", "alice")["granted"]
    assert generation(one) == before + RESTORATIONS_AN_HOUR
    assert "has jumped forwards too often" in clock_warnings(one)


@pytest.mark.slow
@on_virtual_time
def test_status_warns_of_a_jump_at_the_hourly_limit_of_generations(cluster: TimedCluster) -> None:
    _, one, _ = cluster.leader_and_followers()
    before = generation(one)
    with pytest.MonkeyPatch.context() as patch:
        patch.setattr(clock_control, "RAISES_AN_HOUR", 1)
        cluster.pass_time(2)
        assert not clock_warnings(one)
        jump(cluster)
        assert acquire(one, "r", "alice")["granted"]
    cluster.pass_time(3)
    assert generation(one) == before
    assert "the holds were not restored" in clock_warnings(one)


# No false alarm


@pytest.mark.slow
@pytest.mark.parametrize("is_leader", [False, True])
@on_virtual_time
def test_stalled_acquire_is_granted_when_the_stall_ends(cluster: TimedCluster, is_leader: bool) -> None:
    node = cluster.leader_and_followers()[0 if is_leader else 1]
    before = generation(node)
    node.cut_from_redis()
    asking = node.begin_post("/lock/acquire", {"resource": "r", "owner": "alice", "timeout": 0})
    cluster.pass_time(1.8)
    node.reaches_redis_again()
    ended_s = cluster.now_s
    assert cluster.result(asking).json["granted"]
    assert cluster.now_s - ended_s < 0.1
    cluster.pass_time(3)
    assert generation(node) == before


@pytest.mark.slow
@pytest.mark.parametrize(
    "fault", ["distant", "distant_leader", "back", "slewing", "slewing_and_killed_leader", "sleep"]
)
@on_virtual_time
@pytest.mark.first_cases(2)
def test_no_request_fails_and_no_generation_begins_without_a_jump(cluster: TimedCluster, fault: str) -> None:
    leader, one, _ = cluster.leader_and_followers()
    before = generation(one)
    if fault.startswith("distant"):
        delay_calls(cluster, leader if fault == "distant_leader" else one, 900)
    elif fault == "back":
        jump(cluster, -100)
    elif fault == "sleep":
        for node in cluster.nodes:
            node.node.machine.suspend()
        cluster.pass_time(3_600)
        for node in cluster.nodes:
            node.node.machine.resume()
        cluster.wait_until(lambda: acquire(one, "awake", "alice").get("granted"), "grants")
    else:
        cluster.redis_server.machine.clocks.run_at(1.01 + SLEW_MAX)
    for step in range(20):
        if step == 10 and fault.endswith("killed_leader"):
            leader.node.crash()
        assert acquire(one, "r", "alice", mode="shared")["granted"]
        release(one, "r", "alice")
        cluster.pass_time(1)
    assert generation(one) == before


@pytest.mark.slow
@on_virtual_time
def test_nodes_serve_and_warn_if_redis_refuses_to_show_its_clock(cluster: TimedCluster) -> None:
    _, one, _ = cluster.leader_and_followers()
    with pytest.MonkeyPatch.context() as patch:
        patch.setattr(clock_control, "_READ_CLOCK", "return redis.error_reply('ERR unknown command TIME')")
        cluster.pass_time(3)
        jump(cluster)
        assert acquire(one, "r", "alice")["granted"]
        assert "refuses to show its clock" in clock_warnings(one)
    cluster.pass_time(3)
    assert "refuses to show its clock" not in clock_warnings(one)


@pytest.mark.slow
@on_virtual_time
def test_jump_ends_leases_with_movable_time(cluster: TimedCluster) -> None:
    with pytest.MonkeyPatch.context() as patch:
        patch.setattr(movable_time, "IS_ON", True)
        cluster.stop_nodes()
        cluster.start_nodes()
        _, one, two = cluster.leader_and_followers()
        before = generation(one)
        cluster.pass_time(3)
        acquire(one, "r", "alice", **LEASE)
        jump(cluster)
        assert acquire(two, "r", "bob")["granted"]
    assert generation(one) == before
