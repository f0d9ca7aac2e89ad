"""One wait queue for a lock over all nodes: grant order, timeouts, disconnects and node failures."""

import asyncio
from typing import Any

import pytest

from simpul_server.lock.waiting.parked_requests import SESSION_MS
from tests.cluster.lock_requests import Waiting, acquire, left_behind, release, wait_queue
from tests.harness.metrics import metric
from tests.simulator.http import Http
from tests.simulator.timed import TimedCluster, TimedNode, on_virtual_time


@on_virtual_time
def test_a_lock_is_granted_in_the_order_of_arrival_over_three_nodes(cluster: TimedCluster) -> None:
    nodes = cluster.nodes
    acquire(nodes[0], "r", "first")
    owners = [f"w{number}" for number in range(9)]
    waiting = [Waiting(cluster, nodes[number % 3], "r", owner) for number, owner in enumerate(owners)]
    assert wait_queue(nodes[1], "r") == owners
    release(nodes[2], "r", "first")
    tokens = []
    for number, owner in enumerate(owners):
        granted = waiting[number].result()
        assert (granted["granted"], granted["owner"]) == (True, owner)
        assert not any(one.is_answered for one in waiting[number + 1 :])
        tokens.append(granted["token"])
        release(nodes[0], "r", owner)
    assert tokens == sorted(tokens)


@on_virtual_time
def test_a_new_request_does_not_overtake_waiters(cluster: TimedCluster) -> None:
    one, two, three = cluster.nodes
    acquire(one, "r", "reader", mode="shared")
    writer = Waiting(cluster, two, "r", "writer")
    refused = acquire(three, "r", "late", mode="shared")
    assert (refused["code"], refused["waiters"], refused["held_mode"]) == ("lock_held", 1, "shared")
    release(one, "r", "reader")
    assert writer.result()["granted"]


@on_virtual_time
def test_a_wait_timeout_reports_the_queue_position(cluster: TimedCluster) -> None:
    one, two, three = cluster.nodes
    acquire(one, "r", "a")
    ahead = Waiting(cluster, two, "r", "b")
    refused = Waiting(cluster, three, "r", "c", timeout=0.3).result()
    assert (refused["code"], refused["position"], refused["waiters"]) == ("lock_held", 2, 1)
    assert wait_queue(one, "r") == ["b"]
    release(one, "r", "a")
    assert ahead.result()["granted"]


@on_virtual_time
def test_a_disconnected_waiter_is_skipped(cluster: TimedCluster) -> None:
    one, two, _ = cluster.nodes
    acquire(one, "r", "a")
    gone = Waiting(cluster, two, "r", "gone", timeout=60)
    staying = Waiting(cluster, one, "r", "b")
    gone.leave()
    cluster.wait_until(lambda: wait_queue(one, "r") == ["b"], "the one that left to be withdrawn")
    release(one, "r", "a")
    assert staying.result()["granted"]


@on_virtual_time
def test_a_wait_that_ends_while_redis_refuses_writes_does_not_block_the_lock(cluster: TimedCluster) -> None:
    one, two, _ = cluster.nodes
    single, free, held, upgraded, other = (f"{{refused}}:{name}" for name in ("s", "f", "h", "u", "o"))
    tokens = [acquire(one, upgraded, owner, mode="shared")["token"] for owner in ("a", "b")]
    for name in (single, held, other):
        acquire(one, name, "a", mode="shared")
    Waiting(cluster, two, other, "neighbour", timeout=20)  # so the session of its node goes on
    waiting = [
        Waiting(cluster, two, single, "b", timeout=1),
        Waiting(cluster, two, held, "b", timeout=1, resources=[free, held]),
        Waiting(cluster, two, upgraded, "b", timeout=1, path="/lock/upgrade", token=tokens[1]),
    ]
    cluster.redis.refuse_writes("NOREPLICAS")
    assert all("code" in one.result() for one in waiting)
    cluster.redis.accept_writes()
    names = single, free, held, upgraded
    cluster.wait_until(lambda: not any(wait_queue(one, name) for name in names), "all to leave their queues", 5)
    assert acquire(one, free, "c")["granted"]


