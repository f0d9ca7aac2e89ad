"""Which values a node evicts, what eviction cleans up, and what happens to an evictable write without room."""

from collections.abc import AsyncIterator, Awaitable, Iterator
from contextlib import contextmanager
from typing import Any

import pytest

from simpul_server.cache import eviction
from simpul_server.keys import PARTITIONS
from tests.harness.in_process.direct_node import DirectLink, DirectNode
from tests.harness.support import RedisServer, eventually, wait_until

HOUR_MS = 3_600_000
VALUE = "x" * 10_000
VALUE_BYTES = 10_400
"""A little less than the size that the eviction index records for VALUE."""


class EvictingNode(DirectNode):
    """A node whose Redis reports VALUE_BYTES for each cache key, and a `maxmemory` that the test sets."""

    link: Any

    def __init__(self, server: RedisServer) -> None:
        super().__init__(DirectLink(server.port))
        self.redis = server.kept_client()
        self.maxmemory = self.other_bytes = 0
        self.link.execute = self._execute
        vars(self.scripts.primaries)["partitions_of"] = lambda _: self.keys.partitions

    async def _execute(self, *command: Any) -> Any:
        return self._info() if command[0] == "INFO" else self.link.ask(*command)

    def _info(self) -> bytes:
        used = self.other_bytes + VALUE_BYTES * len(self.stored())
        return b"used_memory:%d\r\nmaxmemory:%d\r\n" % (used, self.maxmemory)

    def stored(self) -> set[str]:
        return {key.decode().partition(":cache:")[2] for key in self.redis.keys(self.keys.cache_pattern)}

    def kinds_of_keys(self) -> set[str]:
        """What Redis holds besides the keys that every partition has."""
        kinds = {key.decode().partition("}:")[2].partition(":")[0] for key in self.redis.keys(self.keys.all_names)}
        return kinds - {"fence", "tokens", "versions", "cluster", "layout"}

    def fill_to(self, percent: int) -> None:
        """Let data that cannot be evicted take this share of the memory."""
        self.maxmemory, self.other_bytes = 10**8, percent * 10**6
        self.link.memory.update(self._info())

    async def evict(self, keep: int = 0) -> None:
        """Set a `maxmemory` at which eviction stops with `keep` values left, and let the node evict."""
        self.maxmemory, self.other_bytes = keep * VALUE_BYTES * 100 // 73 + 2, 0 if keep else 2
        self.link.memory.update(self._info())
        await self.caches.evictor.maintain(self.link)
        self.fill_to(0)

    async def put(self, key: str, **fields: Any) -> Any:
        return await self.ask(
            "/cache/put", **{"key": key, "value": VALUE, "ttl_ms": HOUR_MS, "evictable": True} | fields
        )

    def next_millisecond(self) -> None:
        def now_ms() -> int:
            seconds, microseconds = self.link.ask("TIME")
            return int(seconds) * 1000 + int(microseconds) // 1000

        start_ms = now_ms()
        while now_ms() == start_ms:
            pass

    @contextmanager
    def out_of_memory(self) -> Iterator[None]:
        self.redis.config_set("maxmemory", 1)
        try:
            yield
        finally:
            self.redis.config_set("maxmemory", 0)


@pytest.fixture
async def evicting_node(any_server: RedisServer) -> AsyncIterator[EvictingNode]:
    made = EvictingNode(any_server)
    await made.begin()
    yield made
    made.subscriber.close()
    made.link.close()


@pytest.mark.parametrize("prefix", ["key-", "{one-partition}-"])
async def test_least_recently_written_values_are_evicted_first(evicting_node: EvictingNode, prefix: str) -> None:
    keys = [f"{prefix}{number}" for number in range(40)]
    for key in keys:
        await evicting_node.put(key)
        evicting_node.next_millisecond()
    await evicting_node.evict(keep=10)
    assert evicting_node.stored() == set(keys[-10:])
    assert evicting_node.caches.evictor.evicted == 30


