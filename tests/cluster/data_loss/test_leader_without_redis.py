"""A leader that cannot reach Redis transfers leadership to a node that can, so a restarted Redis is used again."""

import pytest

from tests.cluster.write_probes import serves
from tests.simulator.timed import TimedCluster, on_virtual_time


@pytest.mark.slow
@on_virtual_time
def test_a_leader_without_redis_gives_leadership_to_a_node_that_has_it(cluster: TimedCluster) -> None:
    blind, *others = cluster.leader_and_followers()
    blind.route_redis_to(None)
    cluster.restart_redis(b"")
    cluster.wait_until(lambda: all(map(serves, others)), "the others to serve again")
    assert cluster.leader_and_followers()[0] is not blind
    blind.route_redis_to(cluster.redis_server)
    cluster.wait_until(lambda: serves(blind), "the blind one to serve")


@on_virtual_time
def test_a_leader_routed_to_the_wrong_redis_steps_down_without_affecting_other_nodes(cluster: TimedCluster) -> None:
    astray, *others = cluster.leader_and_followers()
    assert serves(others[0])
    with cluster.another_redis() as wrong:
        astray.route_redis_to(wrong)
        cluster.wait_until(lambda: cluster.leader_and_followers()[0] is not astray, "another leader")
        for node in others:
            assert node.post("/cache/get", {"key": "k", "consistency": "strong"}).json["value"] == "kept"
        assert others[0].get("/cluster").json["generation"] == 1
        assert wrong.valkey.names() == [], "nothing was fenced there"
