"""What the leader does and logs while nodes reach different Redis servers, or only seem to."""

import pytest

from tests.cluster.write_probes import serves
from tests.simulator.timed import TimedCluster, on_virtual_time

pytestmark = pytest.mark.slow


@pytest.mark.parametrize("second_is_later_s", [0, 1.7])
@on_virtual_time
def test_leader_at_the_old_primary_hands_over_to_nodes_at_the_new_one(
    cluster: TimedCluster, second_is_later_s: float
) -> None:
    leader, *others = cluster.leader_and_followers()
    # A primary gets a new replication id when its first replica connects. The log still has the earlier one.
    cluster.redis.identity = cluster.redis.identity._replace(replication_id="c" * 40)
    assert serves(leader)
    with cluster.another_redis() as promoted:
        promoted.valkey.identity = cluster.redis.identity
        promoted.valkey.fail_over(cluster.redis.copy())
        others[0].route_redis_to(promoted)
        cluster.pass_time(second_is_later_s)
        others[1].route_redis_to(promoted, beside=others[0])
        cluster.wait_until(lambda: leader.logged("leadership handed over"), "the hand-over", 5)
        cluster.wait_until(lambda: all(map(serves, others)), "writes at the new primary")
        cluster.pass_time(8)
        assert not serves(leader)
        assert cluster.logged("leadership handed over") == 1
        assert others[0].get("/cluster").json["generation"] == 2


@on_virtual_time
def test_one_node_at_a_promoted_replica_causes_no_hand_over(cluster: TimedCluster) -> None:
    leader, follower, _ = cluster.leader_and_followers()
    with cluster.another_redis() as promoted:
        promoted.valkey.identity = cluster.redis.identity.promoted()
        follower.route_redis_to(promoted)
        cluster.pass_time(10)
        assert not cluster.logged("leadership")
        assert serves(leader)


@on_virtual_time
def test_two_nodes_at_an_empty_redis_cause_a_warning_and_no_hand_over(cluster: TimedCluster) -> None:
    leader, *others = cluster.leader_and_followers()
    with cluster.another_redis() as empty:
        others[0].route_redis_to(empty)
        others[1].route_redis_to(empty, beside=others[0])
        cluster.pass_time(15)
        assert 1 <= leader.logged("check REDIS_URL") <= len(others)
        cluster.wait_until(lambda: "has not accepted" in str(leader.get("/cluster").json["wrong"]), "the fault")
        assert cluster.leader_and_followers()[0] is leader
        assert serves(leader)
        assert empty.valkey.names() == []


@pytest.mark.parametrize("delay_ms", [40, 100])
@on_virtual_time
def test_clean_restart_beside_slow_followers_logs_no_false_warning(cluster: TimedCluster, delay_ms: int) -> None:
    leader, *others = cluster.leader_and_followers()
    leader.ok("/lock/acquire", resource="r", owner="alice", ttl_ms=60_000)
    leader.delay_redis_replies(10)
    for node in others:
        leader.delay_messages_from(node, delay_ms)
        node.delay_redis_replies(50)
    cluster.restart_redis(cluster.redis.copy())
    cluster.pass_time(5)
    assert all(map(serves, cluster.nodes))
    counts = [cluster.logged(words) for words in ("check REDIS_URL", "has lost data", "holds were restored")]
    assert counts == [0, 0, 1], counts
