"""Redis confirms a node's large copy by the header of its entry, without reading the value."""

import pytest

from simpul_server.cache.near.reading import LARGE_COPY_BYTES, UNSPLIT_KEYS_MAX
from simpul_server.limits import PAYLOAD_BYTES_MAX

LARGE = "x" * LARGE_COPY_BYTES
HOUR_MS = 3_600_000


async def get(node):
    return (await node.ask("/cache/get", key="{p}k", consistency="strong")).get("value")


async def mget(node):
    response = await node.ask("/cache/mget", keys=["{p}k", "{p}missing"], consistency="strong")
    return response["entries"][0].get("value")


async def keep_copy(node, value, **options):
    await node.ask("/cache/put", key="{p}k", value=value, **options)
    assert await get(node) == value
    node.scripts.calls.clear()


@pytest.mark.parametrize("read", [get, mget])
@pytest.mark.parametrize("options", [{}, {"ttl_ms": HOUR_MS, "evictable": True}, {"ttl_ms": HOUR_MS, "stale_ms": 1}])
@pytest.mark.parametrize(
    ("value", "script"), [("small", "cache.get"), (LARGE, "cache.get_within_budget")], ids=["small", "large"]
)
async def test_only_a_large_copy_is_confirmed_by_its_header(direct_node, read, options, value, script):
    await keep_copy(direct_node, value, **options)
    assert await read(direct_node) == value
    assert direct_node.scripts.calls == [script]
    assert direct_node.caches.near.unchanged == 1


@pytest.mark.parametrize("read", [get, mget])
async def test_strong_read_with_a_large_copy_sees_the_writes_of_another_node(direct_node, read):
    await keep_copy(direct_node, LARGE)
    await direct_node.ask_another("/cache/put", key="{p}k", value=LARGE.upper())
    assert await read(direct_node) == LARGE.upper()
    await direct_node.ask_another("/cache/invalidate", key="{p}k")
    assert await read(direct_node) is None
    assert direct_node.scripts.calls == ["cache.get_within_budget"] * 2


async def test_mget_with_a_large_copy_returns_values_beyond_the_budget_of_one_call(direct_node):
    await keep_copy(direct_node, LARGE)
    keys = [f"{{p}}{number}" for number in range(UNSPLIT_KEYS_MAX - 1)]
    largest = "x" * (PAYLOAD_BYTES_MAX - 2)
    for key in keys:
        await direct_node.ask("/cache/put", key=key, value=largest)
    response = await direct_node.ask("/cache/mget", keys=["{p}k", *keys], consistency="strong")
    assert [entry["value"] for entry in response["entries"]] == [LARGE] + [largest] * len(keys)
