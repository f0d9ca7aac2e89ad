"""The fields `keep_ttl` of a put and `refresh` of a read."""

import pytest

from simpul_server.error_registry import FieldInvalid, FillSuperseded, KeyAbsent


@pytest.mark.parametrize("more", [{"evictable": True}, {"stale_ms": 1}, {"fill_token": "1"}, {"negative_ttl_ms": 1}])
async def test_keep_ttl_is_refused_with_an_option_that_sets_a_lifetime(direct_node, more):
    with pytest.raises(FieldInvalid, match=f"{next(iter(more))}.*keep_ttl"):
        await direct_node.ask("/cache/put", key="k", value=1, ttl_ms=600_000, keep_ttl=True, **more)


async def test_keep_ttl_finds_no_value_in_a_lease_or_an_absence(direct_node):
    await direct_node.ask("/cache/get", key="leased", fill_ms=60_000)
    await direct_node.ask("/cache/put", key="absent", negative_ttl_ms=600_000)
    for key in ("leased", "absent"):
        with pytest.raises(KeyAbsent):
            await direct_node.ask("/cache/put", key=key, value=1, keep_ttl=True, evictable=False)
        await direct_node.ask("/cache/put", key=key, value=1, keep_ttl=False)


async def test_refresh_needs_fill_ms(direct_node):
    with pytest.raises(FieldInvalid, match="needs fill_ms"):
        await direct_node.ask("/cache/get", key="k", refresh=True)


async def test_refresh_returns_the_value_with_a_lease_whose_put_supersedes_the_earlier_one(direct_node):
    await direct_node.ask("/cache/put", key="k", value=1)
    first, second = [await direct_node.ask("/cache/get", key="k", fill_ms=60_000, refresh=True) for _ in range(2)]
    assert (first["value"], second["value"]) == (1, 1)
    assert "fill_token" not in await direct_node.ask("/cache/get", key="k", fill_ms=60_000, refresh=False)
    await direct_node.ask("/cache/put", key="k", value=3, fill_token=second["fill_token"])
    with pytest.raises(FillSuperseded):
        await direct_node.ask("/cache/put", key="k", value=2, fill_token=first["fill_token"])
