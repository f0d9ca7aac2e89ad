"""One loss of data costs one generation, and no loss is taken for one that was handled already."""

import pytest

from simpul_server.decisions.generations.core.raise_limit import RAISES_AN_HOUR
from simpul_server.decisions.node.fence_scripts import INSTALL
from simpul_server.keys import Keys
from tests.simulator.timed import TimedCluster, TimedNode, on_virtual_time


def generation(node: TimedNode) -> int:
    return int(node.get("/raft/state").json["generation"])


def serves(node: TimedNode) -> bool:
    return node.post("/cache/put", {"key": "k", "value": 1}).status == 200


@pytest.mark.parametrize(("is_lost_again", "raised_to"), [(False, 2), (True, 3)], ids=["one loss", "two losses"])
@on_virtual_time
@pytest.mark.slow
def test_a_lost_response_to_the_leader_neither_wastes_a_generation_nor_hides_a_loss(
    cluster: TimedCluster, *, is_lost_again: bool, raised_to: int
) -> None:
    def lose() -> None:
        cluster.redis.go_back(b"")

    leader = cluster.leader_and_followers()[0]
    lost = cluster.lose_answer(INSTALL, leader, lose if is_lost_again else lambda: None)
    lose()
    cluster.wait_until(lambda: all(map(serves, cluster.nodes)) and lost.done(), "the nodes to serve again")
    assert generation(leader) == raised_to


def drop_fences(cluster: TimedCluster, but: str = "") -> None:
    """Delete the fences of all partitions except that of this key."""
    kept = Keys("simpul").partition_of(but.encode()).fence if but else b""
    cluster.redis.evict([name for name in cluster.redis.names() if name.endswith(b"fence") and name != kept])


@pytest.mark.slow
@on_virtual_time
def test_a_redis_that_loses_its_data_again_and_again_is_accepted_once_a_minute(cluster: TimedCluster) -> None:
    node = cluster.nodes[0]
    for _ in range(RAISES_AN_HOUR - 1):
        drop_fences(cluster)
        assert serves(node), "it is accepted at once"
    assert generation(node) == RAISES_AN_HOUR
    drop_fences(cluster, but="k")
    assert node.get("/cluster").status == 200, "the status checks all partitions"
    for _ in range(2):
        cluster.wait_until(lambda: refusal(node) == "generation_delayed", "all partitions to be closed")
        assert generation(node) == RAISES_AN_HOUR
        # Their successors read from the log how often it happened.
        cluster.stop_nodes()
        for one in cluster.nodes:
            one.node.restart()


def refusal(node: TimedNode) -> str:
    try:
        return str(node.post("/cache/put", {"key": "k", "value": 1}).json.get("code"))
    except OSError:
        return ""
