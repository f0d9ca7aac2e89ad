"""Which values a node evicts, what eviction cleans up, and what happens to an evictable write without room."""

from collections.abc import AsyncIterator, Awaitable, Iterator
from contextlib import contextmanager
from typing import Any

import pytest

from simpul_server.cache import eviction
from simpul_server.keys import PARTITIONS
from tests.harness.direct_node import DirectLink, DirectNode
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
async def node(any_server: RedisServer) -> AsyncIterator[EvictingNode]:
    made = EvictingNode(any_server)
    await made.begin()
    yield made
    made.subscriber.close()
    made.link.close()


@pytest.mark.parametrize("prefix", ["key-", "{one-partition}-"])
async def test_least_recently_written_values_are_evicted_first(node: EvictingNode, prefix: str) -> None:
    keys = [f"{prefix}{number}" for number in range(40)]
    for key in keys:
        await node.put(key)
        node.next_millisecond()
    await node.evict(keep=10)
    assert node.stored() == set(keys[-10:])
    assert node.caches.evictor.evicted == 30


async def test_values_that_were_read_are_evicted_last_also_after_near_cache_hits(node: EvictingNode) -> None:
    node.caches.subscribe()
    for key in ("near", "strong", "filled", "many", *"abcdef"):
        await node.put(key)
        node.next_millisecond()
    node.subscriber.skip()
    await node.ask("/cache/get", key="near")
    for reads in node.near.evictable_reads:
        reads.clear()
    assert (await node.ask("/cache/get", key="near"))["source"] == "local"
    await node.ask("/cache/get", key="strong", consistency="strong")
    await node.ask("/cache/get", key="filled", fill_ms=1_000)
    await node.ask("/cache/mget", keys=["many"])
    await node.evict(keep=4)
    assert node.stored() == {"near", "strong", "filled", "many"}


async def test_value_that_is_rewritten_after_it_was_listed_is_not_evicted(node: EvictingNode) -> None:
    for key in "ab":
        await node.put(key)
        node.next_millisecond()

    async def rewrite() -> None:
        node.link.memory.update(b"maxmemory:0\r\n")  # as another node would, which still sees room
        await node.put("a")

    node.scripts.before["cache.evict"] = rewrite
    await node.evict(keep=1)
    assert "a" in node.stored()
    await node.evict(keep=1)
    assert node.stored() == {"a"}


async def test_only_values_that_are_still_evictable_are_evicted(node: EvictingNode) -> None:
    for key in ("overwritten", "incremented", "persisted", "expired later", "touched", "lease ended"):
        await node.put(key, value=1)
    await node.put("plain", evictable=False)
    await node.put("overwritten", evictable=False)
    await node.ask("/cache/increment", key="incremented")
    await node.ask("/cache/expire", key="persisted")
    await node.ask("/cache/expire", key="expired later", ttl_ms=HOUR_MS)
    await node.ask("/cache/touch", key="touched", ttl_ms=2 * HOUR_MS)
    await node.ask("/cache/get", key="only a lease", fill_ms=60_000)
    await node.ask("/cache/put", key="absent", negative_ttl_ms=HOUR_MS, evictable=True)
    await node.ask("/cache/mput", items=[{"key": "many", "value": 1, "ttl_ms": HOUR_MS}], evictable=True)
    key = (partition := node.keys.partition_of(b"lease ended")).cache + b"lease ended"
    lease, _ = await node.caches.reader.read_or_fill(partition, key, fill_ms=60_000, is_early=True)
    await node.ask("/cache/invalidate", key="lease ended", fill_token=lease.token)
    await node.evict()
    assert node.stored() == {"plain", "overwritten", "incremented", "persisted", "only a lease"}
    assert node.kinds_of_keys() == {"cache"}


