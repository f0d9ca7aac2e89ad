"""A strong mget of several partitions is one script call, unless Redis or the size of the values prevents that."""

from dataclasses import replace
from functools import partial

import hiredis
import pytest

from simpul_server.cache import cross_partition_reads
from simpul_server.store.connection.memory_limit import MemoryLimit
from simpul_server.store.lua_build.bundle import shipped
from tests.harness.in_process.direct_node import GENERATION, DirectNode

KEYS = [f"key{number}" for number in range(20)]


@pytest.fixture
async def filled(direct_node: DirectNode) -> DirectNode:
    await direct_node.ask("/cache/mput", items=[{"key": key, "value": key} for key in KEYS])
    direct_node.scripts.calls.clear()
    return direct_node


async def values(node: DirectNode, consistency: str = "strong") -> list:
    response = await node.ask("/cache/mget", keys=KEYS, consistency=consistency)
    return [entry["value"] for entry in response["entries"]]


async def test_one_call_gives_the_response_of_one_call_for_each_partition(filled: DirectNode) -> None:
    await filled.ask("/cache/put", key="absent", negative_ttl_ms=60_000)
    body = {"keys": [*KEYS, "absent", "missing", KEYS[0]], "consistency": "strong"}
    filled.scripts.calls.clear()
    response = await filled.ask("/cache/mget", **body)
    assert filled.scripts.calls == ["cache.get_across"]
    filled.scripts.primaries.is_cluster = True
    assert await filled.ask("/cache/mget", **body) == response
    assert set(filled.scripts.calls[1:]) == {"cache.get"}


async def test_no_older_copy_is_served_after_the_read(filled: DirectNode) -> None:
    filled.caches.subscribe()
    await values(filled, "local")
    await filled.ask_another("/cache/put", key=KEYS[0], value="new")
    await filled.ask_another("/cache/invalidate", key=KEYS[1])
    assert await values(filled, "local") == KEYS, "the notifications are not delivered"
    assert await values(filled) == await values(filled, "local") == ["new", None, *KEYS[2:]]


async def test_the_read_protects_evictable_values_from_eviction(direct_node: DirectNode) -> None:
    direct_node.link.memory = MemoryLimit(85, lambda: None)
    await direct_node.ask(
        "/cache/mput", items=[{"key": key, "value": key, "ttl_ms": 60_000} for key in KEYS], evictable=True
    )
    await values(direct_node)
    assert sum(map(len, direct_node.near.evictable_reads)) == len(KEYS)


async def test_large_values_are_read_by_partition_and_then_only_compared(
    filled: DirectNode, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(cross_partition_reads, "BYTES_MAX", 50)
    assert await values(filled) == await values(filled) == KEYS
    assert (filled.scripts.calls.count("cache.get_across"), filled.near.unchanged) == (1, len(KEYS))


async def test_no_value_is_served_from_a_partition_with_another_fence(filled: DirectNode) -> None:
    keys = [(partition := filled.keys.partition_of(key.encode()), partition.cache + key.encode()) for key in KEYS]
    assert keys[-1][0] is not keys[0][0]
    filled.link.ask("SET", keys[-1][0].fence, "2.set")
    assert await filled.caches.cross_partition_reader.read(keys) is None


async def test_a_read_during_the_activation_of_a_set_without_the_twin_is_done_by_partition(filled: DirectNode) -> None:
    earlier = {name: script for name, script in shipped().scripts.items() if name != "cache.get_across"}
    script_set = replace(shipped(), version="earlier", scripts=earlier)
    # The same happens when a call is sent again, because the activation has changed the fence.
    activate = partial(filled.scripts.activate, script_set, GENERATION, b"%d.set" % GENERATION)
    filled.scripts.before["cache.get_across"] = activate
    assert await values(filled) == KEYS


@pytest.mark.parametrize("text", ["CROSSSLOT Keys in request don't hash to the same slot", "ERR keys in several slots"])
async def test_a_sharded_redis_that_refuses_the_call_is_read_by_partition(
    filled: DirectNode, monkeypatch: pytest.MonkeyPatch, text: str
) -> None:
    ask = filled.link.ask_packed
    monkeypatch.setattr(
        filled.link, "ask_packed", lambda sent: hiredis.ReplyError(text) if sent.count(b":fence") > 1 else ask(sent)
    )
    assert await values(filled) == await values(filled) == KEYS
    assert filled.scripts.calls.count("cache.get_across") == 1


async def sources(node: DirectNode) -> list[str | None]:
    response = await node.ask("/cache/mget", keys=KEYS)
    return [entry.get("source") for entry in response["entries"]]


async def test_first_local_read_is_one_call_and_keeps_copies(filled: DirectNode) -> None:
    filled.caches.subscribe()
    assert [set(await sources(filled)) for _ in range(2)] == [{"redis"}, {"local"}]
    assert filled.scripts.calls == ["cache.get_copies_across"]
    assert await values(filled, "local") == KEYS


async def test_copies_from_one_call_expire_with_their_values(filled: DirectNode) -> None:
    filled.caches.subscribe()
    await filled.ask("/cache/put", key=KEYS[3], value=1, ttl_ms=60_000)
    await sources(filled)
    copies = [filled.near.held(filled.keys.partition_of(key.encode()).cache + key.encode()) for key in KEYS[2:4]]
    assert [copy and copy.expires_at - copy.read_at <= 60.001 for copy in copies] == [False, True]


async def test_value_that_is_overwritten_while_the_call_is_in_flight_is_not_kept(filled: DirectNode) -> None:
    filled.caches.subscribe()
    partition = filled.keys.partition_of(KEYS[5].encode())
    newer_version = int(filled.link.ask("GET", partition.versions)) + 1
    write = partial(filled.caches.wrote, partition, partition.cache + KEYS[5].encode(), newer_version)
    filled.scripts.after["cache.get_copies_across"] = write
    await sources(filled)
    assert await sources(filled) == ["redis" if key == KEYS[5] else "local" for key in KEYS]


@pytest.mark.parametrize("bytes_max", [0, 50, 200])
async def test_partitions_that_do_not_fit_into_the_call_are_read_separately(filled, monkeypatch, bytes_max) -> None:
    monkeypatch.setattr(cross_partition_reads, "BYTES_MAX", bytes_max)
    assert await values(filled, "local") == KEYS
    assert filled.near.sent == len(KEYS)


@pytest.mark.parametrize("lost", ["fence", "versions"])
async def test_no_copy_is_kept_from_a_partition_that_has_lost_data(filled: DirectNode, lost: str) -> None:
    partitions = {filled.keys.partition_of(key.encode()): key.encode() for key in KEYS}
    first, damaged, *_ = partitions
    filled.link.ask("DEL", getattr(damaged, lost))
    wanted = {partition: [partition.cache + name] for partition, name in partitions.items()}
    assert list(await filled.caches.cross_partition_reader.read_and_keep(wanted, is_strong=False)) == [first]
