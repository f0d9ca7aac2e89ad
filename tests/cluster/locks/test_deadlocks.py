"""Deadlocks across nodes and partitions are detected: one wait is aborted and the others are granted."""

import asyncio
from typing import Any

import pytest

from tests.cluster.lock_requests import Waiting, acquire, holder, in_partitions, release, wait_queue
from tests.harness.metrics import metric
from tests.server.lock.deadlock import planted_deadlocks, schedule
from tests.simulator.timed import TimedCluster, TimedNode, on_virtual_time

FOUND_WITHIN_S = 0.2


def reported(cluster: TimedCluster) -> float:
    """Return the number of waits reported to the current leader."""
    return sum(metric(one, "simpul_lock_waits_told") for one in cluster.nodes if one.node.is_running)


@pytest.mark.slow
@on_virtual_time
def test_deadlock_cycles_of_every_length_are_detected_and_the_newest_wait_is_aborted(cluster: TimedCluster) -> None:
    addresses = [node.address for node in cluster.nodes]
    for seed in range(2 * len(planted_deadlocks.LENGTHS)):
        assert cluster.result(cluster.begin(planted_deadlocks.run(seed, addresses))).after_s < FOUND_WITHIN_S


@pytest.mark.slow
@on_virtual_time
def test_random_schedules_cause_no_false_deadlock_and_no_wait_timeout(cluster: TimedCluster) -> None:
    async def all_of_them() -> list[schedule.Outcome]:
        addresses = [node.address for node in cluster.nodes]
        return await asyncio.gather(*(schedule.run(seed, addresses) for seed in range(12)))

    outcomes = cluster.result(cluster.begin(all_of_them()))
    assert sum(outcome.grants for outcome in outcomes) > 50


@on_virtual_time
def test_the_deadlock_error_lists_the_whole_cycle(cluster: TimedCluster) -> None:
    one, two, three = cluster.nodes
    tokens = {owner: acquire(one, f"of-{owner}", owner)["token"] for owner in ("ann", "bob")}
    first = Waiting(cluster, two, "of-bob", "ann")
    refused = acquire(three, "of-ann", "bob", timeout=12)

    def link(owner: str, other: str) -> dict[str, Any]:
        held = {"held_by": other, "held_mode": "exclusive", "token": tokens[other]}
        return {"owner": owner, "waits_for": f"of-{other}", "mode": "exclusive", **held}

    assert {name: refused[name] for name in ("granted", "code", "owner", "resource", "length", "cycle")} == {
        "granted": False,
        "code": "lock_deadlock",
        "owner": "bob",
        "resource": "of-ann",
        "length": 2,
        "cycle": [link("bob", "ann"), link("ann", "bob")],
    }
    assert one.get("/lock/of-bob").json["holders"][0]["token"] == tokens["bob"], "it keeps what it holds"
    release(one, "of-bob", "bob")
    assert first.result()["granted"]


@on_virtual_time
def test_every_node_shows_who_waits_for_whom(cluster: TimedCluster) -> None:
    one, two, three = cluster.nodes
    token = acquire(one, "r", "holder")["token"]
    waiting = [Waiting(cluster, two, "r", "w0"), Waiting(cluster, three, "r", "w1")]

    def shown(node: TimedNode) -> dict[str, Any]:
        return {wait["owner"]: wait for wait in node.get("/locks/waits").json["waits"]}

    for node in cluster.nodes:
        cluster.wait_until(lambda: len(shown(node)) == 2, "both to be reported")  # noqa: B023
        waits = shown(node)
        assert (waits["w0"]["position"], waits["w1"]["position"]) == (1, 2)
        assert (waits["w0"]["behind"], waits["w1"]["behind"]) == (None, "w0")
        (blocking,) = waits["w0"]["held_by"]
        assert (blocking["owner"], blocking["mode"], blocking["token"]) == ("holder", "exclusive", token)
        assert waits["w0"]["waits_ms"] >= waits["w1"]["waits_ms"]
    release(one, "r", "holder")
    for owner, waiter in zip(("w0", "w1"), waiting, strict=True):
        assert waiter.result()["granted"]
        release(one, "r", owner)
    cluster.wait_until(lambda: not shown(two), "nobody to wait")


