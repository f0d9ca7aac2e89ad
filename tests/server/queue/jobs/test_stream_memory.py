"""How the memory of job streams is freed: by eviction, and at the end of a job's `keep`."""

import re
from collections.abc import AsyncIterator
from typing import Any

import pytest

from simpul_server.cache import eviction
from simpul_server.duties.queues import ProcessDueQueues
from simpul_server.duties.scheduler import DutyAssignment
from simpul_server.queue.streams.entries import stream_key
from tests.harness.clients.stream_text import GAP, items_in, value
from tests.harness.in_process.direct_jobs import HOUR_MS, Delivery, deliver
from tests.harness.in_process.direct_node import DirectLink, DirectNode
from tests.harness.support import RedisServer, wait_until

POINT_BYTES = 4_300
"""A little less than the size that the eviction index records for each stream and cached value of these tests."""


class StreamingNode(DirectNode):
    """A node whose Redis reports one percent of `maxmemory` for each stream and each cached value."""

    link: Any

    def __init__(self, server: RedisServer) -> None:
        super().__init__(DirectLink(server.port))
        self.redis = server.kept_client()
        self.topic = self.queues.topics.get("{a}")
        self.other_percent = 0
        self.link.execute = self._execute
        self.link.memory.on_update = lambda: None
        vars(self.scripts.primaries)["partitions_of"] = lambda _: [self.topic.partition]

    async def _execute(self, *command: Any) -> Any:
        return self._info() if command[0] == "INFO" else self.link.ask(*command)

    def _info(self) -> bytes:
        percent = self.other_percent + len(self.streams()) + self.cached_count()
        return b"used_memory:%d\r\nmaxmemory:%d\r\n" % (percent * POINT_BYTES, 100 * POINT_BYTES)

    def streams(self) -> list[int]:
        """The numbers of the jobs that have a stream."""
        return sorted(int(key.partition(b"\0")[2]) for key in self.redis.keys(self.topic.partition.job_stream + b"*"))

    def cached_count(self) -> int:
        return len(self.redis.keys(self.keys.cache_pattern))

    def index_size(self) -> int:
        return int(self.link.ask("ZCARD", self.topic.partition.evictable))

    def now_ms(self) -> int:
        seconds, microseconds = self.link.ask("TIME")
        return int(seconds) * 1000 + int(microseconds) // 1000

    async def start_jobs(self, count: int, keep_ms: int = HOUR_MS) -> list[Delivery]:
        deliveries = []
        for number in range(count):
            await self.ask("/queue/publish", topic="{a}", id=f"{number:02}", data=0, keep_finished_ms=keep_ms)
            deliveries.append(await deliver(self, "{a}", visibility_ms=HOUR_MS))
            await self.ask("/queue/emit", **deliveries[-1], number=1, items=[{"value": "first"}])
        return deliveries

    async def fill_cache(self, count: int) -> None:
        for number in range(count):
            await self.ask("/cache/put", key=f"{{a}}{number}", value="x" * 4_000, ttl_ms=HOUR_MS, evictable=True)

    async def evict(self, other_percent: int) -> None:
        self.other_percent = other_percent
        self.link.memory.update(self._info())
        await self.caches.evictor.maintain(self.link)


@pytest.fixture
async def streaming_node(any_server: RedisServer) -> AsyncIterator[StreamingNode]:
    node = StreamingNode(any_server)
    await node.begin()
    yield node
    node.subscriber.close()
    node.link.close()


@pytest.mark.parametrize(
    ("other_percent", "cached", "streams_left", "cached_left", "warns"),
    [
        pytest.param(40, 30, 20, 13, False, id="a full cache evicts no stream"),
        pytest.param(59, 10, 20, 2, False, id="the cache gives way first"),
        pytest.param(62, 0, 16, 0, False, id="streams are evicted above 80 percent"),
        pytest.param(70, 4, 8, 4, False, id="streams leave the cache its share"),
        pytest.param(76, 0, 2, 0, True, id="other data causes the warning"),
        pytest.param(83, 0, 0, 0, True, id="all streams go before new work is refused"),
    ],
)
async def test_oldest_streams_are_evicted_after_the_cache(
    streaming_node: StreamingNode, *, other_percent: int, cached: int, streams_left: int, cached_left: int, warns: bool
) -> None:
    await streaming_node.start_jobs(20)
    await streaming_node.fill_cache(cached)
    await streaming_node.evict(other_percent)
    assert streaming_node.streams() == list(range(20 - streams_left, 20))
    assert (streaming_node.cached_count(), streaming_node.index_size()) == (cached_left, streams_left + cached_left)
    memory = streaming_node.link.memory
    assert (memory.eviction.is_exhausted, memory.refusal) == (warns, None)
    evictor = streaming_node.caches.evictor
    assert (evictor.evicted_streams, evictor.evicted) == (20 - streams_left, cached - cached_left)


async def test_stream_evictions_are_logged_at_most_once_a_minute(
    streaming_node: StreamingNode, monkeypatch: pytest.MonkeyPatch, caplog: pytest.LogCaptureFixture
) -> None:
    for now_s in (0, 59, 60):
        monkeypatch.setattr(eviction, "steady_s", lambda now_s=now_s: now_s)
        await streaming_node.start_jobs(2)
        await streaming_node.evict(81)
        await streaming_node.ask("/queue/delete", topic="{a}", force=True)
    assert re.findall(r"streams of jobs are evicted \((\d+) since", caplog.text) == ["2", "6"]


