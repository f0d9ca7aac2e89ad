"""Counts responses and refusals of a node, for its metrics."""

from collections import defaultdict
from collections.abc import Iterator
from dataclasses import dataclass, field

from prometheus_client.core import Metric

from simpul_server.api.limit_counts import LimitCounts
from simpul_server.runtime.histogram import LatencyHistogram
from simpul_server.runtime.prometheus_helpers import counter, gauges, histograms


@dataclass(slots=True)
class Traffic:
    """Times by endpoint, counts by endpoint and status, and the lag of the event loop."""

    latency: defaultdict[str, LatencyHistogram] = field(default_factory=lambda: defaultdict(LatencyHistogram))
    responses: defaultdict[str, defaultdict[int, int]] = field(
        default_factory=lambda: defaultdict(lambda: defaultdict(int))
    )
    loop_lag: LatencyHistogram = field(default_factory=LatencyHistogram)
    in_flight: int = 0
    connections: int = 0
    limits_met: LimitCounts = field(default_factory=LimitCounts)

    def response_count(self, status_from: int = 0) -> int:
        """The number of requests that got this status or a higher one."""
        counts = (item for by_status in self.responses.values() for item in by_status.items())
        return sum(number for status, number in counts if status >= status_from)

    @property
    def has_queue_requests(self) -> bool:
        return any(endpoint.startswith("/queue") for endpoint in self.responses)

    def metrics(self) -> Iterator[Metric]:
        yield histograms("simpul_request_seconds", "Time to respond to a request.", "endpoint", self.latency)
        yield histograms(
            "simpul_event_loop_lag_seconds",
            "How late a timer of this node's event loop fires.",
            "loop",
            {"main": self.loop_lag},
        )
        responses = (
            ((endpoint, str(status)), number)
            for endpoint, by_status in list(self.responses.items())
            for status, number in list(by_status.items())
        )
        yield counter("simpul_answers", "Responses by endpoint and status.", ("endpoint", "status"), responses)
        limits = (((limit,), number) for limit, number in self.limits_met.counts.items())
        yield counter(
            "simpul_limits_met", "Number of times that a client exceeded a limit, by limit.", ("limit",), limits
        )
        yield from gauges(
            ("simpul_requests_in_flight", "Requests in flight.", self.in_flight),
            ("simpul_connections", "Clients that are connected.", self.connections),
        )
