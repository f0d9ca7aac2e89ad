"""The life of a cluster with TLS, the default timeouts, and a round trip of 80 ms on every link.

docs/operate/zones.md states which distances work.
"""

import threading
from collections.abc import Callable, Iterator
from concurrent.futures import ThreadPoolExecutor
from contextlib import contextmanager
from pathlib import Path

import pytest
from simpul import Simpul

from simpul_server.store.lua_build.bundle import shipped
from tests.harness.network.delay_line import DelayLines
from tests.harness.network.loopback import needs_loopback_range
from tests.harness.nodes.distant_cluster import DistantNodes, distant_sentinels
from tests.harness.nodes.edited_releases import active, simpul
from tests.harness.nodes.raft_cluster import complete_replicas, joined, kill, leader_of, others, state
from tests.harness.nodes.releases import LATEST, Release, require_commit
from tests.harness.support import (
    DEADLINE_S,
    ROOT,
    NodeProcess,
    RedisServer,
    redis_server,
    running,
    wait_until,
    wait_until_serving,
)

pytestmark = [pytest.mark.slow, needs_loopback_range]


@pytest.fixture
def lines() -> Iterator[DelayLines]:
    with DelayLines(round_trip_ms=80) as started:
        yield started


@pytest.fixture
def redis_url(tmp_path: Path, lines: DelayLines) -> Iterator[str]:
    with redis_server(tmp_path / "redis") as redis:
        yield f"redis://127.0.0.1:{lines.to(redis.port).port}"


@contextmanager
def traffic(nodes: list[NodeProcess]) -> Iterator[Callable[[], None]]:
    """Holds a lock, and counts and publishes under it. No call may fail, get lost or run twice.

    Yields a function that waits for further calls.
    """
    counts: list[int] = []
    is_over = threading.Event()

    def work() -> None:
        with Simpul([node.url for node in nodes], tls=nodes[0].tls, timeout=DEADLINE_S) as sp, sp.lock("held", ttl=60):
            while not is_over.is_set():
                sp.topic("events").publish(len(counts))
                counts.append(sp.increment("counter"))

    def wait_for_calls() -> None:
        wanted = len(counts) + 3
        wait_until(lambda: working.result() if working.done() else len(counts) >= wanted, "further calls")

    with ThreadPoolExecutor(1) as pool:
        working = pool.submit(work)
        try:
            wait_for_calls()
            yield wait_for_calls
            wait_for_calls()
        finally:
            is_over.set()
        working.result()
    assert counts == list(range(1, len(counts) + 1))
    assert nodes[0].get("/queue/events").json["ready"] == len(counts)


def test_distant_nodes_with_own_peer_ports_found_and_join_a_cluster(
    tmp_path: Path, lines: DelayLines, redis_url: str
) -> None:
    distant = DistantNodes(tmp_path, lines, redis_url)
    with running(distant.founders()) as founders, running([distant.learner("n4", founders[0])]) as learners:
        with traffic(learners):
            joined(founders + learners)
        for node in founders + learners:
            assert "the leader reaches a different Redis" not in node.log.read_text()


@pytest.mark.release
def test_distant_cluster_loses_nothing_in_failovers_of_redis_and_the_leader(tmp_path: Path, lines: DelayLines) -> None:
    with (
        distant_sentinels(tmp_path / "redis", lines) as redis,
        running(DistantNodes(tmp_path, lines, redis.url).founders()) as nodes,
    ):
        leader = joined(nodes)
        wait_until(lambda: complete_replicas(leader) == 2, "the replicas to be in sync")
        with traffic(nodes) as wait_for_calls:
            redis.primary.kill()
            wait_for_calls()
            wait_until_serving(*nodes)
            leader = leader_of(nodes)
            kill(leader)
            leader_of(others(nodes, leader))
            wait_for_calls()
            wait_until_serving(leader.start())


@pytest.mark.release
def test_distant_cluster_is_upgraded_node_by_node(
    tmp_path: Path, lines: DelayLines, redis_url: str, monkeypatch: pytest.MonkeyPatch
) -> None:
    require_commit(LATEST)
    release = Release(LATEST, tmp_path)
    founders = DistantNodes(tmp_path, lines, redis_url, has_default_peer_ports=True).founders()
    with running([release.install(node) for node in founders]) as nodes, traffic(nodes) as wait_for_calls:
        for node in nodes:
            assert node.stop() == 0
            node.command = NodeProcess.command
            node.install(ROOT)
            wait_until_serving(node.start())
            wait_for_calls()
        monkeypatch.setenv("SIMPUL_TLS_NODES_CA", nodes[0].env["SIMPUL_TLS_NODES_CA"])
        activation = simpul(ROOT, "scripts", "activate", "--url", nodes[0].url)
        assert activation.returncode == 0, activation.stderr
        wait_until(lambda: {active(node) for node in nodes} == {shipped().version}, "the new scripts on all nodes")


@pytest.mark.release
class TestNodes100MsApart:
    """That is the distance for which the default election timeout is meant. A request on a new connection takes five
    round trips."""

    @pytest.fixture
    def redis(self, tmp_path: Path) -> Iterator[RedisServer]:
        with redis_server(tmp_path / "redis") as server:
            yield server

    @pytest.fixture
    def distant(self, tmp_path: Path, lines: DelayLines, redis: RedisServer) -> DistantNodes:
        lines.round_trip_ms = 100
        return DistantNodes(tmp_path, lines, redis.url)

    @pytest.fixture
    def nodes(self, distant: DistantNodes) -> Iterator[list[NodeProcess]]:
        with running(distant.founders()) as started:
            joined(started)
            yield started

    def test_held_locks_are_restored_after_a_data_loss(self, nodes: list[NodeProcess], redis: RedisServer) -> None:
        tokens = [node.ok("/lock/acquire", resource=node.name, owner="o", ttl_ms=60_000)["token"] for node in nodes]
        generation = state(nodes[0])["generation"]
        redis.kept_client().flushall()
        wait_until_serving(*nodes, generation=generation + 1)
        for node, token in zip(nodes, tokens, strict=True):
            assert node.ok("/lock/renew", resource=node.name, owner="o", token=token)["renewed"]

    def test_node_that_was_removed_while_it_was_down_learns_of_it(
        self, nodes: list[NodeProcess], distant: DistantNodes
    ) -> None:
        with running([distant.learner("n4", nodes[0])]) as (learner,):
            kill(learner)
            nodes[0].ok("/cluster/remove-node", url=learner.url)
            learner.start(ready=False)
            wait_until(lambda: learner.get("/readyz").json.get("code") == "node_removed", "the node to notice")

    def test_stopping_leader_hands_over(self, nodes: list[NodeProcess]) -> None:
        for _ in range(2):  # the first leader still has the connections of its election
            leader = joined(nodes)
            assert leader.stop() == 0
            assert "leadership handed over" in leader.log.read_text()
            leader.start()
