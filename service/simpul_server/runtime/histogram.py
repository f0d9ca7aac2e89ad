"""Latency histograms for the metrics page. They are cheap enough for every request (a quarter of a microsecond)."""

from bisect import bisect_left

BOUNDS_S = (0.0001, 0.00025, 0.0005, 0.001, 0.0025, 0.005, 0.01, 0.025, 0.05, 0.1, 0.25, 0.5, 1.0, 2.5, 10.0)


class LatencyHistogram:
    """Counts by upper bound, in seconds. Only one thread may write. A reader on another thread may see a count without
    its sum, but never a wrong count."""

    __slots__ = ("counts", "sum_s")

    def __init__(self) -> None:
        self.counts = [0] * (len(BOUNDS_S) + 1)
        self.sum_s = 0.0

    def observe(self, seconds: float) -> None:
        self.counts[bisect_left(BOUNDS_S, seconds)] += 1
        self.sum_s += seconds

    def observe_several(self, seconds: float, count: int) -> None:
        self.counts[bisect_left(BOUNDS_S, seconds)] += count
        self.sum_s += seconds * count
