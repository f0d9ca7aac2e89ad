"""On a Redis that evicts keys with a TTL, another program's data gives no lock a second holder."""

from pathlib import Path

from tests.harness.redis.redis_servers import ask
from tests.harness.support import DEFAULT_FLAVOUR, RedisServer, shared_cluster


def test_a_lock_that_redis_has_evicted_is_not_granted_again(tmp_path: Path, servers: dict[str, RedisServer]) -> None:
    server = servers[DEFAULT_FLAVOUR]
    ask(server, "FLUSHALL")
    limit = ask(server, "INFO", "memory")["used_memory"] + (8 << 20)
    ask(server, "CONFIG", "SET", "maxmemory", limit, "maxmemory-policy", "volatile-lru")
    try:
        with shared_cluster(tmp_path, server.url, nodes=1) as (node,):
            lock = {"resource": "r", "timeout": 0, "ttl_ms": 60_000}
            assert node.post("/lock/acquire", {**lock, "owner": "alice"}).json["granted"]
            filled = 0
            while ask(server, "KEYS", "*:lock:r"):
                ask(server, "SET", f"other {filled}", "x" * 200_000, "EX", 600)
                filled += 1
            ask(server, "DEL", *(f"other {number}" for number in range(filled)))
            assert node.post("/lock/acquire", {**lock, "owner": "bob"}).json.get("code") == "lock_quarantine"
            assert node.post("/lock/acquire", {**lock, "resource": "free", "owner": "bob"}).json["granted"]
    finally:
        ask(server, "CONFIG", "SET", "maxmemory", 0, "maxmemory-policy", "noeviction")
        ask(server, "FLUSHALL")
