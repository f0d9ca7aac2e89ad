"""GET /metrics: Prometheus metrics of the node. They are read from counters that the hot path keeps as plain
integers."""

import asyncio
from collections.abc import Awaitable, Callable, Iterable

from prometheus_client import CONTENT_TYPE_LATEST, CollectorRegistry, GCCollector, ProcessCollector, generate_latest
from prometheus_client.core import Metric
from prometheus_client.registry import Collector

from simpul_server.api.caller import Caller
from simpul_server.api.read import Text, read
from simpul_server.api.scope import Need
from simpul_server.api.visibility import Visibility, VisibleNames
from simpul_server.monitoring.hidden_labels import as_seen, visibility_metrics
from simpul_server.runtime.clock import busy_s, steady_s
from simpul_server.runtime.shielding import shielded
from simpul_server.runtime.time_slices import TimeSlice

PAUSE_FACTOR = 4
"""After each render, pause for this multiple of its duration."""
Source = Callable[[], Iterable[Metric]]


class _Collected(Collector):
    """Metrics of several sources, in the form that prometheus_client needs."""

    def __init__(self, *sources: Source) -> None:
        self._sources = sources

    def collect(self) -> Iterable[Metric]:
        return (metric for source in self._sources for metric in source())


class Metrics:
    """Renders all metrics as text. Concurrent requests that see the same names share one page, which is rendered
    after they arrived.

    A pause follows each render, so rendering takes at most a fifth of the node's time, however many clients scrape.
    """

    def __init__(self, *sources: Source, refresh: Callable[[], Awaitable[None]]) -> None:
        """`refresh` is called before each page is made."""
        self.registry = CollectorRegistry()
        self.registry.register(_Collected(*sources, visibility_metrics))
        ProcessCollector(registry=self.registry)
        GCCollector(registry=self.registry)
        self._refresh = refresh
        self._making = asyncio.Lock()
        self._next: dict[VisibleNames, asyncio.Task[bytes]] = {}
        self._pauses_until_s = 0.0

    async def page(self, names: VisibleNames) -> bytes:
        if names not in self._next:
            self._next[names] = asyncio.create_task(self._make(names), name="metrics")
        return await shielded(self._next[names])

    async def _make(self, names: VisibleNames) -> bytes:
        async with self._making:
            try:
                await self._refresh()
                await asyncio.sleep(self._pauses_until_s - steady_s())
            finally:
                del self._next[names]  # requests from here on get a later page
            texts, took_s, turn, began_s = [], 0.0, TimeSlice(), busy_s()
            for metric in self.registry.collect():
                seen = as_seen(metric, names)
                texts.append(generate_latest(_Collected(lambda seen=seen: [seen])))  # type: ignore[misc]
                if turn.is_over:
                    took_s += busy_s() - began_s
                    await turn.yield_to_loop()
                    began_s = busy_s()
            self._pauses_until_s = steady_s() + PAUSE_FACTOR * (took_s + busy_s() - began_s)
            return b"".join(texts)


@read(
    "/metrics",
    name="getMetrics",
    needs=(Need("cluster:read"),),
    example='simpul_requests_total{endpoint="/lock/acquire",status="200"} 17.0\n',
    asks_redis=False,
)
async def metrics(page: Metrics, visibility: Visibility, caller: Caller) -> Text:
    """Return all metrics as Prometheus text."""
    return Text(await page.page(visibility.of(caller.access)), CONTENT_TYPE_LATEST)
