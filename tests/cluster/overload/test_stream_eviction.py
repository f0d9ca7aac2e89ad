"""Jobs emit more than Redis can hold, through three nodes: old streams are evicted, and nothing else suffers."""

from collections.abc import Sequence
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path

import pytest

from tests.harness.clients.streaming_jobs import eviction_index_size, item_kinds, run_streaming_jobs, stream_keys
from tests.harness.metrics import metric
from tests.harness.redis.memory_levels import MIB, used_bytes, used_percent
from tests.harness.redis.redis_servers import ask, redis_cluster
from tests.harness.support import DEFAULT_FLAVOUR, NodeProcess, RedisServer, redis_server, shared_cluster, wait_until

ROOM_BYTES = 6 * MIB
"""What each primary has free below 80 % at the start."""
LARGE = ["x" * 15_000] * 4
JOBS_PER_ROUND = 10


def overfill(
    nodes: list[NodeProcess], primaries: Sequence[RedisServer], values: list[str], rounds: int, topics_per_node: int
) -> None:
    for primary in primaries:
        ask(primary, "CONFIG", "SET", "maxmemory", (used_bytes(primary) + ROOM_BYTES) * 100 // 80)
    wait_until(lambda: all(metric(node, "simpul_store_memory_ratio") for node in nodes), "the nodes to poll the memory")
    run_streaming_jobs(nodes[0], "chats", ["first"], values)

    def work(node_number: int) -> None:
        for round_number in range(rounds):
            ids = [f"{round_number}-{number}" for number in range(JOBS_PER_ROUND)]
            run_streaming_jobs(nodes[node_number], f"t{node_number}-{round_number % topics_per_node}", ids, values)
            assert not metric(nodes[node_number], 'simpul_store_warning{kind="memory"}')

    with ThreadPoolExecutor(len(nodes)) as pool:
        list(pool.map(work, range(len(nodes))))
    run_streaming_jobs(nodes[0], "chats", ["last"], values)
    assert item_kinds(nodes[1], "chats", "first") == ["gap"]
    assert item_kinds(nodes[1], "chats", "last") == ["value"] * len(values)
    assert min(map(used_percent, primaries)) > 65, "the nodes have evicted far more than they had to"

    for primary in primaries:
        with primary.kept_client().pipeline(transaction=False) as pipeline:
            for key in stream_keys(primary):
                pipeline.pexpire(key, 1)
            pipeline.execute()
    wait_until(lambda: not any(map(eviction_index_size, primaries)), "expired streams to leave the eviction index")


@pytest.mark.parametrize(
    ("values", "rounds"),
    [pytest.param(LARGE, 10, id="large"), pytest.param(["x"], 90, id="tiny", marks=pytest.mark.release)],
)
def test_streams_that_overflow_redis_cause_no_refusal_and_no_warning(
    tmp_path: Path, values: list[str], rounds: int
) -> None:
    with redis_server(tmp_path) as server, shared_cluster(tmp_path, server.url) as nodes:
        overfill(nodes, [server], values, rounds, topics_per_node=1)


@pytest.mark.release
def test_streams_are_evicted_on_each_shard_of_redis_cluster(tmp_path: Path) -> None:
    with redis_cluster(tmp_path, DEFAULT_FLAVOUR) as redis, shared_cluster(tmp_path, redis.url) as nodes:
        overfill(nodes, redis.primaries, LARGE, rounds=30, topics_per_node=30)
