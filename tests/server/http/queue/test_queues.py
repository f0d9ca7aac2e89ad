"""GET /queues: all topics with what is in them."""

import asyncio
from collections.abc import Callable, Iterator
from typing import Any

import pytest

from simpul_server.keys import PARTITIONS
from simpul_server.queue.listing import cached_list, own_topics
from simpul_server.store.all_keys import how_many
from tests.harness.in_process.loop_node import LoopNode
from tests.harness.support import NewName, wait_until


@pytest.fixture
def prefix(loop_node: LoopNode, name: NewName) -> Iterator[str]:
    """Of three topics: `small` has the oldest message, `large` has most, `set` has a setting only."""
    prefix = f"{name()}/"
    publish(loop_node, f"{prefix}small", "a")
    wait_until(lambda: listed(loop_node, f"prefix={prefix}")[f"{prefix}small"]["oldest_age_ms"], "a millisecond")
    publish(loop_node, f"{prefix}large", "a", "b", "c")
    loop_node.post("/queue/settings", {"topic": f"{prefix}set", "max_deliveries": 2})
    yield prefix
    for topic in ("small", "large", "set"):
        loop_node.post("/queue/delete", {"topic": prefix + topic, "force": True})


def publish(node: LoopNode, topic: str, *data: str) -> None:
    assert node.post("/queue/publish", {"topic": topic, "messages": [{"data": one} for one in data]}).status == 200


def listed(node: LoopNode, query: str) -> dict[str, Any]:
    answer = node.get(f"/queues?{query}")
    assert answer.status == 200, answer
    return {one["topic"]: one for one in answer.json["topics"]}


@pytest.mark.parametrize(
    ("sort", "order"),
    [
        ("name", ["large", "set", "small"]),
        ("depth", ["large", "small", "set"]),
        ("oldest", ["small", "large", "set"]),
        ("dead", ["large", "set", "small"]),
    ],
)
def test_topics_come_in_the_order_that_is_asked_for_page_by_page(
    loop_node: LoopNode, prefix: str, sort: str, order: list[str]
) -> None:
    query, found = f"prefix={prefix}&sort={sort}&limit=1", []
    cursor: str | None = ""
    while cursor is not None:
        page = loop_node.get(f"/queues?{query}&cursor={cursor}").json
        found += [one["topic"].removeprefix(prefix) for one in page["topics"]]
        cursor = page["cursor"]
    assert found == order


def test_topics_whose_deliveries_run_longest_come_first(loop_node: LoopNode, prefix: str) -> None:
    loop_node.post("/queue/consume", {"topic": f"{prefix}small"})
    assert next(iter(listed(loop_node, f"prefix={prefix}&sort=running"))) == f"{prefix}small"


def test_the_history_counts_the_messages_of_all_topics(loop_node: LoopNode, prefix: str) -> None:
    counted = asyncio.run_coroutine_threadsafe(loop_node.context.topic_listing.totals(), loop_node.loop).result()
    assert counted[0] >= len(listed(loop_node, f"prefix={prefix}")) > 1


def test_topics_and_subscriptions_are_listed_separately_with_counts_by_state(loop_node: LoopNode, prefix: str) -> None:
    topic = f"{prefix}large"
    loop_node.post("/queue/consume", {"topic": topic})
    one = listed(loop_node, f"prefix={topic}")[topic]
    counts = [one[state] for state in ("ready", "delayed", "inflight", "waiting", "dead", "consumers")]
    assert counts == [2, 0, 1, 0, 0, 0]
    assert 0 <= one["oldest_age_ms"] < 60_000
    loop_node.post("/queue/subscribe", {"topic": f"{prefix}set", "subscription": "s"})
    loop_node.post("/queue/publish", {"topic": f"{prefix}set", "data": 1})
    rows = loop_node.get(f"/queues?prefix={prefix}set").json["topics"]
    assert [(row["subscription"], row["ready"]) for row in rows] == [(None, 0), ("s", 1)]
    loop_node.post("/queue/unsubscribe", {"topic": f"{prefix}set", "subscription": "s"})


@pytest.fixture
def rates_when_asked(loop_node: LoopNode) -> Iterator[None]:
    """The node does not report its rates by itself, so no report of its own falls between two of a test."""
    rates = loop_node.context.rates
    asyncio.run_coroutine_threadsafe(rates.stop(), loop_node.loop).result()
    yield
    loop_node.in_loop(rates.start)


@pytest.mark.usefixtures("rates_when_asked")
def test_rates_are_those_of_the_last_minute(loop_node: LoopNode, prefix: str) -> None:
    topic = f"{prefix}large"
    report_rates(loop_node, 60.0)
    publish(loop_node, topic, *"defgh")
    loop_node.post("/queue/publish", {"topic": topic, "data": "i"})
    receipt = loop_node.post("/queue/consume", {"topic": topic}).json["receipt"]
    loop_node.post("/queue/ack", {"topic": topic, "receipt": receipt})
    report_rates(loop_node, 60.0)
    one = listed(loop_node, f"prefix={topic}")[topic]
    assert (one["published_per_s"], one["acknowledged_per_s"]) == (0.1, 0.017)
    report_rates(loop_node, 60.0)
    assert listed(loop_node, f"prefix={topic}")[topic]["published_per_s"] == 0


def report_rates(node: LoopNode, within_s: float) -> None:
    """As the node does by itself every ten seconds."""
    asyncio.run_coroutine_threadsafe(node.context.rates.report(within_s), node.loop).result()


def count_as_owner(node: LoopNode) -> None:
    """As the node does by itself every 20 seconds."""
    asyncio.run_coroutine_threadsafe(node.context.own_topics.count(), node.loop).result()


