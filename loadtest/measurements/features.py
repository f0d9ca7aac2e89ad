"""The CPU time of API keys, quotas, recorded lock events, `mget` and invalidations, each as a ratio to a baseline.

Both sides get the waves of `cost` in turn. For invalidations, the sides are two nodes of one cluster during the same
wave: one handles the puts, and the other has their keys in its near cache.
"""

import os
from collections.abc import Iterator
from secrets import token_hex

from loadtest import operations
from loadtest.caller import Caller
from loadtest.cpu import Cost, cpu_s, on_one_core
from loadtest.operations import ROUNDS, WAVE, Crowd, Wave, costs_in_turns
from loadtest.rounds import figure, ratio, table
from loadtest.stage import BenchError, Stage, new_name, pid
from simpul_server.access.credential import Credential
from simpul_server.keys import PARTITIONS
from tests.harness.support import START_MOST_S, wait_until

MGET_KEYS = 20
PREFIX = "bench-"


def new_crowd(stage: Stage) -> Crowd:
    redis = stage.redis()
    return Crowd(stage, stage.node(redis), redis)


def crowd_with_key(stage: Stage, tenant: str | None) -> Crowd:
    secret, key, redis = token_hex(20), Credential.make(), stage.redis()
    node = stage.node(redis, SIMPUL_ACCESS="keys", SIMPUL_CLUSTER_SECRET=secret)
    with Caller(node.port, key=str(Credential.root(secret))) as root:
        if tenant:
            root.post("/access/set-tenant", tenant=tenant, prefix=PREFIX, requests_per_s=1_000_000)
        root.post(
            "/access/create-key", name="bench", digest=key.digest.hex(), allow=[f"lock:use:{PREFIX}"], tenant=tenant
        )
    return Crowd(stage, node, redis, key=str(key))


def crowd_with_lock_history(stage: Stage) -> Crowd:
    crowd = new_crowd(stage)
    crowd.node.ok("/cluster/settings", name="lock_history", value=1)

    def is_recording() -> bool:
        return len(set(crowd.redis.kept_client().scan_iter(count=1000, _type="stream"))) >= PARTITIONS

    wait_until(is_recording, "all partitions to record", START_MOST_S)
    return crowd


def row(title: str, costs: list[Cost], baseline: list[Cost]) -> list[str]:
    node_us, redis_us = zip(*costs, strict=True)
    baseline_node_us, baseline_redis_us = zip(*baseline, strict=True)
    return [title, figure(node_us), ratio(node_us, baseline_node_us), ratio(redis_us, baseline_redis_us)]


def lock_rows(stage: Stage, plain: Crowd) -> list[list[str]]:
    crowds = {
        "plain": plain,
        "acquire + release with an API key · without": crowd_with_key(stage, None),
        "with a key and a tenant's quota · without both": crowd_with_key(stage, "shop"),
        "with recorded lock events · without": crowd_with_lock_history(stage),
    }
    costs = costs_in_turns(stage, crowds, operations.acquire_release, new_name())
    baseline = costs.pop("plain")
    return [row(title, rounds, baseline) for title, rounds in costs.items()]


def near_mget(crowd: Crowd, name: str) -> Wave:
    keys = [f"{name}-{number}" for number in range(MGET_KEYS)]
    operations.near_get(crowd, name, 1)

    def wave() -> int:
        responses = crowd.ask("/cache/mget", [{"keys": keys}] * WAVE)
        if not all(entry["found"] for entry in responses[0]["entries"]):
            raise BenchError("the cache lost a value that was read")
        return WAVE

    return wave


def mget_row(stage: Stage, plain: Crowd) -> list[str]:
    def read(crowd: Crowd, name: str, waves: int) -> Wave:
        return operations.get(crowd, name, waves, strong=True) if crowd is plain else near_mget(crowd, name)

    costs = costs_in_turns(stage, {"mget": Crowd(stage, plain.node, plain.redis), "get": plain}, read, new_name())
    return row(f"`mget` of {MGET_KEYS} from the near cache · one strong `get`", costs["mget"], costs["get"])


def invalidation_row(stage: Stage) -> list[str]:
    redis, name = stage.redis(), new_name()
    writer, reader, _ = (Crowd(stage, node, redis) for node in stage.nodes(redis, 3))
    put, read = operations.put(writer, name, 1), operations.near_get(reader, name, 1)
    pids = pid(reader.node), pid(writer.node)

    def us_for_each_put() -> list[float]:
        read()
        before = {node: cpu_s(node) for node in pids}
        puts = put()
        return [(cpu_s(node) - before[node]) / puts * 1e6 for node in pids]

    with on_one_core(os.getpid(), pid(redis), *pids):
        rounds = stage.turns({"puts": us_for_each_put}, ROUNDS)["puts"]
    reader_us, writer_us = zip(*rounds, strict=True)
    return ["the notification of a put at another node · that put", figure(reader_us), ratio(reader_us, writer_us), ""]


def measure(stage: Stage) -> Iterator[str]:
    plain = new_crowd(stage)
    rows = [*lock_rows(stage, plain), mget_row(stage, plain), invalidation_row(stage)]
    yield table(
        ["operation · baseline", "node µs", "node, ratio to the baseline", "Redis, ratio to the baseline"], rows
    )
