"""Evictable writes work at every stage of an upgrade from 0.4.0, and are evictable once its scripts are replaced."""

from pathlib import Path

import pytest
from simpul import Simpul
from simpul.cache import writer

from simpul_server.keys import Keys
from simpul_server.store.lua_build.bundle import shipped
from tests.harness.nodes.edited_releases import activate, stage
from tests.harness.nodes.releases import COMMITS, Release
from tests.harness.support import NodeProcess, RedisServer, running, wait_until

pytestmark = pytest.mark.release


def write_in_every_way(client: Simpul, prefix: str) -> None:
    @client.cached(f"{prefix}:cached", ttl=60)
    def compute() -> int:
        return 4

    assert client.put(f"{prefix}:put", 1, ttl=60, evictable=True) > 0
    client.put_many({f"{prefix}:many": 2}, ttl=60, evictable=True)
    assert client.get_or_put(f"{prefix}:filled", lambda: 3, ttl=60, evictable=True) == 3
    assert compute() == 4
    keys = [f"{prefix}:{way}" for way in ("put", "many", "filled", "cached")]
    assert client.get_many(keys, strong=True) == dict(zip(keys, (1, 2, 3, 4), strict=True))


def test_evictable_writes_fall_back_on_old_nodes_and_old_scripts(
    tmp_path: Path, server: RedisServer, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(writer, "FALLBACK_S", 0.0)
    node = NodeProcess(tmp_path / "node", server.url)
    own_command, own_env = node.command, dict(node.env)
    with running([Release(COMMITS["0.4.0"], tmp_path).install(node)]), Simpul(node.url) as client:
        write_in_every_way(client, "old node")
        node.stop()
        node.command, node.env = own_command, own_env
        node.start()
        write_in_every_way(client, "old scripts")
        assert stage(node, shipped()).status == 200
        wait_until(lambda: activate(node, shipped()).status == 200, "the scripts to be loaded")
        wait_until(lambda: node.get("/scripts").json["version"] == shipped().version, "the scripts to be active")
        write_in_every_way(client, "new")
        assert client.get("old node:cached", strong=True) == 4
    redis = server.kept_client()
    members = [member for partition in Keys("simpul").partitions for member in redis.zrange(partition.evictable, 0, -1)]
    values = {member.decode() for member in members if member.startswith(b"cache:")}
    assert values == {f"cache:new:{way}" for way in ("put", "many", "filled", "cached")}
