"""A full cache is a normal state: it evicts, and nothing is refused or logged."""

import asyncio
from pathlib import Path

import pytest
from simpul import Simpul

from tests.cluster.overload.full_cache import overfill
from tests.cluster.redis.test_redis_rights import DISPENSABLE, clustered
from tests.harness.redis_servers import ask
from tests.harness.support import DEFAULT_FLAVOUR, RedisServer, cluster, wait_until

ROOM_BYTES = 10_000_000


@pytest.mark.slow
def test_full_cache_evicts_on_redis_cluster_with_the_documented_user(tmp_path: Path) -> None:
    with clustered(tmp_path / "redis", DEFAULT_FLAVOUR) as redis:
        redis.make_user()
        primaries = redis.servers[:3]
        with cluster(tmp_path, redis.url) as nodes:
            for primary in primaries:
                ask(primary, "CONFIG", "SET", "repl-backlog-size", "256kb")  # it counts as used memory
                ask(primary, "CONFIG", "SET", "maxmemory", ask(primary, "INFO", "memory")["used_memory"] + ROOM_BYTES)
            log_sizes = [len(node.log.read_text()) for node in nodes]
            outcome = asyncio.run(overfill(nodes, primaries, total_bytes=6 * ROOM_BYTES, value_bytes=20_000))
            assert (outcome.refusals, outcome.hot_keys_lost) == ({}, set()), outcome
            assert outcome.evicted > 0
            assert outcome.skipped < outcome.written / 2
            assert not nodes[0].get("/cluster").json["wrong"]
            assert not [
                w for node in nodes for w in node.get("/cluster").json["early_warnings"] if w["kind"] == "memory"
            ]
            for node, size in zip(nodes, log_sizes, strict=True):
                assert "WARNING" not in node.log.read_text()[size:].upper()
        assert redis.refusals() <= DISPENSABLE


@pytest.mark.slow
def test_client_gets_no_error_or_warning_when_other_data_leaves_no_room(
    tmp_path: Path, server: RedisServer, caplog: pytest.LogCaptureFixture
) -> None:
    ask(server, "SETRANGE", "other data", 10 * ROOM_BYTES, "x")
    with cluster(tmp_path, server.url, nodes=1) as (node,), Simpul(node.url) as client:
        ask(server, "CONFIG", "SET", "maxmemory", ask(server, "INFO", "memory")["used_memory"] * 100 // 82)
        wait_until(lambda: client.put("k", 1, ttl=60, evictable=True) == 0, "the node to poll the memory use")
        client.put_many({"k": 2}, ttl=60, evictable=True)
        assert client.get_or_put("k", lambda: 3, ttl=60, evictable=True) == 3
        assert client.cached("k", ttl=60)(lambda: 4)() == 4
        assert client.get("k", strong=True) is None
        assert client.put("k", 5, ttl=60) > 0
        with pytest.raises(ValueError, match="needs a ttl"):
            client.put("k", 6, evictable=True)
    assert not [record for record in caplog.records if record.name == "simpul" and record.levelname != "DEBUG"]
