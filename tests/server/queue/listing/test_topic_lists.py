"""Lists of topics: their order, their pages, and how seldom a long one is counted."""

import asyncio
import gc
from typing import Any, cast

import pytest

from simpul_server.api.visibility import ALL_NAMES
from simpul_server.cluster import paused_topics
from simpul_server.error_registry import StoreLoading
from simpul_server.keys import Keys
from simpul_server.queue.listing import cached_list, list_topics, own_topics, topic_summaries
from simpul_server.queue.listing import measured_rates as rates
from simpul_server.queue.listing.cached_list import KEPT_FROM, KEPT_S, CachedList
from simpul_server.queue.listing.list_topics import _listed
from simpul_server.queue.listing.own_topics import COUNTED_S, OwnTopics
from simpul_server.queue.listing.topic_counts import Counted
from simpul_server.queue.listing.topic_summaries import summary_of
from simpul_server.queue.metrics import TopicMetrics
from tests.harness.in_process.direct_node import DirectNode
from tests.harness.support import DEADLINE_S, eventually


class Time:
    """Manual control of the running event loop's clock."""

    def __init__(self, patched: pytest.MonkeyPatch) -> None:
        self.now = 1_000.0
        patched.setattr(asyncio.get_running_loop(), "time", lambda: self.now)


async def publish(node: DirectNode, topic: str, count: int = 1, **more: Any) -> None:
    await node.ask("/queue/publish", topic=topic, messages=[{"data": 1, **more}] * count)


async def listed(node: DirectNode, **more: Any) -> list[str]:
    return [one["topic"] for one in (await node.ask("/queues", **more))["topics"]]


async def five_topics(node: DirectNode) -> None:
    """Each is the first in one order."""
    await publish(node, "a", delay_ms=60_000)
    await publish(node, "oldest")
    await publish(node, "running")
    await node.ask("/queue/consume", topic="running")
    await asyncio.sleep(0.002)  # so that the times of the others differ
    await publish(node, "deep", 3)
    await publish(node, "graves", 2)
    for _ in range(2):
        taken = await node.ask("/queue/consume", topic="graves")
        await node.ask("/queue/bury", topic="graves", receipt=taken["receipt"])


@pytest.mark.slow
@pytest.mark.parametrize("is_summed_up", [False, True])
@pytest.mark.parametrize(
    ("sort", "first"),
    [("name", "a"), ("depth", "deep"), ("dead", "graves"), ("oldest", "oldest"), ("running", "running")],
)
async def test_the_order_decides_which_topic_is_first(
    direct_node: DirectNode, monkeypatch: pytest.MonkeyPatch, sort: str, first: str, is_summed_up: bool
) -> None:
    """Also if the order comes from what the owners of the partitions have counted."""
    await five_topics(direct_node)
    if is_summed_up:
        monkeypatch.setattr(cached_list, "KEPT_FROM", 5)
        await own(direct_node).count()
        direct_node.scripts.calls.clear()
    assert (await listed(direct_node, sort=sort))[0] == first
    pages, cursor = list[str](), cast(str | None, "")
    while cursor is not None:
        page = await direct_node.ask("/queues", sort=sort, limit=1, cursor=cursor)
        pages += [one["topic"] for one in page["topics"]]
        cursor = page["cursor"]
    assert (pages[0], sorted(pages)) == (first, ["a", "deep", "graves", "oldest", "running"])
    assert ("queue.topics" in direct_node.scripts.calls) is not is_summed_up


async def test_last_page_has_no_cursor_and_a_cursor_is_bound_to_its_sort_order(direct_node: DirectNode) -> None:
    for topic in ("a1", "a2", "b"):
        await publish(direct_node, topic)
    page = await direct_node.ask("/queues", prefix="a", limit=2)
    assert ([one["topic"] for one in page["topics"]], page["cursor"]) == (["a1", "a2"], None)
    cursor = (await direct_node.ask("/queues", limit=1))["cursor"]
    refused = await direct_node.refusal("/queues", limit=1, cursor=cursor, sort="depth")
    assert (refused.fields["field"], "sorted by name" in refused.detail) == ("cursor", True)


async def test_listed_topic_shows_its_counts_and_ages(direct_node: DirectNode) -> None:
    await publish(direct_node, "t", 2)
    await direct_node.ask("/queue/settings", topic="t", max_length=2)
    (before,) = (await direct_node.ask("/queues"))["topics"]
    assert (before["is_full"], before["oldest_age_ms"] is None, before["longest_delivery_ms"]) == (True, False, None)
    await direct_node.ask("/queue/consume", topic="t", max=2)
    (after,) = (await direct_node.ask("/queues"))["topics"]
    assert (after["inflight"], after["oldest_age_ms"], after["longest_delivery_ms"] is None) == (2, None, False)


