"""Removal by prefix: every value that was there before goes, and nothing else."""

import asyncio
import gc
from typing import Any

import pytest

from simpul_server.cache import key_names, prefix_removal
from simpul_server.error_registry import StoreLoading, StoreOutOfMemory
from tests.harness.in_process.direct_node import DirectNode
from tests.harness.support import eventually


async def put(node: DirectNode, *keys: str, **more: Any) -> None:
    for key in keys:
        await node.ask("/cache/put", key=key, value=1, **more)


async def remove(node: DirectNode, prefix: str = "pp:") -> tuple[int, bool]:
    """How many were removed, and whether there may be more."""
    response = await node.ask("/cache/invalidate", prefix=prefix)
    return response["invalidated"], "more" in response


async def left(node: DirectNode, *keys: str) -> list[str]:
    entries = (await node.ask("/cache/mget", keys=[*keys], consistency="strong"))["entries"]
    return [key for key, entry in zip(keys, entries, strict=True) if entry["found"]]


async def out_of_memory() -> None:
    raise StoreOutOfMemory()


MANY = [f"pp:{number}" for number in range(20)]


@pytest.mark.parametrize("has_memory", [True, False])
async def test_all_values_with_the_prefix_are_removed(
    direct_node: DirectNode, monkeypatch: pytest.MonkeyPatch, has_memory: bool
) -> None:
    """Also if there is no memory for the names of keys."""
    monkeypatch.setattr(prefix_removal, "BATCH_SIZE", 2)
    await put(direct_node, *MANY, "pp", "q:1", *(f"{{p:}}{number}" for number in range(5)))
    if not has_memory:
        direct_node.scripts.before["cache.begin_key_index"] = out_of_memory
    assert await remove(direct_node) == (20, False)
    assert await left(direct_node, *MANY, "pp", "q:1") == ["pp", "q:1"]
    assert await remove(direct_node, "{p:}") == (5, False)
    assert await remove(direct_node) == (0, False)


@pytest.mark.parametrize("has_memory", [True, False])
async def test_one_request_removes_a_limited_number(
    direct_node: DirectNode, monkeypatch: pytest.MonkeyPatch, has_memory: bool
) -> None:
    monkeypatch.setattr(prefix_removal, "PREFIX_REMOVED_MAX", 5)
    monkeypatch.setattr(prefix_removal, "BATCH_SIZE", 5)
    await put(direct_node, *(f"{{p:}}{number}" for number in range(12)))
    if not has_memory:
        monkeypatch.setattr("simpul_server.store.all_keys.SCAN_COUNT", 1)
        direct_node.scripts.before["cache.begin_key_index"] = _always_out_of_memory
    removed, has_more = await remove(direct_node, "{p:}")
    assert (5 <= removed < 12, has_more) == (True, True)
    total = removed
    while has_more:
        removed, has_more = await remove(direct_node, "{p:}")
        total += removed
    assert total == 12


@pytest.mark.parametrize("has_memory", [True, False])
async def test_removal_that_reaches_the_request_limit_reports_more(
    direct_node: DirectNode, monkeypatch: pytest.MonkeyPatch, has_memory: bool
) -> None:
    for limit in ("PREFIX_REMOVED_MAX", "BATCH_SIZE"):
        monkeypatch.setattr(prefix_removal, limit, 3)
    await put(direct_node, *(f"{{p:}}{number}" for number in range(3)))
    if not has_memory:
        direct_node.scripts.before["cache.begin_key_index"] = out_of_memory
    assert await remove(direct_node, "{p:}") == (3, True)


def _always_out_of_memory() -> None:
    raise StoreOutOfMemory()


@pytest.mark.parametrize("has_memory", [True, False])
async def test_values_put_during_the_removal_stay(direct_node: DirectNode, has_memory: bool) -> None:
    async def overwrite() -> None:
        await put(direct_node, "{p:}1")

    await put(direct_node, "{p:}1", "{p:}2")
    if has_memory:
        await remove(direct_node, "none")
    else:
        direct_node.scripts.before["cache.begin_key_index"] = out_of_memory
    direct_node.scripts.before["cache.remove_up_to_version"] = overwrite
    assert await remove(direct_node, "{p:}") == (1, False)
    assert await left(direct_node, "{p:}1", "{p:}2") == ["{p:}1"]


async def test_prefix_removal_drops_near_cache_copies(direct_node: DirectNode) -> None:
    direct_node.caches.subscribe()
    await put(direct_node, "pp:1")
    for _ in range(2):
        await direct_node.ask("/cache/get", key="pp:1")
    assert (await direct_node.ask("/cache/get", key="pp:1"))["source"] == "local"
    await remove(direct_node)
    assert not (await direct_node.ask("/cache/get", key="pp:1"))["found"]


@pytest.mark.parametrize(("failing_call", "code"), [(1, "store_loading"), (2, "outcome_unknown")])
async def test_removal_that_fails_midway_is_not_reported_as_a_refusal(
    direct_node: DirectNode, monkeypatch: pytest.MonkeyPatch, failing_call: int, code: str
) -> None:
    def fail() -> None:
        if direct_node.scripts.calls.count("cache.remove_up_to_version") == failing_call:
            raise StoreLoading()

    monkeypatch.setattr(prefix_removal, "BATCH_SIZE", 1)
    await put(direct_node, "{p:}1", "{p:}2")
    await remove(direct_node, "none")
    direct_node.scripts.calls.clear()
    direct_node.scripts.before["cache.remove_up_to_version"] = fail
    assert (await direct_node.refusal("/cache/invalidate", prefix="{p:}")).code == code


