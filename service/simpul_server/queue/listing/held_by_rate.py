"""Finds topics whose backlog waits only for their own rate limit."""

import heapq
from collections.abc import Iterable

from simpul_server.error_registry import SubscriptionUnknown
from simpul_server.queue.admin.inspect import state_of
from simpul_server.queue.context import QueueContext
from simpul_server.queue.listing import unattended
from simpul_server.queue.listing.topic_counts import Counted
from simpul_server.store.scripts.multi_call_requests import few_at_a_time

_CHECKS_AT_ONCE = 4


async def from_counts(queues: QueueContext, counts: Iterable[Counted]) -> list[Counted]:
    """Those of the topics that their rate holds back, the oldest backlog first. Raises store errors."""
    with_idle_consumers = filter(_has_backlog_and_idle_consumers, counts)
    candidates = heapq.nlargest(unattended.CHECKED_MAX, with_idle_consumers, key=lambda topic: topic.ready_age_ms)
    verdicts = await few_at_a_time((_is_rate_the_only_limit(queues, topic) for topic in candidates), _CHECKS_AT_ONCE)
    return [topic for topic, is_held in zip(candidates, verdicts, strict=True) if is_held]


def _has_backlog_and_idle_consumers(topic: Counted) -> bool:
    return topic.ready_age_ms >= unattended.BACKLOG_AGE_MS and topic.consumers > 0 and not topic.paused_out


async def _is_rate_the_only_limit(queues: QueueContext, topic: Counted) -> bool:
    """Only a pause, `concurrency` or a rate keeps ready messages from consumers that wait for them."""
    try:
        state = await state_of(queues, *topic.topic_and_subscription)
    except SubscriptionUnknown:  # removed since the count
        return False
    settings = state.settings
    has_rate = bool(settings.rate or settings.rate_per_s)
    has_free_slot = settings.concurrency is None or state.inflight < settings.concurrency
    return has_rate and has_free_slot and not settings.paused_out
