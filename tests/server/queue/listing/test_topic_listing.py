"""A node lists a hundred thousand topics and goes on with its other work meanwhile."""

import asyncio
from itertools import count
from typing import Any, cast

import pytest

from simpul_server.keys import Keys, Partition
from simpul_server.queue.listing.list_topics import TopicListing
from simpul_server.queue.listing.measured_rates import REPORTED_MAX, Rates
from simpul_server.queue.listing.topic_counts import TOPICS as TOPICS_SCRIPT
from simpul_server.queue.listing.topic_summaries import REPORTS
from simpul_server.queue.topics import Topics
from simpul_server.runtime import time_slices
from simpul_server.store.scripts.script_call import Script
from simpul_server.store.scripts.script_reply import Reply
from simpul_server.store.scripts.scripts import Scripts
from tests.harness.in_process.script_replies import read_reply
from tests.harness.in_process.virtual_time import turns_of

TOPICS = 100_000
NAMES = [b"%d" % (number * 7919 % TOPICS) for number in range(TOPICS)]
PAGE = 250
"""Number of names in a reply of lua/queue/listing/topics.lua."""
KEYS = Keys("simpul")


class _Store:
    """A fake store with all topics in its first partition. It has no summaries, and keeps the last saved report."""

    def __init__(self) -> None:
        self.saved_report = b""

    async def call(
        self, script: Script, place: Partition, *_: Any, cursor: int = 0, report: bytes = b"", **__: Any
    ) -> Reply:
        if script is TOPICS_SCRIPT:
            await asyncio.sleep(0)
            page = NAMES[cursor : cursor + PAGE] if place is KEYS.partitions[0] else []
            return read_reply(script.name, [b"ok", b"%d" % (cursor + PAGE if page else 0), *page])
        if script is REPORTS:
            return read_reply(script.name, [b"ok", b""])
        self.saved_report = report
        return read_reply(script.name, [b"ok"])


async def test_listing_many_topics_yields_to_the_event_loop_while_it_sorts_and_searches(monkeypatch) -> None:
    async def iterations() -> int:
        scripts = cast("Scripts", _Store())
        listing = TopicListing(scripts, KEYS, Rates(scripts, KEYS, "n1", tuple))
        return await turns_of(listing.page("name", "no topic begins so", 100, "", (b"",)))

    monkeypatch.setattr(time_slices, "steady_s", lambda: 0)
    fast = await iterations()
    monkeypatch.setattr(time_slices, "steady_s", count().__next__)  # each time slice is over at once
    assert await iterations() >= fast + TOPICS // 10_000


def test_node_reports_the_rates_of_its_busiest_topics_only() -> None:
    store = _Store()
    rates = Rates(cast("Scripts", store), KEYS, "n1", tuple)
    topics = Topics(cast("Scripts", store), KEYS)
    for number in range(2 * REPORTED_MAX):
        rates.published(topics.get("x" * 400 + str(number)), 1)
    rates.published(topics.get("busy"), 2)
    asyncio.run(rates.report(1.0))
    assert b"busy" in store.saved_report
    assert len(store.saved_report) < REPORTED_MAX * 500


def test_a_node_knows_a_limited_number_of_topics(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr("simpul_server.queue.topics._KNOWN_MAX", 2)
    topics = Topics(cast("Scripts", _Store()), KEYS)
    first = topics.get("0")
    assert topics.get("0") is first
    assert topics.get("1") is not topics.get("2")
    assert topics.get("0") is not first
