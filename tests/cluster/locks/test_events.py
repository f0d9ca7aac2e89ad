"""Lock events that watchers receive through any node, and operator actions on holds."""

from typing import Any

import pytest

from tests.cluster.lock_requests import Waiting, acquire, release
from tests.harness.clients.event_stream import BaseStream
from tests.simulator.event_stream import TimedStream, watching
from tests.simulator.timed import TimedCluster, TimedNode, on_virtual_time


def begun(stream: BaseStream) -> BaseStream:
    assert stream.next().name == "state"
    return stream


@on_virtual_time
def test_nothing_is_recorded_while_nobody_watches(cluster: TimedCluster) -> None:
    one, two, _ = cluster.nodes
    acquire(one, "r", "a")
    release(two, "r", "a")
    assert not [name for name in cluster.redis.names() if b"lock_events" in name]


@on_virtual_time
def test_a_watcher_receives_events_from_other_nodes_in_order(cluster: TimedCluster) -> None:
    one, two, three = cluster.nodes
    acquire(one, "r", "a")
    with watching(cluster, one, lock="r") as stream:
        state = stream.next()
        assert (state.name, state.data["holders"][0]["owner"]) == ("state", "a")
        waiting = Waiting(cluster, two, "r", "b")
        release(three, "r", "a")
        assert waiting.result()["granted"]
        release(three, "r", "b")
        assert stream.names(3) == [("released", "a"), ("granted", "b"), ("released", "b")]
    tokens = [event.data["token"] for event in stream.seen[1:]]
    assert tokens[0] < tokens[1] == tokens[2]


@on_virtual_time
def test_a_watcher_that_reconnects_to_another_node_misses_no_event(cluster: TimedCluster) -> None:
    one, two, three = cluster.nodes
    with watching(cluster, one, lock="r") as stream:
        begun(stream)
        acquire(two, "r", "a")
        assert stream.names(1) == [("granted", "a")]
    release(two, "r", "a")
    acquire(two, "r", "b")
    with watching(cluster, three, stream.last_id, lock="r") as again:
        release(one, "r", "b")
        assert again.names(3) == [("released", "a"), ("granted", "b"), ("released", "b")]


@on_virtual_time
def test_lease_expiry_emits_an_event_without_any_request_to_the_lock(cluster: TimedCluster) -> None:
    one, two, three = cluster.nodes
    with watching(cluster, one, lock="expiring") as stream, watching(cluster, three, lock_prefix="expir") as other:
        begun(stream)
        acquire(two, "expiring", "a", ttl_ms=200)
        assert stream.names(2) == [("granted", "a"), ("expired", "a")]
        assert other.names(2) == [("granted", "a"), ("expired", "a")]
        lasted_ms = stream.seen[2].data["at_ms"] - stream.seen[1].data["at_ms"]
        assert 200 <= lasted_ms < 1_500
        acquire(two, "expiring", "b")
        assert stream.names(1) == [("granted", "b")], "one end for one hold, whoever watched"


@on_virtual_time
def test_lock_history_is_available_while_events_are_recorded(cluster: TimedCluster) -> None:
    one, two, three = cluster.nodes
    with watching(cluster, one, lock="history") as stream:
        begun(stream)
        for owner in "abc":
            acquire(two, "history", owner)
            release(two, "history", owner)
        stream.names(6)
        found = three.get("/lock/history?history=3").json["history"]
    assert [(event["event"], event["owner"]) for event in found["events"]] == [
        ("released", "c"),
        ("granted", "c"),
        ("released", "b"),
    ]
    assert found["more"]


def forced_on(node: TimedNode) -> list[tuple[str, str]]:
    return [(one["resource"], one["reason"]) for one in node.get("/cluster").json["forced_releases"]]


def renewal(node: TimedNode, token: int) -> Any:
    """Return the response to the former holder's renewal."""
    refused = node.post("/lock/renew", {"resource": "stuck", "owner": "a", "token": token})
    assert (refused.status, refused.json["code"]) == (409, "lock_lost")
    return refused.json


