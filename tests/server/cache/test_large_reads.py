"""An mget of many large values of one partition is split into calls within the budget, and still shows one moment."""

from typing import Any

import pytest

from simpul_server.cache.get_many import KEYS_THAT_FIT
from simpul_server.cache.near import reading
from simpul_server.limits import MGET_BYTES_MAX, PAYLOAD_BYTES_MAX
from simpul_server.store.connection.incarnation import fields_of
from tests.harness.in_process.direct_node import DirectNode

KEYS = [f"{{p}}{number}" for number in range(20)]
LARGE = "x" * 500_000


async def put_large_values(node: DirectNode) -> None:
    for key in KEYS:
        marks = {"stale_ms": 1} if key < "{p}2" else {}
        await node.ask("/cache/put", key=key, value=LARGE, ttl_ms=3_600_000, **marks)


async def read_all(node: DirectNode, *more: str) -> list[Any]:
    response = await node.ask("/cache/mget", keys=[*KEYS, *more], consistency="strong")
    return [entry["value"] if entry["found"] else entry.get("absent") for entry in response["entries"]]


async def test_split_read_returns_the_values_of_the_moment_of_its_last_call(direct_node: DirectNode) -> None:
    await put_large_values(direct_node)
    await direct_node.ask("/cache/put", key="{p}absent", negative_ttl_ms=60_000)
    await direct_node.ask("/cache/get", key="{p}leased", fill_ms=60_000)

    async def change_what_was_read() -> None:
        await direct_node.ask("/cache/put", key=KEYS[0], value="new")
        await direct_node.ask("/cache/invalidate", key=KEYS[1])

    direct_node.scripts.after["cache.get_within_budget"] = change_what_was_read
    assert await read_all(direct_node, "{p}absent", "{p}leased") == ["new", None, *[LARGE] * 18, True, None]
    assert direct_node.scripts.calls.count("cache.get_within_budget") == 3
    assert "cache.get" not in direct_node.scripts.calls


async def test_split_read_that_does_not_settle_ends_with_one_whole_read(
    direct_node: DirectNode, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(reading, "SPLIT_CALLS_MAX", 1)
    await put_large_values(direct_node)
    assert await read_all(direct_node) == [LARGE] * len(KEYS)
    assert direct_node.scripts.calls[-2:] == ["cache.get_within_budget", "cache.get"]


async def put_full_values(node: DirectNode, keys: list[str]) -> None:
    for key in keys:
        await node.ask("/cache/put", key=key, value="x" * (PAYLOAD_BYTES_MAX - 2), ttl_ms=3_600_000, stale_ms=1)


def bytes_sent_by_redis(node: DirectNode) -> int:
    return int(fields_of(node.link.ask("INFO", "stats"))["total_net_output_bytes"])


@pytest.mark.slow
@pytest.mark.parametrize("prefix", ["key-", "{one-partition}-"])
async def test_mget_that_is_too_large_is_refused_before_it_has_read_a_full_response(
    direct_node: DirectNode, prefix: str
) -> None:
    keys = [f"{prefix}{number}" for number in range(KEYS_THAT_FIT + 8)]
    await put_full_values(direct_node, keys)
    before = bytes_sent_by_redis(direct_node)
    refusal = await direct_node.refusal("/cache/mget", keys=keys)
    assert f"the values have {len(keys) * PAYLOAD_BYTES_MAX} bytes" in refusal.detail
    assert bytes_sent_by_redis(direct_node) - before < MGET_BYTES_MAX

    largest = await direct_node.ask("/cache/mget", keys=[*keys[:KEYS_THAT_FIT], "missing"])
    assert [entry["found"] for entry in largest["entries"]] == [True] * KEYS_THAT_FIT + [False]
    changed = (await direct_node.ask("/cache/wait", keys=keys))["changed"]
    assert [value["key"] for value in changed] == keys[:KEYS_THAT_FIT]
