"""Nodes join a cluster that runs, get votes, and leave it."""

from collections.abc import Iterator
from pathlib import Path

import pytest

from tests.cluster.raft.membership import change, growing, listed, lock
from tests.harness.nodes.raft_cluster import decided, kill
from tests.harness.support import START_MOST_S, HttpNode, NodeProcess, RedisServer, redis_server, wait_until
from tests.simulator.timed import TimedCluster, TimedNode, on_virtual_time


@pytest.fixture
def redis(tmp_path: Path) -> Iterator[RedisServer]:
    with redis_server(tmp_path / "redis") as server:
        yield server


def votes(node: HttpNode) -> dict[str, bool]:
    return {name: one["votes"] for name, one in listed(node).items()}


def replace_host(node: TimedNode, join: TimedNode) -> None:
    """Kill the node, and start one with another name and an empty disk at its address."""
    node.node.crash()
    node.node.move_to_new_host(join.url)
    node.node.configure(NODE_ID=f"{node.name}x")
    node.start()


@pytest.mark.slow
@on_virtual_time
def test_a_learner_serves_all_of_the_api(cluster: TimedCluster) -> None:
    first = cluster.replace_with_one_node()
    second = cluster.add(first)
    assert votes(second) == {"n1": True, "n2": False}
    assert lock(second, "a").status == 200
    assert second.post("/queue/publish", {"topic": "t", "data": 1}).status == 200
    assert second.post("/queue/consume", {"topic": "t", "consumer": "c"}).status == 200
    assert second.post("/cluster/settings", {"name": "outcomes_kept", "value": 500}).status == 200
    cluster.wait_until(lambda: all(one["partitions"] for one in decided(first)["nodes"].values()), "shared partitions")


@pytest.mark.slow
def test_a_joined_node_keeps_its_membership_after_a_restart(tmp_path: Path, redis: RedisServer) -> None:
    with growing(tmp_path, redis.url) as cluster:
        first = cluster.add()
        second, third = cluster.add(first), cluster.add(first)
        for node in (second, third):
            wait_until(lambda node=node: change(first, "promote", node).status == 200, "a vote")  # type: ignore[misc]
        kill(first)
        second.stop()
        second.start(ready=False)  # without the node that it joined
        wait_until(lambda: lock(second, "a").status == 200, "a leader", START_MOST_S)
        assert set(listed(second)) == {"n1", "n2", "n3"}
        first.start()
        assert lock(first, "b").status == 200


@pytest.mark.slow
@on_virtual_time
def test_a_host_that_is_gone_is_replaced_at_its_address(cluster: TimedCluster) -> None:
    gone, second, _ = cluster.nodes
    cluster.wait_until(lambda: all(one["is_heard"] for one in listed(second).values()), "all nodes")
    refusal = change(second, "remove", cluster.new_node())
    assert (refusal.status, refusal.json["code"]) == (409, "member_unknown")
    replace_host(gone, second)
    for _attempt in ("replaced", "the same request again"):
        answer = change(second, "promote", gone, in_place_of=gone.url)
        assert answer.status == 200, answer.body
        assert votes(second) == {"n1x": True, "n2": True, "n3": True}
    second.node.crash()
    cluster.wait_until(lambda: listed(gone)["n3"]["is_heard"], "a majority with the new node")
    refusal = change(gone, "remove", gone)
    assert (refusal.status, refusal.json["code"]) == (409, "quorum_at_risk"), refusal.body


@pytest.mark.slow
@on_virtual_time
def test_a_node_with_the_url_of_a_running_learner_does_not_join(cluster: TimedCluster) -> None:
    first = cluster.replace_with_one_node()
    second = cluster.add(first)
    third = cluster.new_node(SIMPUL_JOIN=first.url, SELF_URL=second.url)
    third.start(ready=False)
    cluster.wait_until(lambda: third.logged("SELF_URL of its own"), "the refusal", 45)
    assert set(listed(first)) == {"n1", "n2"}
    assert lock(second, "a").status == 200


@on_virtual_time
def test_a_node_with_the_name_of_another_logs_a_warning(cluster: TimedCluster) -> None:
    first = cluster.nodes[0]
    namesake = cluster.add(first, NODE_ID="n1")
    cluster.wait_until(lambda: namesake.logged(f"the node at {first.url} is also named n1"), "the warning")


