"""The metrics of lost messages, pauses, rates and blocked keys: which topics they show, and how many."""

import asyncio
from collections.abc import Callable
from functools import partial
from typing import Any

import pytest

from simpul_server.queue.listing import lossy_topics, unattended
from simpul_server.queue.listing.own_topics import OwnTopics
from simpul_server.queue.metrics import TopicMetrics
from simpul_server.queue.publishing import pause_refusals
from tests.harness.in_process.direct_node import DirectNode
from tests.harness.support import eventually


def metrics_of(node: DirectNode, series_max: int) -> TopicMetrics:
    own = OwnTopics(node.scripts, node.scripts.primaries, lambda: node.keys.partitions)
    return TopicMetrics(own, node.queues, series_max)


async def scrape(metrics: TopicMetrics, name: str) -> dict[str, float]:
    """The values of simpul_topic_{name}, by their labels."""
    await metrics._counts.refresh(wait_s=50)  # a scrape would give up on a slow machine
    samples = (sample for family in metrics.collect() for sample in family.samples)
    return {
        " ".join(filter(None, sample.labels.values())): sample.value
        for sample in samples
        if sample.name == f"simpul_topic_{name}"
    }


async def drop(node: DirectNode, topic: str, count: int) -> None:
    """Leave the topic with one message, after it has dropped `count` more."""
    await node.ask("/queue/settings", topic=topic, max_length=1, overflow="drop_oldest")
    await node.ask("/queue/purge", topic=topic, state="ready")
    for _ in range(count + 1):
        await node.ask("/queue/publish", topic=topic, data=1)


@pytest.fixture
def pass_time(monkeypatch: pytest.MonkeyPatch) -> Callable[[float], None]:
    elapsed_s = [0.0]
    for module in (lossy_topics, pause_refusals):
        monkeypatch.setattr(module, "steady_s", lambda: sum(elapsed_s))
    return elapsed_s.append


async def test_small_topic_that_loses_messages_now_is_shown_before_past_losses(
    direct_node: DirectNode, pass_time: Callable[[float], None]
) -> None:
    metrics = metrics_of(direct_node, 1)
    await direct_node.ask("/queue/publish", topic="large", messages=[{"data": 1}] * 9)
    await drop(direct_node, "past", 5)
    await drop(direct_node, "now", 1)
    assert await scrape(metrics, "dropped_total") == {"large": 0, "past": 5}
    await drop(direct_node, "now", 1)
    assert await scrape(metrics, "dropped_total") == {"large": 0, "now": 2}
    assert await scrape(metrics, "expired_total") == {"large": 0, "now": 0}
    assert await scrape(metrics, "attended") == {"now": 0}
    pass_time(lossy_topics.RECENT_S)
    assert await scrape(metrics, "attended") == {"past": 0}


async def test_lossy_subscription_is_attended_during_a_delivery_and_after_its_ack(direct_node: DirectNode) -> None:
    metrics, audit = metrics_of(direct_node, 5), {"topic": "events", "subscription": "audit"}
    await direct_node.ask("/queue/subscribe", **audit)
    await direct_node.ask("/queue/settings", **audit, max_length=1, overflow="drop_oldest")
    for _ in range(2):
        await direct_node.ask("/queue/publish", topic="events", data=1)
    assert await scrape(metrics, "attended") == {"events audit": 0}
    delivery = await direct_node.ask("/queue/consume", **audit)
    assert await scrape(metrics, "attended") == {"events audit": 1}
    await direct_node.ask("/queue/ack", **audit, receipt=delivery["receipt"])
    await direct_node.queues.rates.report(10)
    assert await scrape(metrics, "attended") == {"events audit": 1}


async def test_paused_topics_are_shown_beside_larger_ones_up_to_the_limit(direct_node: DirectNode) -> None:
    metrics = metrics_of(direct_node, 1)
    for topic, size in (("large", 9), ("both", 2), ("smaller", 1)):
        await direct_node.ask("/queue/publish", topic=topic, messages=[{"data": 1}] * size)
    for topic in ("both", "smaller"):
        await direct_node.ask("/queue/pause", topic=topic, publish=True, consume=True)
    assert await scrape(metrics, "paused") == {"both publish": 1, "both consume": 1}
    await direct_node.ask("/queue/pause", topic="both", publish=False)
    assert await scrape(metrics, "paused") == {"smaller publish": 1, "both consume": 1}


@pytest.mark.parametrize(
    ("path", "body"),
    [
        pytest.param("/queue/publish", {"data": 1}, id="message"),
        pytest.param("/queue/publish", {"messages": [{"data": 1}] * 2}, id="messages"),
        pytest.param("/queue/publish", {"data": 1, "key": "k", "coalesce": True}, id="coalesced"),
        pytest.param("/queue/batch", {"messages": [{"data": 1}]}, id="batch"),
        pytest.param("/queue/run-schedule", {"name": "nightly"}, id="schedule"),
    ],
)
async def test_refusal_by_a_pause_is_shown_for_five_minutes(
    direct_node: DirectNode, pass_time: Callable[[float], None], path: str, body: dict[str, Any]
) -> None:
    metrics = metrics_of(direct_node, 5)
    await direct_node.ask("/queue/schedule", topic="t", name="nightly", cron="0 3 * * *", data=1)
    await direct_node.ask("/queue/pause", topic="t", publish=True)
    assert await scrape(metrics, "refused_by_pause") == {}
    assert (await direct_node.refusal(path, topic="t", **body)).code == "topic_paused"
    pass_time(299)
    assert await scrape(metrics, "refused_by_pause") == {"t": 1}
    pass_time(1)
    assert await scrape(metrics, "refused_by_pause") == {}


