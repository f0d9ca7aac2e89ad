"""Chooses the topics whose expired and dropped messages the metrics show, and finds out whether they have a consumer.

They need their own selection, because a topic that loses its messages is seldom among the largest.
"""

import heapq
import math
from collections.abc import Iterable
from typing import NamedTuple

from simpul_server.queue.listing.measured_rates import Rates
from simpul_server.queue.listing.topic_counts import Counted, Name
from simpul_server.runtime.clock import steady_s

RECENT_S = 900.0
"""A topic that has lost a message within this time comes first. It exceeds the window of SimpulTopicLosesMessages."""


class LossyTopic(NamedTuple):
    counted: Counted
    is_attended: bool
    """Whether a consumer waits, works or has just acknowledged a message, or deliveries are paused."""


class _Losses(NamedTuple):
    total: int
    changed_at_s: float
    """When this node last saw the total change; -inf if it never has."""


class LossyTopics:
    def __init__(self, rates: Rates, topics_max: int) -> None:
        self._rates = rates
        self._topics_max = topics_max
        self._losses: dict[Name, _Losses] = {}
        """Of the topics of the last count that have lost messages."""

    async def choose(self, topics: Iterable[Counted]) -> list[LossyTopic]:
        """The topics that have lost messages lately, then those that have lost most. Raises store errors."""
        now_s = steady_s()
        lossy = [topic for topic in topics if topic.expired or topic.dropped]
        self._losses = {topic.name: self._losses_of(topic, now_s) for topic in lossy}

        def rank(topic: Counted) -> tuple[bool, int]:
            losses = self._losses[topic.name]
            return now_s - losses.changed_at_s < RECENT_S, losses.total

        chosen = heapq.nlargest(self._topics_max, lossy, key=rank)
        idle_keys = [
            _ready_key(topic) for topic in chosen if not (topic.consumers or topic.inflight or topic.paused_out)
        ]
        rates = await self._rates.read(idle_keys) if idle_keys else {}
        unattended_keys = {key for key, (_, acknowledged_per_s) in rates.items() if not acknowledged_per_s}
        return [LossyTopic(topic, _ready_key(topic) not in unattended_keys) for topic in chosen]

    def _losses_of(self, topic: Counted, now_s: float) -> _Losses:
        total = topic.expired + topic.dropped
        before = self._losses.get(topic.name, _Losses(total, -math.inf))
        return before if total == before.total else _Losses(total, now_s)


def _ready_key(topic: Counted) -> bytes:
    return topic.partition.ready + topic.name
