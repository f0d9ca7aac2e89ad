"""Redis hiccups, and keeps its data."""

import asyncio
import random
import re
import time

from simpul_server.keys import Keys
from tests.chaos.nemeses.commands import command
from tests.chaos.nemeses.registry import FAULT_S, nemesis
from tests.chaos.run_context import EXCLUSIVE
from tests.chaos.world import Setup, World
from tests.harness.clients.cache_overfill import overfill
from tests.harness.redis.redis_servers import ask

CACHE_ROOM_BYTES = 12_000_000


@nemesis("redis hiccups")
def restart_with_aof(world: World, _: random.Random) -> None:
    """kill -9 of a Redis that answers after it has written (`appendfsync always`): nothing is lost."""
    world.primary.kill()
    world.primary.start()


@nemesis("redis hiccups")
def script_flush(world: World, _: random.Random) -> None:
    command(world.primary, "SCRIPT", "FLUSH")


@nemesis("redis hiccups")
def client_pause(world: World, _: random.Random) -> None:
    command(world.primary, "CLIENT", "PAUSE", str(int(FAULT_S * 1000)), "ALL")
    time.sleep(FAULT_S)


@nemesis("redis hiccups")
def client_kill(world: World, _: random.Random) -> None:
    command(world.primary, "CLIENT", "KILL", "TYPE", "normal")
    command(world.primary, "CLIENT", "KILL", "TYPE", "pubsub")


@nemesis("redis hiccups")
def redis_hangs(world: World, _: random.Random) -> None:
    world.primary.pause()
    time.sleep(FAULT_S)
    world.primary.resume()


@nemesis("redis hiccups", setup=Setup(servers="cluster"))
def resharding(world: World, rng: random.Random) -> None:
    """Slots move to one primary while the nodes are probed: that of the first partition, which probes write to, that
    of a busy lock, and one more."""
    redis, keys = world.sharded, Keys("simpul")
    assert redis

    def probe() -> None:
        for node in world.nodes:
            node.get("/cluster")

    first = keys.partitions[0]
    target = rng.choice([server for server in redis.primaries if server is not redis.owner_of(first)])
    for partition in (first, keys.partition_of(rng.choice(EXCLUSIVE).encode()), rng.choice(keys.partitions)):
        if redis.owner_of(partition) is not target:
            redis.migrate(partition, target, before_keys=probe, before_end=probe)


@nemesis("redis hiccups")
def cache_is_full(world: World, _: random.Random) -> None:
    """Evictable values overflow `maxmemory`. The locks, messages and values of the other clients must stay."""
    used = ask(world.primary, "INFO", "memory")["used_memory"]
    command(world.primary, "CONFIG", "SET", "maxmemory", str(used + CACHE_ROOM_BYTES))
    outcome = asyncio.run(overfill(world.nodes, [world.primary], total_bytes=2 * CACHE_ROOM_BYTES, value_bytes=20_000))
    assert outcome.evicted, outcome
    for node in world.nodes:
        assert node.get("/readyz").json["queues"] == {"ok": True}
        assert not re.search(rb'simpul_limits_met_total{limit="\w+_memory"} [1-9]', node.get("/metrics").body), outcome
