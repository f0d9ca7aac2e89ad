"""Counts a worker's runs by task, for the reports that its heartbeats carry."""

from __future__ import annotations

import itertools
import math
from bisect import bisect_right
from collections import defaultdict
from uuid import uuid4

from simpul.api_types import HEARTBEAT_TOPICS_MAX, HeartbeatRequest, RunTimes, TaskReport, TaskRuns
from simpul.error import SimpulError
from simpul.queue.failure import encodable
from simpul.queue.message import Ending as Ending  # noqa: PLC0414 - for the integration with Celery
from simpul.transport.call import call
from simpul.transport.flow_driver import Caller

REPORT_EVERY_S = 5.0
_TASKS_MAX = 100
_TASK_CHARS_MAX = 200
_OTHER = "(other)"
_SHORTEST_S = 1e-5
_UNGROUPED_MAX = 1_000


class _Tally:
    """The runs of one task. Their times are grouped in bulk, which is several times cheaper than one by one."""

    __slots__ = ("endings", "groups", "ungrouped_s")

    def __init__(self) -> None:
        self.endings: dict[Ending, int] = {"done": 0, "failed": 0, "misfit": 0, "backoff": 0, "unfinished": 0}
        self.ungrouped_s: list[float] = []
        self.groups: dict[int, tuple[int, float]] = {}
        """Number of runs and their seconds. There are ten groups for each power of ten."""

    def group(self) -> None:
        times, start = sorted(self.ungrouped_s), 0
        self.ungrouped_s.clear()
        while start < len(times):
            group = math.ceil(10 * math.log10(max(times[start], _SHORTEST_S)))
            end = bisect_right(times, 10 ** (group / 10), start + 1)
            count, sum_s = self.groups.get(group, (0, 0.0))
            self.groups[group] = count + end - start, sum_s + sum(times[start:end])
            start = end

    def as_runs(self, task: str) -> TaskRuns:
        self.group()
        times = [RunTimes(mean_ms=round(1000 * sum_s / count, 3), count=count) for count, sum_s in self.groups.values()]
        misfit = self.endings["misfit"]
        failed = self.endings["failed"] + self.endings["backoff"] + misfit
        return TaskRuns(task=task, done=self.endings["done"], failed=failed, run_times=times, misfit=misfit or None)


class TaskReports:
    """A report is sent unchanged until a node has responded, so that its number identifies a repeat. For one thread."""

    def __init__(self) -> None:
        self._reporter = uuid4().hex
        self._sequence = itertools.count(1)
        self._tallies = defaultdict[str, dict[str, _Tally]](dict)
        self._unconfirmed: list[TaskReport] = []

    def add(self, topic: str, task: str, ending: Ending, run_s: float) -> None:
        tallies = self._tallies[topic]
        if (tally := tallies.get(task)) is None:
            task = encodable(task[:_TASK_CHARS_MAX])
            tally = tallies.setdefault(task if task in tallies or len(tallies) < _TASKS_MAX else _OTHER, _Tally())
        tally.endings[ending] += 1
        tally.ungrouped_s.append(run_s)
        if len(tally.ungrouped_s) >= _UNGROUPED_MAX:
            tally.group()

    def to_send(self, *, is_last: bool = False) -> list[TaskReport]:
        """The reports for the next heartbeat. Only the last one has both repeated and new reports."""
        if is_last or not self._unconfirmed:
            for topic, tallies in self._tallies.items():
                tasks = [tally.as_runs(task) for task, tally in tallies.items()]
                report = TaskReport(topic=topic, reporter=self._reporter, sequence=next(self._sequence), tasks=tasks)
                self._unconfirmed.append(report)
            self._tallies.clear()
        return self._unconfirmed

    def forget_sent(self) -> None:
        """Call this when the reports were accepted, or refused for good."""
        self._unconfirmed = []


def send_unlisted(client: Caller, reports: list[TaskReport]) -> None:
    """Sends reports with a blocking client, for a worker that sends no other heartbeats. Raises SimpulError."""
    for start in range(0, len(reports), HEARTBEAT_TOPICS_MAX):
        batch = reports[start : start + HEARTBEAT_TOPICS_MAX]
        topics = [report.topic for report in batch]
        request = HeartbeatRequest(consumer=batch[0].reporter, topics=topics, leaving=True, task_reports=batch)
        # With a shorter timeout, the client would log an outage and avoid a node that is only slow.
        client._call(call(request, is_optional=True))


def is_content_refused(error: SimpulError) -> bool:
    """Whether a heartbeat may pass with fewer fields: a node is older, or a proxy or firewall refuses the body."""
    return 400 <= error.status < 500 and error.status not in (401, 404, 408, 429)