async def test_child_jobs_that_a_pause_holds_back_count_as_a_refusal(direct_node: DirectNode) -> None:
    metrics = metrics_of(direct_node, 5)
    await direct_node.ask("/queue/pause", topic="children", publish=True)
    await direct_node.ask("/queue/publish", topic="parents", data=1)
    parent = {"topic": "parents", "receipt": (await direct_node.ask("/queue/consume", topic="parents"))["receipt"]}
    children = {"name": "ship", "children_topic": "children", "count": 1, "messages": [{"data": 1}]}
    await direct_node.ask("/queue/children", **parent, **children)
    assert await scrape(metrics, "refused_by_pause") == {"children": 1}


@pytest.mark.parametrize("end", ["sleep", "cancel"])
async def test_failing_job_no_longer_blocks_its_key_once_it_sleeps_or_is_cancelled(
    direct_node: DirectNode, end: str
) -> None:
    metrics, ask = metrics_of(direct_node, 1), partial(direct_node.ask, topic="t")
    await direct_node.ask("/queue/publish", topic="large", messages=[{"data": 1}] * 9)
    await ask("/queue/settings", max_deliveries=35)
    await ask("/queue/publish", messages=[{"id": name, "key": "k", "data": 1} for name in ("holder", "b", "c")])
    for _ in range(6):
        await ask("/queue/kick")
        await ask("/queue/nack", receipt=(await ask("/queue/consume"))["receipt"], error="boom", delay_ms=3_600_000)
    await asyncio.sleep(0.002)  # so that the age is not 0
    assert set(await scrape(metrics, "key_blocked_seconds")) == {"t"}
    if end == "cancel":
        await ask("/queue/cancel", id="holder")
    else:
        await ask("/queue/kick")
        receipt = (await ask("/queue/consume"))["receipt"]
        await ask("/queue/suspend", receipt=receipt, name="nap", kind="sleep", duration_ms=3_600_000)
    assert await scrape(metrics, "key_blocked_seconds") == {}


@pytest.mark.parametrize(("series_max", "shown"), [(0, set()), (2, {"a", "c"})])
async def test_only_the_latest_refusals_by_a_pause_are_shown(
    direct_node: DirectNode, series_max: int, shown: set[str]
) -> None:
    metrics = metrics_of(direct_node, series_max)
    for topic in ("a", "b", "a", "c"):
        await direct_node.ask("/queue/pause", topic=topic, publish=True)
        await direct_node.refusal("/queue/publish", topic=topic, data=1)
    await direct_node.ask("/queue/settings", topic="full", max_length=1)
    await direct_node.ask("/queue/publish", topic="full", data=1)
    assert (await direct_node.refusal("/queue/publish", topic="full", data=1)).code == "topic_full"
    assert set(await scrape(metrics, "refused_by_pause")) == shown


async def test_waiting_messages_are_shown_for_the_largest_topics(direct_node: DirectNode) -> None:
    await direct_node.ask("/queue/publish", topic="keyed", messages=[{"key": "k", "data": 1}] * 4)
    await direct_node.ask("/queue/publish", topic="plain", messages=[{"data": 1}] * 3)
    await direct_node.ask("/queue/publish", topic="small", messages=[{"key": "k", "data": 1}] * 2)
    assert await scrape(metrics_of(direct_node, 2), "waiting_messages") == {"keyed": 3, "plain": 0}


HOURLY = {"rate": 1, "per_ms": 3_600_000}


@pytest.mark.parametrize("subscription", [None, "audit"])
@pytest.mark.parametrize(
    ("settings", "is_paused", "is_held"),
    [
        pytest.param(HOURLY, False, True, id="rate"),
        pytest.param(HOURLY | {"concurrency": 2}, False, True, id="free slot"),
        pytest.param(HOURLY | {"concurrency": 1}, False, False, id="no free slot"),
        pytest.param({"concurrency": 1}, False, False, id="no rate"),
        pytest.param(HOURLY, True, False, id="paused"),
    ],
)
async def test_topic_is_held_by_rate_only_while_nothing_else_holds_its_backlog(
    direct_node: DirectNode,
    monkeypatch: pytest.MonkeyPatch,
    *,
    subscription: str | None,
    settings: dict[str, int],
    is_paused: bool,
    is_held: bool,
) -> None:
    metrics, ask = metrics_of(direct_node, 5), partial(direct_node.ask, topic="t")
    if subscription:
        ask = partial(ask, subscription=subscription)
        await ask("/queue/subscribe")
    await ask("/queue/settings", **settings)
    await direct_node.ask("/queue/publish", topic="t", messages=[{"data": 1}] * 3)
    await ask("/queue/consume", visibility_ms=3_600_000)
    await ask("/queue/pause", consume=is_paused)
    with monkeypatch.context() as patch:
        patch.setattr(unattended, "BACKLOG_AGE_MS", 0)
        assert await scrape(metrics, "held_by_rate") == {}, "it has no idle consumer"

    async def has_idle_consumer() -> bool:
        return bool((await ask("/queue/{topic}"))["consumers"])

    consumer = asyncio.create_task(ask("/queue/consume", wait_ms=60_000))
    try:
        await eventually(has_idle_consumer, "the consumer to wait")
        assert await scrape(metrics, "held_by_rate") == {}, "its messages are young"
        monkeypatch.setattr(unattended, "BACKLOG_AGE_MS", 0)
        labels = f"t {subscription}" if subscription else "t"
        assert await scrape(metrics, "held_by_rate") == ({labels: 1} if is_held else {})
    finally:
        consumer.cancel()
        await asyncio.wait([consumer])
