"""While the scripts of 0.2.0 are active, a request that they would misread is refused and changes nothing."""

from pathlib import Path

from tests.harness.support import RedisServer, running
from tests.upgrade.stored_data import StoredData


def test_old_scripts_serve_an_increment_and_refuse_what_they_lack(tmp_path: Path, server: RedisServer) -> None:
    stored = StoredData("9a45cce3", tmp_path / "stored")
    stored.into_redis(lambda _: server.kept_client())
    node = stored.node("log", server.url)
    stored.keep_redis_running(server.kept_client())
    with running([node]):
        for path, fields in (("increment", {"must_exist": True}), ("expire", {})):
            assert node.post(f"/cache/{path}", {"key": "new", **fields}).json["code"] == "script_absent"
        assert node.ok("/cache/increment", key="new")["value"] == 1
        assert node.ok("/cache/increment", key="new", must_exist=False)["value"] == 2