async def test_expired_streams_and_evicted_outcomes_do_not_count_as_stream_evictions(
    streaming_node: StreamingNode, caplog: pytest.LogCaptureFixture
) -> None:
    await streaming_node.start_jobs(2)
    streaming_node.link.ask("DEL", *(stream_key(streaming_node.topic, job_id) for job_id in (b"00", b"01")))
    await streaming_node.ask("/cache/put", key="{a}", value=1, ttl_ms=HOUR_MS, evictable=True, request_id="r" * 16)
    assert streaming_node.index_size() == 4
    await streaming_node.evict(90)
    assert (streaming_node.index_size(), streaming_node.caches.evictor.evicted_streams) == (0, 0)
    assert "streams of jobs" not in caplog.text


@pytest.mark.parametrize(("other_percent", "is_refused"), [(84, False), (86, True)])
async def test_new_work_is_refused_only_after_all_pages_of_streams_are_evicted(
    streaming_node: StreamingNode, monkeypatch: pytest.MonkeyPatch, other_percent: int, is_refused: bool
) -> None:
    monkeypatch.setattr(eviction, "PAGE_MAX", 3)
    await streaming_node.start_jobs(10)
    await streaming_node.evict(other_percent)
    assert (streaming_node.streams(), streaming_node.link.memory.refusal is not None) == ([], is_refused)


async def test_streams_that_another_node_has_just_evicted_count_as_freed(streaming_node: StreamingNode) -> None:
    await streaming_node.start_jobs(20)
    await streaming_node.fill_cache(4)

    async def evict_first() -> None:
        for number in range(4):
            key = stream_key(streaming_node.topic, b"%02d" % number)
            partition = streaming_node.topic.partition
            streaming_node.link.ask("DEL", key)
            streaming_node.link.ask("ZREM", partition.evictable, key.removeprefix(partition.prefix))

    streaming_node.scripts.before["cache.list_evictable"] = evict_first
    await streaming_node.evict(62)
    assert (len(streaming_node.streams()), streaming_node.cached_count()) == (16, 4)
    assert streaming_node.caches.evictor.evicted_streams == 0, "the other node has counted them"


async def test_overestimated_cache_evicts_no_stream(streaming_node: StreamingNode) -> None:
    await streaming_node.start_jobs(10)
    await streaming_node.fill_cache(10)

    async def replace_cache_by_other_data() -> None:
        streaming_node.link.ask("DEL", *streaming_node.redis.keys(streaming_node.keys.cache_pattern))
        streaming_node.link.ask("ZREMRANGEBYRANK", streaming_node.topic.partition.evictable, 0, 9)
        streaming_node.other_percent += 10

    streaming_node.scripts.before["cache.list_evictable"] = replace_cache_by_other_data
    await streaming_node.evict(58)
    assert (len(streaming_node.streams()), streaming_node.link.memory.eviction.is_exhausted) == (10, False)


async def test_write_protects_a_stream_and_an_evicted_one_continues_after_a_gap(streaming_node: StreamingNode) -> None:
    oldest, evicted, *_ = await streaming_node.start_jobs(4)
    (seen,) = (await streaming_node.ask("/queue/read-stream", topic="{a}", id="01"))["items"]
    written_ms = streaming_node.now_ms()
    wait_until(lambda: streaming_node.now_ms() > written_ms, "the next millisecond")
    await streaming_node.ask("/queue/emit", **oldest, number=2, items=[{"value": "later"}])
    await streaming_node.evict(77)
    assert streaming_node.streams() == [0]
    await streaming_node.ask("/queue/emit", **evicted, number=2, items=[{"value": "later"}])
    for after in (None, seen["id"]):
        page = await streaming_node.ask("/queue/read-stream", topic="{a}", id="01", after=after)
        assert items_in(page) == [GAP, value(None, "later")]


async def test_purged_streams_leave_the_eviction_index(streaming_node: StreamingNode) -> None:
    for delivery in await streaming_node.start_jobs(3):
        await streaming_node.ask("/queue/bury", **delivery)
    await streaming_node.ask("/queue/purge", topic="{a}", ids=["00", "02"])
    assert (streaming_node.streams(), streaming_node.index_size()) == ([1], 1)


@pytest.mark.slow
@pytest.mark.first_cases(1)
async def test_owner_deletes_streams_when_keep_ends_also_if_a_consumer_comes_first(
    streaming_node: StreamingNode,
) -> None:
    done, cancelled, dead, _running = await streaming_node.start_jobs(4, keep_ms=1)
    await streaming_node.ask("/queue/ack", **done)
    await streaming_node.ask("/queue/nack", **cancelled, delay_ms=HOUR_MS)
    await streaming_node.ask("/queue/cancel", topic="{a}", id="01")
    await streaming_node.ask("/queue/bury", **dead)
    ended_s = streaming_node.now_ms() // 1000
    wait_until(lambda: streaming_node.now_ms() // 1000 > ended_s, "the end of keep, which is rounded up to a second")
    await streaming_node.ask("/queue/consume", topic="{a}", max=2)
    queues = streaming_node.queues
    owner = ProcessDueQueues(streaming_node.scripts, queues.topics, queues.moves)
    await owner.work(streaming_node.topic.partition, DutyAssignment(1, "n1"))
    assert (streaming_node.streams(), streaming_node.index_size()) == ([2, 3], 2)
