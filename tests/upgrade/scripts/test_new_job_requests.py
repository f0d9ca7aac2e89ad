"""With the scripts of 0.5.0, the requests of later releases are refused and change nothing."""

from pathlib import Path

import pytest

from tests.harness.nodes.releases import COMMITS
from tests.harness.support import RedisServer, running
from tests.upgrade.stored_data import StoredData


@pytest.mark.slow
def test_old_scripts_refuse_new_features_and_serve_an_import(tmp_path: Path, server: RedisServer) -> None:
    stored = StoredData(COMMITS["0.5.0"], tmp_path / "stored")
    stored.into_redis(lambda _: server.kept_client())
    server.kept_client().config_set("maxmemory", "1gb")  # so that an import would reserve
    node = stored.node("log", server.url)
    stored.keep_redis_running(server.kept_client())
    delivery, message = (
        stored.answers["running job"]["body"],
        {"id": "j", "state": "ready", "published_ms": 1, "data": 1},
    )
    wait = {"name": "any", "state": "waiting", "at_ms": 1, "signals": ["a"]}
    journal = {"steps": [wait], "signals": [], "errors": []}
    requests = {
        "/queue/suspend": {**delivery, "name": "any", "kind": "wait", "signals": ["a"]},
        "/queue/batch": {"topic": "new", "id": "b", "messages": [{"data": 1}]},
        "/queue/import": {"topic": "new", "messages": [message | {"journal": journal}]},
        "/cache/rate-limit": {"key": "k", "limit": 1, "per_ms": 1_000},
    }
    with running([node]):
        assert {node.post(path, body).json["code"] for path, body in requests.items()} == {"script_absent"}
        steps = {**delivery, "name": "a", "result": 1, "following": [{"name": "b", "result": 2}]}
        assert node.post("/queue/step", steps).json["code"] == "field_unknown"
        assert node.ok("/queue/steps", **delivery) == stored.answers["running job"]["answer"]
        assert node.ok("/queue/import", topic="new", messages=[message])["stored"] == 1
        assert node.get("/queue/new").json["ready"] == 1