async def test_value_with_a_running_fill_lease_is_not_evicted(node: EvictingNode) -> None:
    await node.put("k", ttl_ms=1, stale_ms=HOUR_MS)
    node.next_millisecond()
    lease = await node.ask("/cache/get", key="k", fill_ms=60_000, stale_ms=HOUR_MS)
    await node.evict()
    assert node.scripts.calls.count("cache.evict") == 1
    assert (await node.put("k", fill_token=lease["fill_token"]))["version"]
    await node.evict()
    assert not node.stored()


async def test_eviction_notifies_near_caches(node: EvictingNode) -> None:
    await node.put("k")
    node.caches.subscribe()
    await node.ask("/cache/get", key="k")
    assert len(node.near) == 1
    await node.evict()
    node.subscriber.deliver()
    assert (len(node.near), node.near.freshness.gaps) == (0, 0)


async def test_eviction_leaves_no_tag_name_or_outcome_even_when_redis_is_out_of_memory(node: EvictingNode) -> None:
    await node.ask("/cache/invalidate", prefix="begins the index of names")
    await node.put("k", tags=["one tag", "änother"], request_id="r1")
    await node.ask("/cache/mput", items=[{"key": "m", "value": 1, "ttl_ms": HOUR_MS}], evictable=True, request_id="r2")
    await node.ask("/cache/get", key="k")
    assert node.kinds_of_keys() == {"cache", "tag", "names", "outcome", "evictable", "evictable_tags"}
    with node.out_of_memory():
        await node.evict()
    assert node.kinds_of_keys() == {"names"}
    assert not any(node.redis.zlexcount(partition.names, "[ ", "+") for partition in node.keys.partitions)


