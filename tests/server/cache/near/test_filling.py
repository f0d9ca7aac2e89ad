"""Readers of a value that one of them makes, on a node whose answers from Redis can be held back."""

import asyncio
from collections.abc import AsyncIterator
from typing import Any

import pytest
from msgspec import UNSET

from simpul_server.cache.get import GetRequest, get
from simpul_server.cache.value import MissingValue
from tests.harness.support import DEADLINE_S, DEFAULT_FLAVOUR, RedisServer, eventually
from tests.lua.runner import now_ms
from tests.server.cache.near.races import KEYS, OTHER, K, Node, connected_node, names
from tests.server.cache.near.redis_proxy import CALLS, MESSAGES

LONG_MS = 60_000
THIRD = names()[2]


@pytest.fixture
async def near_node(servers: dict[str, RedisServer], monkeypatch: pytest.MonkeyPatch) -> AsyncIterator[Node]:
    monkeypatch.setattr("simpul_server.store.connection.subscriber.SILENCE_S_MAX", DEADLINE_S)
    server = servers[DEFAULT_FLAVOUR]
    server.kept_client().flushall()
    async with connected_node(server, LONG_MS) as made:
        yield made


def _key(name: str) -> bytes:
    return KEYS.partition_of(name.encode()).cache + name.encode()


def _store(node: Node, name: str, *, left_ms: int, delta_ms: int = 0) -> None:
    """Store a value as if it had taken `delta_ms` to make, and were to become stale in `left_ms`."""
    fresh_until = now_ms(node.elsewhere) + left_ms
    version = int(node.elsewhere.redis.get(node.elsewhere.key("versions")))
    node.elsewhere.redis.set(_key(name), f"{version}~{fresh_until}.{delta_ms}..0.0 1")


def _store_absent(node: Node, name: str) -> None:
    """Store that there was no value, until a second ago."""
    version = int(node.elsewhere.redis.get(node.elsewhere.key("versions")))
    node.elsewhere.redis.set(_key(name), f"0~{now_ms(node.elsewhere) - 1000}.0..0.{version} ")


async def test_waiting_reader_takes_over_the_fill_if_the_lease_was_lost_with_the_data(near_node: Node) -> None:
    asks = GetRequest(key=OTHER, fill_ms=LONG_MS)
    await get(near_node.caches, asks)
    waiting = asyncio.create_task(get(near_node.caches, asks))
    await eventually(lambda: near_node.caches.filler.refills_avoided, "it to wait")
    near_node.elsewhere.redis.delete(_key(OTHER))
    near_node.caches.begin_anew()
    async with asyncio.timeout(DEADLINE_S):
        found = await waiting
    assert isinstance(found, MissingValue)
    assert found.fill_token


async def test_while_redis_refuses_writes_readers_get_what_it_has(near_node: Node) -> None:
    options: dict[str, Any] = {"consistency": "strong", "fill_ms": LONG_MS, "stale_ms": LONG_MS}
    _store(near_node, OTHER, left_ms=-1000)
    _store(near_node, K, left_ms=LONG_MS, delta_ms=10**12)  # so that every reader tries to renew it early
    near_node.elsewhere.redis.config_set("min-replicas-to-write", 1)
    try:
        stale, fresh = await near_node.get(OTHER, **options), await near_node.get(K, **options)
        missing = await get(near_node.caches, GetRequest(key=THIRD, **options))
    finally:
        near_node.elsewhere.redis.config_set("min-replicas-to-write", 0)
    assert (bytes(stale.value), stale.stale, stale.fill_token) == (b"1", True, UNSET)
    assert (bytes(fresh.value), fresh.stale, fresh.fill_token) == (b"1", UNSET, UNSET)
    assert missing == MissingValue()
    assert (await near_node.get(K, **options)).fill_token, "it is renewed early as soon as this is possible"