@on_virtual_time
def test_a_disconnect_while_the_waiter_is_withdrawn_does_not_block_the_lock(cluster: TimedCluster) -> None:
    one, two, _ = cluster.nodes
    acquire(one, "r", "a", mode="shared")
    token = acquire(one, "r", "b", mode="shared")["token"]
    upgrade = Waiting(cluster, two, "r", "b", timeout=0.3, path="/lock/upgrade", token=token)
    two.cut_from_redis()
    cluster.pass_time(0.4)
    upgrade.leave()
    cluster.pass_time(0.1)
    cluster.lose_connections()
    two.reaches_redis_again()
    cluster.wait_until(lambda: one.get("/lock/r").json.get("waiters") == [], "the upgrade to be withdrawn", 3)


@pytest.mark.parametrize("end", ["expiry", "release"])
@on_virtual_time
def test_a_waiting_upgrade_whose_hold_ends_fails_and_does_not_block_the_lock(cluster: TimedCluster, end: str) -> None:
    one, two, _ = cluster.nodes
    acquire(one, "r", "a", mode="shared")
    token = acquire(one, "r", "b", mode="shared", ttl_ms=500 if end == "expiry" else 30_000)["token"]
    upgrade = Waiting(cluster, two, "r", "b", timeout=20, path="/lock/upgrade", token=token)
    if end == "expiry":
        cluster.wait_until(lambda: upgrade.is_answered, "the upgrade to fail beside the other reader", 2)
    else:
        release(one, "r", "b")
    release(one, "r", "a")
    refused = upgrade.result()
    assert (refused["upgraded"], refused["code"]) == (False, "lock_not_held")
    assert (wait_queue(one, "r"), metric(two, "simpul_lock_waiters")) == ([], 0)
    assert acquire(one, "r", "c")["granted"]


@on_virtual_time
def test_waiters_of_a_killed_node_delay_nobody_after_its_session_expires(cluster: TimedCluster) -> None:
    one, two, three = cluster.nodes
    acquire(one, "r", "a", ttl_ms=60_000)
    for number in range(5):
        Waiting(cluster, three, "r", f"dead{number}")
    living = Waiting(cluster, two, "r", "living", timeout=20)
    three.node.crash()
    cluster.pass_time(SESSION_MS / 1_000)
    released_s = cluster.now_s
    release(one, "r", "a")
    assert living.result()["granted"]
    assert cluster.now_s - released_s < 0.1


@on_virtual_time
def test_a_grant_to_a_killed_node_passes_on_within_seconds(cluster: TimedCluster) -> None:
    one, two, three = cluster.nodes
    acquire(one, "r", "a")
    Waiting(cluster, three, "r", "dead")
    living = Waiting(cluster, two, "r", "living")
    three.node.crash()
    released_s = cluster.now_s
    release(one, "r", "a")
    assert living.result()["granted"]
    assert 1.5 < cluster.now_s - released_s < 4.0, "two seconds to confirm, one until a node attends"


@on_virtual_time
def test_a_grant_is_detected_when_its_notification_is_lost(cluster: TimedCluster) -> None:
    one, two, _ = cluster.nodes
    acquire(one, "r", "a")
    waiting = Waiting(cluster, two, "r", "b")
    cluster.refuse_subscriptions()
    cluster.wait_until(lambda: not metric(two, "simpul_subscription_up"), "the loss to be noticed")
    released_s = cluster.now_s
    release(one, "r", "a")
    assert waiting.result()["granted"]
    assert cluster.now_s - released_s < 2.0, "before the grant passes on"


@on_virtual_time
def test_a_retry_through_another_node_keeps_its_queue_position_and_is_granted_once(cluster: TimedCluster) -> None:
    one, two, three = cluster.nodes
    same: dict[str, Any] = {"timeout": 3, "request_id": "retry-1"}
    acquire(one, "r", "a")
    first = Waiting(cluster, two, "r", "b", **same)
    behind = Waiting(cluster, one, "r", "c", timeout=14)
    again = three.begin_post("/lock/acquire", {"resource": "r", "owner": "b", **same})
    cluster.wait_until(lambda: metric(three, "simpul_lock_waiters") == 1, "the retry to wait")
    assert wait_queue(one, "r") == ["b", "c"]
    release(one, "r", "a")
    granted = cluster.result(again).json
    assert granted["granted"]
    assert acquire(one, "r", "b", **same)["token"] == granted["token"]
    assert first.result()["token"] == granted["token"], "the earlier one at its deadline"
    release(one, "r", "b")
    assert behind.result()["granted"]


MODES = {"exclusive": {}, "shared": {"mode": "shared"}, "semaphore": {"limit": 1}, "reentrant": {"reentrant": True}}


