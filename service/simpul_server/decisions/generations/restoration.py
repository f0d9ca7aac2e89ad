"""Restores the holds after a possible data loss, and ends the quarantine as early as is safe.

Redis has come back empty, but Alice still relies on her lease. So the leader asks every node for the holds that it
knows, merges them into the closed partitions, and opens those.

A node that does not respond is *missing*, and may have granted any lock. So the quarantine ends at once only if every
node has responded. Otherwise it lasts until the missing nodes' leases must have ended, or until those nodes respond.
"""

import asyncio
import logging
from collections import defaultdict
from collections.abc import Awaitable, Callable, Collection, Iterable, Mapping
from functools import partial
from typing import Any, Protocol

from simpul_server.decisions.generations.clock_control import ClockControl
from simpul_server.decisions.generations.core import quarantine
from simpul_server.decisions.generations.core.quarantine import Restored
from simpul_server.decisions.generations.core.records import Records
from simpul_server.decisions.generations.hold_batches import BATCH_HOLDS, batch_items, batch_keys
from simpul_server.decisions.generations.hold_merge import ended, latest_holds
from simpul_server.decisions.generations.primary_checks import PrimaryChecks
from simpul_server.decisions.node.fence_scripts import (
    INSTALL,
    REFUSE_IF_LOST,
    RESTORE_HOLD,
    SHORTEN_QUARANTINE,
    FenceScripts,
)
from simpul_server.decisions.recovery.known_holds import KnownHolds, Page
from simpul_server.decisions.recovery.leases import DRIFT_FACTOR, KnownHold
from simpul_server.decisions.replicated.machine import DecisionMachine
from simpul_server.decisions.replicated.rules import forced_releases
from simpul_server.decisions.replicated.state import State
from simpul_server.error_registry import FenceMissing, NotCommitted, StoreUnavailable
from simpul_server.keys import COUNTER_BITS, Partition
from simpul_server.raft.messages import NodeId
from simpul_server.runtime.clock import steady_s
from simpul_server.store.fence_format import closed_fence, open_fence
from simpul_server.store.scripts.script_reply import Reply
from simpul_server.store.topology.primaries import Primaries

log = logging.getLogger("simpul.decisions")

LOOKUP_BATCH_MAX = 500

_Pages = list[tuple[float, Page]]
"""Pages of holds, each with the time of its arrival. A node that did not respond has none."""


class NodeLeases(Protocol):
    """The part of leader/node_status.py that a restoration needs."""

    def working_with(self, state: State) -> list[NodeId]:
        """The live nodes that have reported the current generation."""

    def may_know_holds(self, state: State) -> list[NodeId]: ...

    def granted_until(self, state: State, without: Collection[NodeId]) -> float:
        """The last moment at which a node outside `without` may have granted a lease that can still run."""

    def track_generation(self, state: State) -> None: ...

    def old_leases_left_ms(self, state: State, without: Collection[NodeId]) -> int: ...


