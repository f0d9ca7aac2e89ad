"""The audit finds what is overwritten, says for how long at least, and finds a bound that is broken."""

import asyncio
import math

import pytest

from simpul_server.cache.get import GetRequest, get
from simpul_server.cache.near.audit import Auditor, CacheAudit
from simpul_server.runtime import system_calls
from simpul_server.runtime.clock import steady_s
from tests.harness.support import DEADLINE_S, DEFAULT_FLAVOUR, RedisServer, eventually
from tests.server.cache.near.races import BOUND_MS, OTHER, K, Node, connected_node
from tests.server.cache.near.redis_proxy import CALLS, MESSAGES


@pytest.fixture
def emptied(servers: dict[str, RedisServer], monkeypatch: pytest.MonkeyPatch) -> RedisServer:
    monkeypatch.setattr("simpul_server.store.connection.subscriber.SILENCE_S_MAX", DEADLINE_S)
    server = servers[DEFAULT_FLAVOUR]
    with server.client() as client:
        client.flushall()
    return server


LONG_MS = 60_000
"""A bound that no stall of a busy machine outlasts, for what does not wait for its end."""


async def kept_good(node: Node) -> None:
    """Readers of another key, whose answers would confirm the copies of the partition if they could."""
    while True:
        await get(node.caches, GetRequest(key=OTHER, consistency="strong"))
        await asyncio.sleep(BOUND_MS / 1000 / 20)


async def audit_while_read(node: Node) -> CacheAudit:
    reading = asyncio.create_task(kept_good(node))
    try:
        return await node.auditor.audit(10)
    finally:
        reading.cancel()


async def serve_for_ever(node: Node) -> None:
    """All copies, as if they had no bound."""
    await node.caches.anti_entropy.stop()
    good_until = node.near.freshness.good_until
    good_until[:] = [math.inf] * len(good_until)


async def test_copies_that_are_the_latest_are_not_stale(emptied: RedisServer) -> None:
    async with connected_node(emptied, LONG_MS) as node:
        node.write(b"1", OTHER)
        await node.local(OTHER)
        await node.local(K)
        found = await node.auditor.audit(10)
    assert found == CacheAudit(entries=2, sampled=2, stale=0, oldest_stale_ms=0, broken=0, bound_ms=LONG_MS)


async def test_audit_checks_no_more_copies_than_requested(emptied: RedisServer) -> None:
    async with connected_node(emptied, LONG_MS) as node:
        node.write(b"1", OTHER)
        await node.local(OTHER)
        await node.local(K)
        found = await node.auditor.audit(1)
    assert (found.entries, found.sampled) == (2, 1)


async def test_a_copy_behind_a_message_is_stale_until_the_message_comes(
    emptied: RedisServer, monkeypatch: pytest.MonkeyPatch
) -> None:
    checked_at: list[float] = []

    def recorded_s() -> float:
        checked_at.append(steady_s())
        return checked_at[-1]

    monkeypatch.setattr("simpul_server.cache.near.audit.steady_s", recorded_s)
    async with connected_node(emptied, LONG_MS) as node:
        node.proxy.hold(MESSAGES)
        node.write(b"2")
        await node.held(MESSAGES)
        audit = asyncio.create_task(node.auditor.audit(10))
        await eventually(lambda: checked_at and checked_at[-1] > checked_at[0] + 0.01, "the audit to see a delay")
        node.proxy.let_go(MESSAGES)
        found = await audit
    assert (found.sampled, found.stale, found.broken) == (1, 1, 0)
    assert 10 <= found.oldest_stale_ms <= LONG_MS


async def test_a_copy_that_took_the_place_of_a_stale_one_is_not_stale(emptied: RedisServer) -> None:
    async with connected_node(emptied, LONG_MS) as node:
        node.proxy.hold(MESSAGES)
        version = node.write(b"2")
        await node.held(MESSAGES)
        answers = node.proxy.passed[CALLS]
        audit = asyncio.create_task(node.auditor.audit(10))
        await eventually(lambda: node.proxy.passed[CALLS] > answers, "the answer")
        await node.get(K, consistency="strong")
        node.proxy.let_go(MESSAGES)
        reading = asyncio.create_task(kept_good(node))
        try:
            assert (await node.local(K)).version == version
            found = await audit
        finally:
            reading.cancel()
    assert (found.sampled, found.stale, found.broken) == (1, 1, 0)


