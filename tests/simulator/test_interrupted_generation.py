"""A leader crashes between committing a generation and installing its fence. The next one reports only real losses."""

from collections.abc import Iterator

import pytest

from tests.simulator.cluster import Cluster, simulated_cluster
from tests.simulator.redis import determinism
from tests.simulator.timed import TimedCluster, begin, shared_valkey

pytestmark = [pytest.mark.slow, pytest.mark.skipif(bool(determinism.skip_reason()), reason="it needs the simulator")]


@pytest.fixture
def cluster() -> Iterator[Cluster]:
    with simulated_cluster("interrupted", shared_valkey()) as made:
        yield made
        made.clean_up()


def crash_leader_at(cluster: Cluster, generation: int) -> None:
    def has_committed() -> bool:
        return bool(cluster.leader and cluster.leader.context.member.machine.state.generation == generation)

    cluster.run_until(has_committed, "the generation")
    assert cluster.leader
    cluster.leader.crash()


def certainty_of_reports(cluster: Cluster, generation: int) -> list[bool]:
    timed = TimedCluster(cluster)
    node = next(node for node in timed.nodes if node.node.is_running)
    timed.wait_until(lambda: node.post("/cache/put", {"key": "k", "value": 1}).status == 200, "the next leader")
    assert node.get("/raft/state").json["generation"] == generation
    reports = [loss["is_certain"] for loss in node.get("/cluster").json.get("data_losses", ())]
    assert bool(node.get("/cluster/emptied").json["generation"]) == any(reports)
    return reports


@pytest.mark.parametrize(("is_flushed", "reports"), [(False, []), (True, [True])])
def test_interrupted_first_start_reports_a_loss_only_after_a_flush(
    cluster: Cluster, is_flushed: bool, reports: list[bool]
) -> None:
    cluster.start()
    crash_leader_at(cluster, 1)
    if is_flushed:
        cluster.redis.valkey.go_back(b"")
    assert certainty_of_reports(cluster, 2) == reports


def test_interrupted_recovery_from_a_restart_reports_only_the_restart(cluster: Cluster) -> None:
    begin(cluster)
    TimedCluster(cluster).restart_redis(cluster.redis.valkey.copy())
    crash_leader_at(cluster, 2)
    assert certainty_of_reports(cluster, 3) == [False]