@pytest.mark.parametrize("is_summed_up", [False, True])
async def test_sort_paused_lists_paused_topics_and_subscriptions_first(
    direct_node: DirectNode, monkeypatch: pytest.MonkeyPatch, is_summed_up: bool
) -> None:
    await publish(direct_node, "active")
    await direct_node.ask("/queue/pause", topic="empty", publish=True)
    await direct_node.ask("/queue/subscribe", topic="events", subscription="audit")
    await direct_node.ask("/queue/pause", topic="events", subscription="audit", consume=True)
    if is_summed_up:
        monkeypatch.setattr(cached_list, "KEPT_FROM", 2)
        await own(direct_node).count()
    topics = (await direct_node.ask("/queues", sort="paused"))["topics"]
    assert [(topic["topic"], topic["subscription"], topic["paused_in"], topic["paused_out"]) for topic in topics] == [
        ("empty", None, True, False),
        ("events", "audit", False, True),
        ("active", None, False, False),
        ("events", None, False, False),
    ]


async def test_pauses_for_the_status_are_found_without_sorting_all_topics(
    direct_node: DirectNode, monkeypatch: pytest.MonkeyPatch
) -> None:
    await publish(direct_node, "active")
    for topic in ("resumed", "billing", "audit"):
        await direct_node.ask("/queue/pause", topic=topic, publish=True)
    monkeypatch.setattr(cached_list, "KEPT_FROM", 2)
    await own(direct_node).count()
    await direct_node.ask("/queue/pause", topic="resumed", publish=False)
    monkeypatch.delattr(list_topics, "_sorted_in_chunks")
    monkeypatch.setattr(paused_topics, "WAIT_S", DEADLINE_S)
    listing = list_topics.TopicListing(direct_node.scripts, direct_node.keys, direct_node.queues.rates)
    paused = await paused_topics.PausedTopics(listing).current(ALL_NAMES, is_store_usable=True)
    assert [topic.topic for topic in paused or ()] == ["audit", "billing"]


def test_what_began_in_this_millisecond_has_an_age() -> None:
    counted = Counted(b"t", Keys("test").partitions[0], 5, 1, 0, 1, 0, 0, 0, 0, longest_delivery_ms=0)
    listed = _listed(counted, {counted.partition.ready + b"t": (0.0, 0.0)})
    assert (listed.oldest_age_ms, listed.longest_delivery_ms) == (0, 0)
    assert (summary_of(counted).next_published_ms, summary_of(counted).running_since_ms) == (5, 5)


async def test_all_topics_together_have_a_depth_and_dead_letters(direct_node: DirectNode) -> None:
    await five_topics(direct_node)
    assert await direct_node.topics.totals() == (6, 2)