async def test_values_that_were_read_are_evicted_last_also_after_near_cache_hits(evicting_node: EvictingNode) -> None:
    evicting_node.caches.subscribe()
    for key in ("near", "strong", "filled", "many", *"abcdef"):
        await evicting_node.put(key)
        evicting_node.next_millisecond()
    evicting_node.subscriber.skip()
    await evicting_node.ask("/cache/get", key="near")
    for reads in evicting_node.near.evictable_reads:
        reads.clear()
    assert (await evicting_node.ask("/cache/get", key="near"))["source"] == "local"
    await evicting_node.ask("/cache/get", key="strong", consistency="strong")
    await evicting_node.ask("/cache/get", key="filled", fill_ms=1_000)
    await evicting_node.ask("/cache/mget", keys=["many"])
    await evicting_node.evict(keep=4)
    assert evicting_node.stored() == {"near", "strong", "filled", "many"}


async def test_value_that_is_rewritten_after_it_was_listed_is_not_evicted(evicting_node: EvictingNode) -> None:
    for key in "ab":
        await evicting_node.put(key)
        evicting_node.next_millisecond()

    async def rewrite() -> None:
        evicting_node.link.memory.update(b"maxmemory:0\r\n")  # as another node would, which still sees room
        await evicting_node.put("a")

    evicting_node.scripts.before["cache.evict"] = rewrite
    await evicting_node.evict(keep=1)
    assert "a" in evicting_node.stored()
    await evicting_node.evict(keep=1)
    assert evicting_node.stored() == {"a"}


async def test_only_values_that_are_still_evictable_are_evicted(evicting_node: EvictingNode) -> None:
    for key in ("overwritten", "incremented", "persisted", "expired later", "touched", "lease ended"):
        await evicting_node.put(key, value=1)
    await evicting_node.put("plain", evictable=False)
    await evicting_node.put("overwritten", evictable=False)
    await evicting_node.ask("/cache/increment", key="incremented")
    await evicting_node.ask("/cache/expire", key="persisted")
    await evicting_node.ask("/cache/expire", key="expired later", ttl_ms=HOUR_MS)
    await evicting_node.ask("/cache/touch", key="touched", ttl_ms=2 * HOUR_MS)
    await evicting_node.ask("/cache/get", key="only a lease", fill_ms=60_000)
    await evicting_node.ask("/cache/put", key="absent", negative_ttl_ms=HOUR_MS, evictable=True)
    await evicting_node.ask("/cache/mput", items=[{"key": "many", "value": 1, "ttl_ms": HOUR_MS}], evictable=True)
    key = (partition := evicting_node.keys.partition_of(b"lease ended")).cache + b"lease ended"
    lease, _ = await evicting_node.caches.reader.read_or_fill(partition, key, fill_ms=60_000, is_early=True)
    await evicting_node.ask("/cache/invalidate", key="lease ended", fill_token=lease.token)
    await evicting_node.evict()
    assert evicting_node.stored() == {"plain", "overwritten", "incremented", "persisted", "only a lease"}
    assert evicting_node.kinds_of_keys() == {"cache"}


async def test_value_with_a_running_fill_lease_is_not_evicted(evicting_node: EvictingNode) -> None:
    await evicting_node.put("k", ttl_ms=1, stale_ms=HOUR_MS)
    evicting_node.next_millisecond()
    lease = await evicting_node.ask("/cache/get", key="k", fill_ms=60_000, stale_ms=HOUR_MS)
    await evicting_node.evict()
    assert evicting_node.scripts.calls.count("cache.evict") == 1
    assert (await evicting_node.put("k", fill_token=lease["fill_token"]))["version"]
    await evicting_node.evict()
    assert not evicting_node.stored()


async def test_eviction_notifies_near_caches(evicting_node: EvictingNode) -> None:
    await evicting_node.put("k")
    evicting_node.caches.subscribe()
    await evicting_node.ask("/cache/get", key="k")
    assert len(evicting_node.near) == 1
    await evicting_node.evict()
    evicting_node.subscriber.deliver()
    assert (len(evicting_node.near), evicting_node.near.freshness.gaps) == (0, 0)


