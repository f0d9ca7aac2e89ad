"""Responses of the cache operations, and which copies the node keeps."""

import asyncio
from collections.abc import Callable
from typing import Any

import pytest

from simpul_server.error_registry import StoreDiskFailed
from simpul_server.keys import NAMES_MARK
from tests.harness.in_process.direct_node import DirectNode

NONE = {"value": None, "found": False}


@pytest.fixture
def subscribed(direct_node: DirectNode) -> DirectNode:
    """A node that is subscribed to invalidations, and so serves copies."""
    direct_node.caches.subscribe()
    return direct_node


async def put(node: DirectNode, key: str, value: Any = 1, **more: Any) -> int:
    return int((await node.ask("/cache/put", key=key, value=value, **more))["version"])


async def get(node: DirectNode, key: str, **more: Any) -> Any:
    return await node.ask("/cache/get", key=key, **more)


async def source(node: DirectNode, key: str) -> str | None:
    """Where the next reader's value comes from; None if there is none."""
    found = await get(node, key)
    return found.get("source") if found["found"] else None


async def held(node: DirectNode, *keys: str) -> None:
    """Read them, so that the node has copies."""
    for key in keys:
        await get(node, key)
        assert await source(node, key) == "local"


# -- one value


async def test_copy_is_served_unless_the_reader_needs_fresher_data(subscribed: DirectNode) -> None:
    version = await put(subscribed, "k")
    await held(subscribed, "k")
    for more in ({"consistency": "strong"}, {"min_version": version + 1}):
        assert (await get(subscribed, "k", **more))["source"] == "redis"
    subscribed.scripts.calls.clear()
    assert await get(subscribed, "k", fill_ms=5_000) == await get(subscribed, "k")
    _, shown = await subscribed.ask("/cache/{key}", key="k")
    assert (shown, subscribed.scripts.calls) == (version, [])
    assert (await subscribed.refusal("/cache/{key}", key="none")).code == "key_absent"


async def test_negative_entry_is_not_found_by_any_read(subscribed: DirectNode) -> None:
    version = (await subscribed.ask("/cache/put", key="k", negative_ttl_ms=60_000))["version"]
    for _ in range(2):
        assert await get(subscribed, "k") == {**NONE, "absent": True}
        assert await get(subscribed, "k", fill_ms=5_000) == {**NONE, "absent": True, "absent_version": version}
        (entry,) = (await subscribed.ask("/cache/mget", keys=["k"]))["entries"]
        assert entry == {**NONE, "absent": True}
    assert (await subscribed.refusal("/cache/{key}", key="k")).code == "key_absent"


async def test_conditional_put_is_refused_by_the_existing_value(direct_node: DirectNode) -> None:
    version = await put(direct_node, "k", if_version=0)
    assert direct_node.scripts.calls == ["cache.put"], "the cheaper script"
    refused = await direct_node.refusal("/cache/put", key="k", value=2, if_version=0)
    assert (refused.code, refused.fields) == ("version_mismatch", {"key": "k", "version": version, "if_version": 0})
    refused = await direct_node.refusal("/cache/put", key="k", value=2, fill_token="5")
    assert (refused.code, refused.fields) == ("fill_superseded", {"key": "k"})
    await put(direct_node, "k", 3, request_id="r")
    for more in ({"value": 4}, {"value": 4, "tags": ["t"]}):
        assert (await direct_node.refusal("/cache/put", key="k", request_id="r", **more)).code == "request_id_reused"


async def test_write_drops_the_local_copy_before_its_invalidation_arrives(subscribed: DirectNode) -> None:
    writes: list[dict[str, Any]] = [
        {"path": "/cache/put", "key": "k", "value": 2},
        {"path": "/cache/increment", "key": "k"},
        {"path": "/cache/mput", "items": [{"key": "k", "value": 2}]},
        {"path": "/cache/invalidate", "key": "k"},
        {"path": "/cache/invalidate", "tag": "t"},
        {"path": "/cache/invalidate", "prefix": "k", "all": True},
    ]
    for write in writes:
        await put(subscribed, "k", tags=["t"])
        subscribed.subscriber.skip()
        await held(subscribed, "k")
        await subscribed.ask(write.pop("path"), **write)
        assert await source(subscribed, "k") != "local", write
        subscribed.subscriber.skip()


async def test_invalidation_drops_copies(subscribed: DirectNode) -> None:
    await put(subscribed, "k")
    subscribed.subscriber.deliver()
    await held(subscribed, "k")
    elsewhere = await DirectNode(subscribed.link, subscribed.keys).begin()
    await put(elsewhere, "k", 2)
    assert (await get(subscribed, "k"))["value"] == 1
    subscribed.subscriber.deliver()
    assert (await get(subscribed, "k"))["value"] == 2
    elsewhere.subscriber.close()


