"""The metrics and lists of topics work while the node and the scripts are of different releases."""

from pathlib import Path

import pytest

from simpul_server.store.lua_build.bundle import shipped
from tests.harness.nodes.edited_releases import activate, stage
from tests.harness.nodes.releases import COMMITS, Release
from tests.harness.support import NodeProcess, RedisServer, running, wait_until

pytestmark = pytest.mark.release
NEW_METRICS = {"simpul_topic_attended", "simpul_topic_paused", "simpul_topic_key_blocked_seconds"}


def stage_incidents(node: NodeProcess, topic: str) -> None:
    """The topic blocks a key, has dropped a message, and is paused."""
    node.ok("/queue/settings", topic=topic, max_length=3, overflow="drop_oldest")
    node.ok("/queue/publish", topic=topic, messages=[{"key": "k", "data": 1}] * 2)
    for delay_ms in (0, 0, 3_600_000):
        receipt = node.ok("/queue/consume", topic=topic)["receipt"]
        node.ok("/queue/nack", topic=topic, receipt=receipt, error="boom", delay_ms=delay_ms)
    for _ in range(2):
        node.ok("/queue/publish", topic=topic, data=1)
    node.ok("/queue/pause", topic=topic, publish=True)


def metrics_of(node: NodeProcess, topic: str) -> set[str]:
    def scrape() -> set[str]:
        lines = node.get("/metrics").body.decode().splitlines()
        return {line.partition("{")[0] for line in lines if f'topic="{topic}"' in line}

    listed = node.get(f"/queues?prefix={topic}&sort=depth").json["topics"]
    assert [(item["ready"], item["delayed"], item["waiting"]) for item in listed] == [(1, 1, 1)]
    return wait_until(scrape, "a count of the topics")


def test_topics_are_counted_with_nodes_and_scripts_of_0_15_0(tmp_path: Path, server: RedisServer) -> None:
    node = NodeProcess(tmp_path / "node", server.url)
    old_node = NodeProcess(tmp_path / "node", server.url, HTTP_PORT=str(node.port))
    with running([Release(COMMITS["0.15.0"], tmp_path).install(old_node)]):
        stage_incidents(old_node, "old-scripts")
    with running([node]):
        with_old_scripts = metrics_of(node, "old-scripts")
        assert not NEW_METRICS & with_old_scripts
        assert "simpul_topic_waiting_messages" in with_old_scripts
        assert stage(node, shipped()).status == 200
        wait_until(lambda: activate(node, shipped()).status == 200, "the scripts to be loaded")
        wait_until(lambda: node.get("/scripts").json["version"] == shipped().version, "the scripts to be active")
    with running([old_node]):
        stage_incidents(old_node, "old-node")
        assert "simpul_topic_messages" in metrics_of(old_node, "old-node")
    with running([node]):
        assert metrics_of(node, "old-node") >= NEW_METRICS
