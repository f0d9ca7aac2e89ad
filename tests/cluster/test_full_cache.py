"""A full cache is a normal state: it evicts, and nothing is refused or logged."""

import asyncio
from pathlib import Path

import pytest

from tests.cluster.full_cache import overfill
from tests.cluster.test_redis_rights import DISPENSABLE, clustered
from tests.redis_servers import ask
from tests.support import DEFAULT_FLAVOUR, cluster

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
            for node, size in zip(nodes, log_sizes, strict=True):
                assert "WARNING" not in node.log.read_text()[size:].upper()
        assert redis.refusals() <= DISPENSABLE
