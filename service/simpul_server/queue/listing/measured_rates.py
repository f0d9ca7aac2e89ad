"""Rates at which messages are published to and acknowledged in each topic, for the whole cluster.

Each node counts its own messages and reports the rates to Redis every ten seconds, so publishing and acknowledging need
no extra work there.
"""

import asyncio
import heapq
import logging
from collections import defaultdict
from collections.abc import Callable, Iterable, Sequence

import msgspec

from simpul_server.errors import SimpulError
from simpul_server.keys import Keys
from simpul_server.queue.listing.topic_summaries import REPORTS, SAVE_REPORT
from simpul_server.queue.topics import Topic
from simpul_server.runtime import background
from simpul_server.store.scripts.scripts import Scripts

log = logging.getLogger("simpul.queue")

REPORT_INTERVAL_S = 10.0
KEEP_MS = 25_000
"""The rates of a node expire if it reports nothing for this long."""
REPORTED_MAX = 1_000
"""Largest number of topics that a node reports, the busiest first. The number is limited because each page of topics
reads all rates."""

READ_AT_ONCE = 5
"""Number of nodes whose rates one call reads."""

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
        self._has_reported = False

    def published(self, topic: Topic, messages: int) -> None:
        self._published[topic.ready] += messages

    def acknowledged(self, topic: Topic, messages: int) -> None:
        self._acknowledged[topic.ready] += messages

    async def read(self, topics: Iterable[bytes]) -> dict[bytes, Rate]:
        """Rates of these topics, by the key of their ready messages. Raises store errors."""
        keys = [self._partition.rates + name.encode() for name in self._members()]
        replies = await asyncio.gather(
            *(
                self._scripts.call(REPORTS, self._partition, keys=tuple(keys[at : at + READ_AT_ONCE]))
                for at in range(0, len(keys), READ_AT_ONCE)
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
            try:
                await self.report(now - since)
            except SimpulError as error:
                log.debug("rates of topics not reported: %s", error.detail)
            since = now

    async def report(self, within_s: float) -> None:
        """Report the rates of the messages counted in the last `within_s` seconds. Raises store errors."""
        published, acknowledged = self._published, self._acknowledged
        self._published, self._acknowledged = defaultdict(int), defaultdict(int)
        topics: Iterable[bytes] = {**published, **acknowledged}
        if not topics and not self._has_reported:
            return
        topics = heapq.nlargest(
            REPORTED_MAX, topics, key=lambda topic: published.get(topic, 0) + acknowledged.get(topic, 0)
        )
        rates = {topic: (published.get(topic, 0) / within_s, acknowledged.get(topic, 0) / within_s) for topic in topics}
        packed = msgspec.msgpack.encode(rates)
        await self._scripts.call(SAVE_REPORT, self._partition, keys=(self._own_key,), report=packed, keep_ms=KEEP_MS)
        self._has_reported = bool(rates)