@on_virtual_time
def test_a_multi_lock_request_that_closes_a_cycle_releases_its_partial_locks(cluster: TimedCluster) -> None:
    """Its locks are in different partitions, so it holds the first while it waits for the second."""
    one, two, three = cluster.nodes
    first, second = in_partitions("several", 2)
    acquire(one, "own", "m")
    acquire(one, second, "b")
    waiting = Waiting(cluster, two, "own", "b")
    refused = three.post("/lock/acquire", {"resources": [first, second], "owner": "m", "timeout": 12}).json
    assert (refused["code"], refused["length"], refused["resource"]) == ("lock_deadlock", 2, second)
    assert holder(one, first) is None
    assert wait_queue(one, second) == []
    release(one, "own", "m")
    assert waiting.result()["granted"]


@on_virtual_time
def test_a_holder_queued_behind_a_multi_lock_request_that_waits_for_it_is_aborted(cluster: TimedCluster) -> None:
    """Within one partition, a multi-lock request joins all wait queues at once, and holds nothing."""
    one, two, three = cluster.nodes
    acquire(one, "{t}a", "holder")
    several = Waiting(cluster, two, "{t}b", "m", resources=["{t}a", "{t}b"])
    refused = acquire(three, "{t}b", "holder", timeout=12)
    assert refused["code"] == "lock_deadlock"
    assert [(step["owner"], step["waits_for"]) for step in refused["cycle"]] == [("holder", "{t}b"), ("m", "{t}a")]
    assert refused["cycle"][0]["behind"] == "m"
    release(one, "{t}a", "holder")
    assert several.result()["granted"]


@on_virtual_time
def test_an_aborted_multi_lock_request_leaves_all_its_wait_queues(cluster: TimedCluster) -> None:
    one, two, three = cluster.nodes
    for resource, owner in (("{u}own", "m"), ("{u}x", "b"), ("{u}y", "innocent")):
        acquire(one, resource, owner)
    waiting = Waiting(cluster, two, "{u}own", "b")
    refused = three.post("/lock/acquire", {"resources": ["{u}x", "{u}y"], "owner": "m", "timeout": 12}).json
    assert (refused["code"], refused["resource"]) == ("lock_deadlock", "{u}x")
    assert (wait_queue(one, "{u}x"), wait_queue(one, "{u}y")) == ([], [])
    release(one, "{u}own", "m")
    assert waiting.result()["granted"]


@on_virtual_time
def test_an_upgrade_that_closes_a_deadlock_cycle_is_detected(cluster: TimedCluster) -> None:
    """a and b read x; b waits for what a holds; then a wants to write x."""
    one, two, three = cluster.nodes
    acquire(one, "own", "a")
    token = acquire(one, "x", "a", mode="shared")["token"]
    acquire(one, "x", "b", mode="shared")
    waiting = Waiting(cluster, two, "own", "b")
    refused = three.post("/lock/upgrade", {"resource": "x", "owner": "a", "token": token, "timeout": 12}).json
    # It joined an empty queue, so its wait is the youngest.
    assert (refused["code"], refused["length"]) == ("lock_deadlock", 2)
    assert refused["cycle"][0]["mode"] == "upgrade"
    release(one, "own", "a")
    assert waiting.result()["granted"]
    assert one.get("/lock/x").json["holder_count"] == 2, "both read on"


@on_virtual_time
def test_lease_expiry_breaks_the_cycle_without_a_deadlock_victim(cluster: TimedCluster) -> None:
    """The lease is shorter than the time for which no wait is reported."""
    one, two, three = cluster.nodes
    acquire(one, "1", "a")
    acquire(one, "2", "b", ttl_ms=50)
    first = Waiting(cluster, two, "2", "a")
    second = Waiting(cluster, three, "1", "b")
    assert first.result()["granted"]
    release(one, "1", "a")
    assert second.result()["granted"]