async def test_readers_of_a_stale_value_share_redis_replies(near_node: Node) -> None:
    _store(near_node, OTHER, left_ms=-1000)
    calls = near_node.caches.scripts.latency["cache.get_or_lease"].counts
    near_node.proxy.hold(CALLS)
    readers = [asyncio.create_task(near_node.get(OTHER, fill_ms=LONG_MS, stale_ms=LONG_MS)) for _ in range(100)]
    await near_node.held(CALLS)
    near_node.proxy.let_go(CALLS)
    found = await asyncio.gather(*readers)
    assert all((bytes(one.value), one.stale) == (b"1", True) for one in found)
    assert sum(one.fill_token is not UNSET for one in found) == 1
    assert sum(calls) == 2, "one for the first reader, and one for all who came meanwhile"


async def test_reader_that_must_see_a_write_does_not_share_an_older_reply(near_node: Node) -> None:
    near_node.write(b"1", OTHER)
    near_node.proxy.hold(MESSAGES)
    near_node.proxy.hold(CALLS)
    first = asyncio.create_task(near_node.get(OTHER, fill_ms=LONG_MS))
    await near_node.held(CALLS)
    version = near_node.write(b"2", OTHER)
    others = [asyncio.create_task(near_node.get(OTHER, fill_ms=LONG_MS, min_version=version)) for _ in range(2)]
    await asyncio.sleep(0)  # until they wait for the first
    near_node.proxy.let_go(CALLS)
    assert (await first).version < version
    assert [found.version for found in await asyncio.gather(*others)] == [version, version]


async def test_a_node_that_stops_answers_waiting_readers(near_node: Node) -> None:
    asks = GetRequest(key=OTHER, fill_ms=LONG_MS)
    await get(near_node.caches, asks)
    waiting = asyncio.create_task(get(near_node.caches, asks))
    await eventually(lambda: near_node.caches.filler.parked, "it to wait")
    near_node.caches.filler.close()
    async with asyncio.timeout(DEADLINE_S):
        response, late = await waiting, await get(near_node.caches, asks)
    assert isinstance(response, MissingValue)
    assert isinstance(late, MissingValue)
    assert response.filling_ms
    assert late.filling_ms, "nobody begins to wait"


async def test_reader_that_accepts_a_stale_absence_does_not_wait(near_node: Node) -> None:
    _store_absent(near_node, OTHER)
    asks = GetRequest(key=OTHER, fill_ms=LONG_MS, stale_ms=LONG_MS)
    first = await get(near_node.caches, asks)
    async with asyncio.timeout(DEADLINE_S):
        second = await get(near_node.caches, asks)
    assert first == MissingValue(absent=True, fill_token=first.fill_token)
    assert first.fill_token
    assert second == MissingValue(absent=True)


async def test_a_value_that_was_overwritten_while_it_was_read_to_fill_is_not_kept(near_node: Node) -> None:
    near_node.write(b"1", OTHER)
    near_node.proxy.hold(CALLS)
    reading = asyncio.create_task(near_node.get(OTHER, fill_ms=LONG_MS))
    await near_node.held(CALLS)
    version = near_node.write(b"2", OTHER)
    await eventually(lambda: near_node.near.freshness.covers(7, version), "its message")
    near_node.proxy.let_go(CALLS)
    assert (await reading).version < version, "the test is about this answer"
    assert (await near_node.get(OTHER)).version == version


async def test_nobody_waits_for_a_value_that_could_not_be_stored(near_node: Node) -> None:
    asks = GetRequest(key=OTHER, fill_ms=LONG_MS)
    await get(near_node.caches, asks)
    near_node.elsewhere.redis.config_set("maxmemory", 1)
    try:
        await eventually(
            lambda: near_node.caches.scripts.is_nearly_full(KEYS.partition_of(OTHER.encode())), "it to be full"
        )
        async with asyncio.timeout(DEADLINE_S):
            assert await get(near_node.caches, asks) == MissingValue()
    finally:
        near_node.elsewhere.redis.config_set("maxmemory", 0)