@pytest.fixture
def many(loop_node: LoopNode, prefix: str, monkeypatch: pytest.MonkeyPatch) -> Iterator[str]:
    """The prefix of topics that are taken for many. Their owner counts them now, and again when a test says so."""
    monkeypatch.setattr(cached_list, "KEPT_FROM", 1)
    monkeypatch.setattr(cached_list, "KEPT_S", 0)
    own = loop_node.context.own_topics
    asyncio.run_coroutine_threadsafe(own.stop(), loop_node.loop).result()
    count_as_owner(loop_node)
    yield prefix
    loop_node.in_loop(own.start)


def calls_about_topics(node: LoopNode, act: Callable[[], object]) -> dict[str, int]:
    """How often each of the scripts that look at topics was called meanwhile."""

    def so_far() -> dict[str, int]:
        latency = node.context.scripts.latency
        return {name: sum(latency[f"queue.{name}"].counts) for name in ("topics", "count", "reports")}

    before = so_far()
    act()
    return {name: calls - before[name] for name, calls in so_far().items()}


@pytest.mark.parametrize("sort", ["name", "depth", "oldest", "dead"])
def test_with_many_topics_only_those_on_the_page_are_counted(loop_node: LoopNode, many: str, sort: str) -> None:
    made = calls_about_topics(loop_node, lambda: listed(loop_node, f"prefix={many}&sort={sort}&limit=1"))
    assert made == {"topics": 0, "count": 1, "reports": PARTITIONS + 1}


def test_with_many_topics_the_order_is_from_the_last_count_and_the_numbers_are_current(
    loop_node: LoopNode, many: str
) -> None:
    publish(loop_node, f"{many}small", *"bcdef")
    page = f"prefix={many}&sort=depth&limit=1"
    assert {name: one["ready"] for name, one in listed(loop_node, page).items()} == {f"{many}large": 3}
    count_as_owner(loop_node)
    assert {name: one["ready"] for name, one in listed(loop_node, page).items()} == {f"{many}small": 6}


def test_topics_with_most_dead_letters_come_first(loop_node: LoopNode, many: str) -> None:
    for topic in ("set", "small", "small"):
        publish(loop_node, many + topic, "bad")
        taken = loop_node.post("/queue/consume", {"topic": many + topic}).json
        assert loop_node.post("/queue/bury", {"topic": many + topic, "receipt": taken["receipt"]}).status == 200
    count_as_owner(loop_node)
    shown = {
        name.removeprefix(many): one["dead"] for name, one in listed(loop_node, f"prefix={many}&sort=dead").items()
    }
    assert list(shown.items()) == [("small", 2), ("set", 1), ("large", 0)]
    assert list(listed(loop_node, f"prefix={many}&sort=dead&limit=1")) == [f"{many}small"]


def test_a_topic_that_was_deleted_since_the_last_count_is_not_listed(loop_node: LoopNode, many: str) -> None:
    loop_node.post("/queue/delete", {"topic": f"{many}small"})
    assert set(listed(loop_node, f"prefix={many}&sort=depth")) == {f"{many}large", f"{many}set"}


def test_metrics_of_many_topics_ask_redis_nothing_about_them(loop_node: LoopNode, many: str) -> None:
    assert not any(calls_about_topics(loop_node, lambda: loop_node.get("/metrics")).values())
    large = f'simpul_topic_messages{{subscription="",topic="{many}large"}} 3.0'
    wait_until(lambda: large in loop_node.get("/metrics").body.decode(), "a scrape that has the latest count")


def test_topics_are_not_counted_for_later_where_redis_has_too_few_keys_for_many(
    loop_node: LoopNode, many: str, monkeypatch: pytest.MonkeyPatch
) -> None:
    def beat() -> None:
        own = loop_node.context.own_topics
        asyncio.run_coroutine_threadsafe(own.count_if_many(), loop_node.loop).result()

    async def keys() -> int:
        return await how_many(loop_node.context.primaries)

    there = asyncio.run_coroutine_threadsafe(keys(), loop_node.loop).result()
    assert there > PARTITIONS
    monkeypatch.setattr(own_topics, "KEYS_FROM", 2 * there)
    assert not any(calls_about_topics(loop_node, beat).values())
    monkeypatch.setattr(own_topics, "KEYS_FROM", there // 2)
    assert calls_about_topics(loop_node, beat)["topics"] == PARTITIONS


@pytest.mark.parametrize(
    ("query", "field"),
    [
        ("sort=size", "sort"),
        ("limit=0", "limit"),
        ("limit=101", "limit"),
        ("cursor=x", "cursor"),
        ("cursor=k6RuYW1lAMQBYQ&sort=depth", "cursor"),
        ("order=name", "order"),
    ],
)
def test_invalid_listing_query_is_refused_with_the_field_named(loop_node: LoopNode, query: str, field: str) -> None:
    answer = loop_node.get(f"/queues?{query}")
    assert (answer.status, answer.json["field"]) == (422, field)


def test_metrics_show_the_topics_with_most_messages_and_say_how_many_are_left_out(
    loop_node: LoopNode, prefix: str, monkeypatch: pytest.MonkeyPatch
) -> None:
    def lines(name: str) -> list[str]:
        text = loop_node.get("/metrics").body.decode()
        return [line for line in text.splitlines() if line.startswith(name) and (prefix in line or "{" not in line)]

    large = f'simpul_topic_messages{{subscription="",topic="{prefix}large"}} 3.0'
    wait_until(lambda: large in lines("simpul_topic_messages"), "a scrape that has the latest count")
    assert lines("simpul_topics_counted") == ["simpul_topics_counted 1.0"]
    monkeypatch.setattr(loop_node.context.topic_metrics, "_series_max", 0)
    assert lines("simpul_topic_messages") == []
    assert float(lines("simpul_topics_left_out")[0].split()[1]) >= 3