async def test_removal_that_times_out_on_the_key_name_index_can_be_repeated(
    direct_node: DirectNode, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(prefix_removal, "BUILD_INDEX_TIMEOUT_S", 0.0)
    await put(direct_node, *MANY)
    assert await remove(direct_node) == (0, True)
    await eventually(
        lambda: direct_node.caches.key_names._build and direct_node.caches.key_names._build.done(), "the names"
    )
    assert await remove(direct_node) == (20, False)


# -- names of keys


async def test_key_name_index_that_redis_lost_meanwhile_counts_as_incomplete(direct_node: DirectNode) -> None:
    async def lose() -> None:
        for partition in direct_node.keys.partitions:
            await direct_node.link.execute("DEL", partition.names)

    await put(direct_node, "pp:1")
    direct_node.scripts.before["cache.index_keys"] = lose
    assert (await direct_node.refusal("/cache/invalidate", prefix="pp:1")).code == "store_unsettled"
    assert await remove(direct_node) == (1, False)


async def test_key_name_index_is_built_once_for_all_waiters(
    direct_node: DirectNode, monkeypatch: pytest.MonkeyPatch
) -> None:
    await put(direct_node, *MANY)
    await asyncio.gather(*(direct_node.caches.key_names.build_index(9.0) for _ in range(3)))
    assert direct_node.scripts.calls.count("cache.begin_key_index") == len(direct_node.keys.partitions)
    monkeypatch.setattr(key_names, "scanned", None)
    await direct_node.caches.key_names.build_index(9.0)  # they are there, and no key is looked at


async def test_abandoned_index_build_fails_silently(direct_node: DirectNode) -> None:
    response: list[Any] = []
    asyncio.get_running_loop().set_exception_handler(lambda _, context: response.append(context))
    direct_node.scripts.before["cache.begin_key_index"] = _loading
    await direct_node.caches.key_names.build_index(0.0)
    await eventually(direct_node.caches.key_names._build.done, "the build to fail")
    direct_node.caches.key_names._build = None
    gc.collect()
    assert response == []


async def test_a_node_that_stops_ends_its_search_for_names(direct_node: DirectNode) -> None:
    names = direct_node.caches.key_names
    names.start()
    await names.build_index(0.0)
    await names.stop()
    assert names._build
    assert names._task
    assert (names._build.cancelled(), names._task.done()) == (True, True)


async def test_expired_keys_leave_the_name_index_while_others_are_written(
    direct_node: DirectNode, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(key_names, "SWEPT_AFTER", 6)
    partition = direct_node.keys.partition_of(b"{p}")
    direct_node.caches.key_names.start()

    async def sweeps(*keys: str) -> int:
        direct_node.scripts.calls.clear()
        await put(direct_node, *keys, ttl_ms=1)
        await asyncio.sleep(0.002)
        return direct_node.scripts.calls.count("cache.keys_with_prefix")

    keys = [f"{{p}}{number}" for number in range(6)]
    assert await sweeps(*keys) == 0, "no names are kept"
    await remove(direct_node, "none")
    for _ in range(2):
        assert (await sweeps(*keys[:5]), await sweeps(keys[5])) == (0, 1)
    await put(direct_node, *keys, ttl_ms=1)

    async def are_forgotten() -> bool:
        await put(direct_node, "{p}new")
        return [*await direct_node.link.execute("ZRANGE", partition.names, 0, -1)] in ([b"", b"{p}new"], [b"{p}new"])

    direct_node.scripts.before["cache.keys_with_prefix"] = _loading
    await eventually(are_forgotten, "the names to go")
    await direct_node.caches.key_names.stop()
    assert await left(direct_node, "{p}new") == ["{p}new"]


async def _loading() -> None:
    raise StoreLoading()


async def test_sweep_resumes_where_the_last_one_ended_and_then_wraps_around(direct_node: DirectNode) -> None:
    names, partition = direct_node.caches.key_names, direct_node.keys.partition_of(b"{p}")
    await remove(direct_node, "none")
    await put(direct_node, "{p}0", "{p}1")
    await put(direct_node, "{p}2", "{p}3", ttl_ms=1)
    await asyncio.sleep(0.002)

    async def swept() -> list[bytes]:
        """The names that are left. Two are looked at for each that was written."""
        names._writes[partition.number] = 1
        await names.sweep(partition)
        return [one for one in await direct_node.link.execute("ZRANGE", partition.names, 0, -1) if one]

    assert await swept() == [b"{p}0", b"{p}1", b"{p}2", b"{p}3"]
    assert await swept() == [b"{p}0", b"{p}1"]
    await direct_node.ask("/cache/invalidate", keys=["{p}0", "{p}1"])
    assert [len(await swept()) for _ in range(2)][-1] == 0


async def test_prefix_is_literal_in_a_full_key_scan(direct_node: DirectNode) -> None:
    keys = ["x*y:1", "xzy:1", "x[z]y:1", "x\\y:1", "x?y:1"]
    await put(direct_node, *keys)
    for key in keys:
        direct_node.scripts.before["cache.begin_key_index"] = out_of_memory
        assert await remove(direct_node, key[:-2]) == (1, False)
