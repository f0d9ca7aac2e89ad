"""Rates at which messages are published to and acknowledged in each topic, for the whole cluster.

Each node counts its own messages and reports the rates to Redis every ten seconds, so publishing and acknowledging need
no extra work there.
"""

import asyncio
import heapq
from collections import defaultdict, deque
from collections.abc import Callable, Iterable, Mapping, Sequence

import msgspec

from simpul_server.keys import Keys
from simpul_server.limits import REPORTS_PER_READ
from simpul_server.queue.listing.topic_summaries import REPORTS, SAVE_REPORT
from simpul_server.queue.topics import Topic
from simpul_server.runtime import background
from simpul_server.runtime.failure_log import FailureLog
from simpul_server.store.scripts.scripts import Scripts

REPORT_INTERVAL_S = 10.0
WINDOW_S = 60.0
"""Rates are averages over this time. A shorter window would show 0 between the ends of slow jobs, and the history,
which has a sample for each minute, would miss messages."""
KEEP_MS = 25_000
"""The rates of a node expire if it reports nothing for this long."""
REPORTED_MAX = 1_000
"""Largest number of topics that a node reports, the busiest first. The number is limited because each page of topics
reads all rates."""


Rate = tuple[float, float]
"""Messages published and messages acknowledged per second."""
_decode = msgspec.msgpack.Decoder(dict[bytes, Rate]).decode


class Rates(background.Daemon, work="rates of topics"):
    def __init__(self, scripts: Scripts, keys: Keys, own_name: str, members: Callable[[], Sequence[str]]) -> None:
        """`members` returns the names of all current nodes."""
        self._scripts = scripts
        # All rates are in one partition, so that one call reports them and one call reads them.
        self._partition = keys.partitions[0]
        self._own_key = self._partition.rates + own_name.encode()
        self._members = members
        self._published: defaultdict[bytes, int] = defaultdict(int)
        self._acknowledged: defaultdict[bytes, int] = defaultdict(int)
        self._intervals: deque[tuple[float, dict[bytes, Rate]]] = deque()
        """Length in seconds and message counts of each interval in the window, oldest first."""
        self._has_reported = False
        self._failures = FailureLog("reporting the rates of topics")

    def published(self, topic: Topic, messages: int) -> None:
        self._published[topic.ready] += messages

    def acknowledged(self, topic: Topic, messages: int) -> None:
        self._acknowledged[topic.ready] += messages

    async def read(self, topics: Iterable[bytes]) -> dict[bytes, Rate]:
        """Rates of these topics, by the key of their ready messages. Raises store errors."""
        keys = [self._partition.rates + name.encode() for name in self._members()]
        replies = await asyncio.gather(
            *(
                self._scripts.call(REPORTS, self._partition, keys=tuple(keys[at : at + REPORTS_PER_READ]))
                for at in range(0, len(keys), REPORTS_PER_READ)
            )
        )
        nodes = [_decode(packed) for reply in replies for packed in reply.reports if packed]
        found = {topic: [node[topic] for node in nodes if topic in node] for topic in topics}
        return {
            topic: (sum(rate[0] for rate in rates), sum(rate[1] for rate in rates)) for topic, rates in found.items()
        }

    async def _run(self) -> None:
        loop = asyncio.get_running_loop()
        since = loop.time()
        while True:
            await asyncio.sleep(background.until_beat_s(REPORT_INTERVAL_S))
            now = loop.time()
            with self._failures.attempt():
                await self.report(now - since)
            since = now

    async def report(self, within_s: float) -> None:
        """End an interval of `within_s` seconds, and report the rates of the window. Raises store errors."""
        published, acknowledged = self._published, self._acknowledged
        counts = {topic: (published[topic], acknowledged[topic]) for topic in published | acknowledged}
        self._published, self._acknowledged = defaultdict(int), defaultdict(int)
        self._intervals.append((within_s, _busiest(counts)))
        rates = self._window_rates()
        if not rates and not self._has_reported:
            return
        packed = msgspec.msgpack.encode(rates)
        await self._scripts.call(SAVE_REPORT, self._partition, keys=(self._own_key,), report=packed, keep_ms=KEEP_MS)
        self._has_reported = bool(rates)

    def _window_rates(self) -> dict[bytes, Rate]:
        """Drop the intervals that have left the window, and average the others."""
        total_s = sum(length_s for length_s, _ in self._intervals)
        # An interval stays while most of it is in the window, because intervals are never exactly equal.
        while len(self._intervals) > 1 and total_s - self._intervals[0][0] / 2 > WINDOW_S:
            total_s -= self._intervals.popleft()[0]
        rates: dict[bytes, Rate] = {}
        for _, counts in self._intervals:
            for topic, (published, acknowledged) in counts.items():
                before = rates.get(topic, (0.0, 0.0))
                rates[topic] = before[0] + published / total_s, before[1] + acknowledged / total_s
        return _busiest(rates)


def _busiest(topics: Mapping[bytes, Rate]) -> dict[bytes, Rate]:
    return dict(heapq.nlargest(REPORTED_MAX, topics.items(), key=lambda item: sum(item[1])))


def rounded(rate: float) -> float:
    """A rate for display. One message in the window must not become 0."""
    return round(rate, 1 if rate >= 1 else 3)
