"""Remove all values whose keys begin with a prefix, using the partitions' indexes of key names."""

import asyncio
from enum import Enum

from simpul_server.cache.context import CacheContext
from simpul_server.cache.key_names import KEYS_WITH_PREFIX, REMOVE_UP_TO_VERSION
from simpul_server.error_registry import StoreOutOfMemory
from simpul_server.keys import Partition
from simpul_server.limits import INTEGER_MAX, PREFIX_REMOVED_MAX
from simpul_server.store.scripts.multi_call_requests import Changes, all_at_once

BATCH_SIZE = 100
"""Number of values that one call removes. It is limited because Redis does nothing else meanwhile."""
PARTITIONS_AT_ONCE = 8
"""Number of partitions that are processed at a time. It is limited because other requests of this node wait behind
these calls."""
BUILD_INDEX_TIMEOUT_S = 5.0
"""How long the first removal by prefix waits while all keys are examined."""


class _End(Enum):
    DONE = "no name with this prefix is left, except names written meanwhile"
    MORE = "there may be others"
    UNKNOWN = "the partition does not keep the names of all keys"


class PrefixRemoval:
    """One request. It removes values written before it. Values written meanwhile may stay."""

    def __init__(self, caches: CacheContext, prefix: bytes) -> None:
        self._caches = caches
        self._prefix = prefix
        self._partitions = caches.keys.partitions_of_prefix(prefix)
        self._values_left = PREFIX_REMOVED_MAX
        """Number of values that the request may still examine."""
        self._changes = Changes()
        self.removed = 0

    async def run(self) -> bool:
        """Remove the values. Returns whether there may be more. Raises store errors."""
        with self._changes:
            ends = await self._remove_everywhere()
            if _End.UNKNOWN in ends:
                try:
                    await self._caches.key_names.build_index(BUILD_INDEX_TIMEOUT_S)
                except StoreOutOfMemory:
                    return await self._remove_without_names()
                ends = await self._remove_everywhere()
        return ends != {_End.DONE}

    async def _remove_without_names(self) -> bool:
        """Remove the values without storing names, because names take memory when there is none left. Each such request
        examines all keys."""
        partitions = {partition.cache: partition for partition in self._partitions}
        replies = await all_at_once(
            self._caches.scripts.call(KEYS_WITH_PREFIX, partition, prefix=self._prefix, max=1)
            for partition in partitions.values()
        )
        until = {cache: reply.counter for cache, reply in zip(partitions, replies, strict=True)}
        before_name = len(self._partitions[0].cache)
        async for entries in self._caches.key_names.entries(self._prefix):
            found: dict[bytes, list[bytes]] = {}
            for entry in entries:
                found.setdefault(entry[:before_name], []).append(entry[before_name:])
            for cache, names in found.items():
                for start in range(0, len(names), BATCH_SIZE):
                    await self._remove(partitions[cache], names[start : start + BATCH_SIZE], until[cache])
            self._values_left -= len(entries)
            if self._values_left <= 0:
                return True
        return False

    async def _remove_everywhere(self) -> set[_End]:
        semaphore = asyncio.Semaphore(PARTITIONS_AT_ONCE)
        return set(await all_at_once(self._remove_in(partition, semaphore) for partition in self._partitions))

    async def _remove_in(self, partition: Partition, semaphore: asyncio.Semaphore) -> _End:
        after, until = b"", None
        while self._values_left > 0:
            async with semaphore:
                page = await self._caches.scripts.call(
                    KEYS_WITH_PREFIX, partition, prefix=self._prefix, after=after, max=BATCH_SIZE
                )
                if not page.is_whole:
                    return _End.UNKNOWN
                until = page.counter if until is None else until
                if not page.names:
                    return _End.DONE
                self._values_left -= len(page.names)
                await self._remove(partition, page.names, until)
            after = page.names[-1]
        return _End.MORE

    async def _remove(self, partition: Partition, names: list[bytes], until: int) -> None:
        entries = [partition.cache + name for name in names]
        reply = await self._caches.scripts.call(REMOVE_UP_TO_VERSION, partition, keys=entries, up_to=until)
        for key in entries:
            self._caches.near.drop_older(key, INTEGER_MAX)
        self.removed += reply.removed
        self._changes.note()
