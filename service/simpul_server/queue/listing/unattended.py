"""Finds topics that have a backlog and no worker."""

import heapq
from collections.abc import Iterable

from simpul_server.queue.admin.inspect import TopicState, state_of
from simpul_server.queue.context import QueueContext
from simpul_server.queue.listing.list_topics import ListedTopic, TopicListing
from simpul_server.queue.listing.topic_counts import Counted
from simpul_server.store.scripts.multi_call_requests import few_at_a_time

BACKLOG_AGE_MS = 300_000
"""Younger messages are no backlog: programs often publish before their workers start."""
CHECKED_MAX = 100
"""Only this many topics are checked, those whose next message has been ready longest."""
_CHECKS_AT_ONCE = 4
_EVERY_NAME = (b"",)


async def in_cluster(queues: QueueContext, listing: TopicListing) -> list[TopicState]:
    """The unattended topics of all partitions, the oldest backlog first. Raises store errors."""
    page = await listing.page("ready_age", "", CHECKED_MAX, "", _EVERY_NAME)
    return await _confirm(queues, [(topic.topic, topic.subscription) for topic in page.topics if _is_idle(topic)])


async def among(queues: QueueContext, counted: Iterable[Counted]) -> list[TopicState]:
    """The unattended topics among these. Redis is queried only for candidates. Raises store errors."""
    oldest = heapq.nlargest(CHECKED_MAX, filter(_is_idle, counted), key=lambda topic: topic.ready_age_ms)
    names = (topic.name.decode().partition("\1") for topic in oldest)
    return await _confirm(queues, [(topic, subscription or None) for topic, _, subscription in names])


def _is_idle(topic: Counted | ListedTopic | TopicState) -> bool:
    return (topic.ready_age_ms or 0) >= BACKLOG_AGE_MS and not topic.inflight and not topic.consumers


async def _confirm(queues: QueueContext, names: list[tuple[str, str | None]]) -> list[TopicState]:
    """Leave out topics that are paused, and those whose worker is only between two messages."""
    if not names:
        return []
    states = await few_at_a_time((state_of(queues, *name) for name in names), _CHECKS_AT_ONCE)
    keys = [topic.partition.ready + topic.name_in_keys for topic in (queues.topics.get(*name) for name in names)]
    rates = await queues.rates.read(keys)
    acknowledged_per_s = (rates[key][1] for key in keys)
    return [
        state
        for state, rate in zip(states, acknowledged_per_s, strict=True)
        if _is_idle(state) and not state.settings.paused_out and not rate
    ]