async def test_a_write_of_unknown_version_ends_the_copy_too(subscribed: DirectNode) -> None:
    await put(subscribed, "k")
    await held(subscribed, "k")
    partition = subscribed.keys.partition_of(b"k")
    subscribed.caches.wrote(partition, partition.cache + b"k", None)
    assert await source(subscribed, "k") == "redis"


async def test_without_a_subscription_no_copy_is_served(subscribed: DirectNode) -> None:
    await put(subscribed, "k")
    await held(subscribed, "k")
    subscribed.caches.unsubscribe()
    assert [await source(subscribed, "k") for _ in range(2)] == ["redis"] * 2


async def test_a_new_generation_ends_copies_and_waits(subscribed: DirectNode) -> None:
    await put(subscribed, "k")
    await held(subscribed, "k")
    first = await get(subscribed, "missing", fill_ms=30_000)
    waiting = asyncio.create_task(get(subscribed, "missing", fill_ms=30_000))
    await settled()
    await subscribed.link.execute("DEL", subscribed.keys.partition_of(b"missing").cache + b"missing")
    subscribed.caches.begin_anew()
    assert (await waiting)["fill_token"] != first["fill_token"], "the lease was lost with the data"
    assert await source(subscribed, "k") == "redis"


async def test_tags_given_with_any_write_find_the_value(direct_node: DirectNode) -> None:
    await direct_node.ask("/cache/increment", key="n", tags=["a"])
    await direct_node.ask("/cache/touch", key="n", ttl_ms=60_000, tags=["b"])
    assert (await direct_node.ask("/cache/invalidate", tag="b"))["invalidated"] == 1


async def test_only_integers_are_added_to(direct_node: DirectNode) -> None:
    first = await direct_node.ask("/cache/increment", key="n", by=5, ttl_ms=60_000)
    assert (first["value"], (await direct_node.ask("/cache/increment", key="n"))["value"]) == (5, 6)
    await put(direct_node, "text", "five")
    assert (await direct_node.refusal("/cache/increment", key="text")).code == "value_not_integer"
    await direct_node.ask("/cache/increment", key="n", request_id="r")
    assert (await direct_node.refusal("/cache/increment", key="n", by=2, request_id="r")).code == "request_id_reused"


async def test_a_copy_does_not_outlive_a_shortened_lifetime(direct_node: DirectNode) -> None:
    await put(direct_node, "k")
    await direct_node.ask("/cache/get", key="k")
    version = (await direct_node.ask("/cache/expire", key="k", ttl_ms=60_000))["version"]
    read = await direct_node.ask("/cache/get", key="k")
    assert (read["version"], read["source"]) == (version, "redis")
    assert (await direct_node.refusal("/cache/expire", key="none")).code == "key_absent"
    assert (await direct_node.refusal("/cache/increment", key="none", must_exist=True)).code == "key_absent"


async def test_a_touch_says_how_long_the_value_stays(direct_node: DirectNode) -> None:
    await put(direct_node, "k", ttl_ms=60_000)
    await put(direct_node, "for ever")
    assert 500_000 < (await direct_node.ask("/cache/touch", key="k", ttl_ms=600_000))["left_ms"] <= 600_000
    assert (await direct_node.ask("/cache/touch", key="for ever", ttl_ms=60_000))["left_ms"] is None
    assert (await direct_node.refusal("/cache/touch", key="none", ttl_ms=1)).code == "key_absent"


# -- several values


async def test_values_are_read_where_they_are(subscribed: DirectNode) -> None:
    keys = [f"k{number}" for number in range(5)]
    await subscribed.ask("/cache/mput", items=[{"key": key, "value": key} for key in keys])
    await held(subscribed, *keys[:2])
    entries = (await subscribed.ask("/cache/mget", keys=[*keys, "none"]))["entries"]
    assert [one["value"] for one in entries] == [*keys, None]
    assert [one.get("source") for one in entries] == ["local"] * 2 + ["redis"] * 3 + [None]
    entries = (await subscribed.ask("/cache/mget", keys=keys[:1], consistency="strong"))["entries"]
    assert entries[0]["source"] == "redis"
    subscribed.scripts.calls.clear()
    await subscribed.ask("/cache/mget", keys=keys[:2])
    assert subscribed.scripts.calls == []


