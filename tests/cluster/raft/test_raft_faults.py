"""Raft on virtual time: nodes that stall, crash, lose their disks or have another secret."""

import json

import pytest

from tests.harness.nodes.raft_cluster import decide, decided, shows, state
from tests.simulator.timed import TimedCluster, TimedNode, on_virtual_time

STALL_S = 0.5


def wait_for_value(cluster: TimedCluster, nodes: list[TimedNode], value: int) -> None:
    cluster.wait_until(lambda: all(shows(node, value) for node in nodes), f"the nodes to show {value}")


@pytest.mark.parametrize("role", ["leader", "follower"])
@on_virtual_time
def test_a_stall_of_half_a_second_causes_no_election(cluster: TimedCluster, role: str) -> None:
    leader, follower, _ = cluster.leader_and_followers()
    term = state(leader)["term"]
    stalled = leader if role == "leader" else follower
    for value in (900, 901, 902):
        stalled.hang()
        cluster.pass_time(STALL_S)
        stalled.go_on()
        assert decide(stalled, value).status == 200
        wait_for_value(cluster, cluster.nodes, value)
    assert [state(node)["term"] for node in cluster.nodes] == [term] * 3
    assert {state(node)["leader"] for node in cluster.nodes} == {leader.url}


@pytest.mark.slow
@on_virtual_time
def test_a_new_leader_commits_proposals_after_the_leader_crashes(cluster: TimedCluster) -> None:
    leader, *rest = cluster.leader_and_followers()
    assert decide(cluster.nodes[0], 111).status == 200
    leader.node.crash()
    assert decide(rest[0], 222).status == 200
    wait_for_value(cluster, rest, 222)
    leader.start()
    wait_for_value(cluster, cluster.nodes, 222)
    assert {state(node)["leader"] for node in cluster.nodes} in [{node.url} for node in rest]


@pytest.mark.slow
@on_virtual_time
def test_loss_of_quorum_is_reported(cluster: TimedCluster) -> None:
    leader, follower, last = cluster.leader_and_followers()
    for node in (leader, follower):
        node.node.crash()
    cluster.wait_until(lambda: state(last)["leader"] is None, "it to miss the leader")
    refusal = decide(last, 444)
    assert (refusal.status, refusal.json["code"]) == (503, "not_committed")
    assert last.post("/lock/acquire", {"resource": "r", "owner": "o"}).json["granted"] is True
    for node in (leader, follower):
        node.start()
    assert decide(last, 555).status == 200


@pytest.mark.slow
@on_virtual_time
def test_a_wiped_disk_is_refused_until_the_cluster_declares_the_old_one_lost(cluster: TimedCluster) -> None:
    leader, wiped, _ = cluster.leader_and_followers()
    decide(leader, 1234)
    wiped.stop()
    wiped.node.machine.disk.wipe()
    wiped.start(ready=False)
    cluster.wait_until(lambda: wiped.logged("#a-lost-disk"), "the refusal to be logged")
    assert state(wiped)["leader"] is None
    assert wiped.get("/readyz").status == 503
    lost = decided(leader)["nodes"][wiped.url]["disk"]
    # Not before the leader has missed the node for a while.
    body = {"url": wiped.url, "lost": lost}
    cluster.wait_until(lambda: leader.post("/cluster/replace-disk", body).status == 200, "the disk to count as lost")
    wait_for_value(cluster, [wiped], 1234)
    cluster.wait_until(lambda: decided(leader)["nodes"][wiped.url]["disk"] not in ("", lost), "its new disk")


@on_virtual_time
def test_a_leader_whose_disk_hangs_steps_down_and_returns_when_it_answers(cluster: TimedCluster) -> None:
    node, *rest = cluster.leader_and_followers()
    process = node.node.machine.loop
    # Equal timeouts would split the votes, and the election could last until the old leader exits.
    for follower, ticks in zip(rest, (25, 35), strict=True):
        follower.node.context.authority.member.runner.core.timeout_ticks = ticks
    node.node.machine.disk.hung = True
    assert decide(rest[0], 3456).status == 200, "the others decide under a new leader"
    assert {state(other)["leader"] for other in rest} in [{other.url} for other in rest]
    assert "its own storage has not responded" in json.dumps(state(node)["history"])
    assert node.post("/lock/acquire", {"resource": "r", "owner": "o"}).json["granted"] is True
    node.node.machine.disk.hung = False
    wait_for_value(cluster, cluster.nodes, 3456)
    assert not process.is_dead


@pytest.mark.slow
@on_virtual_time
def test_a_node_with_another_cluster_secret_is_rejected(cluster: TimedCluster) -> None:
    leader, stranger, _ = cluster.leader_and_followers()
    stranger.stop()
    stranger.node.configure(SIMPUL_CLUSTER_SECRET="another-word-altogether")
    stranger.start()
    cluster.wait_until(lambda: stranger.logged("its SIMPUL_CLUSTER_SECRET differs"), "the refusal to be logged")
    assert decide(leader, 321).status == 200
    assert state(stranger)["leader"] is None
    assert not cluster.logged(leader.node.context.config.cluster_secret)


@on_virtual_time
def test_a_stopping_leader_hands_over_within_300_ms(cluster: TimedCluster) -> None:
    old, follower, _ = cluster.leader_and_followers()
    old.node.stop()
    cluster.wait_until(lambda: state(follower)["leader"] not in (None, old.url), "the next leader", 0.3)
    assert decide(follower, 777).status == 200


@on_virtual_time
def test_a_single_node_commits_without_waiting_for_an_election(cluster: TimedCluster) -> None:
    began_s = cluster.now_s
    node = cluster.replace_with_one_node()
    assert decide(node, 99).status == 200
    assert cluster.now_s - began_s < 0.5


@pytest.mark.slow
@pytest.mark.parametrize("write_ms", [300, 500, 900])
@on_virtual_time
def test_follower_with_a_slow_disk_grants_a_long_lease_with_one_decision(cluster: TimedCluster, write_ms: int) -> None:
    leader, slow, _ = cluster.leader_and_followers()
    slow.node.machine.disk.slow_us = 1_000 * write_ms
    before = decided(leader)["applied_index"]
    response = slow.post("/lock/acquire", {"resource": "r", "owner": "o", "ttl_ms": 600_000})
    assert (response.status, decided(leader)["applied_index"] - before) == (200, 1)


@pytest.mark.slow
@on_virtual_time
def test_holder_at_a_follower_with_a_slow_disk_gets_the_reason_of_a_forced_release(cluster: TimedCluster) -> None:
    leader, slow, _ = cluster.leader_and_followers()
    hold = {"resource": "r", "owner": "o"}
    assert slow.post("/lock/acquire", hold).status == 200
    slow.node.machine.disk.slow_us = 200_000
    assert leader.post("/lock/force-release", {"resource": "r", "reason": "it hangs"}).status == 200
    assert slow.post("/lock/release", hold).json.get("reason") == "it hangs"
