"""The ordered index of key names, which partitions maintain after the first removal by prefix.

Until then, no write pays for them. `cache.begin_key_index` makes the version counter jump into the upper half of its
generation. Writers read this counter anyway. When they see the jump, they also store the name of each new key.

Keys that existed before are found by one SCAN of Redis. It begins after the jump, so no key is missed.

When a value expires, its name stays. So for every name that it may have added, the node checks two names and removes
those without a value.
"""

import asyncio
import logging
import re
from collections.abc import AsyncIterator

from simpul_server.error_registry import StoreUnsettled
from simpul_server.keys import NAMES_MARK, PARTITIONS, Keys, Partition
from simpul_server.runtime import background, system_calls
from simpul_server.runtime.failure_log import FailureLog
from simpul_server.store.all_keys import scanned
from simpul_server.store.scan_cursor import Cursor, literal_pattern
from simpul_server.store.scripts.script_call import Script
from simpul_server.store.scripts.script_reply import Reply
from simpul_server.store.scripts.scripts import Scripts
from simpul_server.store.topology.primaries import Primaries

log = logging.getLogger("simpul.cache")

BEGIN_KEY_INDEX = Script("cache.begin_key_index")
INDEX_KEYS = Script("cache.index_keys")
KEYS_WITH_PREFIX = Script("cache.keys_with_prefix")
REMOVE_UP_TO_VERSION = Script("cache.remove_up_to_version")

SWEPT_AFTER = 128
"""Number of writes to a partition through this node, after which twice as many names are checked."""
NAMES_CHECKED_MAX = 500
PAUSE_PER_PAGE_S = 0.05
SCANNED_PER_PAGE = 1000
_NONE = -1


class KeyNames(background.Daemon, work="cache names"):
    def __init__(self, scripts: Scripts, keys: Keys, primaries: Primaries) -> None:
        self._scripts = scripts
        self._keys = keys
        self.primaries = primaries
        self._are_kept = bytearray(PARTITIONS)
        self._writes = [0] * PARTITIONS
        self._swept_to = [b""] * PARTITIONS
        self._due: dict[int, None] = {}
        self._wanted = asyncio.Event()
        self._build: asyncio.Task[None] | None = None
        self._failures = FailureLog("sweeping key names")

    async def stop(self) -> None:
        await background.stop(self._build)
        await super().stop()

    # -- what writers need to know

    def are_kept(self, number: int) -> bool:
        """Whether names are kept in the partition, as far as this node knows. If this is wrong, the reply to the write
        corrects it."""
        return bool(self._are_kept[number])

    def wrote(self, number: int, version: int | None) -> None:
        """Record a write that may have added a name. Its version shows whether names are kept. If the version is not
        known, the sweep finds out."""
        if version is not None:
            self._are_kept[number] = bool(version & NAMES_MARK)
            if not self._are_kept[number]:
                return
        self._writes[number] += 1
        if self._writes[number] >= SWEPT_AFTER:
            self._due[number] = None
            self._wanted.set()

    # -- adding the names of all keys

    async def build_index(self, within_s: float) -> None:
        """Make partitions keep the names of all keys, and wait for that up to the given time. The work continues even
        if nobody waits for it.

        Raises store errors, and StoreUnsettled if primaries changed meanwhile.
        """
        if self._build is None or self._build.done():
            self._build = asyncio.create_task(self._build_index(), name="building the cache key index")
            self._build.add_done_callback(_log_failure)
        await asyncio.wait((self._build,), timeout=within_s)
        if self._build.done():
            self._build.result()

    def entries(self, prefix: bytes) -> AsyncIterator[list[bytes]]:
        """Redis keys of the values whose names begin with this prefix. They are found by examining all keys, for when
        no names are kept."""
        return scanned(self.primaries, self._pattern(prefix))

    async def page(self, prefix: bytes, cursor: Cursor | None) -> tuple[list[bytes], Cursor]:
        """One page of the names with this prefix, and where the next one begins. Raises store errors."""
        cursor = cursor or Cursor.first(self.primaries)
        keys, cursor = await cursor.scan_next(self.primaries, self._pattern(prefix), SCANNED_PER_PAGE)
        return [key[len(self._keys.partitions[0].cache) :] for key in keys], cursor

    def _pattern(self, prefix: bytes) -> bytes:
        return self._keys.cache_pattern.removesuffix(b"*") + literal_pattern(prefix) + b"*"

    async def _build_index(self) -> None:
        build = system_calls.token()
        partitions = self._keys.partitions
        replies = await asyncio.gather(*(self._begin(partition, build) for partition in partitions))
        wanted = {
            partition.number: partition
            for partition, reply in zip(partitions, replies, strict=True)
            if not reply.is_whole
        }
        if not wanted:
            return
        number_in = re.compile(rb".*?\{p(\d\d)\}:")
        async for keys in scanned(self.primaries, self._keys.cache_pattern):
            found: dict[int, list[bytes]] = {}
            for number, key in ((number_in.match(key), key) for key in keys):
                if number and int(number[1]) in wanted:
                    found.setdefault(int(number[1]), []).append(key)
            await asyncio.gather(*(self._add(wanted[number], entries, build) for number, entries in found.items()))
        await asyncio.gather(*(self._add(partition, [], build, is_last=True) for partition in wanted.values()))

    async def _begin(self, partition: Partition, build: str) -> Reply:
        reply: Reply = await self._scripts.call(BEGIN_KEY_INDEX, partition, build=build)
        return reply

    async def _add(self, partition: Partition, entries: list[bytes], build: str, *, is_last: bool = False) -> None:
        reply = await self._scripts.call(INDEX_KEYS, partition, keys=entries, build=build, is_last=int(is_last))
        if not reply.is_known:
            raise StoreUnsettled(reason="Redis lost data while its keys were being scanned")

    # -- names of expired keys

    async def _run(self) -> None:
        while True:
            await self._wanted.wait()
            self._wanted.clear()
            while self._due:
                number = next(iter(self._due))
                del self._due[number]
                # Surplus names do no harm. After a failure, the next writes schedule the sweep again.
                with self._failures.attempt(f"partition {number}"):
                    await self.sweep(self._keys.partitions[number])

    async def sweep(self, partition: Partition) -> None:
        """Check the next names in order, and remove those whose keys are gone. Raises store errors."""
        number = partition.number
        limit = min(2 * self._writes[number], NAMES_CHECKED_MAX)
        self._writes[number] -= limit // 2
        self._swept_to[number] = await self._sweep_page(partition, self._swept_to[number], limit)

    async def sweep_all(self, partition: Partition) -> None:
        """The same for all names of a partition. Raises store errors."""
        after = b""
        while after := await self._sweep_page(partition, after, NAMES_CHECKED_MAX):  # noqa: ASYNC110 - pacing
            await asyncio.sleep(PAUSE_PER_PAGE_S)

    async def _sweep_page(self, partition: Partition, after: bytes, limit: int) -> bytes:
        """Returns the last name that was checked; an empty one at the end of the index."""
        names: list[bytes] = (await self._scripts.call(KEYS_WITH_PREFIX, partition, after=after, max=limit)).names
        if names:
            entries = [partition.cache + name for name in names]
            await self._scripts.call(REMOVE_UP_TO_VERSION, partition, keys=entries, up_to=_NONE)
        return names[-1] if names else b""


def _log_failure(build: asyncio.Task[None]) -> None:
    if not build.cancelled() and build.exception() is not None:
        log.debug("building the key index failed: %s", build.exception())