@on_virtual_time
def test_force_release_reports_its_reason_and_grants_the_lock_to_the_next_waiter(cluster: TimedCluster) -> None:
    leader, follower, third = cluster.leader_and_followers()
    token = acquire(leader, "stuck", "a", ttl_ms=60_000)["token"]
    waiting = Waiting(cluster, leader, "stuck", "b")
    with watching(cluster, third, lock="stuck") as stream:
        begun(stream)
        forced = follower.post("/lock/force-release", {"resource": "stuck", "reason": "host is gone"})
        assert forced.json["holds"] == [{"owner": "a", "token": token}]
        assert stream.names(2) == [("released", "a"), ("granted", "b")]
        assert stream.seen[1].data["reason"] == "host is gone"
    assert waiting.result()["token"] > token
    # Why is in the log, which reaches the other nodes a moment later.
    cluster.wait_until(lambda: renewal(leader, token).get("reason") == "host is gone", "the reason to reach another")
    cluster.wait_until(lambda: ("stuck", "host is gone") in forced_on(third), "the release to reach a third node")


@on_virtual_time
def test_a_retried_force_release_does_not_end_a_later_hold(cluster: TimedCluster) -> None:
    one, two, three = cluster.nodes
    acquire(one, "r", "a")
    body = {"resource": "r", "reason": "twice", "request_id": "force-again"}
    assert two.post("/lock/force-release", body).status == 200
    acquire(one, "r", "b")
    assert three.post("/lock/force-release", body).json["holds"][0]["owner"] == "a"
    assert one.get("/lock/r").json["holders"][0]["owner"] == "b"
    nobody = two.post("/lock/force-release", {"resource": "r", "reason": "x", "owner": "stranger"})
    assert (nobody.status, nobody.json["code"]) == (409, "no_such_hold")


@on_virtual_time
def test_a_lock_watcher_receives_a_deadlock_event(cluster: TimedCluster) -> None:
    one, two, three = cluster.nodes
    acquire(one, "1", "ann")
    acquire(one, "2", "bob")
    with watching(cluster, two, lock="1") as stream:
        begun(stream)
        first = Waiting(cluster, two, "2", "ann")
        assert acquire(three, "1", "bob", timeout=12)["code"] == "lock_deadlock"
        event = stream.until(lambda event: event.name == "deadlock").data
    assert (event["owner"], event["mode"], event["about"]) == ("bob", "exclusive", {"because_of": "ann"})
    release(one, "2", "bob")
    assert first.result()["granted"]


@on_virtual_time
def test_the_paginated_lock_listing_has_every_held_or_awaited_lock(cluster: TimedCluster) -> None:
    one, two, three = cluster.nodes
    held = {f"page:{number}" for number in range(23)}
    for resource in sorted(held):
        acquire(one, resource, "a")
    acquire(one, "other:1", "a")
    found: list[str] = []
    cursor = ""
    for node in [one, two, three] * 100:
        page = node.get(f"/locks?prefix=page:&limit=5&cursor={cursor}").json
        found += [lock["resource"] for lock in page["locks"]]
        cursor = page["cursor"]
        if cursor is None:
            break
    assert set(found) == held


@on_virtual_time
def test_watchers_are_notified_of_possible_data_loss(cluster: TimedCluster) -> None:
    one, two, three = cluster.nodes
    token = acquire(one, "doubtful", "a", ttl_ms=20_000)["token"]
    with watching(cluster, two, lock="doubtful") as stream:
        begun(stream)
        cluster.redis.go_back(b"")
        gap = stream.until(lambda event: event.name == "gap")
        assert gap.data["reason"] == "generation"
        state = stream.until(lambda event: event.name == "state")
        assert [holder["token"] for holder in state.data["holders"]] == [token], "the restored hold"
        assert three.post("/lock/release", {"resource": "doubtful", "owner": "a", "token": token}).status == 200
        stream.until(lambda event: event.what == ("released", "a"))


@pytest.mark.parametrize("query", ["lock=leader", "lock_prefix=lead", "topic=mail"])
@on_virtual_time
def test_stream_ends_only_at_the_node_that_has_lost_redis(cluster: TimedCluster, query: str) -> None:
    healthy, cut_off, _ = cluster.leader_and_followers()
    kept, ended = (
        cluster.begin(TimedStream(cluster, "").read(node, f"/events?{query}")) for node in (healthy, cut_off)
    )
    cluster.pass_time(1)
    assert not ended.done()
    cut_off.cut_from_redis()
    cluster.wait_until(ended.done, "the end of the stream", 15)
    ended.result()
    assert not kept.done()
    kept.cancel()
