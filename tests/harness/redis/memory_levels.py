"""Puts a Redis at a share of its `maxmemory`, whatever its version and allocator need for the data."""

from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path

from tests.harness.metrics import metric
from tests.harness.redis.redis_servers import ask
from tests.harness.support import HttpNode, NodeProcess, RedisServer, shared_cluster, wait_until

MIB = 1024 * 1024
LIMIT_PERCENT = 85
BALLAST_BYTES = 64 * MIB
"""Enough that the data of a test changes the share by less than a point."""


def used_bytes(server: RedisServer) -> int:
    memory = ask(server, "INFO", "memory")
    return int(memory["used_memory"] - memory["mem_not_counted_for_evict"])


def used_percent(server: RedisServer) -> float:
    return float(100 * used_bytes(server) / ask(server, "INFO", "memory")["maxmemory"])


@contextmanager
def ballasted_node(folder: Path, server: RedisServer) -> Iterator[NodeProcess]:
    """A node whose Redis holds data that nobody can evict."""
    ask(server, "SETRANGE", "ballast", BALLAST_BYTES, "x")
    with shared_cluster(folder, server.url, nodes=1) as (node,):
        yield node


def refuses_new_work(node: HttpNode) -> bool:
    """Probe with a put that changes nothing."""
    probe = node.post("/cache/put", {"key": "no such key", "value": 1, "if_version": 1})
    return bool(probe.json["code"] == "store_nearly_full")


@contextmanager
def memory_limit(server: RedisServer, node: HttpNode, maxmemory: int) -> Iterator[None]:
    """Set `maxmemory`, and wait until the node knows that there is one."""
    ask(server, "CONFIG", "SET", "maxmemory", maxmemory)
    try:
        wait_until(lambda: metric(node, "simpul_store_memory_ratio"), "the node to poll the memory use")
        yield
    finally:
        ask(server, "CONFIG", "SET", "maxmemory", 0)
    wait_until(lambda: not metric(node, "simpul_store_memory_ratio"), "the node to poll the memory use")


@contextmanager
def filled_to(server: RedisServer, node: HttpNode, percent: int) -> Iterator[None]:
    """Let the present data take this share. From the limit on, wait until the node has found nothing to evict."""
    with memory_limit(server, node, used_bytes(server) * 100 // percent):
        if percent > LIMIT_PERCENT:
            wait_until(lambda: refuses_new_work(node), "the node to refuse new work")
        yield
