"""The leader's migration of the data in Redis from layout 2 to layout 3.

A partition is migrated under a fence of its own, `<generation>.migrating`. So no node of any release can use it
meanwhile, and the next leader sees what was interrupted. Every write checks that fence, so a deposed leader changes
nothing once the partition serves again.
"""

import logging
from collections import defaultdict
from collections.abc import Mapping, Sequence
from dataclasses import dataclass, field
from typing import Any

from simpul_server.error_registry import StoreUnavailable, StoreUnsettled
from simpul_server.keys import Partition
from simpul_server.migrations.layout_2 import writes as layout_2
from simpul_server.migrations.layout_2.writes import Write
from simpul_server.runtime.clock import steady_s
from simpul_server.store.all_keys import SCAN_COUNT
from simpul_server.store.checked_commands import execute_checked
from simpul_server.store.connection.link import Link
from simpul_server.store.fence_format import MIGRATING, generation_of, migrating_fence, suffix_of
from simpul_server.store.topology.primaries import Primaries

log = logging.getLogger("simpul.decisions")

_WRITE = """
if redis.call("GET", KEYS[1]) ~= ARGV[1] then
  return 0
end
local at = 2
for key = 2, #KEYS do
  local last = at + 1 + ARGV[at + 1]
  redis.call(ARGV[at], KEYS[key], unpack(ARGV, at + 2, last))
  at = last + 1
end
return 1
"""
"""Applies writes if the fence matches. Each has a key, and in ARGV its command, a count and its arguments."""


@dataclass
class _Progress:
    """How far the keys of one primary are converted. Cursors are valid for one run of a server."""

    run_id: str
    fences: dict[Partition, bytes]
    cursor: int | None = 0
    """The SCAN cursor; None once the scan is complete."""
    hashes: list[tuple[Partition, bytes, int]] = field(default_factory=list)
    """Hashes of messages that SCAN has found, each with the cursor of its HSCAN."""
    keys: int = 0


def has_layout_2(fence: bytes, stored_layout: int, layouts_of_sets: Mapping[str, int]) -> bool:
    """Whether a partition must be migrated. Layout 2 stores no number, so the script set in its fence decides."""
    version = suffix_of(fence.decode())
    if version == MIGRATING:
        return stored_layout <= layout_2.LAYOUT
    return version == layout_2.RELEASED_SET or layouts_of_sets.get(version) == layout_2.LAYOUT


