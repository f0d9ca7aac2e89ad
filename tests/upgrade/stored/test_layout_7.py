"""Cleanups, failed steps, children and restarts beside the scripts and the client of 0.6.0."""

import json
from pathlib import Path
from typing import Any

import pytest

from simpul_server.store.lua_build.bundle import shipped
from tests.harness.nodes.edited_releases import activate, stage
from tests.harness.nodes.releases import COMMITS, Release
from tests.harness.support import RedisServer, running, wait_until
from tests.upgrade.stored_data import StoredData

_OLD_CLIENT = """
import io, json, sys, simpul
assert RELEASE_TREE in simpul.__file__
topic = simpul.Simpul(sys.argv[1]).topic("new")
listed = [message.id for message in topic.peek(state="dead")]
print(json.dumps([topic.find("j").state, listed, topic.export_to(io.BytesIO()).messages, topic.redrive()]))
"""
_NEW_STEPS: dict[str, dict[str, Any]] = {
    "/queue/on-failure": {"name": "a", "message": {"data": 1}},
    "/queue/children": {"name": "b", "children_topic": "children", "count": 1, "messages": [{"data": 1}]},
    "/queue/fail-step": {"name": "c", "attempt": 1, "type": "OSError", "error": "down"},
}


@pytest.mark.slow
def test_new_job_features_begin_with_the_activation_and_an_old_client_reads_them(
    tmp_path: Path, server: RedisServer
) -> None:
    stored = StoredData(COMMITS["0.6.0"], tmp_path / "stored")
    stored.into_redis(lambda _: server.kept_client())
    node = stored.node("log", server.url)
    stored.keep_redis_running(server.kept_client())

    def deliver(topic: str) -> dict[str, str]:
        return {"topic": topic, "receipt": node.ok("/queue/consume", topic=topic, visibility_ms=3_600_000)["receipt"]}

    with running([node]):
        node.ok("/queue/publish", topic="new", id="j", data=1)
        node.ok("/queue/bury", **deliver("new"))
        assert node.post("/queue/redrive", {"topic": "new", "restart": True}).json["code"] == "script_absent"
        assert node.ok("/queue/redrive", topic="new") == {"redriven": 1, "left": 0}
        node.ok("/queue/bury", **deliver("new"))
        assert node.ok("/queue/redrive", topic="new", to="other")["redriven"] == 1
        node.ok("/queue/publish", topic="new", id="j", data=1)
        delivery = deliver("new")
        node.ok("/queue/step", **delivery, name="old", result="x" * 1000)
        assert {node.post(path, delivery | body).json["code"] for path, body in _NEW_STEPS.items()} == {"script_absent"}
        (job,) = node.ok("/queue/export", topic="new")["messages"]
        job["journal"]["cleanups"] = [{"name": "a", "id": "c", "at_ms": 1, "released": True}]
        assert node.post("/queue/import", {"topic": "copy", "messages": [job]}).json["code"] == "script_absent"

        assert stage(node, shipped()).status == 200
        wait_until(lambda: activate(node, shipped()).status == 200, "the scripts to be loaded")
        wait_until(lambda: node.get("/scripts").json["version"] == shipped().version, "the scripts to be active")
        assert node.post("/scripts/rollback", {}).status == 409
        for path, body in _NEW_STEPS.items():
            node.ok(path, **delivery, **body)
        node.ok("/queue/bury", **delivery)
        assert json.loads(Release(COMMITS["0.6.0"], tmp_path).run(_OLD_CLIENT, node.url)) == ["dead", ["j"], 2, 0]
