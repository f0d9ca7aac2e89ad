"""Members that are silent for long, or gone for good: on virtual time."""

import pytest

from simpul_server.decisions.leader.membership import LEARNER_SILENT_S
from simpul_server.decisions.replicated.rules.owners import owners_among
from tests.simulator.timed import TimedCluster, TimedNode, on_virtual_time


@pytest.mark.slow
@on_virtual_time
def test_a_host_is_not_replaced_before_the_new_one_has_joined(cluster: TimedCluster) -> None:
    leader, gone, _ = cluster.leader_and_followers()
    gone.node.crash(power_loss=True)
    cluster.pass_time(2)
    asked = {"url": gone.url, "in_place_of": gone.url}
    answer = leader.post("/cluster/promote-node", asked)
    assert (answer.status, answer.json["code"]) == (409, "member_behind"), answer.body
    cluster.pass_time(10)
    gone.node.move_to_new_host(leader.url)
    gone.node.restart()
    cluster.wait_until(lambda: leader.post("/cluster/promote-node", asked).status == 200, "its vote")
    voters = leader.node.context.member.members.voters
    assert len(voters) == 3
    assert gone.url not in voters, "its name is another one now"


@pytest.mark.slow
@on_virtual_time
def test_a_lost_voter_is_shown_while_another_node_waits_at_its_address(cluster: TimedCluster) -> None:
    leader, lost, _ = cluster.leader_and_followers()
    disk = leader.get("/cluster").json["nodes"][lost.url]["disk"]
    lost.node.crash(power_loss=True)
    cluster.pass_time(12)
    lost.node.move_to_new_host(leader.url)
    lost.node.restart()
    cluster.wait_until(lambda: lost.get("/readyz").status == 200, "it to join")
    for node in (leader, lost):
        state = node.get("/cluster").json
        assert {url: one["votes"] for url, one in state["nodes"].items() if lost.url in url} == {
            lost.url: False,
            f"{lost.url}#{disk[:8]}": True,
        }
        (fault,) = state["wrong"]
        assert "is unreachable from the leader" in fault["detail"]
        assert f"simpul members promote {lost.url} --in-place-of {lost.url}" in fault["action"]
        peers = node.get("/raft/state").json["peers"]
        assert [one["votes"] for url, one in peers.items() if lost.url in url] == [True, False]
    answer = leader.post("/cluster/promote-node", {"url": lost.url, "in_place_of": lost.url})
    assert answer.status == 200, answer.body
    assert leader.get("/cluster").json["wrong"] == []


@pytest.mark.slow
@on_virtual_time
def test_a_learner_that_is_silent_for_a_day_is_removed_and_costs_nothing(cluster: TimedCluster) -> None:
    """docs/failures.md, What a silent node costs."""
    leader, other, silent = cluster.leader_and_followers()
    assert leader.post("/cluster/demote-node", {"url": silent.url}).status == 200
    cluster.wait_until(lambda: _partitions(leader, silent), "the node to own partitions")
    assert silent.post("/lock/acquire", {"resource": "a", "owner": "me", "ttl_ms": 60_000}).status == 200
    silent.node.crash(power_loss=True)
    cluster.wait_until(lambda: not _partitions(leader, silent), "others to take over its partitions")

    _simulate_silence(leader, silent, LEARNER_SILENT_S - 100)
    cluster.pass_time(90)
    assert len(leader.get("/nodes").json["nodes"]) == 3, "a day is not over"
    cluster.pass_time(20)
    assert {node["url"] for node in leader.get("/nodes").json["nodes"]} == {leader.url, other.url}
    cluster.wait_until(lambda: silent.url not in leader.get("/cluster").json["nodes"], "it to be forgotten")
    cluster.redis.go_back(b"")
    cluster.wait_until(lambda: leader.get("/cluster").json["generation"] > 1, "a loss to be noticed")
    new_lock = {"resource": "a", "owner": "you", "timeout": 0}
    cluster.wait_until(lambda: leader.post("/lock/acquire", new_lock).json.get("granted"), "a lock, at once", 2)

    silent.node.restart()
    cluster.wait_until(lambda: silent.get("/readyz").json.get("code") == "node_removed", "it to learn that it left")
    assert silent.post("/lock/acquire", {"resource": "b", "owner": "me"}).json["code"] == "node_removed"
    silent.node.crash()
    silent.node.move_to_new_host(leader.url)
    silent.node.restart()
    cluster.wait_until(lambda: silent.get("/readyz").status == 200, "it to join again")
    assert silent.post("/lock/acquire", {"resource": "b", "owner": "me"}).json["granted"]
    # Its new name is random, so its share of the simulator's four partitions may be empty.
    cluster.wait_until(lambda: _assigned_among(cluster, leader) == 3, "the node to get its share of partitions again")


def _assigned_among(cluster: TimedCluster, leader: TimedNode) -> int:
    """Return among how many nodes the partitions are divided, or 0 while an assignment is pending."""

    async def count() -> int:
        state = leader.node.context.member.machine.state
        statuses = leader.node.context.authority.reconciler.node_statuses
        statuses.track_redis_access(state)
        able = statuses.able_owners(state)
        return len(able) if state.owners == owners_among(able) else 0

    return cluster.result(leader.node.machine.start(count()))


def _partitions(leader: TimedNode, node: TimedNode) -> list[int]:
    """Return the partitions that this node owns."""
    member = leader.node.context.member
    return [at for at, owner in enumerate(member.machine.state.owners) if member.members.url_of(owner) == node.url]


def _simulate_silence(leader: TimedNode, node: TimedNode, seconds: float) -> None:
    """Backdate the leader's last contact with the node: simulating a day of heartbeats would take 15 minutes."""
    runner = leader.node.context.member.runner
    runner.core.peers[node.url].silent_ticks += int(seconds / runner.heartbeat_s * runner.config.heartbeat_ticks)