@on_virtual_time
def test_an_expired_lock_is_granted_to_the_next_waiter_at_once(cluster: TimedCluster) -> None:
    one, two, three = cluster.nodes
    for held, wanted in [*(("exclusive", mode) for mode in MODES), ("shared", "exclusive"), ("semaphore", "semaphore")]:
        acquire(one, lock := f"{held}-{wanted}", "dead client", ttl_ms=400, **MODES[held])
        ends_s = cluster.now_s + 0.4
        waiting = [Waiting(cluster, node, lock, f"w{at}", **MODES[wanted]) for at, node in enumerate((two, three))]
        assert waiting[0].result()["granted"]
        assert -0.01 < cluster.now_s - ends_s < 0.05, lock
        release(one, lock, "w0")
        assert waiting[1].result()["granted"]


@on_virtual_time
def test_a_writer_is_served_while_readers_keep_coming(cluster: TimedCluster) -> None:
    served: list[str] = []

    async def read(node: TimedNode, owner: str) -> None:
        http, body = Http(node.url), {"resource": "r", "owner": owner}
        while True:
            if (await http.post("/lock/acquire", {**body, "mode": "shared", "timeout": 10})).json["granted"]:
                served.append(owner)
                await asyncio.sleep(0.02)  # so that reads overlap
                await http.post("/lock/release", body)

    for number in range(6):
        cluster.begin(read(cluster.nodes[number % 3], f"reader{number}"))
    for node in cluster.nodes:
        before = len(served)
        cluster.wait_until(lambda: len(served) > before + 6, "readers")  # noqa: B023 - called in this turn only
        assert acquire(node, "r", "writer", timeout=5)["granted"], "it never starves"
        release(node, "r", "writer")


@on_virtual_time
def test_waiters_requeue_after_data_loss(cluster: TimedCluster) -> None:
    one, two, _ = cluster.nodes
    acquire(one, "r", "a", ttl_ms=1_500)
    waiting = [Waiting(cluster, two, "r", f"w{number}", timeout=14, ttl_ms=3_000) for number in range(3)]
    cluster.redis.go_back(b"")
    for number, one_of_them in enumerate(waiting):
        granted = one_of_them.result()
        assert (granted["granted"], granted.get("owner")) == (True, f"w{number}")
        release(one, "r", f"w{number}")
    assert one.get("/lock/r").json["waiter_count"] == 0


@on_virtual_time
def test_node_shutdown_withdraws_its_waiters(cluster: TimedCluster) -> None:
    one, two, three = cluster.nodes
    acquire(one, "r", "a")
    stopped = [Waiting(cluster, three, "r", f"stopped{number}") for number in range(3)]
    staying = Waiting(cluster, two, "r", "staying")
    three.node.stop()
    assert {waiting.result()["code"] for waiting in stopped} == {"node_stopping"}
    cluster.wait_until(lambda: not three.node.is_running, "the node to stop")
    assert wait_queue(one, "r") == ["staying"]
    release(one, "r", "a")
    assert staying.result()["granted"]


@pytest.mark.slow
@on_virtual_time
def test_a_waiter_requeues_when_the_response_reporting_its_expired_session_is_lost(cluster: TimedCluster) -> None:
    one, two, _ = cluster.nodes
    acquire(one, "r", "a", ttl_ms=60_000)
    waiting = Waiting(cluster, two, "r", "b", timeout=60)
    assert wait_queue(one, "r") == ["b"]
    two.cut_from_redis()
    cluster.pass_time(SESSION_MS / 1000 + 1)
    release(one, "r", "a")
    acquire(one, "r", "c", ttl_ms=60_000)  # without b, whose session has ended
    lost = cluster.lose_answer("lock.renew_session", two, lambda: None)
    two.reaches_redis_again()
    cluster.result(lost)
    cluster.wait_until(lambda: wait_queue(one, "r") == ["b"], "its place", 5)
    release(one, "r", "c")
    assert waiting.result()["granted"]


@on_virtual_time
def test_a_waiting_upgrade_completed_by_another_request_leaves_the_wait_queue(cluster: TimedCluster) -> None:
    one, two, _ = cluster.nodes
    token = acquire(one, "r", "alice", mode="shared")["token"]
    acquire(one, "r", "bob", mode="shared")
    waiting = Waiting(cluster, two, "r", "alice", path="/lock/upgrade", token=token)
    two.delay_redis_replies(100)
    release(one, "r", "bob")
    assert one.post("/lock/upgrade", {"resource": "r", "owner": "alice", "token": token}).json["upgraded"]
    assert waiting.result()["upgraded"]
    assert left_behind(cluster, ["waiters:r", "waiter_info:r"]) == []
