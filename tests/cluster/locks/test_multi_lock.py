"""Several locks in one request, over three nodes: all or none, in order, and nothing left behind."""

import random
from typing import Any

import pytest

from tests.cluster.lock_requests import (
    Waiting,
    acquire,
    acquire_all,
    holder,
    in_partitions,
    left_behind,
    release,
    release_all,
    target,
    wait_queue,
)
from tests.harness.metrics import metric
from tests.simulator.http import Http
from tests.simulator.timed import TimedCluster, on_virtual_time


@on_virtual_time
def test_locks_of_several_partitions_are_granted_and_end_together(cluster: TimedCluster) -> None:
    one, two, three = cluster.nodes
    names = [*in_partitions("plain", 4), "{plain}:a", "{plain}:b"]
    granted = acquire_all(one, names, "a", ttl_ms=20_000)
    assert (granted["granted"], granted["resources"], granted["waited_ms"]) == (True, names, 0)
    assert list(granted["tokens"]) == names
    assert 19_900 < granted["ttl_ms"] <= 20_000
    assert [holder(two, name) for name in names] == ["a"] * len(names)
    renewed = three.post("/lock/renew", {"resources": names, "owner": "a", "tokens": granted["tokens"]})
    assert renewed.json == {"renewed": True, "ttl_ms": 20_000, "tokens": granted["tokens"]}
    ended = two.post("/lock/release", {"resources": names, "owner": "a", "tokens": granted["tokens"]})
    assert ended.json == {"released": True, "outcomes": dict.fromkeys(names, "released")}
    assert [holder(one, name) for name in names] == [None] * len(names)


@on_virtual_time
def test_multi_lock_acquires_partitions_in_ascending_order(cluster: TimedCluster) -> None:
    one, two, three = cluster.nodes
    low, middle, high = in_partitions("order", 3)
    acquire(one, middle, "first")
    several = Waiting(cluster, two, middle, "m", resources=[high, low, middle])
    assert [holder(three, name) for name in (low, middle, high)] == ["m", "first", None]
    release(three, middle, "first")
    assert several.result()["granted"]
    assert [holder(three, name) for name in (low, middle, high)] == ["m"] * 3


@on_virtual_time
def test_multi_lock_timeout_releases_partial_locks_at_once(cluster: TimedCluster) -> None:
    one, two, three = cluster.nodes
    low, high, higher = in_partitions("vain", 3)
    acquire(one, high, "first")
    several = Waiting(cluster, two, high, "m", resources=[low, high, higher], timeout=1.0)
    single = Waiting(cluster, three, low, "s")
    refused = several.result()
    assert (refused["granted"], refused["code"], refused["resource"]) == (False, "lock_held", high)
    assert (refused["position"], refused["holders"][0]["owner"]) == (1, "first")
    ended_s = cluster.now_s
    assert single.result()["granted"]
    assert cluster.now_s - ended_s < 0.1, "by the giving back"
    release(one, low, "s")
    release(one, high, "first")
    assert not left_behind(cluster, [low, high])


@on_virtual_time
def test_non_blocking_multi_lock_failure_releases_partial_locks(cluster: TimedCluster) -> None:
    one, two, _ = cluster.nodes
    low, high = in_partitions("try", 2)
    acquire(one, high, "first")
    assert acquire_all(two, [low, high], "m")["resource"] == high
    assert holder(one, low) is None
    release(one, high, "first")
    assert not left_behind(cluster, [low, high])


@on_virtual_time
def test_client_disconnect_leaves_all_wait_queues_and_releases_partial_locks(cluster: TimedCluster) -> None:
    one, two, three = cluster.nodes
    low, high = in_partitions("gone", 2)
    acquire(one, high, "first")
    gone = Waiting(cluster, two, high, "gone", resources=[low, high], timeout=60)
    single = Waiting(cluster, three, low, "s")
    gone.leave()
    assert single.result()["granted"]
    cluster.wait_until(lambda: wait_queue(one, high) == [], "its place to be withdrawn")
    release(one, low, "s")
    release(one, high, "first")
    assert not left_behind(cluster, [low, high])


