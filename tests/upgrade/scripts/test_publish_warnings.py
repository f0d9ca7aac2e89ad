"""The scripts of 0.12.0, and the outcomes that they keep, work with nodes that warn of expiries."""

from pathlib import Path

import pytest

from tests.harness.nodes.releases import COMMITS, Release
from tests.harness.support import NodeProcess, RedisServer, running

pytestmark = pytest.mark.release
LATE = {"topic": "t", "data": 1, "delay_ms": 7_200_000, "ttl_ms": 3_600_000, "request_id": "request-0123456789"}


def test_new_node_replays_a_publish_and_warns_with_the_scripts_of_0_12_0(tmp_path: Path, server: RedisServer) -> None:
    node = NodeProcess(tmp_path / "node", server.url)
    founder = Release(COMMITS["0.12.0"], tmp_path).install(
        NodeProcess(tmp_path / "node", server.url, HTTP_PORT=str(node.port), SIMPUL_OUTCOME_KEEP_MS="600000")
    )
    with running([founder]):
        first = founder.ok("/queue/publish", **LATE)
    with running([node]):
        replayed = node.ok("/queue/publish", **LATE)
        assert "its TTL" in replayed.pop("warning")
        assert replayed == first
        assert node.get("/queues").json["topics"][0]["delayed"] == 1