class Restoration:
    """Only one call at a time is allowed."""

    def __init__(
        self,
        machine: DecisionMachine,
        primaries: Primaries,
        scripts: FenceScripts,
        records: Records,
        *,
        checks: PrimaryChecks,
        clocks: ClockControl,
        node_statuses: NodeLeases,
        known_holds: KnownHolds,
    ) -> None:
        self._machine = machine
        self._primaries = primaries
        self._scripts = scripts
        self._records = records
        self._checks = checks
        self._clocks = clocks
        self._node_statuses = node_statuses
        self._known_holds = known_holds
        self.take_over(lambda: False)

    # The plain path

    async def reconcile(self) -> None:
        """Restore and open the closed partitions, and shorten quarantines.

        Errors of single primaries are recorded in `PrimaryChecks`. Raises NotCommitted. After any error, it must be
        called again.
        """
        state = self._machine.state
        if state.generation != self._generation:
            self._begin(state.generation)
        if not state.generation:
            return
        fence_when_open = open_fence(self._generation, state.script_set)
        await self._discover_quarantines(fence_when_open)
        closed = self._fenced_among(self._closed())
        quarantined = self._fenced_among(self._quarantined())

        if closed or await self._can_learn_more(quarantined):
            await self._close_restore_and_open(closed, quarantined, fence_when_open)
        else:
            # Shortening must not come before the check above. A node that is back may end the quarantine, and its
            # releases must be merged first.
            await self._shorten(quarantined, fence_when_open)

    async def _close_restore_and_open(
        self, closed: frozenset[Partition], quarantined: frozenset[Partition], fence_when_open: str
    ) -> None:
        """Quarantined partitions are closed again, because a node that was missing has brought further holds.

        Each step continues with the partitions in which the step before has succeeded.
        """
        fence_when_closed = closed_fence(self._generation)
        self._records.on_closing(quarantined)
        newly_closed = await self._each(quarantined - closed, partial(self._install, fence_when_closed))
        restored = await self._restore(closed | newly_closed)
        ready_to_open = await self._shorten(restored, fence_when_closed)
        opened = await self._each(ready_to_open, partial(self._install, fence_when_open))
        self._records.on_opened(opened)

    async def _restore(self, partitions: frozenset[Partition]) -> frozenset[Partition]:
        """Returns the partitions that have all known holds now."""
        began, state = steady_s(), self._machine.state
        responses = await self._fetch_holds(self._node_statuses.may_know_holds(state))
        known_at = steady_s()

        # Each page has the remaining times of its own moment, so they are first converted to `known_at`.
        pages = [page for node_pages in responses.values() for page in node_pages]
        holds = latest_holds(hold.after(known_at - came_at) for came_at, page in pages for hold in page.holds)
        by_partition, omitted_ms = self._apply_forced_releases(holds, partitions)
        # A node may have forgotten leases, as in a crash. The quarantine must outlast those, and the omitted ones.
        forgotten = [(came_at, page) for came_at, page in pages if page.forgotten_left_ms]
        if omitted_ms:
            forgotten.append((known_at, Page([], forgotten_left_ms=omitted_ms, forgot_ago_ms=0)))

        restored = await self._each(partitions, partial(self._write, by_partition, known_at))
        self._records.on_restoration(restored)
        self._restored = self._summarize(state, responses, forgotten)
        is_first_generation = len(state.generations) <= 1
        if not is_first_generation:
            self._clocks.on_restored(self._nodes_with_unknown_leases(responses))
            _log_restoration(state, responses, took_s=steady_s() - began)
        return restored

    async def _fetch_holds(self, nodes: list[NodeId]) -> dict[NodeId, _Pages]:
        responses = await asyncio.gather(*(self._known_holds.of(node, self._generation) for node in nodes))
        return dict(zip(nodes, responses, strict=True))

    async def _write(self, holds: Mapping[Partition, list[KnownHold]], known_at: float, partition: Partition) -> None:
        """Merges a partition's holds into Redis, in batches. Their remaining times are those at `known_at`.

        The script skips a hold whose release is among the partition's recorded lock events, unless it is re-entrant:
        Redis may have had too low a count for such a hold, and recorded its end one release too early.
        """
        pending = await self._without_free(partition, holds[partition])
        fence = closed_fence(self._generation)
        # On a Redis that may evict keys, each hold also gets a guard against that.
        guard = int(self._primaries.table[partition.number].may_evict)
        merged = 0
        while batch := pending[merged : merged + BATCH_HOLDS]:
            keys, items = batch_keys(partition, batch), batch_items(batch, steady_s() - known_at)
            reply = await self._run(RESTORE_HOLD, partition, fence, guard=guard, keys=keys, items=items)
            merged += reply.merged

    async def _shorten(self, partitions: Collection[Partition], fence: str) -> frozenset[Partition]:
        """Returns the partitions whose quarantine is now as short as it can be."""
        now = steady_s()
        unrestored_ms = self._unrestored_leases_ms(self._restored)
        old_leases_ms = self.old_leases_ms()

        async def shorten(partition: Partition) -> None:
            record = self._records[partition]
            wanted_ms = quarantine.shorten_to_ms(record, now, old_leases_ms=old_leases_ms, unrestored_ms=unrestored_ms)
            if wanted_ms is not None:
                reply = await self._run(SHORTEN_QUARANTINE, partition, fence, quarantine_ms=wanted_ms)
                self._records.on_quarantine_reported(partition, now + reply.left_ms / 1000)

        return await self._each(partitions, shorten)

    def _unrestored_leases_ms(self, restored: Restored) -> int:
        if not self._is_in_term():
            raise NotCommitted(reason="this node is no longer the leader")
        state, now = self._machine.state, steady_s()
        if not state.setting("quarantine"):
            return 0
        self._node_statuses.track_generation(state)
        other_nodes_ms = self._node_statuses.old_leases_left_ms(state, restored.nodes)
        return quarantine.unrestored_leases_ms(restored, other_nodes_ms, now)

    def _summarize(self, state: State, responses: Mapping[NodeId, _Pages], forgotten: _Pages) -> Restored:
        """`forgotten`: the pages that report running leases which were not restored."""
        responders = frozenset(node for node, pages in responses.items() if pages)
        forgotten_end_at = 0.0
        last_missed_change_at = self._node_statuses.granted_until(state, responders)
        for came_at, page in forgotten:
            forgotten_end_at = max(forgotten_end_at, came_at + page.forgotten_left_ms / 1000)
            last_missed_change_at = max(last_missed_change_at, came_at - page.forgot_ago_ms / 1000 / DRIFT_FACTOR)
        return Restored(responders, forgotten_end_at, last_missed_change_at)

    # The state of the restoration

    def take_over(self, is_in_term: Callable[[], bool]) -> None:
        """Begin a new term. `is_in_term` returns whether it is still current."""
        self._is_in_term = is_in_term
        self._begin(0)

    def _begin(self, generation: int) -> None:
        self._generation = generation
        self._restored = Restored()
        """What the latest restoration of this generation has learned from the nodes."""
        self._records.on_restorations_forgotten()

    def left_s(self) -> float:
        """How many seconds no lock is granted yet in some partition, as far as this node knows."""
        return quarantine.left_s(self._records, steady_s())

    def holds_complete_for_ms(self) -> int | None:
        """For how long no hold has had a change that Redis lacks; None if that is not known of all partitions."""
        if self._generation != self._machine.state.generation:
            return None
        passed_s = quarantine.holds_complete_for_s(self._records, self._restored, steady_s())
        return None if passed_s is None else int(passed_s * 1000 / DRIFT_FACTOR)

    def old_leases_ms(self) -> int:
        """How long leases of older generations can still run. Raises NotCommitted if that is not known any more."""
        return self._unrestored_leases_ms(Restored())

    async def _discover_quarantines(self, fence_when_open: str) -> None:
        """Finds the quarantines that this leader does not know. Redis reports one when it is asked to shorten it."""
        fenced = self._fenced_among(self._records.partitions)
        await self._shorten(fenced - self._closed() - self._quarantined(), fence_when_open)

    def _fenced_among(self, partitions: Iterable[Partition]) -> frozenset[Partition]:
        """Those that have got the current fence, on a connection that has not changed since."""
        return frozenset(filter(self._checks.is_fenced, partitions))

    def _closed(self) -> frozenset[Partition]:
        return self._records.where(lambda record: record.is_closed)

    def _quarantined(self) -> frozenset[Partition]:
        return quarantine.quarantined(self._records, steady_s())

    async def _each(
        self, partitions: Iterable[Partition], step: Callable[[Partition], Awaitable[None]]
    ) -> frozenset[Partition]:
        """Runs a step in all partitions concurrently. Returns those in which it succeeded."""
        done: set[Partition] = set()

        async def attempt(partition: Partition) -> None:
            with self._checks.isolate(self._primaries.table[partition.number]):
                await step(partition)
                done.add(partition)

        in_order = sorted(partitions, key=lambda partition: partition.number)
        # No call may still be in flight when an error is raised.
        for result in await asyncio.gather(*map(attempt, in_order), return_exceptions=True):
            if isinstance(result, BaseException):
                raise result
        return frozenset(done)

    async def _can_learn_more(self, quarantined: Collection[Partition]) -> bool:
        """Whether another restoration would know more than the last one. It is worth closing partitions only then."""
        if not quarantined:
            return False
        if not all(self._records[partition].is_restored for partition in quarantined):
            return True
        state = self._machine.state
        back = [node for node in self._node_statuses.working_with(state) if node not in self._restored.nodes]
        responses = await self._fetch_holds(back)
        return any(responses.values())

    def _nodes_with_unknown_leases(self, responses: Mapping[NodeId, _Pages]) -> list[str]:
        """The names of the nodes that did not respond, or have forgotten leases that may still run."""
        known = self._machine.state.nodes
        return [
            known[node].name
            for node, pages in responses.items()
            if node in known and (not pages or any(page.forgotten_left_ms for _, page in pages))
        ]

    def _apply_forced_releases(
        self, holds: list[KnownHold], partitions: Collection[Partition]
    ) -> tuple[dict[Partition, list[KnownHold]], int]:
        """Returns the holds of each of these partitions, and how long the omitted holds last, in ms.

        A hold that an operator has released by force must not come back, so it is marked as ended. The log remembers
        only the latest forced releases. A hold that is too old to check against them is omitted.
        """
        state, omitted_ms = self._machine.state, 0
        by_prefix: defaultdict[bytes, list[KnownHold]] = defaultdict(list)
        prefix_length = len(self._records.partitions[0].lock)
        for hold in holds:
            by_prefix[hold.lock[:prefix_length]].append(hold)
        kept = {partition: by_prefix[partition.lock] for partition in partitions}
        for partition in [p for p in partitions if p.number in state.forced_tokens]:
            kept[partition] = []
            for hold in by_prefix[partition.lock]:
                if forced_releases.has_ended(state, partition.number, hold.token):
                    kept[partition].append(ended(hold))
                elif hold.left_ms and forced_releases.may_have_ended(state, partition.number, hold.token):
                    omitted_ms = max(omitted_ms, hold.left_ms)
                else:
                    kept[partition].append(hold)
        return kept, omitted_ms

    async def _without_free(self, partition: Partition, holds: list[KnownHold]) -> list[KnownHold]:
        """Leaves out the ended holds of free locks. On a cluster that has been in use, these are nearly all.

        An ended hold is merged only because Redis may have lost its release, and still show the lock as held.
        """
        locks = [hold.lock for hold in holds if not hold.is_running]
        if not locks:
            return holds
        parts = [locks[first : first + LOOKUP_BATCH_MAX] for first in range(0, len(locks), LOOKUP_BATCH_MAX)]
        replies = await self._primaries.table[partition.number].execute_all([("MGET", *part) for part in parts])
        free: set[bytes] = set()
        for part, reply in zip(parts, replies, strict=True):
            if isinstance(reply, list):  # otherwise the script's call will report what is wrong
                free.update(lock for lock, value in zip(part, reply, strict=True) if value is None)
        return [hold for hold in holds if hold.lock not in free or hold.is_running]

    async def _install(self, fence: str, partition: Partition) -> None:
        state = self._machine.state
        await self._run(
            INSTALL,
            partition,
            fence,
            lost_ms=REFUSE_IF_LOST,
            floor=self._generation << COUNTER_BITS,
            cluster_id=state.cluster_id,
            layout=state.layout,
        )

    async def _run(self, script: str, partition: Partition, fence: str, /, **arguments: Any) -> Reply:
        """Raises StoreUnavailable if the connection has changed since its check, and FenceMissing if the data has. The
        next pass checks it again."""
        link = self._primaries.table[partition.number]
        if not self._checks.is_fenced(partition):
            raise StoreUnavailable(address=link.address, reason="the connection changed while holds were restored")
        reply = await self._scripts.run(link, script, partition, fence, **arguments)
        if not reply.is_ok:
            raise FenceMissing(partition=partition.number)
        return reply


def _log_restoration(state: State, responses: Mapping[NodeId, _Pages], *, took_s: float) -> None:
    silent = [state.nodes[node].name for node, pages in responses.items() if not pages and node in state.nodes]
    omission = f", without those of {', '.join(silent)}" if silent else ""
    log.info("holds were restored in %.0f ms%s", took_s * 1000, omission)