async def test_expired_values_leave_the_index_and_their_tags_without_memory_pressure(node: EvictingNode) -> None:
    await node.put("{p}live", tags=["t"])
    for number in range(eviction.PAGE_MAX // 2):
        await node.put(f"{{p}}{number}", value=1, ttl_ms=1, tags=["t"])
    wait_until(lambda: node.stored() == {"{p}live"}, "the values to expire")
    await node.caches.evictor.maintain(node.link)
    partition = node.keys.partition_of(b"{p}")
    assert node.redis.zrange(partition.evictable, 0, -1) == node.redis.hkeys(partition.evictable_tags)
    assert node.redis.zrange(partition.tag + b"t", 0, -1) == [b"{p}live"]
    assert (node.stored(), node.caches.evictor.evicted) == ({"{p}live"}, 0)


async def test_idle_eviction_index_empties_and_is_then_left_alone(
    node: EvictingNode, monkeypatch: pytest.MonkeyPatch
) -> None:
    now_s = 0.0
    monkeypatch.setattr(eviction, "steady_s", lambda: now_s)
    keys = ["alone", *(f"{{p}}{number}" for number in range(3 * eviction.PAGE_MIN))]
    await node.ask("/cache/mput", items=[{"key": key, "value": 1, "ttl_ms": 1} for key in keys], evictable=True)
    wait_until(lambda: not node.stored(), "the values to expire")
    now_s += eviction.SWEEP_EVERY_S
    await node.caches.evictor.maintain(node.link)
    assert node.kinds_of_keys() == set()
    node.scripts.calls.clear()
    now_s += eviction.SWEEP_EVERY_S
    await node.caches.evictor.maintain(node.link)
    assert node.scripts.calls == []


async def test_values_of_one_mput_are_evicted_in_few_rounds(node: EvictingNode) -> None:
    for batch in range(3):
        items = [{"key": f"{batch}-{number}", "value": VALUE, "ttl_ms": HOUR_MS} for number in range(500)]
        await node.ask("/cache/mput", items=items, evictable=True)
        node.next_millisecond()
    await node.evict(keep=500)
    assert {key[0] for key in node.stored()} == {"2"}
    assert node.scripts.calls.count("cache.list_evictable") <= 4 * PARTITIONS


async def test_tiny_cache_is_evicted_only_when_new_work_would_be_refused(node: EvictingNode) -> None:
    node.link.memory.on_update = lambda: None
    await node.put("first code")
    node.fill_to(84)
    await node.caches.evictor.maintain(node.link)
    await node.put("second code")
    assert (node.stored(), node.link.memory.eviction.is_exhausted) == ({"first code", "second code"}, True)
    node.fill_to(85)
    assert node.link.memory.refusal is None
    await node.caches.evictor.maintain(node.link)
    assert (node.stored(), node.link.memory.refusal.code) == (set(), "store_nearly_full")


@pytest.mark.parametrize("fields", [{}, {"fill_token": True}], ids=["get_or_put", "cached"])
async def test_readers_of_a_skipped_fill_all_compute_it_at_once(node: EvictingNode, fields: dict[str, Any]) -> None:
    async def gets_a_lease() -> bool:
        """If it does, its value is skipped."""
        lease = await node.ask("/cache/get", key="k", fill_ms=60_000)
        assert "filling_ms" not in lease
        if "fill_token" in lease:
            assert (await node.put("k", **{name: lease[name] for name in fields}))["skipped"]
        return "fill_token" in lease

    node.fill_to(81)
    assert await gets_a_lease()
    # The pause lasts a second, which may be over before the next read.
    await eventually(lambda: negated(gets_a_lease()), "a read that gets no lease and does not wait")


async def negated(condition: Awaitable[bool]) -> bool:
    return not await condition


@pytest.mark.parametrize("percent", [81, 99, None], ids=["publishes pass", "publishes are refused", "out of memory"])
async def test_write_without_room_is_skipped_and_removes_the_old_value(
    node: EvictingNode, percent: int | None, caplog: pytest.LogCaptureFixture
) -> None:
    node.caches.subscribe()
    for key in "abc":
        await node.put(key)
        await node.ask("/cache/get", key=key)
    node.fill_to(percent or 0)
    skipped = {"ok": True, "version": 0, "skipped": True}
    with node.out_of_memory():
        assert await node.put("a", request_id="r1") == skipped
        items = [{"key": key, "value": 2, "ttl_ms": HOUR_MS} for key in ("b", "new")]
        many = await node.ask("/cache/mput", items=items, evictable=True, request_id="r2")
        assert many == {"ok": True, "results": [skipped, skipped]}
        for condition, code in (({"if_version": 0}, "version_mismatch"), ({"fill_token": "1"}, "fill_superseded")):
            refusal = await node.refusal("/cache/put", key="c", value=2, ttl_ms=1, evictable=True, **condition)
            assert refusal.code == code
    assert (node.stored(), len(node.near), node.caches.evictor.skipped_writes) == ({"c"}, 1, 3)
    assert "outcome" not in node.kinds_of_keys()
    assert caplog.text.count("no room for evictable values") == 1


async def test_repeat_without_evictable_is_the_same_request(node: EvictingNode) -> None:
    single = {"key": "k", "value": 1, "ttl_ms": HOUR_MS, "if_version": 0}
    for path, body in (("/cache/put", single), ("/cache/mput", {"items": [single | {"key": "m"}]})):
        first = await node.ask(path, **body, request_id=path, evictable=True)
        assert await node.ask(path, **body, request_id=path) == first


async def test_evictable_needs_a_ttl(node: EvictingNode) -> None:
    single = {"key": "k", "value": 1}
    for path, body in (("/cache/put", single), ("/cache/mput", {"items": [single]})):
        refusal = await node.refusal(path, **body, evictable=True)
        assert (refusal.code, refusal.fields["field"]) == ("field_invalid", "evictable")


async def test_memory_poll_of_the_evictor_also_lifts_the_limit_for_long_leases(node: EvictingNode) -> None:
    node.fill_to(96)
    node.link.lease_memory.update(node._info())
    assert node.link.lease_memory.refusal
    node.other_bytes = 0
    await node.caches.evictor.maintain(node.link)
    assert node.link.lease_memory.refusal is None
