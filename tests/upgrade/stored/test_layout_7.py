"""A job that 0.6.0 began can use cleanups, failed steps and children after the upgrade."""

from pathlib import Path
from typing import Any

import pytest

from tests.harness.nodes.edited_releases import upgrade
from tests.harness.nodes.releases import COMMITS, Release
from tests.harness.support import ROOT, NodeProcess, RedisServer, running, wait_until

_NEW_STEPS: dict[str, dict[str, Any]] = {
    "/queue/on-failure": {"name": "a", "message": {"data": 1}},
    "/queue/children": {"name": "b", "children_topic": "children", "count": 1, "messages": [{"data": 1}]},
    "/queue/fail-step": {"name": "c", "attempt": 1, "type": "OSError", "error": "down"},
}


@pytest.mark.slow
def test_running_job_of_0_6_0_gets_the_steps_of_later_layouts(tmp_path: Path, server: RedisServer) -> None:
    node = Release(COMMITS["0.6.0"], tmp_path).install(NodeProcess(tmp_path / "node", server.url))
    with running([node]):
        node.ok("/queue/publish", topic="t", id="j", data=1)
        delivery = {"topic": "t", "receipt": node.ok("/queue/consume", topic="t", visibility_ms=3_600_000)["receipt"]}
        node.ok("/queue/step", **delivery, name="old", result="x" * 1000)

        node.command = NodeProcess.command
        upgrade(node, ROOT)
        for path, body in _NEW_STEPS.items():
            node.ok(path, **delivery, **body)
        node.ok("/queue/bury", **delivery)
        job = node.ok("/queue/find", topic="t", id="j")
        assert job["state"] == "dead"
        assert [step["name"] for step in job["journal"]["steps"]] == ["old", "b", "c"]
        cleanup = wait_until(lambda: node.ok("/queue/consume", topic="t").get("message"), "the cleanup")
        assert cleanup["headers"]["cleanup-of"] == "j"
