"""Overfills the cache of real nodes while other clients read hot keys, publish and take locks."""

import asyncio
import re
import time
from collections import Counter
from collections.abc import Sequence
from dataclasses import dataclass, field
from itertools import count

from simpul import AsyncSimpul

from tests.harness.redis.redis_servers import ask
from tests.harness.support import NodeProcess, RedisServer

HOT_KEYS = [f"hot:{number}" for number in range(100)]
TTL_S = 3600
WRITERS = 8
BYTES_PER_S = 5_000_000


@dataclass
class Outcome:
    seconds: float = 0.0
    written: int = 0
    skipped: int = 0
    evicted: int = 0
    hot_keys_lost: set[str] = field(default_factory=set)
    publishes_and_locks: int = 0
    refusals: Counter[str] = field(default_factory=Counter)
    """Responses with a status of 400 or more by endpoint, as the nodes count them. Retries would hide them."""
    peak_percent: float = 0.0
    """The highest memory use of a primary that was sampled, as a share of its `maxmemory`."""


def metric(nodes: Sequence[NodeProcess], name: str) -> int:
    pages = (node.get("/metrics").body.decode() for node in nodes)
    return int(sum(float(re.findall(rf"^{name} (\S+)", page, re.MULTILINE)[0]) for page in pages))


async def overfill(
    nodes: Sequence[NodeProcess], primaries: Sequence[RedisServer], total_bytes: int, value_bytes: int, batch: int = 1
) -> Outcome:
    """The first two nodes get the writes. Hot keys are read through the last, mostly from its near cache."""
    outcome = Outcome()
    async with (
        AsyncSimpul(nodes[0].url) as first,
        AsyncSimpul(nodes[1].url) as second,
        AsyncSimpul(nodes[-1].url) as other,
    ):
        await other.put_many(dict.fromkeys(HOT_KEYS, "hot"), ttl=TTL_S, evictable=True)
        await other.put("plain", 1, ttl=TTL_S)
        began, numbers, value = time.monotonic(), count(step=batch), "x" * value_bytes

        async def write(client: AsyncSimpul) -> None:
            while (number := next(numbers)) * value_bytes < total_bytes:
                await asyncio.sleep(began + number * value_bytes / BYTES_PER_S - time.monotonic())
                if batch == 1:
                    await client.put(f"page:{number}", value, ttl=TTL_S, tags=["pages"], evictable=True)
                else:
                    values = {f"page:{number + offset}": value for offset in range(batch)}
                    await client.put_many(values, ttl=TTL_S, evictable=True)
                outcome.written += batch

        writing = asyncio.gather(*(write((first, second)[number % 2]) for number in range(WRITERS)))
        while not (await asyncio.wait([writing], timeout=0.05))[0]:
            await _use_the_rest(other, first, outcome)
            outcome.peak_percent = max(outcome.peak_percent, *map(_percent_used, primaries))
        await writing
        outcome.seconds = time.monotonic() - began
        kept = {*HOT_KEYS, "plain"}
        outcome.hot_keys_lost |= kept - set(await other.get_many(kept, strong=True))
    outcome.evicted = metric(nodes, "simpul_cache_evictions_total")
    outcome.skipped = metric(nodes, "simpul_cache_writes_skipped_total")
    for node in nodes:
        refused = r'^simpul_answers_total\{endpoint="(/(?:cache|queue|lock)/\w+)",status="([45]\d\d)"\} (\S+)'
        for endpoint, status, times in re.findall(refused, node.get("/metrics").body.decode(), re.MULTILINE):
            outcome.refusals[f"{endpoint} {status}"] += int(float(times))
    return outcome


async def _use_the_rest(reader: AsyncSimpul, client: AsyncSimpul, outcome: Outcome) -> None:
    outcome.hot_keys_lost |= set(HOT_KEYS) - set(await reader.get_many(HOT_KEYS))
    await client.topic("jobs").publish(1)
    async with client.lock("lock", ttl=120):
        outcome.publishes_and_locks += 1


def _percent_used(server: RedisServer) -> float:
    memory = ask(server, "INFO", "memory")
    return float(100 * (memory["used_memory"] - memory["mem_not_counted_for_evict"]) / memory["maxmemory"])