class Migration:
    def __init__(self, primaries: Primaries) -> None:
        self._primaries = primaries
        self._progress: dict[Link, _Progress] = {}

    async def advance(
        self, link: Link, run_id: str, found: Mapping[Partition, bytes], ends_at: float
    ) -> StoreUnavailable | None:
        """Migrate the partitions that were `found` with these fences, until the steady time `ends_at`.

        Returns the error for clients if work is left, with which the next call continues. Raises the store's errors,
        after which all keys are scanned again, because a slot may have moved.
        """
        progress = self._progress.pop(link, None)
        if not found:
            return None
        fences = {partition: await self._close(link, partition, fence) for partition, fence in found.items()}
        if progress is None or (progress.run_id, progress.fences) != (run_id, fences):
            progress = _Progress(run_id, fences)
            log.info("migrating %d partitions at %s from layout %d", len(fences), link.address, layout_2.LAYOUT)
        while progress.hashes or progress.cursor is not None:
            await (self._convert_deliveries if progress.hashes else self._convert_keys)(link, progress)
            if steady_s() > ends_at:
                self._progress[link] = progress
                reason = f"{layout_2.MIGRATION_NOTICE}; {progress.keys} keys are done"
                return StoreUnavailable(address=link.address, reason=reason)
        for partition, fence in fences.items():
            await self._finish(link, partition, fence)
        log.info("migrated %d keys at %s from layout %d", progress.keys, link.address, layout_2.LAYOUT)
        return None

    async def _close(self, link: Link, partition: Partition, fence: bytes) -> bytes:
        """Installs the fence of a migration, and returns it."""
        closed = migrating_fence(generation_of(fence.decode())).encode()
        if fence != closed:
            writes: list[Write] = [("SET", partition.layout, layout_2.LAYOUT), ("SET", partition.fence, closed)]
            await self._write(link, {partition: fence}, {partition: writes})
        return closed

    async def _convert_keys(self, link: Link, progress: _Progress) -> None:
        """Converts one page of keys, except for the deliveries in them."""
        by_prefix = {p.fence.removesuffix(b"fence"): p for p in progress.fences}
        any_prefix = next(iter(by_prefix))
        pattern = any_prefix.rpartition(b"{")[0] + b"{p??}:*"
        ((cursor, keys),) = await self._execute(
            link, [("SCAN", progress.cursor, "MATCH", pattern, "COUNT", SCAN_COUNT)]
        )
        found = [(p, key) for key in keys if (p := by_prefix.get(key[: len(any_prefix)]))]
        outcomes = [(p, key) for p, key in found if key.startswith(p.outcome)]
        writes = defaultdict[Partition, list[Write]](list)
        for partition, key in found:
            writes[partition] += layout_2.of_name(partition, key)
        kept = await self._execute(link, [("GET", key) for _, key in outcomes])
        for (partition, key), packed in zip(outcomes, kept, strict=True):
            writes[partition] += layout_2.of_outcome(key, packed) if packed else ()
        await self._write(link, progress.fences, writes)
        progress.hashes = [(p, key, 0) for p, key in found if key.startswith(p.messages)]
        progress.cursor, progress.keys = int(cursor) or None, progress.keys + len(found)

    async def _convert_deliveries(self, link: Link, progress: _Progress) -> None:
        """Converts one page of the deliveries of one queue."""
        partition, key, at = progress.hashes[-1]
        ((cursor, flat),) = await self._execute(
            link, [("HSCAN", key, at, "MATCH", layout_2.DELIVERIES, "COUNT", SCAN_COUNT)]
        )
        generation = generation_of(progress.fences[partition].decode())
        records = zip(flat[::2], flat[1::2], strict=True)
        writes = [write for name, record in records for write in layout_2.of_delivery(key, name, record, generation)]
        await self._write(link, progress.fences, {partition: writes})
        progress.hashes[-1:] = [(partition, key, int(cursor))] if int(cursor) else []

    async def _finish(self, link: Link, partition: Partition, fence: bytes) -> None:
        counters = partition.tokens, layout_2.quarantine_key(partition), partition.versions
        ((tokens, quarantine, versions),) = await self._execute(link, [("MGET", *counters)])
        writes = [*layout_2.of_counters(partition, tokens, quarantine), ("SET", partition.layout, layout_2.LAYOUT + 1)]
        if not (tokens or quarantine) or not versions:
            writes.append(("DEL", partition.fence))  # this makes the leader see the loss, and raise the generation
        await self._write(link, {partition: fence}, {partition: writes})

    async def _write(
        self, link: Link, fences: Mapping[Partition, bytes], writes: Mapping[Partition, Sequence[Write]]
    ) -> None:
        """Applies each partition's writes atomically. Raises StoreUnsettled if one has another fence."""
        calls = []
        for partition, some in writes.items():
            keys = [partition.fence, *(key for _, key, *_ in some)]
            arguments = [word for command, _, *rest in some for word in (command, len(rest), *rest)]
            if arguments:
                calls.append(("EVAL", _WRITE, len(keys), *keys, fences[partition], *arguments))
        if not all(await self._execute(link, calls)):
            raise StoreUnsettled(reason="another leader has taken over the migration")

    async def _execute(self, link: Link, calls: list[tuple[Any, ...]]) -> list[Any]:
        return await execute_checked(self._primaries, link, calls)
