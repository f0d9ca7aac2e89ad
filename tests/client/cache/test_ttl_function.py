"""The result of `cached` or `get_or_put` decides for how long it is stored."""

import asyncio
from contextlib import suppress
from datetime import timedelta
from functools import partial

import pytest
from simpul.common import warn_once

from tests.client.either_client import done, for_client
from tests.harness.support import eventually


@pytest.fixture(params=["cached", "get_or_put"])
def caching(request, monkeypatch):
    """Wraps a function so that its result is kept under a key."""

    def wrap(client, key, function, **options):
        if request.param == "cached":
            return client.cached(key, **options)(function)
        return partial(client.get_or_put, key, function, **options)

    monkeypatch.setattr(warn_once, "_subjects", {})
    return wrap


async def test_get_or_put_stores_a_value_for_the_time_that_it_names(client, name):
    key, make = name(), for_client(client, lambda: 5)
    assert await done(client.get_or_put(key, make, ttl=lambda hours: timedelta(hours=hours), evictable=True)) == 5
    assert round(await done(client.ttl(key)) / 3600) == 5


@pytest.mark.parametrize("ttl_of_empty", [0, -1, 600])
async def test_result_replaces_the_stale_value_whatever_its_ttl(client, name, ttl_of_empty):
    rows, is_down = ["row"], False

    def read() -> list[str]:
        if is_down:
            raise OSError("no database")
        return list(rows)

    load = client.cached(name(), ttl=lambda found: 0.001 if found else ttl_of_empty, stale=600)(
        for_client(client, read)
    )

    async def is_empty() -> bool:
        return await done(load()) == []

    assert await done(load()) == ["row"]
    rows.clear()
    await eventually(is_empty, "a refresh")
    is_down = True  # so a stale value would be served
    with suppress(OSError):
        assert await done(load()) == []


async def test_refresh_with_a_ttl_of_zero_removes_the_fresh_value(client, name):
    rows = ["row"]
    load = client.cached(name(), ttl=lambda found: 600 if found else 0)(for_client(client, lambda: list(rows)))
    assert await done(load()) == ["row"]
    rows.clear()
    assert await done(load.refresh()) == []
    assert await done(load()) == []


async def test_result_is_stored_for_the_time_that_it_names(client, name):
    key = name()

    def token(hours: int) -> dict[str, int]:
        return {"hours": hours}

    cached = client.cached(key + ":{hours}", ttl=lambda token: timedelta(**token))(for_client(client, token))
    for hours in (1, 5):
        assert await done(cached(hours)) == {"hours": hours}
        assert round(await done(client.ttl(f"{key}:{hours}")) / 3600) == hours


@pytest.mark.parametrize(("result", "warnings"), [({"ttl": 0}, 0), ({"ttl": 0.0004}, 0), ({}, 1), ({"ttl": None}, 1)])
async def test_result_without_a_positive_ttl_is_returned_and_the_next_one_is_stored(
    client, name, caplog, *, caching, result, warnings
):
    results = [result, result, {"ttl": 600}]
    function = for_client(client, lambda: results.pop(0))
    fetch = caching(client, name(), function, ttl=lambda result: result["ttl"], compute=60)
    assert [await done(fetch()) for _ in range(4)] == [result, result, {"ttl": 600}, {"ttl": 600}]
    assert ["`ttl` function failed" in text for text in caplog.messages] == [True] * warnings


@pytest.mark.slow
async def test_waiters_compute_in_parallel_after_results_that_are_not_stored(asp, name, monkeypatch, caching):
    monkeypatch.setattr("simpul.cache.filling.UNSTORED_S", 60)
    read, all_wait, together = asp._cache_reader.read, asyncio.Event(), asyncio.Barrier(3)
    waits, calls = [], []

    def counting_read(key, **options):
        if options.get("wait"):
            waits.append(key)
        if len(waits) == 4:
            all_wait.set()
        return read(key, **options)

    monkeypatch.setattr(asp._cache_reader, "read", counting_read)

    async def compute() -> int:
        calls.append(1)
        await (all_wait.wait() if len(calls) <= 2 else together.wait())
        return 7

    fetch = caching(asp, name(), compute, ttl=lambda _: -1, compute=60)
    async with asyncio.timeout(50):
        assert await asyncio.gather(*(fetch() for _ in range(5))) == [7] * 5