@on_virtual_time
def test_single_and_multi_lock_waiters_are_served_in_arrival_order(cluster: TimedCluster) -> None:
    nodes, names = cluster.nodes, ["{fifo}:a", "{fifo}:b"]
    for name in names:
        acquire(nodes[0], name, "first")
    wanted: list[dict[str, Any]] = [{"resources": names} if number % 2 else {} for number in range(6)]
    waiting = [Waiting(cluster, nodes[at % 3], names[1], f"w{at}", **more) for at, more in enumerate(wanted)]
    assert wait_queue(nodes[1], names[1]) == [f"w{number}" for number in range(6)]
    release_all(nodes[2], names, "first")
    for number, one in enumerate(waiting):
        granted = one.result()
        assert granted["owner"] == f"w{number}"
        assert not any(later.is_answered for later in waiting[number + 1 :])
        release_all(nodes[0], granted.get("resources", names[1:]), f"w{number}")


@on_virtual_time
def test_leases_taken_early_are_renewed_while_later_locks_are_awaited(cluster: TimedCluster) -> None:
    one, two, three = cluster.nodes
    low, high = in_partitions("long", 2)
    acquire(one, high, "first")
    several = Waiting(cluster, two, high, "m", resources=[low, high], ttl_ms=1_000)
    for _ in range(25):
        cluster.pass_time(0.1)
        assert acquire(three, low, "other")["code"] == "lock_held"
    release(one, high, "first")
    granted = several.result()
    assert (granted["granted"], 0 < granted["ttl_ms"] <= 1_000) == (True, True)
    kept = three.post("/lock/renew", {"resources": [low, high], "owner": "m", "tokens": granted["tokens"]})
    assert kept.status == 200, kept


@on_virtual_time
def test_a_retry_through_another_node_gets_the_one_grant(cluster: TimedCluster) -> None:
    one, two, three = cluster.nodes
    low, high = in_partitions("retry", 2)
    acquire(one, high, "first")
    same: dict[str, Any] = {"resources": [low, high], "timeout": 3, "request_id": "retry-several"}
    first = Waiting(cluster, two, high, "m", **same)
    again = three.begin_post("/lock/acquire", {"owner": "m", **same})
    cluster.wait_until(lambda: metric(three, "simpul_lock_waiters") == 1, "the retry to wait")
    assert wait_queue(one, high) == ["m"], "one place"
    release(one, high, "first")
    granted = cluster.result(again).json
    assert granted["granted"]
    assert first.result()["tokens"] == granted["tokens"], "the earlier one at its deadline"
    assert one.post("/lock/acquire", {"owner": "m", **same}).json["tokens"] == granted["tokens"]
    release_all(one, [low, high], "m")
    released = one.post("/lock/acquire", {"owner": "m", **same}).json
    assert (released["code"], released["token"]) == ("lock_released", granted["tokens"][low])


@on_virtual_time
def test_multi_lock_grant_is_detected_when_its_notification_is_lost(cluster: TimedCluster) -> None:
    one, two, _ = cluster.nodes
    names = ["{lost}:a", "{lost}:b"]
    acquire(one, names[1], "first")
    several = Waiting(cluster, two, names[1], "m", resources=names)
    cluster.refuse_subscriptions()
    cluster.wait_until(lambda: not metric(two, "simpul_subscription_up"), "the loss to be noticed")
    released_s = cluster.now_s
    release(one, names[1], "first")
    assert several.result()["granted"]
    assert cluster.now_s - released_s < 2.0, "sooner than the fallback poll after ten seconds"


@on_virtual_time
def test_a_partial_lock_that_cannot_be_released_expires_with_its_lease(cluster: TimedCluster) -> None:
    one, two, three = cluster.nodes
    low, high = in_partitions("away", 2)
    acquire(one, high, "first", ttl_ms=60_000)
    several = Waiting(cluster, two, high, "m", resources=[low, high], timeout=12, ttl_ms=1_500)
    single = Waiting(cluster, three, low, "s")
    cluster.redis.command("ACL SETUSER default -evalsha")
    refused = several.result()
    assert (refused["code"], refused["retry"]) == ("outcome_unknown", "same-id"), "the first lock is still held"
    cluster.redis.command("ACL SETUSER default +evalsha")
    assert single.result()["granted"]


