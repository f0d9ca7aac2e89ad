"""Prometheus metrics of topics and consumers. Each topic is shown by the owner of its partition."""

import asyncio
import heapq
import logging
from collections.abc import Iterator, Mapping

from prometheus_client.core import GaugeMetricFamily, Metric

from simpul_server.errors import SimpulError
from simpul_server.queue.admin.inspect import TopicState
from simpul_server.queue.context import QueueContext
from simpul_server.queue.listing import unattended
from simpul_server.queue.listing.own_topics import OwnTopics
from simpul_server.queue.listing.topic_counts import Counted
from simpul_server.queue.task_stats.counters import LABELS, SERIES_PER_TOPIC
from simpul_server.runtime.prometheus_helpers import gauge, gauges

log = logging.getLogger("simpul.queue")

COUNTED_WITHIN_S = 0.25
"""Longest time that a scrape waits for Redis."""


class TopicMetrics:
    def __init__(self, own: OwnTopics, queues: QueueContext, series_max: int) -> None:
        self._own = own
        self._queues = queues
        self._series_max = series_max
        self._found: list[Counted] | None = None
        self._unattended: list[TopicState] = []
        self._dead_tasks: dict[bytes, Mapping[str, int]] = {}
        """Dead letters by queue and task. The queue that was counted longest ago is first."""
        queues.task_counters.series_max = SERIES_PER_TOPIC * series_max

    async def refresh(self) -> None:
        """Count the topics before the metrics are rendered. If Redis does not respond, no topics are shown instead of
        old numbers."""
        if not self._series_max:
            return
        found, without_worker = None, []
        try:
            async with asyncio.timeout(COUNTED_WITHIN_S):
                found = await self._own.counted()
                without_worker = await unattended.among(self._queues, found)
                await self._count_dead_tasks(found)
        except (SimpulError, TimeoutError) as error:
            log.debug("topics not counted: %s", error)
        # Set only now, so that a concurrent scrape still finds the previous counts.
        self._found, self._unattended = found, without_worker

    async def _count_dead_tasks(self, found: list[Counted]) -> None:
        """If a scrape has no time for all queues, the next one begins with the others."""
        most = heapq.nlargest(self._series_max, found, key=lambda topic: topic.dead)
        totals = {topic.name: topic.dead for topic in most if topic.dead}
        self._dead_tasks = {name: tasks for name, tasks in self._dead_tasks.items() if name in totals}
        for name in [*(name for name in totals if name not in self._dead_tasks), *self._dead_tasks]:
            tasks = await self._queues.dead_tasks.count(self._queues.topics.stored_as(name.decode()), totals[name])
            self._dead_tasks.pop(name, None)
            self._dead_tasks[name] = tasks

    def _collect_tasks(self) -> Iterator[Metric]:
        yield from self._queues.task_counters.collect()
        dead = (
            ((*topic.name.decode().partition("\1")[::2], task), count)
            for topic in self._found or ()
            for task, count in self._dead_tasks.get(topic.name, {}).items()
        )
        shown = heapq.nlargest(SERIES_PER_TOPIC * self._series_max, dead, key=lambda series: series[1])
        yield gauge("simpul_task_dead_letters", "Dead letters of a task.", LABELS, shown)

    def collect(self) -> Iterator[Metric]:
        found = self._found or []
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
        for counted in shown:
            topic, _, subscription = counted.name.decode().partition("\1")
            depth.add_metric([topic, subscription], counted.depth)
            age.add_metric([topic, subscription], max(counted.oldest_age_ms, 0) / 1000)
            dead.add_metric([topic, subscription], counted.dead)
            longest.add_metric([topic, subscription], max(counted.longest_delivery_ms, 0) / 1000)
            ready_age.add_metric([topic, subscription], max(counted.ready_age_ms, 0) / 1000)
            finished.add_metric([topic, subscription], counted.finished)
        yield from (depth, age, ready_age, dead, finished, longest)
        yield from self._collect_tasks()
        yield gauge(
            "simpul_topic_without_worker",
            "1 for a topic that has a backlog and no worker.",
            labels,
            (((topic.topic, topic.subscription or ""), 1) for topic in self._unattended[: self._series_max]),
        )
        yield from gauges(
            ("simpul_topics_counted", "1 if the topics of this node could be counted.", int(self._found is not None)),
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
