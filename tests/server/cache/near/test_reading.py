"""Reads from Redis, and when the node keeps what they find."""

from typing import Any, cast

import pytest

from simpul_server.cache.metrics import cache_metrics
from simpul_server.cache.near import near_cache
from simpul_server.cache.near.near_cache import NearCache
from simpul_server.cache.near.reading import Reader
from simpul_server.keys import Keys
from simpul_server.runtime.clock import steady_s
from simpul_server.store.scripts.script_reply import Reply
from simpul_server.store.scripts.scripts import Scripts
from tests.harness.in_process.direct_node import DirectNode
from tests.harness.in_process.lasting_delegation import LastingDelegation
from tests.harness.in_process.script_replies import read_reply

BOUND_S = 60.0
KEY = "{p}k"


@pytest.fixture
async def elsewhere(direct_node: DirectNode) -> Any:
    """Another node. The first one serves copies, and has one of a value."""
    direct_node.caches.subscribe()
    other = await DirectNode(direct_node.link, direct_node.keys).begin()
    await other.ask("/cache/put", key=KEY, value=1)
    direct_node.subscriber.deliver()
    await direct_node.ask("/cache/get", key=KEY)
    yield other
    other.subscriber.close()


async def source(node: DirectNode, **more: Any) -> str | None:
    found = await node.ask("/cache/get", key=KEY, **more)
    return found["source"] if found["found"] else None


async def test_copy_is_dropped_when_redis_no_longer_has_the_value(
    direct_node: DirectNode, elsewhere: DirectNode
) -> None:
    """Its message may never come."""
    await elsewhere.ask("/cache/invalidate", key=KEY)
    assert await source(direct_node) == "local"
    assert await source(direct_node, consistency="strong") is None
    assert await source(direct_node) is None


@pytest.mark.parametrize("more", [{}, {"fill_ms": 5_000}])
async def test_a_value_whose_message_comes_while_it_is_read_is_kept(
    direct_node: DirectNode, elsewhere: DirectNode, more: dict[str, int]
) -> None:
    async def deliver() -> None:
        direct_node.subscriber.deliver()

    await elsewhere.ask("/cache/put", key=KEY, value=2)
    direct_node.scripts.after["cache.get_or_lease" if more else "cache.get"] = deliver
    assert (await direct_node.ask("/cache/get", key=KEY, consistency="strong", **more))["value"] == 2
    assert await source(direct_node) == "local"


async def test_a_copy_that_redis_confirms_is_served_though_other_messages_are_missing(
    direct_node: DirectNode, elsewhere: DirectNode, monkeypatch: pytest.MonkeyPatch
) -> None:
    now = steady_s() + BOUND_S
    monkeypatch.setattr(near_cache, "steady_s", lambda: now)
    await elsewhere.ask("/cache/put", key="{p}another", value=1)
    assert [await source(direct_node) for _ in range(2)] == ["redis", "local"]


async def test_reads_are_counted_by_the_source_of_the_value(direct_node: DirectNode, elsewhere: DirectNode) -> None:
    await source(direct_node)
    await source(direct_node, consistency="strong")
    for more in ({}, {"fill_ms": 5_000}, {"stale_ms": 5}):
        await direct_node.ask("/cache/get", key="{p}none", **more)
    await elsewhere.ask("/cache/put", key="{p}other", value=1)
    await direct_node.ask("/cache/get", key="{p}other", fill_ms=5_000)
    families = {family.name: family for family in cache_metrics(direct_node.caches, direct_node.auditor)}
    counts = {one.labels["source"]: one.value for one in families["simpul_cache_reads"].samples if one.value}
    assert counts == {"local": 1, "unchanged": 1, "none": 3, "redis": 2}


class _LastMillisecond:
    """A Redis whose value is about to end."""

    def __init__(self) -> None:
        self.left_ms = 0

    async def call(self, script: Any, *_: Any, **__: Any) -> Reply:
        if script.name == "cache.get":
            return read_reply(script.name, [b"ok", b"7", b"7 v", self.left_ms])
        return read_reply(script.name, [b"ok", b"7", b"fresh", self.left_ms, b"7 v", b""])


async def test_no_copy_outlives_its_value(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(near_cache, "steady_s", lambda: 1_000.0)
    redis, partition = _LastMillisecond(), Keys("test").partitions[7]
    reader = Reader(
        cast(Scripts, redis), NearCache(LastingDelegation(), entries_max=9, bytes_max=99, bound_ms=9), lambda _: None
    )
    for redis.left_ms, ends_at in ((0, 1_000.0), (500, 1_000.5), (-1, float("inf"))):
        (read,) = await reader.read(partition, [b"k"])
        _, filled = await reader.read_or_fill(partition, b"k", fill_ms=5)
        assert read
        assert filled
        assert (read.expires_at, filled.expires_at) == (ends_at, ends_at)
