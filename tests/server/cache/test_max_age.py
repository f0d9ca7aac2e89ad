"""`max_age_ms` and `fresh_ms`: what a reader needs to keep copies of its own."""

import pytest

from simpul_server.cache.near import near_cache

ANY_AGE = 60_000


@pytest.fixture
def clock(direct_node, monkeypatch):
    """The near cache's time in seconds, as the only item of a list. Invalidations are subscribed to."""
    now = [near_cache.steady_s()]
    monkeypatch.setattr(near_cache, "steady_s", lambda: now[0])
    direct_node.caches.subscribe()
    direct_node.caches.near.freshness.bound_s = 1.0
    return now


async def get(node, **body):
    return await node.ask("/cache/get", key="k", **body)


async def get_many(node, **body):
    return (await node.ask("/cache/mget", keys=["k"], **body))["entries"][0]


async def get_or_lease(node, **body):
    return await get(node, fill_ms=1000, **body)


@pytest.mark.parametrize("read", [get, get_many, get_or_lease])
async def test_reader_gets_the_rest_of_the_bound_and_no_copy_older_than_it_accepts(direct_node, clock, read):
    await direct_node.ask("/cache/put", key="k", value=1)
    direct_node.subscriber.deliver()
    responses = [await read(direct_node, max_age_ms=ANY_AGE)]
    clock[0] += 0.25
    responses += [await read(direct_node, max_age_ms=300), await read(direct_node, max_age_ms=200)]
    assert [response["source"] for response in responses] == ["redis", "local", "redis"]
    assert [response["fresh_ms"] for response in responses] == pytest.approx([1000, 750, 1000], abs=1)
    assert "fresh_ms" not in await read(direct_node)


@pytest.mark.parametrize("read", [get, get_many, get_or_lease])
async def test_fresh_ms_ends_with_the_ttl(direct_node, clock, read):
    direct_node.caches.near.freshness.bound_s = 3600.0
    await direct_node.ask("/cache/put", key="k", value=1, ttl_ms=60_000)
    for _ in range(2):  # from Redis, then from the copy
        assert 0 < (await read(direct_node, max_age_ms=ANY_AGE))["fresh_ms"] <= 60_000
