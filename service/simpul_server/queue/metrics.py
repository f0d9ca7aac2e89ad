"""Prometheus metrics of topics and consumers. Each topic is shown by the owner of its partition."""

import heapq
from collections.abc import Iterator, Mapping
from typing import NamedTuple

from prometheus_client.core import CounterMetricFamily, GaugeMetricFamily, Metric

from simpul_server.queue.admin.inspect import TopicState
from simpul_server.queue.context import QueueContext
from simpul_server.queue.listing import unattended
from simpul_server.queue.listing.own_topics import OwnTopics
from simpul_server.queue.listing.topic_counts import Counted
from simpul_server.queue.task_stats.counters import LABELS, SERIES_PER_TOPIC
from simpul_server.runtime.prometheus_helpers import gauge, gauges
from simpul_server.runtime.recent_result import RecentResult


class _Counts(NamedTuple):
    topics: list[Counted]
    unattended: list[TopicState]


class TopicMetrics:
    def __init__(self, own: OwnTopics, queues: QueueContext, series_max: int) -> None:
        self._own = own
        self._queues = queues
        self._series_max = series_max
        self._counts = RecentResult("counting topics for the metrics", self._count_topics)
        self._dead_tasks = RecentResult("counting dead letters by task", self._count_dead_tasks)
        queues.task_counters.series_max = SERIES_PER_TOPIC * series_max

    async def refresh(self) -> None:
        """Count the topics before the metrics are rendered."""
        if self._series_max:
            await self._counts.refresh()
            await self._dead_tasks.refresh()

    @property
    def _latest(self) -> _Counts:
        return self._counts.value or _Counts([], [])

    async def _count_topics(self) -> _Counts:
        topics = await self._own.counted()
        return _Counts(topics, await unattended.from_counts(self._queues, topics))

    async def _count_dead_tasks(self) -> dict[bytes, Mapping[str, int]]:
        """Dead letters by queue and task."""
        queues = self._queues
        most = heapq.nlargest(self._series_max, self._latest.topics, key=lambda topic: topic.dead)
        return {
            topic.name: await queues.dead_tasks.count(queues.topics.stored_as(topic.name.decode()), topic.dead)
            for topic in most
            if topic.dead
        }

    def _collect_tasks(self, topics: list[Counted]) -> Iterator[Metric]:
        yield from self._queues.task_counters.collect()
        dead_tasks = self._dead_tasks.value or {}
        dead = (
            ((*topic.name.decode().partition("\1")[::2], task), count)
            for topic in topics
            for task, count in dead_tasks.get(topic.name, {}).items()
        )
        shown = heapq.nlargest(SERIES_PER_TOPIC * self._series_max, dead, key=lambda series: series[1])
        yield gauge("simpul_task_dead_letters", "Dead letters of a task.", LABELS, shown)

    def collect(self) -> Iterator[Metric]:
        found, without_worker = self._latest
        is_counted = self._counts.value is not None
        # If there is room for some topics only, show those with the most messages.
        # Finished jobs only break ties, so that they hide no backlog from an alert.
        shown = heapq.nlargest(self._series_max, found, key=lambda topic: (topic.depth + topic.dead, topic.finished))
        labels = ["topic", "subscription"]
        depth = GaugeMetricFamily("simpul_topic_messages", "Messages in a topic, without dead letters.", labels=labels)
        age = GaugeMetricFamily(
            "simpul_topic_oldest_age_seconds", "Age of the message that is delivered next.", labels=labels
        )
        dead = GaugeMetricFamily("simpul_topic_dead_letters", "Dead letters in a topic.", labels=labels)
        longest = GaugeMetricFamily(
            "simpul_topic_longest_delivery_seconds",
            "How long the longest running delivery has lasted.",
            labels=labels,
        )
        ready_age = GaugeMetricFamily(
            "simpul_topic_ready_age_seconds", "How long the next message has been ready.", labels=labels
        )
        finished = GaugeMetricFamily("simpul_topic_finished_jobs", "Finished jobs that a topic keeps.", labels=labels)
        expired = CounterMetricFamily("simpul_topic_expired", "Messages of a topic that have expired.", labels=labels)
        for counted in shown:
            topic, _, subscription = counted.name.decode().partition("\1")
            depth.add_metric([topic, subscription], counted.depth)
            age.add_metric([topic, subscription], max(counted.oldest_age_ms, 0) / 1000)
            dead.add_metric([topic, subscription], counted.dead)
            longest.add_metric([topic, subscription], max(counted.longest_delivery_ms, 0) / 1000)
            ready_age.add_metric([topic, subscription], max(counted.ready_age_ms, 0) / 1000)
            finished.add_metric([topic, subscription], counted.finished)
            expired.add_metric([topic, subscription], counted.expired)
        yield from (depth, age, ready_age, dead, finished, expired, longest)
        yield from self._collect_tasks(found)
        yield gauge(
            "simpul_topic_without_worker",
            "1 for a topic that has a backlog and no worker.",
            labels,
            (((topic.topic, topic.subscription or ""), 1) for topic in without_worker[: self._series_max]),
        )
        if self._series_max:
            yield from gauges(
                ("simpul_topics_counted", "1 if this node has a recent count of its topics.", int(is_counted))
            )
        yield from gauges(
            (
                "simpul_topics_left_out",
                "Topics of this node that are not shown, because there are too many.",
                len(found) - len(shown),
            ),
            (
                "simpul_queue_consumers",
                "Requests on this node that wait for a message.",
                self._queues.waiting_consumers.parked,
            ),
        )
