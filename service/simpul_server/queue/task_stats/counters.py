"""Prometheus counters of tasks. A node counts the reports that it was the first to store, so the nodes add up."""

from bisect import bisect_left
from collections import OrderedDict
from collections.abc import Iterator
from dataclasses import dataclass, field
from itertools import accumulate

from prometheus_client.core import HistogramMetricFamily, Metric

from simpul_server.queue.task_stats.reports import OTHER, TaskReport
from simpul_server.runtime.clock import steady_s
from simpul_server.runtime.prometheus_helpers import counter

LABELS = ("topic", "subscription", "task")
SERIES_PER_TOPIC = 3
"""A node shows this many tasks for each topic that it may show."""
KEPT_S = 25 * 3600.0
"""A task without reports disappears after this time. One that runs daily stays."""
KEPT_WHEN_FULL_S = 3600.0
_BOUNDS_S = (0.001, 0.004, 0.01, 0.04, 0.1, 0.4, 1.0, 4.0, 10.0, 40.0, 100.0, 400.0, 1000.0, 4000.0)
"""Each is also a bound of the groups in which the clients report."""


@dataclass(slots=True)
class _Series:
    reported_at: float = 0.0
    done: int = 0
    failed: int = 0
    misfit: int = 0
    sum_s: float = 0.0
    buckets: list[int] = field(default_factory=lambda: [0] * (len(_BOUNDS_S) + 1))


class TaskCounters:
    def __init__(self) -> None:
        self.series_max = 0
        self._series = OrderedDict[tuple[str, str, str], _Series]()
        """By their labels, the least recently reported first."""

    def add(self, report: TaskReport, subscription: str | None) -> None:
        for runs in report.tasks if self.series_max else ():
            series = self._series_of((report.topic, subscription or "", runs.task))
            series.done += runs.done
            series.failed += runs.failed
            series.misfit += runs.misfit or 0
            for times in runs.run_times:
                series.buckets[bisect_left(_BOUNDS_S, times.mean_ms / 1000)] += times.count
                series.sum_s += times.count * times.mean_ms / 1000

    def _series_of(self, labels: tuple[str, str, str]) -> _Series:
        if labels not in self._series and len(self._series) >= self.series_max:
            self._expire(KEPT_WHEN_FULL_S)
            if len(self._series) >= self.series_max:
                labels = ("", "", OTHER)
        series = self._series[labels] = self._series.pop(labels, _Series())
        series.reported_at = steady_s()
        return series

    def _expire(self, age_s: float) -> None:
        while self._series and next(iter(self._series.values())).reported_at < steady_s() - age_s:
            self._series.popitem(last=False)

    def collect(self) -> Iterator[Metric]:
        self._expire(KEPT_S)
        attempts = list[tuple[tuple[str, ...], int]]()
        run_times = HistogramMetricFamily("simpul_task_run_seconds", "Run time of a task.", labels=LABELS)
        for labels, series in self._series.items():
            attempts += [((*labels, "done"), series.done), ((*labels, "failed"), series.failed)]
            buckets = zip((*map(str, _BOUNDS_S), "+Inf"), accumulate(series.buckets), strict=True)
            run_times.add_metric(labels, list(buckets), series.sum_s)
        yield counter("simpul_task_attempts", "Attempts of a task, by outcome.", (*LABELS, "outcome"), attempts)
        misfits = [(labels, series.misfit) for labels, series in self._series.items()]
        yield counter("simpul_task_misfits", "Runs that were postponed for code that fits.", LABELS, misfits)
        yield run_times