async def test_eviction_leaves_no_tag_name_or_outcome_even_when_redis_is_out_of_memory(
    evicting_node: EvictingNode,
) -> None:
    await evicting_node.ask("/cache/invalidate", prefix="begins the index of names")
    await evicting_node.put("k", tags=["one tag", "änother"], request_id="r1")
    await evicting_node.ask(
        "/cache/mput", items=[{"key": "m", "value": 1, "ttl_ms": HOUR_MS}], evictable=True, request_id="r2"
    )
    await evicting_node.ask("/cache/get", key="k")
    assert evicting_node.kinds_of_keys() == {"cache", "tag", "names", "outcome", "evictable", "evictable_tags"}
    with evicting_node.out_of_memory():
        await evicting_node.evict()
    assert evicting_node.kinds_of_keys() == {"names"}
    assert not any(
        evicting_node.redis.zlexcount(partition.names, "[ ", "+") for partition in evicting_node.keys.partitions
    )


async def test_expired_values_leave_the_index_and_their_tags_without_memory_pressure(
    evicting_node: EvictingNode,
) -> None:
    await evicting_node.put("{p}live", tags=["t"])
    for number in range(eviction.PAGE_MAX // 2):
        await evicting_node.put(f"{{p}}{number}", value=1, ttl_ms=1, tags=["t"])
    wait_until(lambda: evicting_node.stored() == {"{p}live"}, "the values to expire")
    await evicting_node.caches.evictor.maintain(evicting_node.link)
    partition = evicting_node.keys.partition_of(b"{p}")
    assert evicting_node.redis.zrange(partition.evictable, 0, -1) == evicting_node.redis.hkeys(partition.evictable_tags)
    assert evicting_node.redis.zrange(partition.tag + b"t", 0, -1) == [b"{p}live"]
    assert (evicting_node.stored(), evicting_node.caches.evictor.evicted) == ({"{p}live"}, 0)


async def test_idle_eviction_index_empties_and_is_then_left_alone(
    evicting_node: EvictingNode, monkeypatch: pytest.MonkeyPatch
) -> None:
    now_s = 0.0
    monkeypatch.setattr(eviction, "steady_s", lambda: now_s)
    keys = ["alone", *(f"{{p}}{number}" for number in range(3 * eviction.PAGE_MIN))]
    await evicting_node.ask(
        "/cache/mput", items=[{"key": key, "value": 1, "ttl_ms": 1} for key in keys], evictable=True
    )
    wait_until(lambda: not evicting_node.stored(), "the values to expire")
    now_s += eviction.SWEEP_EVERY_S
    await evicting_node.caches.evictor.maintain(evicting_node.link)
    assert evicting_node.kinds_of_keys() == set()
    evicting_node.scripts.calls.clear()
    now_s += eviction.SWEEP_EVERY_S
    await evicting_node.caches.evictor.maintain(evicting_node.link)
    assert evicting_node.scripts.calls == []


async def test_values_of_one_mput_are_evicted_in_few_rounds(evicting_node: EvictingNode) -> None:
    for batch in range(3):
        items = [{"key": f"{batch}-{number}", "value": VALUE, "ttl_ms": HOUR_MS} for number in range(500)]
        await evicting_node.ask("/cache/mput", items=items, evictable=True)
        evicting_node.next_millisecond()
    await evicting_node.evict(keep=500)
    assert {key[0] for key in evicting_node.stored()} == {"2"}
    assert evicting_node.scripts.calls.count("cache.list_evictable") <= 4 * PARTITIONS


async def test_tiny_cache_is_evicted_only_when_new_work_would_be_refused(evicting_node: EvictingNode) -> None:
    evicting_node.link.memory.on_update = lambda: None
    await evicting_node.put("first code")
    evicting_node.fill_to(84)
    await evicting_node.caches.evictor.maintain(evicting_node.link)
    await evicting_node.put("second code")
    assert (evicting_node.stored(), evicting_node.link.memory.eviction.is_exhausted) == (
        {"first code", "second code"},
        True,
    )
    evicting_node.fill_to(85)
    assert evicting_node.link.memory.refusal is None
    await evicting_node.caches.evictor.maintain(evicting_node.link)
    assert (evicting_node.stored(), evicting_node.link.memory.refusal.code) == (set(), "store_nearly_full")


@pytest.mark.parametrize("fields", [{}, {"fill_token": True}], ids=["get_or_put", "cached"])
async def test_readers_of_a_skipped_fill_all_compute_it_at_once(
    evicting_node: EvictingNode, fields: dict[str, Any]
) -> None:
    async def gets_a_lease() -> bool:
        """If it does, its value is skipped."""
        lease = await evicting_node.ask("/cache/get", key="k", fill_ms=60_000)
        assert "filling_ms" not in lease
        if "fill_token" in lease:
            assert (await evicting_node.put("k", **{name: lease[name] for name in fields}))["skipped"]
        return "fill_token" in lease

    evicting_node.fill_to(81)
    assert await gets_a_lease()
    # The pause lasts a second, which may be over before the next read.
    await eventually(lambda: negated(gets_a_lease()), "a read that gets no lease and does not wait")


async def negated(condition: Awaitable[bool]) -> bool:
    return not await condition


@pytest.mark.parametrize("percent", [81, 99, None], ids=["publishes pass", "publishes are refused", "out of memory"])
async def test_write_without_room_is_skipped_and_removes_the_old_value(
    evicting_node: EvictingNode, percent: int | None, caplog: pytest.LogCaptureFixture
) -> None:
    evicting_node.caches.subscribe()
    for key in "abc":
        await evicting_node.put(key)
        await evicting_node.ask("/cache/get", key=key)
    evicting_node.fill_to(percent or 0)
    skipped = {"ok": True, "version": 0, "skipped": True}
    with evicting_node.out_of_memory():
        assert await evicting_node.put("a", request_id="r1") == skipped
        items = [{"key": key, "value": 2, "ttl_ms": HOUR_MS} for key in ("b", "new")]
        many = await evicting_node.ask("/cache/mput", items=items, evictable=True, request_id="r2")
        assert many == {"ok": True, "results": [skipped, skipped]}
        for condition, code in (({"if_version": 0}, "version_mismatch"), ({"fill_token": "1"}, "fill_superseded")):
            refusal = await evicting_node.refusal("/cache/put", key="c", value=2, ttl_ms=1, evictable=True, **condition)
            assert refusal.code == code
    assert (evicting_node.stored(), len(evicting_node.near), evicting_node.caches.evictor.skipped_writes) == (
        {"c"},
        1,
        3,
    )
    assert "outcome" not in evicting_node.kinds_of_keys()
    assert caplog.text.count("no room for evictable values") == 1


async def test_repeat_without_evictable_is_the_same_request(evicting_node: EvictingNode) -> None:
    single = {"key": "k", "value": 1, "ttl_ms": HOUR_MS, "if_version": 0}
    for path, body in (("/cache/put", single), ("/cache/mput", {"items": [single | {"key": "m"}]})):
        first = await evicting_node.ask(path, **body, request_id=path, evictable=True)
        assert await evicting_node.ask(path, **body, request_id=path) == first


async def test_evictable_needs_a_ttl(evicting_node: EvictingNode) -> None:
    single = {"key": "k", "value": 1}
    for path, body in (("/cache/put", single), ("/cache/mput", {"items": [single]})):
        refusal = await evicting_node.refusal(path, **body, evictable=True)
        assert (refusal.code, refusal.fields["field"]) == ("field_invalid", "evictable")


async def test_memory_poll_of_the_evictor_also_lifts_the_limit_for_long_leases(evicting_node: EvictingNode) -> None:
    evicting_node.fill_to(96)
    evicting_node.link.lease_memory.update(evicting_node._info())
    assert evicting_node.link.lease_memory.refusal
    evicting_node.other_bytes = 0
    await evicting_node.caches.evictor.maintain(evicting_node.link)
    assert evicting_node.link.lease_memory.refusal is None