@pytest.mark.slow
@on_virtual_time
def test_a_learner_with_an_empty_folder_replaces_itself(cluster: TimedCluster) -> None:
    first = cluster.replace_with_one_node()
    second = cluster.add(first)
    replace_host(second, first)
    assert lock(second, "a").status == 200
    assert set(listed(first)) == {"n1", "n2x"}


@on_virtual_time
def test_a_voter_stays_a_member_throughout_its_demotion(cluster: TimedCluster) -> None:
    """So a demotion that is interrupted removes nobody."""
    first, second, third = cluster.nodes
    demotion = first.begin_post("/cluster/demote-node", {"url": third.url})
    while not demotion.done():
        assert len(listed(second)) == 3
    assert demotion.result().status == 200, demotion.result().body
    assert votes(first) == {"n1": True, "n2": True, "n3": False}
    assert lock(third, "a").status == 200


@pytest.mark.slow
@on_virtual_time
def test_only_a_voter_that_is_gone_is_replaced(cluster: TimedCluster) -> None:
    first = cluster.replace_with_one_node()
    second, third = cluster.add(first), cluster.add(first)
    for what in ("remove", "demote"):
        refusal = change(first, what, first)
        assert refusal.json["code"] == "quorum_at_risk", "it is the only voter"
    for in_place_of, code in (
        (f"http://{first.address[0]}:9", "member_unknown"),
        (first.url, "member_not_replaced"),
        (third.url, "member_not_replaced"),
    ):
        refusal = change(first, "promote", second, in_place_of=in_place_of)
        assert (refusal.status, refusal.json["code"]) == (409, code), refusal.body
        assert votes(first) == {"n1": True, "n2": False, "n3": False}


@pytest.mark.slow
@on_virtual_time
def test_a_node_that_left_is_forgotten_once_its_leases_have_ended(cluster: TimedCluster) -> None:
    first = cluster.replace_with_one_node(SIMPUL_LEASE_COVER_MS="1000")
    second = cluster.add(first, SIMPUL_LEASE_COVER_MS="1000")
    first.post("/cluster/settings", {"name": "delegation_ms", "value": 1000})
    cluster.wait_until(lambda: decided(first)["nodes"][second.url]["lease_cover_ms"] == 1000, "shorter leases")
    assert lock(second, "a").status == 200
    assert change(first, "remove", second).status == 200
    ended = ("no_delegation", "node_removed")
    cluster.wait_until(lambda: lock(second, "b").json.get("code") in ended, "the end of its delegation")
    cluster.wait_until(lambda: first.logged("forgotten"), "its leases to end")


@pytest.mark.slow
@on_virtual_time
def test_a_lock_granted_by_a_removed_node_is_not_reported_as_lost(cluster: TimedCluster) -> None:
    first = cluster.replace_with_one_node()
    second = cluster.add(first)
    hold = {"resource": "a", "owner": "me", "ttl_ms": 60_000}
    token = second.post("/lock/acquire", hold).json["token"]
    second.node.crash()
    assert change(first, "remove", second).status == 200
    cluster.redis.go_back(b"")
    cluster.wait_until(lambda: first.get("/cluster").json["generation"] > 1, "a new generation")
    answer = first.post("/lock/renew", {**hold, "token": token})
    assert answer.json["code"] == "lease_unproven", answer.body


@pytest.mark.parametrize("is_voter", [False, True])
@pytest.mark.slow
@on_virtual_time
def test_a_removed_node_that_still_runs_says_so_and_serves_nothing(cluster: TimedCluster, *, is_voter: bool) -> None:
    first = cluster.replace_with_one_node()
    second = cluster.add(first)
    if is_voter:
        cluster.wait_until(lambda: change(first, "promote", second).status == 200, "a vote")
    assert second.post("/cache/put", {"key": "k", "value": 1}).status == 200
    assert change(first, "remove", second).status == 200
    cluster.wait_until(lambda: second.get("/readyz").json.get("code") == "node_removed", "the end of its readiness")
    for path, body in (
        ("/queue/publish", {"topic": "t", "data": 1}),
        ("/cache/get", {"key": "k"}),
        ("/cache/get", {"key": "k", "consistency": "local"}),
        ("/lock/acquire", {"resource": "a", "owner": "me"}),
    ):
        answer = second.post(path, body)
        assert (answer.status, answer.json["code"]) == (503, "node_removed"), (path, answer.body)
    (wrong,) = second.get("/cluster").json["wrong"]
    assert "SIMPUL_JOIN" in wrong["action"]
    assert set(listed(second)) == {"n1"}
    assert first.get("/readyz").status == 200