async def test_history_has_a_depth_only_while_the_topic_is_among_the_largest(
    direct_node: DirectNode, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(list_topics, "TOPICS_KEPT", 1)
    for topic, count in (("a", 1), ("b", 2), ("a", 2)):
        await publish(direct_node, topic, count)
        await direct_node.topics.totals()
    days = [await direct_node.topics.day_of(topic, None) for topic in "abc"]
    assert [[one.depth for one in day.moments] for day in days] == [[1, None, 3, 3], [2, None, 2], [0]]


async def test_partition_owners_store_summaries_if_there_are_many_topics(
    direct_node: DirectNode, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(own_topics, "KEYS_FROM", 1)
    await publish(direct_node, "t")
    assert await topic_summaries.read(direct_node.scripts, direct_node.keys.partitions) is None
    assert await own(direct_node).count_if_many() > 0
    summaries = await topic_summaries.read(direct_node.scripts, direct_node.keys.partitions)
    assert summaries
    assert [(one.name, one.depth) for some in summaries for one in some] == [(b"t", 1)]


async def test_few_topics_are_not_counted_in_the_background(
    direct_node: DirectNode, monkeypatch: pytest.MonkeyPatch
) -> None:
    keys = int(await direct_node.link.execute("DBSIZE"))
    for least, calls in ((keys + 1, False), (keys, True)):
        monkeypatch.setattr(own_topics, "KEYS_FROM", least)
        direct_node.scripts.calls.clear()
        await own(direct_node).count_if_many()
        assert bool(direct_node.scripts.calls) is calls


# -- lists that are kept


class Made:
    """Lists of one partition; the number of the latest is in each."""

    def __init__(self, length: int) -> None:
        self.times = 0
        self.length = length

    async def __call__(self) -> list[list[int]]:
        self.times += 1
        await asyncio.sleep(0)
        return [[self.times] * self.length]


@pytest.mark.parametrize(
    ("length", "age_s", "times"),
    [(KEPT_FROM, KEPT_S - 0.5, 1), (KEPT_FROM, KEPT_S, 2), (KEPT_FROM - 1, 0.0, 2)],
)
async def test_long_list_is_cached_for_a_while(
    monkeypatch: pytest.MonkeyPatch, length: int, age_s: float, times: int
) -> None:
    time, kept = Time(monkeypatch), CachedList(Made(length))
    assert list(await asyncio.gather(kept.get(), kept.get())) == [[[1] * length]] * 2, "those who ask at once share it"
    time.now += age_s
    assert (await kept.get())[0][0] == times


async def test_failed_refresh_without_waiters_logs_no_unhandled_exception() -> None:
    async def fail() -> list[list[int]]:
        await asyncio.sleep(0)
        raise StoreLoading()

    errors: list[Any] = []
    asyncio.get_running_loop().set_exception_handler(lambda _, context: errors.append(context))
    asking = asyncio.create_task(CachedList(fail).get())
    await asyncio.sleep(0)
    asking.cancel()
    await asyncio.wait([asking])
    for _ in range(5):
        await asyncio.sleep(0)
    del asking
    gc.collect()
    assert errors == []


# -- metrics


def own(node: DirectNode) -> OwnTopics:
    return OwnTopics(node.scripts, node.scripts.primaries, lambda: node.keys.partitions)


def shown(metrics: TopicMetrics) -> dict[tuple[str, str], float]:
    """By name and topic."""
    return {
        (one.name, one.labels.get("topic", "")): one.value for family in metrics.collect() for one in family.samples
    }


async def test_metrics_show_the_topics_with_the_most_messages(direct_node: DirectNode) -> None:
    await five_topics(direct_node)
    metrics = TopicMetrics(own(direct_node), direct_node.queues, 2)
    assert shown(metrics)["simpul_topics_counted", ""] == 0
    await metrics.refresh()
    found = shown(metrics)
    assert {topic: value for (name, topic), value in found.items() if name == "simpul_topic_messages"} == {
        "deep": 3,
        "graves": 0,
    }
    assert (found["simpul_topic_dead_letters", "graves"], found["simpul_topic_oldest_age_seconds", "graves"]) == (2, 0)
    assert found["simpul_topic_longest_delivery_seconds", "deep"] == 0
    assert (found["simpul_topics_counted", ""], found["simpul_topics_left_out", ""]) == (1, 3)
    direct_node.scripts.before["queue.topics"] = _loading
    await metrics.refresh()
    assert shown(metrics)["simpul_topics_counted", ""] == 0, "no old numbers"


def _loading() -> None:
    raise StoreLoading()


async def test_metrics_without_topics_ask_redis_nothing(direct_node: DirectNode) -> None:
    metrics = TopicMetrics(own(direct_node), direct_node.queues, 0)
    await metrics.refresh()
    assert ("simpul_topics_counted", "") not in shown(metrics), "its 0 would raise an alert"
    assert direct_node.scripts.calls == []


@pytest.mark.parametrize(
    ("least", "age_s", "is_kept"), [(2, COUNTED_S - 0.5, True), (2, COUNTED_S, False), (3, 0.0, False)]
)
async def test_metrics_use_the_counts_of_the_background(
    direct_node: DirectNode, monkeypatch: pytest.MonkeyPatch, least: int, age_s: float, is_kept: bool
) -> None:
    time = Time(monkeypatch)
    await publish(direct_node, "a")
    await publish(direct_node, "b")
    monkeypatch.setattr(cached_list, "KEPT_FROM", least)
    owned = [*direct_node.keys.partitions]
    topics = OwnTopics(direct_node.scripts, direct_node.scripts.primaries, lambda: owned)
    await topics.count()
    time.now += age_s
    direct_node.scripts.calls.clear()
    assert len(await topics.counted()) == 2
    assert (direct_node.scripts.calls == []) is is_kept
    owned.remove(direct_node.keys.partition_of(b"a"))
    assert [one.name for one in await topics.counted()] == [b"b"]


# -- rates


async def test_rate_of_slow_jobs_is_steady_between_their_ends(direct_node: DirectNode) -> None:
    await publish(direct_node, "t", 5)
    shown = []
    for interval in range(12):
        if interval % 3 == 0:  # a job ends every 30 s
            await direct_node.ask(
                "/queue/ack", topic="t", receipt=(await direct_node.ask("/queue/consume", topic="t"))["receipt"]
            )
        await direct_node.queues.rates.report(10.0)
        (listed,) = (await direct_node.ask("/queues"))["topics"]
        current = (await direct_node.ask("/queues/history", topic="t"))["moments"][-1]
        shown += [listed["acknowledged_per_s"], current["acknowledged_per_s"]]
    assert set(shown[12:]) == {0.033}


async def test_rates_are_reported_until_they_reach_zero(
    direct_node: DirectNode, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(rates, "REPORT_INTERVAL_S", 0.01)
    monkeypatch.setattr(rates, "WINDOW_S", 0.0)  # only the last interval
    own_rates = direct_node.queues.rates
    await own_rates.report(1.0)
    assert direct_node.scripts.calls == []
    await publish(direct_node, "t", 4)
    await own_rates.report(2.0)
    (listed,) = (await direct_node.ask("/queues"))["topics"]
    assert listed["published_per_s"] == 2
    direct_node.scripts.calls.clear()
    await own_rates.report(1.0)
    await own_rates.report(1.0)
    assert direct_node.scripts.calls == ["queue.save_report"]
    own_rates.start()
    await publish(direct_node, "t", 4)
    await eventually(lambda: direct_node.scripts.calls.count("queue.save_report") == 3, "the rates and their end")
    await own_rates.stop()
