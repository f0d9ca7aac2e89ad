"""The leader's check of the data's layout before it installs a fence: it refuses a later one, and migrates layout 2.

A partition is migrated under a fence of its own, `<generation>.migrating`. So no node of any release can use it
meanwhile, and the next leader sees what was interrupted. Every write checks that fence, so a deposed leader changes
nothing once the partition serves again.
"""

import logging
from collections import defaultdict
from collections.abc import Mapping, Sequence
from dataclasses import dataclass, field
from typing import Any

import hiredis

from simpul_server.decisions.generations import layout_2
from simpul_server.decisions.generations.layout_2 import Write
from simpul_server.decisions.node.fence_scripts import Refused
from simpul_server.decisions.node.stored_sets import layout_refusal
from simpul_server.decisions.replicated.machine import DecisionMachine
from simpul_server.error_registry import StoreUnavailable, StoreUnsettled
from simpul_server.keys import Partition
from simpul_server.runtime.clock import steady_s
from simpul_server.store.all_keys import SCAN_COUNT
from simpul_server.store.connection.error_replies import refusal
from simpul_server.store.connection.incarnation import Incarnation
from simpul_server.store.connection.link import Link
from simpul_server.store.fence_format import MIGRATING, generation_of, migrating_fence, suffix_of
from simpul_server.store.topology.primaries import Primaries

log = logging.getLogger("simpul.decisions")

STRETCH_S = 1.5
"""Seconds that a migration runs before the leader does its other work and reports the progress to the nodes."""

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


class Layouts:
    def __init__(self, machine: DecisionMachine, primaries: Primaries) -> None:
        self._machine = machine
        self._primaries = primaries
        self._progress: dict[Link, _Progress] = {}

    async def reconcile(self, connected: Mapping[Link, Incarnation]) -> None:
        """Return when all partitions at these primaries have a layout that the active scripts read.

        Raises Refused for a later layout, and while a migration is in progress. Raises the store's errors.
        """
        ends_at = steady_s() + STRETCH_S
        old = {link: await self._old_partitions(link) for link in connected}
        for link, found in old.items():
            if not found:
                self._progress.pop(link, None)
                continue
            fences = {partition: await self._close(link, partition, fence) for partition, fence in found.items()}
            progress = self._progress.get(link)
            if progress is None or (progress.run_id, progress.fences) != (connected[link].run_id, fences):
                progress = self._progress[link] = _Progress(connected[link].run_id, fences)
                log.info("migrating %d partitions at %s from layout %d", len(fences), link.address, layout_2.LAYOUT)
            await self._convert(link, progress, ends_at)
            # If a slot has moved meanwhile, the rest fails, and all keys are scanned again.
            del self._progress[link]
            for partition, fence in fences.items():
                await self._finish(link, partition, fence)
            log.info("migrated %d keys at %s to layout %d", progress.keys, link.address, self._machine.state.layout)

    async def _old_partitions(self, link: Link) -> dict[Partition, bytes]:
        """The partitions of layout 2, with their fences. Raises Refused if any has a later layout than this release."""
        state, partitions = self._machine.state, self._primaries.partitions_of(link)
        old_sets = {version for version, stored in state.script_sets.items() if stored.layout == layout_2.LAYOUT}
        old_sets.add(layout_2.RELEASED_SET)
        replies = await self._execute(link, [("MGET", p.fence, p.cluster, p.layout) for p in partitions])
        old = {}
        for partition, (fence, cluster_id, layout) in zip(partitions, replies, strict=True):
            if newer := layout_refusal(max(int(layout or 0), state.layout), link.address):
                raise Refused(newer)
            version = suffix_of((fence or b"").decode())
            is_old = int(layout or 0) <= layout_2.LAYOUT if version == MIGRATING else version in old_sets
            if is_old and (not cluster_id or cluster_id.decode() in (state.cluster_id, *state.adopted)):
                old[partition] = fence
        return old

    async def _close(self, link: Link, partition: Partition, fence: bytes) -> bytes:
        """Installs the fence of a migration, and returns it."""
        closed = migrating_fence(generation_of(fence.decode())).encode()
        if fence != closed:
            writes: list[Write] = [("SET", partition.layout, layout_2.LAYOUT), ("SET", partition.fence, closed)]
            await self._write(link, {partition: fence}, {partition: writes})
        return closed

    async def _convert(self, link: Link, progress: _Progress, ends_at: float) -> None:
        while progress.hashes or progress.cursor is not None:
            await (self._convert_deliveries if progress.hashes else self._convert_keys)(link, progress)
            if steady_s() > ends_at:
                reason = f"{layout_2.MIGRATION_NOTICE}; {progress.keys} keys are done"
                raise Refused(StoreUnavailable(address=link.address, reason=reason))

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
        replies = await link.execute_all(calls)
        for reply in replies:
            if isinstance(reply, hiredis.ReplyError):
                self._primaries.handle_error_reply(str(reply))
                self._progress.pop(link, None)
                raise refusal(str(reply), link.address)
        return replies
