"""Lock inspection shows since when a lock is held, its waiters, and the holders that Redis may have lost."""

from __future__ import annotations

import re

import pytest

from simpul_server.limits import LOCK_WAITERS_SHOWN_MAX
from tests.simulator.timed import TimedCluster, on_virtual_time


@pytest.mark.slow
@on_virtual_time
def test_every_node_knows_since_when_a_lock_is_held_and_who_waits_for_it(cluster: TimedCluster) -> None:
    leader, follower, other = cluster.leader_and_followers()
    assert follower.post("/lock/acquire", {"resource": "r", "owner": "alice", "ttl_ms": 600_000}).status == 200
    cluster.pass_time(65)
    other.begin_post("/lock/acquire", {"resource": "r", "owner": "bob", "timeout": 100})
    cluster.pass_time(2)
    for node in cluster.nodes:
        lock = node.get("/lock/r").json
        (listed,) = node.get("/locks").json["locks"]
        (wait,) = node.get("/locks/waits").json["waits"]
        for held_ms in (lock["holders"][0]["held_ms"], listed["held_ms"], wait["held_by"][0]["held_ms"]):
            assert 62_000 < held_ms <= 68_000
        for waits_ms in (lock["waiters"][0]["waits_ms"], listed["longest_wait_ms"], wait["waits_ms"]):
            assert 1_000 < waits_ms < 3_000
    blocked = re.compile(rb'^simpul_lock_blocked_seconds\{lock="r"\} 6\d\.', re.MULTILINE)
    assert [bool(blocked.search(node.get("/metrics").body)) for node in (leader, follower)] == [True, False]


@pytest.mark.slow
@on_virtual_time
def test_the_longest_blocked_lock_is_reported_however_many_locks_have_waiters(cluster: TimedCluster) -> None:
    leader, follower, other = cluster.leader_and_followers()
    for name in ("old", "older"):
        follower.post("/lock/acquire", {"resource": name, "owner": "alice", "ttl_ms": 600_000})
    cluster.pass_time(65)
    follower.post("/lock/acquire", {"resource": "young", "owner": "alice", "ttl_ms": 600_000})
    for number in range(LOCK_WAITERS_SHOWN_MAX):
        follower.begin_post("/lock/acquire", {"resource": "young", "owner": f"bob{number}", "timeout": 100})
    cluster.pass_time(1)
    other.begin_post("/lock/acquire", {"resource": "old", "owner": "carol", "timeout": 100})
    other.begin_post("/lock/acquire", {"resource": "older", "owner": "alice", "timeout": 100})
    cluster.pass_time(1)
    blocked = re.findall(rb'^simpul_lock_blocked_seconds\{lock="(\w+)"\}', leader.get("/metrics").body, re.MULTILINE)
    assert blocked == [b"old"], "nobody blocks herself, and the third is held for a second"


@pytest.mark.slow
@on_virtual_time
def test_lock_that_the_metric_named_stays_listed_between_short_waits(cluster: TimedCluster) -> None:
    leader, follower, other = cluster.leader_and_followers()
    timeouts_s = {"hung": 5, "passed on": 5, "elected": 300}
    holds = {name: follower.ok("/lock/acquire", resource=name, owner="alice", ttl_ms=900_000) for name in timeouts_s}
    cluster.pass_time(65)
    for name, timeout_s in timeouts_s.items():
        other.begin_post("/lock/acquire", {"resource": name, "owner": f"bob of {name}", "timeout": timeout_s})
    cluster.pass_time(1)
    assert leader.get("/metrics").body.count(b"simpul_lock_blocked_seconds{") == 3
    cluster.pass_time(10)
    assert [wait["waits_for"] for wait in follower.get("/locks/waits").json["waits"]] == ["elected"]

    def blocked_locks() -> dict[str, str]:
        listed = follower.get("/locks/waits").json["blocked_locks"]
        return {lock["resource"]: lock["hold"]["owner"] for lock in listed}

    assert blocked_locks() == {"hung": "alice", "passed on": "alice"}
    follower.ok("/lock/release", resource="passed on", owner="alice", token=holds["passed on"]["token"])
    follower.ok("/lock/acquire", resource="passed on", owner="alice", ttl_ms=900_000)
    cluster.pass_time(280)
    assert blocked_locks() == {"hung": "alice"}
    cluster.pass_time(15)
    assert blocked_locks() == {}, "the alert has ended too"


@pytest.mark.slow
@on_virtual_time
def test_a_lock_whose_holder_redis_lost_is_not_reported_as_free(cluster: TimedCluster) -> None:
    node, silent, _ = cluster.leader_and_followers()
    silent.post("/lock/acquire", {"resource": "r", "owner": "alice", "ttl_ms": 10_000})
    silent.hang()
    pages = ("/lock/r", "/locks", "/locks/waits")
    assert [node.get(page).json.get("forgotten_ms", 0) for page in pages] == [0, 0, 0]
    cluster.redis.go_back(b"")
    node.post("/lock/acquire", {"resource": "other", "owner": "bob", "timeout": 0})
    for page in pages:
        assert 5_000 < node.get(page).json["forgotten_ms"] < 100_000, page
    cluster.pass_time(75)
    assert [node.get(page).json.get("forgotten_ms", 0) for page in pages] == [0, 0, 0]