@pytest.mark.slow
def test_from_one_voter_to_three_and_back(tmp_path: Path, redis: RedisServer) -> None:
    with growing(tmp_path, redis.url) as cluster:
        first = cluster.add()
        second, third = cluster.add(first), cluster.add(first)
        for node in (second, third):
            wait_until(lambda node=node: change(third, "promote", node).status == 200, "a vote")  # type: ignore[misc]
        assert all(one["votes"] for one in listed(first).values())
        kill(first)
        wait_until(lambda: lock(second, "b").status == 200 and listed(third)["n3"]["is_heard"], "another leader")
        assert change(second, "remove", first).status == 200
        answer = change(second, "remove", third)
        assert answer.status == 200, answer.body
        kill(third)
        wait_until(lambda: list(listed(second)) == ["n2"], "one node")
        assert lock(second, "c").status == 200


@pytest.mark.slow
def test_a_cluster_without_quorum_names_a_recovery_procedure_that_keeps_the_data(
    tmp_path: Path, redis: RedisServer
) -> None:
    """docs/operate/nodes.md#a-lost-majority."""
    with growing(tmp_path, redis.url) as before:
        first = before.add()
        second, third = before.add(first), before.add(first)
        wait_until(lambda: change(first, "promote", second).status == 200, "a vote")
        hold = {"resource": "a", "owner": "me", "ttl_ms": 60_000}
        token = third.post("/lock/acquire", hold).json["token"]
        assert third.post("/queue/publish", {"topic": "t", "data": "kept"}).status == 200
        kill(second)
        wait_until(lambda: first.get("/raft/state").json["leader"] is None, "the end of its leadership")
        refusal = change(first, "remove", second)
        assert (refusal.status, refusal.json["code"]) == (503, "not_committed"), refusal.body
        assert "half of the voters are permanently gone" in refusal.json["action"]
        (wrong, *_) = first.get("/cluster").json["wrong"]
        assert "half of the voters are permanently lost" in wrong["action"]
    with growing(tmp_path / "anew", redis.url) as after:
        founder = after.spawn()
        founder.wait_for("/livez")
        foreign = wait_until(lambda: foreign_cluster(founder), "the refusal of the old cluster's data")
        assert founder.post("/cluster/adopt", {"cluster_id": foreign, "quarantine_ms": 1_000}).status == 200
        founder.wait_for("/readyz")
        other = after.add(founder)
        wait_until(lambda: change(founder, "promote", other).status == 200, "a vote")
        taken = other.post("/lock/acquire", {**hold, "owner": "you", "timeout": 0})
        assert taken.json["code"] in ("lock_held", "lock_quarantine"), taken.body
        release = {"resource": "a", "owner": "me", "token": token}
        assert other.post("/lock/release", release).status == 200, "Redis still has the lock"
        assert wait_until(lambda: lock(other, "a").json.get("token", 0), "the next lock") > token
        message = other.post("/queue/consume", {"topic": "t", "consumer": "c"})
        assert message.json["message"]["data"] == "kept", message.body


def foreign_cluster(node: NodeProcess) -> str:
    """The cluster whose data this node refuses."""
    answer = node.get("/readyz").json
    return str(answer["cluster_id"]) if answer.get("code") == "cluster_foreign" else ""


@pytest.mark.slow
def test_a_learner_configured_to_leave_on_stop_is_removed_at_shutdown(tmp_path: Path, redis: RedisServer) -> None:
    with growing(tmp_path, redis.url) as cluster:
        first = cluster.add()
        second = cluster.add(first, SIMPUL_LEAVE="1")
        assert second.stop() == 0
        assert set(listed(first)) == {"n1"}, second.log.read_text()
        second.start()  # as a new node, with the rest of its folder
        assert lock(second, "a").status == 200
        assert set(listed(first)) == {"n1", "n2"}
