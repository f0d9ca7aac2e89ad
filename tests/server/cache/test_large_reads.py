"""An mget of many large values of one partition is split into calls within the budget, and still shows one moment."""

from typing import Any

import pytest

from simpul_server.cache.near import reading
from tests.harness.direct_node import DirectNode

KEYS = [f"{{p}}{number}" for number in range(20)]
LARGE = "x" * 500_000


async def put_large_values(node: DirectNode) -> None:
    for key in KEYS:
        marks = {"stale_ms": 1} if key < "{p}2" else {}
        await node.ask("/cache/put", key=key, value=LARGE, ttl_ms=60_000, **marks)


async def read_all(node: DirectNode, *more: str) -> list[Any]:
    response = await node.ask("/cache/mget", keys=[*KEYS, *more], consistency="strong")
    return [entry["value"] if entry["found"] else entry.get("absent") for entry in response["entries"]]


async def test_split_read_returns_the_values_of_the_moment_of_its_last_call(node: DirectNode) -> None:
    await put_large_values(node)
    await node.ask("/cache/put", key="{p}absent", negative_ttl_ms=60_000)
    await node.ask("/cache/get", key="{p}leased", fill_ms=60_000)

    async def change_what_was_read() -> None:
        await node.ask("/cache/put", key=KEYS[0], value="new")
        await node.ask("/cache/invalidate", key=KEYS[1])

    node.scripts.after["cache.get_within_budget"] = change_what_was_read
    assert await read_all(node, "{p}absent", "{p}leased") == ["new", None, *[LARGE] * 18, True, None]
    assert node.scripts.calls.count("cache.get_within_budget") == 3
    assert "cache.get" not in node.scripts.calls


async def test_split_read_that_does_not_settle_ends_with_one_whole_read(
    node: DirectNode, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(reading, "SPLIT_CALLS_MAX", 1)
    await put_large_values(node)
    assert await read_all(node) == [LARGE] * len(KEYS)
    assert node.scripts.calls[-2:] == ["cache.get_within_budget", "cache.get"]