async def test_each_of_several_values_is_stored_or_refused_by_itself(direct_node: DirectNode) -> None:
    version = await put(direct_node, "{p}a")
    items = [{"key": "{p}a", "value": 2, "if_version": 0}, {"key": "{p}b", "value": 2}]
    response = await direct_node.ask("/cache/mput", items=items, request_id="r")
    assert (response["ok"], [one["ok"] for one in response["results"]]) == (False, [False, True])
    assert response["results"][0]["version"] == version
    refused = await direct_node.refusal("/cache/mput", items=items[1:], request_id="r")
    assert refused.code == "request_id_reused"


async def test_a_value_is_removed_only_on_the_condition_that_was_given(direct_node: DirectNode) -> None:
    version = await put(direct_node, "k")
    refused = await direct_node.refusal("/cache/invalidate", key="k", if_version=version + 1)
    assert refused.fields == {"key": "k", "version": version, "if_version": version + 1}
    assert (await direct_node.refusal("/cache/invalidate", key="k", fill_token="5")).code == "fill_superseded"
    await direct_node.ask("/cache/invalidate", key="{p}a", request_id="r")
    assert (await direct_node.refusal("/cache/invalidate", key="{p}b", request_id="r")).code == "request_id_reused"
    assert await direct_node.ask("/cache/invalidate", keys=["k", "none"]) == {"ok": True, "invalidated": 1}