@pytest.fixture
def _time_starts_with_the_audit(monkeypatch: pytest.MonkeyPatch) -> None:
    """Stops the node's clock until the audit has drawn its sample, so that no copy lapses before."""
    real_s, draw = system_calls.clock_s, Auditor._draw
    stopped_at = steady_s()

    def draw_and_start(auditor: Auditor, number: int, limit: int) -> object:
        copies = draw(auditor, number, limit)
        monkeypatch.setattr(system_calls, "clock_s", real_s)
        return copies

    monkeypatch.setattr(system_calls, "clock_s", lambda _: stopped_at)
    monkeypatch.setattr(Auditor, "_draw", draw_and_start)


@pytest.mark.usefixtures("_time_starts_with_the_audit")
async def test_copy_whose_invalidation_never_arrives_is_stale_within_the_bound(emptied: RedisServer) -> None:
    async with connected_node(emptied) as node:
        node.proxy.deafen(MESSAGES)
        node.write(b"2")
        found = await audit_while_read(node)
    assert (found.sampled, found.stale, found.broken) == (1, 1, 0)
    assert found.oldest_stale_ms <= BOUND_MS


async def test_audit_detects_a_near_cache_that_breaks_its_bound(emptied: RedisServer) -> None:
    async with connected_node(emptied) as node:
        await serve_for_ever(node)
        node.proxy.deafen(MESSAGES)
        node.write(b"2")
        found = await audit_while_read(node)
        assert node.near.held(_key_of(node)) is None, "what broke the bound is dropped"
        assert (node.auditor.sampled, node.auditor.stale, node.auditor.broken) == (1, 1, 1)
    assert (found.stale, found.broken) == (1, 1)
    assert found.oldest_stale_ms >= BOUND_MS


@pytest.mark.slow
async def test_audit_detects_a_key_deleted_directly_in_redis(emptied: RedisServer) -> None:
    """By hand, or by Redis itself for want of memory: no invalidation is sent, and the counter does not rise."""
    async with connected_node(emptied, 3_000) as node:
        reading = asyncio.create_task(kept_good(node))
        node.elsewhere.redis.delete(_key_of(node))
        await node.local(K)
        try:
            found = await node.auditor.audit(10)
        finally:
            reading.cancel()
    assert (found.sampled, found.stale, found.broken) == (1, 1, 1)


async def test_a_copy_that_redis_went_back_to_breaks_no_bound(emptied: RedisServer) -> None:
    """It was overwritten by a write that Redis then lost."""
    async with connected_node(emptied) as node:
        await serve_for_ever(node)
        node.proxy.deafen(MESSAGES)
        before = node.elsewhere.redis.get(_key_of(node))
        node.write(b"2")
        node.proxy.hold(CALLS)
        audit = asyncio.create_task(node.auditor.audit(10))
        await node.held(CALLS)
        node.elsewhere.redis.set(_key_of(node), before)
        node.proxy.let_go(CALLS)
        found = await audit
    assert (found.stale, found.broken) == (1, 0)


async def test_audit_renews_nothing_and_skips_lapsed_copies(emptied: RedisServer) -> None:
    async with connected_node(emptied) as node:
        hits = node.near.hits
        node.near.freshness.used[7] = 0

        async def lapsed() -> bool:
            return not (await node.auditor.audit(10)).sampled

        await eventually(lapsed, "the copy to lapse although it is audited")
        assert (node.near.hits, node.near.freshness.used[7]) == (hits, 0)
        found = await node.auditor.audit(10)
    assert (found.entries, found.sampled, found.stale) == (1, 0, 0)


async def test_background_audit_checks_only_copies_in_use(emptied: RedisServer) -> None:
    async with connected_node(emptied, LONG_MS) as node:
        await node.local(K)
        await node.auditor.step()
        found = await node.auditor.audit(10)
        assert (node.auditor.sampled, found.sampled) == (2, 1)
        node.near.freshness.good_until[7] = 0.0
        node.proxy.kill(CALLS)
        await node.auditor.step()  # would raise, had it asked
        assert node.auditor.sampled == 2


def _key_of(node: Node) -> bytes:
    return node.elsewhere.partition.cache + K.encode()
