"""A leader that has lost Redis transfers its leadership only to a voter."""

import pytest

from simpul_server.decisions.leader.misplaced_leader import WITHOUT_REDIS_S
from tests.cluster.raft.membership import change, lock
from tests.simulator.timed import TimedCluster, on_virtual_time

pytestmark = pytest.mark.slow


@on_virtual_time
def test_leader_without_redis_keeps_running_if_only_a_learner_reaches_redis(cluster: TimedCluster) -> None:
    leader = cluster.replace_with_one_node()
    learner = cluster.add(leader)
    leader.cut_from_redis()
    cluster.pass_time(10 * WITHOUT_REDIS_S)
    assert not cluster.logged("Raft cannot continue")
    assert learner.get("/raft/state").json["leader"] == leader.url
    assert lock(learner, "a").status == 200


@on_virtual_time
def test_leader_without_redis_hands_over_to_a_voter_that_joined_after_a_learner(cluster: TimedCluster) -> None:
    leader = cluster.replace_with_one_node()
    learner, voter = cluster.add(leader), cluster.add(leader)
    cluster.wait_until(lambda: change(leader, "promote", voter).status == 200, "the promotion")
    leader.cut_from_redis()
    cluster.wait_until(lambda: learner.get("/raft/state").json["leader"] == voter.url, "the transfer")
    assert not cluster.logged("Raft cannot continue")
