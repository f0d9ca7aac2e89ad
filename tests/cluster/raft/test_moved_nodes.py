"""A node gets another address and keeps its folder, its vote and the locks that it granted."""

from collections.abc import Iterator
from functools import partial
from pathlib import Path

import pytest

from tests.cluster.raft.membership import elsewhere, growing, listed, lock, move
from tests.harness.nodes.raft_cluster import kill
from tests.harness.support import (
    START_MOST_S,
    NodeProcess,
    RedisServer,
    cluster,
    redis_server,
    wait_until,
    wait_until_serving,
)
from tests.simulator.timed import TimedCluster, TimedNode, on_virtual_time


@pytest.fixture
def redis(tmp_path: Path) -> Iterator[RedisServer]:
    with redis_server(tmp_path / "redis") as server:
        yield server


@pytest.mark.slow
def test_a_voter_moves_and_keeps_its_vote_and_its_locks(tmp_path: Path, redis: RedisServer) -> None:
    with cluster(tmp_path, redis.url) as nodes:
        first, second, third = nodes
        hold = {"resource": "a", "owner": "me", "ttl_ms": 60_000}
        token = third.post("/lock/acquire", hold).json["token"]
        third.stop()
        moved = elsewhere(third)
        nodes.append(moved)
        moved.start(ready=False)
        wait_until(lambda: moved.get("/readyz").json.get("code") == "node_moved", "the reason")
        answer = move(first, third, moved.url)
        assert answer.status == 200, answer.body
        wait_until_serving(moved)
        for node in (first, moved):
            wait_until(lambda node=node: listed(node)["n3"]["url"] == moved.url, "its address")  # type: ignore[misc]
            assert listed(node)["n3"]["votes"]
        assert moved.post("/lock/renew", {**hold, "token": token}).status == 200
        kill(second)
        _serves(first)
        moved.stop()
        moved.start()
        second.start()
        assert set(listed(second)) == {"n1", "n2", "n3"}


@pytest.mark.slow
@on_virtual_time
def test_a_wrong_address_is_corrected_by_one_more_command(cluster: TimedCluster) -> None:
    first = cluster.replace_with_one_node()
    learner, other = cluster.add(first), cluster.add(first)
    unused, stranger = cluster.new_node(), cluster.new_node()
    for node, to, code in (
        (learner, unused, "member_not_moved"),
        (learner, other, "member_not_moved"),
        (stranger, unused, "member_unknown"),
        (stranger, other, "member_unknown"),
    ):
        refusal = move(first, node, to.url)
        assert (refusal.status, refusal.json["code"]) == (409, code), refusal.body
    learner.stop()
    moved = learner.move_to_next_port()
    assert move(first, learner, unused.url).status == 200
    moved.start(ready=False)
    for _ in ("corrected", "the same command again"):
        answer = move(moved, unused, moved.url)
        assert answer.status == 200, answer.body
    moved.wait_for("/readyz")
    _grants(cluster, moved)


@pytest.mark.slow
@on_virtual_time
def test_the_only_voter_moves(cluster: TimedCluster) -> None:
    first = cluster.replace_with_one_node()
    learner = cluster.add(first)
    first.stop()
    moved = first.move_to_next_port()
    moved.start(ready=False)
    answer = move(moved, first, moved.url)
    assert answer.status == 200, answer.body
    moved.wait_for("/readyz")
    _grants(cluster, learner)
    assert listed(learner)["n1"] == listed(moved)["n1"]


@pytest.mark.slow
@on_virtual_time
def test_cluster_recovers_when_all_nodes_move_while_stopped(cluster: TimedCluster) -> None:
    for node in cluster.nodes:
        node.stop()
    moved = {old: old.move_to_next_port() for old in cluster.nodes}
    for node in moved.values():
        node.node.configure(PEERS=",".join(one.url for one in moved.values()))
        node.start(ready=False)
    for old, node in moved.items():
        cluster.wait_until(partial(_is_moved, old, node), node.url)
    for node in moved.values():
        node.wait_for("/readyz")
        _grants(cluster, node)


def _serves(node: NodeProcess) -> None:
    wait_until(lambda: lock(node, node.name).status == 200, f"a lock from {node.name}", START_MOST_S)


def _grants(cluster: TimedCluster, node: TimedNode) -> None:
    cluster.wait_until(lambda: lock(node, node.name).status == 200, f"a lock from {node.name}")


def _is_moved(old: TimedNode, new: TimedNode) -> bool:
    answer = move(new, old, new.url)
    assert answer.status == 200 or answer.json["code"] in ("not_committed", "decision_unknown"), answer.body
    return answer.status == 200


@pytest.mark.slow
def test_a_node_that_runs_gets_another_name_for_its_address(tmp_path: Path, redis: RedisServer) -> None:
    with growing(tmp_path, redis.url) as cluster:
        first = cluster.add()
        second = cluster.add(first)
        second.stop()
        renamed = f"http://localhost:{second.port}"
        second.env["SELF_URL"] = renamed
        second.start()
        assert move(first, second, renamed).status == 200
        wait_until(lambda: listed(second)["n2"]["url"] == renamed, "the new name")
        _serves(second)


@pytest.mark.slow
@on_virtual_time
def test_a_cloned_node_cannot_participate(cluster: TimedCluster) -> None:
    first, second, third = cluster.nodes
    third.stop()
    copied = cluster.new_node(NODE_ID=third.name)
    copied.node.configure(PEERS=f"{first.url},{second.url},{copied.url}")
    copied.node.machine.disk.copy_from(third.node.machine.disk)
    third.start()
    copied.start(ready=False)
    refusal = move(copied, third, copied.url)
    assert refusal.json["code"] == "member_not_moved", refusal.body
    assert copied.get("/readyz").json["code"] == "node_moved"
    _grants(cluster, third)