@on_virtual_time
def test_waiting_for_a_lock_held_under_the_same_owner_name_is_no_deadlock(cluster: TimedCluster) -> None:
    """Two processes may share an owner name and still use the lock to exclude each other."""
    one, two, _ = cluster.nodes
    acquire(one, "r", "worker")
    waiting = Waiting(cluster, two, "r", "worker")
    cluster.wait_until(lambda: reported(cluster), "the wait to be reported")
    cluster.pass_time(1)
    release(one, "r", "worker")
    assert waiting.result()["granted"]


@pytest.mark.slow
@on_virtual_time
def test_waits_are_reported_once_and_cost_nothing_while_they_last(cluster: TimedCluster) -> None:
    one, two, _ = cluster.nodes
    locks = [f"r{number}" for number in range(10)]
    for lock in locks:
        acquire(one, lock, "holder")
    waiting = [Waiting(cluster, two, lock, f"{lock}-w{number}") for lock in locks for number in range(5)]

    def total(name: str) -> float:
        return sum(metric(node, name) for node in cluster.nodes)

    def spent() -> list[float]:
        return [total("simpul_lock_tellings_total"), total("simpul_deadlock_lines_read_total")]

    cluster.wait_until(lambda: reported(cluster) == len(waiting), "all to be reported")
    cluster.wait_until(lambda: not total("simpul_lock_waits_unexplored"), "all to be explored")
    before = spent()
    cluster.pass_time(3)
    assert spent() == before
    for lock in locks:
        release(one, lock, "holder")
    for waiter in waiting:
        granted = waiter.result()
        assert granted["granted"], granted
        release(one, granted["resource"], granted["owner"])


@pytest.mark.slow
@on_virtual_time
def test_a_deadlock_formed_during_leader_failover_is_detected_by_the_next_leader(cluster: TimedCluster) -> None:
    leader, one, two = cluster.leader_and_followers()
    acquire(one, "1", "a")
    acquire(two, "2", "b")
    first = Waiting(cluster, one, "2", "a")
    cluster.wait_until(lambda: reported(cluster) == 1, "the first wait to be reported")
    leader.node.crash()
    refused = two.post("/lock/acquire", {"resource": "1", "owner": "b", "timeout": 12}).json
    assert (refused["code"], refused["length"]) == ("lock_deadlock", 2)
    release(one, "2", "b")
    assert first.result()["granted"]


@on_virtual_time
def test_a_deadlock_victim_gets_its_error_even_if_the_notification_is_lost(cluster: TimedCluster) -> None:
    one, two, three = cluster.nodes
    acquire(one, "1", "a")
    acquire(one, "2", "b")
    first = Waiting(cluster, two, "2", "a")
    cluster.refuse_subscriptions()
    cluster.wait_until(lambda: not metric(three, "simpul_subscription_up"), "the loss to be noticed")
    assert acquire(three, "1", "b", timeout=12)["code"] == "lock_deadlock"
    release(one, "2", "b")
    assert first.result()["granted"]


@on_virtual_time
def test_a_stale_wait_queue_entry_causes_no_false_deadlock_with_its_owners_next_wait(cluster: TimedCluster) -> None:
    one, two, three = cluster.nodes
    first, second = "{pair}:first", "{pair}:second"
    acquire(one, first, "holder")
    given_up = Waiting(cluster, two, first, "ann", timeout=0.3)
    Waiting(cluster, one, second, "bob", resources=[first, second])
    cluster.redis.refuse_writes("NOREPLICAS")
    assert "code" in given_up.result()
    cluster.redis.accept_writes()
    assert wait_queue(one, first) == ["ann", "bob"]
    assert acquire(three, second, "ann", timeout=0.5)["code"] == "lock_held"