async def test_values_of_a_tag_are_removed_everywhere(direct_node: DirectNode, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr("simpul_server.cache.tag_removal.REMOVED_MAX", 2)
    for number in range(3):
        await put(direct_node, f"{{p}}{number}", tags=["t"])
    await put(direct_node, "elsewhere", tags=["t"])
    direct_node.scripts.calls.clear()
    assert await direct_node.ask("/cache/invalidate", tag="t") == {"ok": True, "invalidated": 3, "more": True}
    assert direct_node.scripts.calls.count("cache.remove_tagged") == 2, "one for each partition that has some"
    assert await direct_node.ask("/cache/invalidate", tag="t") == {"ok": True, "invalidated": 1}


# -- values that one reader makes


async def test_one_reader_makes_a_value_and_the_others_wait_for_it(subscribed: DirectNode) -> None:
    filler = subscribed.caches.filler
    first = await get(subscribed, "k", fill_ms=30_000)
    assert set(first) == {*NONE, "fill_token"}
    response = await get(subscribed, "k", fill_ms=30_000, wait_ms=0)
    assert (set(response), 0 < response["filling_ms"] <= 30_000) == ({*NONE, "filling_ms"}, True)
    leaving, *waiting = [asyncio.create_task(get(subscribed, "k", fill_ms=30_000)) for _ in range(4)]
    await settled()
    leaving.cancel()
    await settled()
    (key,) = filler._parked.awaited_keys()
    assert (filler.parked, len(filler._parked.get(key))) == (3, 3)
    await put(subscribed, "k", "made", fill_token=first["fill_token"])
    subscribed.scripts.calls.clear()
    subscribed.subscriber.deliver()
    found = await asyncio.gather(*waiting)
    assert [(one["value"], "stale" in one) for one in found] == [("made", False)] * 3
    assert subscribed.scripts.calls == ["cache.get_or_lease"], "the others get the copy of the first"
    assert (filler.parked, filler._parked.awaited_keys(), filler.granted, filler.refills_avoided) == (0, [], 1, 5)
    assert timers(filler.on_invalidation) == 0


def timers(of: Callable[[bytes], None]) -> int:
    """Calls of this method that the event loop will still make."""
    loop: Any = asyncio.get_running_loop()
    return sum(one._callback == of for one in loop._scheduled if not one.cancelled())


async def test_coalesced_readers_do_not_share_a_fill_lease(direct_node: DirectNode) -> None:
    """Three ask at once for a value that is removed after the first answer."""

    async def let_others_ask() -> None:
        await settled()

    async def remove() -> None:
        await direct_node.ask("/cache/invalidate", key="k")

    await put(direct_node, "k")
    direct_node.scripts.before["cache.get_or_lease"] = let_others_ask
    direct_node.scripts.after["cache.get_or_lease"] = remove
    asks = {"fill_ms": 5_000, "wait_ms": 0, "consistency": "strong"}
    first, second, third = await asyncio.gather(*(get(direct_node, "k", **asks) for _ in range(3)))
    assert (first["found"], "fill_token" in second, third) == (True, True, {**NONE, "filling_ms": 5_000})


async def settled() -> None:
    for _ in range(30):
        await asyncio.sleep(0)


async def test_waiting_reader_gets_the_next_fill_lease_when_one_expires(subscribed: DirectNode) -> None:
    """No message announces the end of a lease."""
    first = await get(subscribed, "k", fill_ms=50)
    second = await get(subscribed, "k", fill_ms=50, wait_ms=30_000)
    assert second["fill_token"] != first["fill_token"]


async def test_a_reader_waits_no_longer_than_it_says(subscribed: DirectNode) -> None:
    await get(subscribed, "k", fill_ms=30_000)
    response = await get(subscribed, "k", fill_ms=30_000, wait_ms=10)
    assert response["filling_ms"] > 0


async def test_the_number_of_readers_waiting_for_a_fill_is_limited(subscribed: DirectNode) -> None:
    await get(subscribed, "k", fill_ms=30_000)
    waiting = [asyncio.create_task(get(subscribed, "k", fill_ms=30_000)) for _ in range(10)]
    await settled()
    assert (await get(subscribed, "k", fill_ms=30_000))["filling_ms"] > 0
    assert subscribed.turned_away == 1
    subscribed.caches.filler.close()
    assert all(one["filling_ms"] > 0 for one in await asyncio.gather(*waiting))


async def test_stale_value_is_served_to_all_but_the_filler(direct_node: DirectNode) -> None:
    await put(direct_node, "k", "old", ttl_ms=1, stale_ms=60_000)
    await asyncio.sleep(0.002)
    asks: dict[str, Any] = {"fill_ms": 60_000, "stale_ms": 60_000}
    first, second = await get(direct_node, "k", **asks), await get(direct_node, "k", **asks)
    assert (first["value"], first["stale"], "fill_token" in first) == ("old", True, True)
    assert (second["value"], second["stale"], "fill_token" in second) == ("old", True, False)
    assert (await get(direct_node, "k", stale_ms=60_000))["value"] == "old"
    assert await get(direct_node, "k") == NONE


async def test_no_fill_lease_is_granted_while_redis_refuses_writes(direct_node: DirectNode) -> None:
    direct_node.scripts.before["cache.get_or_lease"] = _full_disk_once
    assert await get(direct_node, "k", fill_ms=60_000) == NONE
    direct_node.link.memory.update(b"used_memory:90\r\nmaxmemory:100\r\n")
    assert await get(direct_node, "k", fill_ms=60_000) == NONE
    direct_node.link.memory.update(b"maxmemory:0\r\n")
    assert "fill_token" in await get(direct_node, "k", fill_ms=60_000)


async def _full_disk_once() -> None:
    raise StoreDiskFailed()


async def test_slow_value_is_recomputed_before_it_expires(
    subscribed: DirectNode, monkeypatch: pytest.MonkeyPatch
) -> None:
    token = (await get(subscribed, "k", fill_ms=60_000))["fill_token"]
    await asyncio.sleep(0.005)
    await put(subscribed, "k", ttl_ms=60_000, fill_token=token)
    assert "fill_token" not in await get(subscribed, "k", fill_ms=60_000)
    monkeypatch.setattr("simpul_server.runtime.system_calls.rng.random", lambda: 0.5)
    monkeypatch.setattr("simpul_server.cache.filling.steady_s", lambda: 1e12)
    subscribed.scripts.before["cache.get_or_lease"] = _full_disk_once
    assert "fill_token" not in await get(subscribed, "k", fill_ms=60_000), "another reader tries again"
    assert "fill_token" not in await get(subscribed, "k"), "this one did not offer it"
    assert "fill_token" in await get(subscribed, "k", fill_ms=60_000)
    assert "fill_token" not in await get(subscribed, "k", fill_ms=60_000), "one is enough"
    assert subscribed.caches.filler.granted == 2


# -- names of keys


async def names(node: DirectNode) -> set[bytes]:
    found = [await node.link.execute("ZRANGE", one.names, 0, -1) for one in node.keys.partitions]
    return {name for some in found for name in some if name}


async def test_key_names_are_indexed_from_the_first_prefix_removal_on(direct_node: DirectNode) -> None:
    version = await put(direct_node, "before")
    assert (version & NAMES_MARK, await names(direct_node)) == (0, set())
    assert await direct_node.ask("/cache/invalidate", prefix="none") == {"ok": True, "invalidated": 0}
    assert await names(direct_node) == {b"before"}
    direct_node.scripts.calls.clear()
    assert await put(direct_node, "{after}1") & NAMES_MARK
    assert await put(direct_node, "{after}2") & NAMES_MARK
    assert await names(direct_node) == {b"before", b"{after}1", b"{after}2"}
    assert direct_node.scripts.calls == ["cache.put", "cache.put_with_options", "cache.put_with_options"], (
        "it has learned it"
    )
    elsewhere = await DirectNode(direct_node.link, direct_node.keys).begin()
    await get(elsewhere, "k", fill_ms=5_000)
    assert elsewhere.caches.key_names.are_kept(direct_node.keys.partition_of(b"k").number), "a lease has a name, too"
    elsewhere.subscriber.close()
