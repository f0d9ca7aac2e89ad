"""The scripts of 0.6.0 work with nodes that store ready times, count finished jobs and sweep tags."""

from pathlib import Path

import pytest

from tests.harness.nodes.releases import COMMITS, Release
from tests.harness.support import NodeProcess, RedisServer, running

pytestmark = pytest.mark.release


def test_topics_and_tags_work_with_the_scripts_of_0_6_0(tmp_path: Path, server: RedisServer) -> None:
    node = NodeProcess(tmp_path / "node", server.url)
    founder = Release(COMMITS["0.6.0"], tmp_path).install(
        NodeProcess(tmp_path / "node", server.url, HTTP_PORT=str(node.port))
    )
    with running([founder]):
        founder.ok("/queue/publish", topic="t", data=1, delay_ms=600_000)
        founder.ok("/queue/kick", topic="t")
        founder.ok("/cache/put", key="k", value=1, tags=["tag"])
    with running([node]):
        for topic in (node.get("/queues").json["topics"][0], node.get("/queue/t").json):
            assert topic["ready"] == 1
            assert topic.get("ready_age_ms") == topic["oldest_age_ms"]
        assert node.ok("/cache/invalidate", tag="tag")["invalidated"] == 1