@pytest.mark.parametrize(
    ("timeout", "ttl_ms"), [(1, 60_000), (10, 3_000)], ids=["refused at the end", "one lost on the way"]
)
@on_virtual_time
def test_the_refusal_reports_a_partial_lock_that_could_not_be_released(
    cluster: TimedCluster, timeout: int, ttl_ms: int
) -> None:
    """A renewal, after a third of the lease, shows that one is lost."""
    one, two, three = cluster.nodes
    low, high = in_partitions("kept", 2)
    beside = f"{{{low}}}beside"
    acquire(one, high, "first", ttl_ms=60_000)
    several = Waiting(cluster, two, high, "m", resources=[low, beside, high], timeout=timeout, ttl_ms=ttl_ms)
    if timeout > 1:
        release(one, beside, "m")
    cluster.redis.refuse_writes("NOREPLICAS")
    refused = several.result()
    assert (refused["code"], refused["retry"]) == ("outcome_unknown", "same-id")
    assert holder(one, low) == "m"
    cluster.redis.accept_writes()
    cluster.wait_until(lambda: holder(three, low) is None, "the lock to be released")


@pytest.mark.slow
@on_virtual_time
def test_many_overlapping_requests_all_finish_and_exclude_each_other(cluster: TimedCluster) -> None:
    names = [*in_partitions("many", 3), "{many}:a", "{many}:b", "{many}:c"]
    inside: dict[str, str] = {}
    last_token = dict.fromkeys(names, 0)

    async def work(number: int) -> None:
        dice, nodes = random.Random(number), [Http(node.url) for node in cluster.nodes]
        for turn in range(15):
            owner, wanted = f"m{number}-{turn}", dice.sample(names, dice.randint(1, 4))
            body = {**target(wanted), "owner": owner}
            granted = (await dice.choice(nodes).post("/lock/acquire", {**body, "timeout": 14})).json
            assert granted["granted"], granted
            for name, token in (granted.get("tokens") or {wanted[0]: granted["token"]}).items():
                assert name not in inside, f"{owner} was granted {name}, and {inside[name]} has it"
                assert token > last_token[name]
                inside[name], last_token[name] = owner, token
            for name in wanted:
                del inside[name]
            assert (await dice.choice(nodes).post("/lock/release", body)).status == 200

    for task in [cluster.begin(work(number)) for number in range(12)]:
        cluster.result(task)
    assert not left_behind(cluster, names)


@on_virtual_time
def test_node_shutdown_withdraws_multi_lock_waiters_and_releases_partial_locks(cluster: TimedCluster) -> None:
    one, two, three = cluster.nodes
    low, high = in_partitions("stop", 2)
    acquire(one, high, "first", ttl_ms=60_000)
    stopped = Waiting(cluster, three, high, "stopped", resources=[low, high], ttl_ms=60_000, timeout=60)
    single = Waiting(cluster, two, low, "s", timeout=14)
    three.node.stop()
    assert stopped.result()["code"] == "node_stopping"
    assert single.result()["granted"], "long before the lease of the other ends"
    assert wait_queue(one, high) == []
    release(one, low, "s")
    release(one, high, "first")
    assert not left_behind(cluster, [low, high])


@on_virtual_time
def test_partial_locks_of_a_killed_node_block_others_for_at_most_one_lease(cluster: TimedCluster) -> None:
    one, two, three = cluster.nodes
    low, high = in_partitions("half", 2)
    acquire(one, high, "first", ttl_ms=60_000)
    Waiting(cluster, three, high, "dead", resources=[low, high], ttl_ms=1_500, timeout=60)
    single = Waiting(cluster, two, low, "s", timeout=14)
    living = Waiting(cluster, two, high, "living", timeout=14)
    three.node.crash()
    assert single.result()["granted"]
    release(one, low, "s")
    release(one, high, "first")
    assert living.result()["granted"], "the turn of the dead one passed on, for it was not used"
    release(one, high, "living")
    assert not left_behind(cluster, [low, high])


@on_virtual_time
def test_multi_lock_waiters_requeue_after_data_loss_and_holders_keep_their_locks(
    cluster: TimedCluster,
) -> None:
    one, two, _ = cluster.nodes
    low, high = in_partitions("loss", 2)
    held = acquire_all(one, [low, high], "a", ttl_ms=4_000)
    waiting = Waiting(cluster, two, low, "m", resources=[low, high], timeout=14)
    cluster.redis.go_back(b"")
    renewal = {"resources": held["resources"], "owner": "a", "tokens": held["tokens"], "ttl_ms": 1_000}
    cluster.wait_until(lambda: one.post("/lock/renew", renewal).status == 200, "the holder to be taken up again")
    assert holder(two, low) == holder(two, high) == "a"
    granted = waiting.result()
    assert granted["granted"], granted
    assert all(granted["tokens"][name] > held["tokens"][name] for name in (low, high))
