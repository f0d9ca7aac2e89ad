"""Conditions that predict an outage appear in `simpul status` and in the metrics, while the node stays ready."""

import re
from pathlib import Path

import pytest

from simpul_server.cluster import early_warnings
from simpul_server.queue.listing import unattended
from tests.cluster.redis.reported_status import details, status_text
from tests.harness.in_process.loop_node import LoopNode
from tests.harness.redis.redis_servers import ask, watched
from tests.harness.support import (
    DEFAULT_FLAVOUR,
    HttpNode,
    RedisServer,
    cluster,
    wait_until,
)


def raised_in_metrics(node: HttpNode) -> set[str]:
    return set(re.findall(r'simpul_store_warning\{kind="(\w+)"\} 1', node.get("/metrics").body.decode()))


@pytest.mark.release
def test_memory_warning_is_raised_by_messages_and_not_by_a_full_cache(tmp_path: Path, server: RedisServer) -> None:
    def used() -> float:
        memory = ask(server, "INFO", "memory")
        return float((memory["used_memory"] - memory["mem_not_counted_for_evict"]) / memory["maxmemory"])

    value = "x" * 100_000
    with cluster(tmp_path, server.url, nodes=1) as (node,):
        ask(server, "CONFIG", "SET", "maxmemory", ask(server, "INFO", "memory")["used_memory"] + 20_000_000)
        wait_until(lambda: b"simpul_store_memory_ratio 0.0\n" not in node.get("/metrics").body, "the new maxmemory")
        for number in range(250):
            put = {"key": f"k{number}", "value": value, "ttl_ms": 600_000, "evictable": True}
            assert node.post("/cache/put", put).status == 200
            assert number % 10 or not raised_in_metrics(node)
        assert used() > 0.6
        assert not details(node, "memory")

        def publish_until_warned() -> bool:
            if used() < 0.82:  # a few points of it stay evictable
                assert node.post("/queue/publish", {"topic": "t", "data": value}).status == 200
            return bool(details(node, "memory"))

        wait_until(publish_until_warned, "the warning", 60)
        assert raised_in_metrics(node) == {"memory"}
        assert "that cannot be evicted. Publishes and puts are refused from 85 %" in status_text(node)
        assert node.post("/queue/publish", {"topic": "t", "data": 1}).status == 200
        ask(server, "CONFIG", "SET", "maxmemory", 200_000_000)
        wait_until(lambda: not details(node, "memory"), "the warning to end")


@pytest.mark.slow
def test_slow_replica_and_lost_sentinels_and_replicas_are_warned_of(tmp_path: Path) -> None:
    options = ("--min-replicas-to-write", "1")
    with watched(tmp_path / "redis", DEFAULT_FLAVOUR, 2, options) as redis, cluster(tmp_path, redis.url, 1) as (node,):
        wait_until(lambda: status_text(node).startswith("fine"), "a status without warnings")
        wait_until(lambda: not raised_in_metrics(node), "metrics without warnings")

        redis.replica.pause()
        wait_until(lambda: f":{redis.replica.port} " in details(node, "slow_replica"), "the slow replica")
        wait_until(lambda: raised_in_metrics(node) == {"slow_replica"}, "its metric")
        redis.replica.resume()
        wait_until(lambda: not raised_in_metrics(node), "the replica to catch up")

        redis.sentinels[0].kill()
        wait_until(lambda: not details(node, "no_failover"), "two sentinels to be enough")
        redis.sentinels[1].kill()
        redis.replica.kill()
        wait_until(lambda: "would not restore writes" in details(node, "no_failover"), "the lost replica")
        wait_until(lambda: not node.get("/cluster").json["wrong"], "the replica to leave the in-sync set")
        too_few = "warning No failover is possible: too few sentinels are available (1, and it needs 2)"
        text = wait_until(lambda: (found := status_text(node)).startswith(too_few) and found, "the lost sentinels")
        assert f"127.0.0.1:{redis.sentinels[1].port}" in text
        assert "no_failover" in raised_in_metrics(node)

        redis.replicas[1].kill()
        wait_until(lambda: "no replica that can be promoted" in details(node, "no_failover"), "the last replica")


def test_backlog_without_worker_is_warned_of_once_it_is_old(
    tmp_path: Path, server: RedisServer, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(early_warnings, "TOPICS_CACHED_S", 0)
    monkeypatch.setattr(early_warnings, "TOPICS_WAIT_S", 600)
    node = LoopNode(tmp_path / "n1", server.url).start()
    try:
        for topic in ("abandoned", "paused", "busy", "busy"):
            assert node.post("/queue/publish", {"topic": topic, "data": 1}).status == 200
        assert node.post("/queue/pause", {"topic": "paused", "publish": False, "consume": True}).status == 200
        assert node.post("/queue/consume", {"topic": "busy", "visibility_ms": 600_000}).json["receipt"]
        assert status_text(node).startswith("fine")

        monkeypatch.setattr(unattended, "BACKLOG_AGE_MS", 1)
        wait_until(lambda: details(node, "no_worker"), "the warning")
        assert re.findall(r"'(\w+)'", details(node, "no_worker")) == ["abandoned"]
        assert status_text(node).startswith("warning The topic 'abandoned' has a backlog (1 ready")
        assert "If the topic only collects dead letters, pause its deliveries" in status_text(node)
        series = re.compile(rb'simpul_topic_without_worker\{.*topic="(\w+)"')
        wait_until(lambda: series.findall(node.get("/metrics").body) == [b"abandoned"], "the metric")

        assert node.post("/queue/consume", {"topic": "abandoned"}).json["receipt"]
        wait_until(lambda: not details(node, "no_worker"), "the warning to end")
    finally:
        node.stop()
