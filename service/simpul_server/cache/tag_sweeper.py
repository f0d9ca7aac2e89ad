"""Removes the names of values that are gone or replaced from their tags.

A script cannot do that while it writes, because it may read only the keys that its caller names. So each node sweeps
the tags that it has written to. The hourly sweep (duties/index_sweep.py) finds all others.
"""

import asyncio
from collections.abc import Iterable

from simpul_server.keys import Keys, Place
from simpul_server.runtime import background
from simpul_server.runtime.failure_log import FailureLog
from simpul_server.store.connection.congestion import CallPriority
from simpul_server.store.scripts.script_call import Script
from simpul_server.store.scripts.scripts import Scripts

LIST_TAGGED = Script("cache.list_tagged", priority=CallPriority.BULK)
REMOVE_TAGGED = Script("cache.remove_tagged", priority=CallPriority.BULK)

SWEEP_AFTER_S = 10.0
WRITTEN_MAX = 1024
"""How many written tags a node remembers. The busier a tag, the more likely it is among them."""
GROWTH = 1.25
"""A written tag is swept again when it has grown by this factor, so that a write costs a few checks at any size."""
SIZES_MAX = 8 * WRITTEN_MAX
PAGE_SIZE = 250
PAUSE_PER_TAG_S, PAUSE_PER_LIVE_NAME_S = 0.01, 0.0002
"""These limit the work that frees nothing. Removals cause no pause, so that they keep up with the writes."""


class TagSweeper(background.Daemon, work="sweep of tags"):
    def __init__(self, scripts: Scripts, keys: Keys) -> None:
        self._scripts = scripts
        self._partitions = {partition.tag: partition for partition in keys.partitions}
        self._name_at = len(keys.partitions[0].tag)
        self._written: set[bytes] = set()
        self._has_written = asyncio.Event()
        self._sizes: dict[bytes, int] = {}
        """How many live names each tag had at its last sweep; the tag that was checked last comes last."""
        self._failures = FailureLog("sweeping tags")

    def wrote(self, tag_keys: Iterable[bytes]) -> None:
        """Record a write that may have added a name to these tags."""
        if len(self._written) < WRITTEN_MAX:
            self._written.update(tag_keys)
            self._has_written.set()

    async def _run(self) -> None:
        while True:
            await self._has_written.wait()
            await asyncio.sleep(SWEEP_AFTER_S)
            self._has_written.clear()
            written, self._written = sorted(self._written), set()
            await self.sweep(written, only_grown=True)

    async def sweep(self, tag_keys: Iterable[bytes], *, only_grown: bool = False) -> None:
        """Sweep these tags. Those that Redis refuses are left to a later sweep."""
        for key in tag_keys:
            if partition := self._partitions.get(key[: self._name_at]):
                tag = Place(partition, key[self._name_at :])
                with self._failures.attempt(f"partition {partition.number}"):
                    await (self._sweep_if_grown(key, tag) if only_grown else self._sweep_tag(tag))
            await asyncio.sleep(PAUSE_PER_TAG_S)

    async def _sweep_if_grown(self, key: bytes, tag: Place) -> None:
        size = self._sizes.pop(key, 0)
        count = size and (await self._scripts.call(LIST_TAGGED, tag, max=1)).count
        self._sizes[key] = await self._sweep_tag(tag) if count >= GROWTH * size else min(size, count)
        if len(self._sizes) > SIZES_MAX:
            del self._sizes[next(iter(self._sizes))]

    async def _sweep_tag(self, tag: Place) -> int:
        """Returns the number of live names."""
        live = 0
        page = await self._scripts.call(LIST_TAGGED, tag, max=PAGE_SIZE)
        left = page.count  # names that are added meanwhile must not keep the sweep from ending
        while page.names:
            names = [name for name in page.names if name]
            entries = [tag.partition.cache + name for name in names]
            reply = await self._scripts.call(REMOVE_TAGGED, tag, keys=entries, items=names, keeps_values=1)
            live += reply.kept
            await asyncio.sleep(reply.kept * PAUSE_PER_LIVE_NAME_S)
            if (left := left - PAGE_SIZE) <= 0:
                break
            page = await self._scripts.call(LIST_TAGGED, tag, after=page.last, max=PAGE_SIZE)
        return live
