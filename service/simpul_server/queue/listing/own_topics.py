"""Counts of the topics in the partitions that this node owns.

If there are many topics, they are counted every 20 seconds, for /metrics and for the topic lists of all nodes. Counting
thousands of topics keeps Redis busy, so it is done in the background, and once for the whole cluster.
"""

import asyncio
from collections.abc import Callable, Sequence
from itertools import chain

from simpul_server.keys import Partition
from simpul_server.queue.listing import cached_list, topic_summaries
from simpul_server.queue.listing.topic_counts import Counted, count, names_in
from simpul_server.runtime import background
from simpul_server.runtime.failure_log import FailureLog
from simpul_server.store.all_keys import how_many
from simpul_server.store.scripts.scripts import Scripts
from simpul_server.store.topology.primaries import Primaries

COUNT_EVERY_S = 20.0
KEYS_FROM = 800
"""Smallest number of keys in Redis at which there can be 500 topics: each topic has at least one key, and the
partitions have over 300."""
PAUSE_FACTOR = 10
"""After a count follows a pause of at least this many times its duration."""
COUNTED_S = 180.0
"""Older counts are not shown."""


class OwnTopics(background.Daemon, work="counts of topics"):
    def __init__(self, scripts: Scripts, primaries: Primaries, owned: Callable[[], Sequence[Partition]]) -> None:
        self._scripts = scripts
        self._primaries = primaries
        self._owned = owned
        self._counted: list[Counted] = []
        self._counted_at = 0.0
        self._failures = FailureLog("counting topics for their lists")

    async def counted(self) -> list[Counted]:
        """Counts of the topics: the last background count if there are many topics, otherwise a new one. Raises
        store errors."""
        age_s = asyncio.get_running_loop().time() - self._counted_at
        owned = self._owned()
        if len(self._counted) >= cached_list.KEPT_FROM and age_s < COUNTED_S:
            return [topic for topic in self._counted if topic.partition in owned]
        return list(chain.from_iterable(await count(self._scripts, await names_in(self._scripts, owned))))

    async def count(self) -> float:
        """Count all topics, share the result with the other nodes, and return the seconds it took. Raises store
        errors."""
        names = await names_in(self._scripts, self._owned())
        loop = asyncio.get_running_loop()
        began = loop.time()
        counted = await count(self._scripts, names)
        self._counted, self._counted_at = list(chain.from_iterable(counted)), loop.time()
        await topic_summaries.save(self._scripts, dict(zip(names, counted, strict=True)))
        return loop.time() - began

    async def count_if_many(self) -> float:
        """Call `count` only if there may be many topics. Otherwise Redis gets a single query, so an idle cluster
        stays idle."""
        return await self.count() if await how_many(self._primaries) >= KEYS_FROM else 0.0

    async def _run(self) -> None:
        took_s = 0.0
        while True:
            await asyncio.sleep(max(background.until_beat_s(COUNT_EVERY_S), PAUSE_FACTOR * took_s))
            with self._failures.attempt():
                took_s = await self.count_if_many()
