"""Decides whether the generation must rise, and installs the fence in every partition.

The generation rises when Redis may have lost data: another incarnation responds, or a fence or counter is missing or
older than decided. That includes a fence that the previous leader did not install, which is not reported as a loss.
An unnecessary raise of the generation costs only a moment, but to miss a loss would lead to repeated tokens. A new
primary that was a complete replica has lost nothing: the generation rises, and no lock is held back. It also rises when
a jump of the clock has ended leases (clock_control.py).

One loss raises the generation only once. The new generation begins only when a primary that needs it accepts writes.
Each primary is fenced on its own: one that fails gets its fence later, under the same generation. A partition that may
have lost data gets the closed fence, and restoration.py opens it.

Fences and restored holds are written even above `maxmemory`, because without a fence no operation could free memory.
"""

import asyncio
import logging
from collections.abc import Awaitable, Callable, Collection, Mapping
from typing import NamedTuple

from simpul_server.decisions.decide import Decisions
from simpul_server.decisions.leader import clean_restart, recorded_findings
from simpul_server.decisions.leader.clock_control import ClockControl, has_only_clock_jumps_since
from simpul_server.decisions.leader.fence_findings import Finding, interpret
from simpul_server.decisions.leader.in_sync import InSyncControl
from simpul_server.decisions.leader.layouts import Layouts
from simpul_server.decisions.leader.loss_reason import CLOCK_JUMP, OLDER, UNREACHED, LossReason
from simpul_server.decisions.leader.primary_failures import PrimaryFailures
from simpul_server.decisions.leader.primary_guard import PrimaryGuard
from simpul_server.decisions.leader.raise_limit import RAISES_AN_HOUR, RaiseLimit
from simpul_server.decisions.node.fence import as_blessed, is_accepted_primary
from simpul_server.decisions.node.fence_scripts import (
    CHECK,
    INSTALL,
    REFUSE_IF_LOST,
    REMOVE,
    FenceScripts,
    Refused,
)
from simpul_server.decisions.recovery.earlier_leases import EarlierLeases
from simpul_server.decisions.recovery.highest_tokens import HighestTokens
from simpul_server.decisions.replicated.commands import BeginGeneration, RaiseGeneration
from simpul_server.decisions.replicated.machine import DecisionMachine
from simpul_server.decisions.replicated.rules.generations import SKIPPED_TO_MAX
from simpul_server.decisions.replicated.state import LEASE_COVER_MS_DEFAULT, State
from simpul_server.error_registry import GenerationDelayed, GenerationMoved, OutcomeUnknown
from simpul_server.errors import SimpulError
from simpul_server.keys import COUNTER_BITS, Keys, Partition
from simpul_server.runtime.clock import steady_s, wall_s
from simpul_server.store.connection.incarnation import Incarnation
from simpul_server.store.connection.link import Link
from simpul_server.store.fence_format import closed_fence, open_fence
from simpul_server.store.scripts.script_reply import Reply
from simpul_server.store.topology.primaries import Primaries

log = logging.getLogger("simpul.decisions")

WHY_CHARS_MAX = 500 - len(CLOCK_JUMP) - len(UNREACHED)
"""A Redis Cluster may have many primaries, and a decision has limited space for its reason."""
SKIPPED_AT_ADOPTION = 1_000
"""Adopted data may be a backup, after which its cluster granted tokens in further generations."""
_LAYOUT_WITH_BEGIN_GENERATION = 4
"""Every release that can work with this layout also knows the command BeginGeneration."""


class _Loss(NamedTuple):
    """The result of a check of Redis: why the generation must rise, and in which partitions data may be lost."""

    why: str
    links: tuple[Link, ...]
    """The primaries that cannot serve without a new generation."""
    partitions: frozenset[Partition]
    highest: int
    """The highest generation found in any partition, or that an adopted cluster may have reached."""
    hold_ms: int
    """How long leases can still run that another cluster granted on this data."""
    is_certain: bool = True
    """False if Redis was only restarted or replaced, and everything that can be checked is there."""
    is_intact: bool = False
    """True if there is no loss to report: primaries were added, complete replicas took over, a restart was clean, or
    a fence was never installed."""
    is_planned: bool = False
    """True if nothing but a clean restart has happened, so that the log needs no warning."""


_Connected = Mapping[Link, Incarnation]
"""Primaries that were connected when a pass began."""


class Foreign(Exception):
    """Redis has the data of another cluster."""

    def __init__(self, cluster_id: str) -> None:
        super().__init__(f"Redis holds the data of the cluster {cluster_id}")
        self.cluster_id = cluster_id


class Disputed(Exception):
    """The leader reaches a different Redis than most other nodes, so it makes no decisions about Redis."""


Objectors = Callable[[str, Collection[str]], tuple[str, ...]]
"""Returns the names of the nodes that object to accepting a Redis process, given all processes that the leader
reaches."""


def _awaits_first_generation(state: State) -> bool:
    """Whether no generation has begun. The first one needs every primary, and a later one does not."""
    return state.generation == 0


def _last_skipped(adopted_generation: int) -> int:
    """Stays well below SKIPPED_TO_MAX, because no cluster could adopt this data again above it."""
    return min(adopted_generation + SKIPPED_AT_ADOPTION, SKIPPED_TO_MAX - SKIPPED_AT_ADOPTION)


class GenerationControl:
    """Checks and fences Redis for the leader. Only one call at a time is allowed."""

    def __init__(
        self,
        machine: DecisionMachine,
        decisions: Decisions,
        primaries: Primaries,
        keys: Keys,
        scripts: FenceScripts,
        *,
        tokens: HighestTokens,
        earlier_leases: EarlierLeases,
        in_sync: InSyncControl,
        clocks: ClockControl,
    ) -> None:
        self.clocks = clocks
        self._in_sync = in_sync
        self.tokens = tokens
        self._earlier_leases = earlier_leases
        self._machine = machine
        self._decisions = decisions
        self._primaries = primaries
        self._keys = keys
        self._scripts = scripts
        self._layouts = Layouts(machine, primaries)
        self._limit = RaiseLimit(steady_s, wall_s)
        self.primary_guard = PrimaryGuard(machine, steady_s)
        self.failures = PrimaryFailures()
        self._checked: dict[Link, str] = {}
        """The incarnation and fence with which each primary was last verified."""
        self._needs_check = False
        self._unfenced: dict[Partition, bool] = {}
        """Partitions that do not have the fence of the generation that this leader began, because their primary was
        unreachable or refused it. True: Redis was asked to install the fence and never replied, so it may have been
        there."""
        self._outdated: set[Partition] = set()
        """Partitions whose fence differed from the decided one at the last check."""
        self._found: dict[Partition, int] = {}
        """The generation of each partition's fence at the last check; 0 if the fence or a counter was missing."""
        self._highest_found: dict[Partition, int] = {}
        """The highest of these in this term, since the last generation began. A lower one is always a loss."""
        self.closed: set[Partition] = set()
        """Partitions that have the closed fence, or may have it."""
        self._adopted_from: dict[Partition, str] = {}
        """Partitions that had data of an adopted cluster when they were last outdated, with the id of that cluster."""
        self._other_clusters: dict[str, int] = {}
        """The highest generation of each other cluster whose data this leader has seen and not taken over yet."""
        self._last_serving_run_ids: set[str] = set()
        """The run ids of the primaries that had the partitions when all were last in order in this term."""

    def check_all_again(self) -> None:
        """Forget earlier results, so that the next pass checks everything again."""
        self._needs_check = True

    def reaches_redis(self) -> bool:
        """Whether at least one primary is connected to this node."""
        return any(link.incarnation is not None for link in self._primaries.links)

    def is_fenced(self, partition: Partition) -> bool:
        """Whether the partition was found or made to belong to the current generation, on the present connection."""
        link = self._primaries.table[partition.number]
        if link.incarnation is None or link in self.failures:
            return False
        return self._checked.get(link) == self._check_stamp(link, link.incarnation)

    def refused_partitions(self) -> list[tuple[SimpulError, tuple[Partition, ...]]]:
        """The permanent errors of the current pass, each with the partitions that it affects."""
        refusals = ((link, error) for link, error in self.failures.errors.items() if isinstance(error, Refused))
        return [(refusal.error, self._primaries.partitions_of(link)) for link, refusal in refusals]

    def has_working_primary(self) -> bool:
        """Whether a connected primary has not failed in the current pass."""
        return any(link.incarnation is not None and link not in self.failures for link in self._primaries.links)

    def take_over(self) -> None:
        """Begin a new term. The unfinished work of an earlier term is not known any more."""
        self.clocks.take_over()
        self._checked.clear()
        self._unfenced.clear()
        self._highest_found.clear()
        self._other_clusters.clear()
        self._last_serving_run_ids.clear()
        self.primary_guard.take_over()

    async def settle(self, hold_ms: Callable[[], int], objectors: Objectors) -> None:
        """Bring Redis into agreement with the log. `hold_ms` returns how long leases of older generations can still
        run.

        Errors of single primaries are recorded in `failures`. Raises Foreign, Disputed, Refused, or the errors of the
        store and of decisions. After any error, it must be called again.
        """
        self.failures.begin_pass()
        # The connections are read only once. Changes during this pass are left to the next one.
        connected = {link: link.incarnation for link in self._primaries.links if link.incarnation is not None}
        are_all_connected = len(connected) == len(self._primaries.links)
        state = self._machine.state
        if (_awaits_first_generation(state) and not are_all_connected) or not self._is_check_due(connected):
            self.clocks.poll()
            return
        self._needs_check, self._checked = False, {}
        self._refuse_if_outvoted(connected, objectors)
        if (address := self._primaries.moving_address) is not None:
            for link, incarnation in connected.items():
                await self.primary_guard.check(link, incarnation, address.observer)

        in_sync_index = state.in_sync_index
        loss = await self._find_loss(connected)
        inspected = self._working(connected)
        has_inspected_all = are_all_connected and len(inspected) == len(connected)
        if _awaits_first_generation(state) and not has_inspected_all:
            return

        # Partitions without the new fence may have lost their data since, so their locks are held back, too.
        held_back = {*self._unfenced}
        if loss is not None and await self._prepare_raise(loss):
            has_recorded_all = await self._record_findings(inspected, loss) and has_inspected_all
            if not has_recorded_all:
                if _awaits_first_generation(state) or not self._working_links_of(loss):
                    return
                loss = loss._replace(why=loss.why + UNREACHED)
            await self._raise_generation(inspected, loss, in_sync_index, has_inspected_all=has_inspected_all)
            held_back |= loss.partitions
        elif _awaits_first_generation(state):
            return

        await self._fence_primaries(connected, held_back, hold_ms)
        if not self.failures.errors:
            self._other_clusters.clear()
            if has_inspected_all:
                self._last_serving_run_ids = self._serving_run_ids(connected)

    def _is_check_due(self, connected: _Connected) -> bool:
        if not connected or not self._machine.state.script_set:
            return False
        has_changed = any(self._checked.get(link) != self._check_stamp(link, connected[link]) for link in connected)
        return has_changed or self._needs_check or self.clocks.has_jump or bool(self.failures.previous)

    def _working_links_of(self, loss: _Loss) -> list[Link]:
        return [link for link in loss.links if link not in self.failures]

    def _working(self, connected: _Connected) -> _Connected:
        return {link: incarnation for link, incarnation in connected.items() if link not in self.failures}

    def _serving_run_ids(self, connected: _Connected) -> set[str]:
        """The run ids of the accepted primaries that have partitions."""
        accepted = self._machine.state.primaries
        return {
            incarnation.run_id
            for link, incarnation in connected.items()
            if is_accepted_primary(incarnation, accepted) and self._primaries.partitions_of(link)
        }

    # Checking

    def _refuse_if_outvoted(self, connected: _Connected, objectors: Objectors) -> None:
        state = self._machine.state
        seen = [incarnation.run_id for incarnation in connected.values()]
        for link, incarnation in connected.items():
            if is_accepted_primary(incarnation, state.primaries):
                continue
            if against := objectors(incarnation.run_id, seen):
                raise Disputed(
                    f"the leader reaches a different Redis at {link.address} than {', '.join(against)}, which reach "
                    "the accepted one: check REDIS_URL on every node"
                )

    def _check_stamp(self, link: Link, incarnation: Incarnation) -> str:
        """A text that changes whenever the primary must be checked again."""
        return f"{incarnation} {link.connection_number} {self._fence()} {len(self._primaries.partitions_of(link))}"

    def _fence(self) -> str:
        return open_fence(self._machine.state.generation, self._machine.state.script_set)

    async def _find_loss(self, connected: _Connected) -> _Loss | None:
        state = self._machine.state
        self._outdated.clear()
        self._found.clear()
        # A failover or a restart takes all partitions from a process. If none has lost them, a new process was added.
        served_before = self._last_serving_run_ids or {known.run_id for known in state.primaries}
        is_none_replaced = served_before <= self._serving_run_ids(connected)
        reasons: dict[Link, LossReason] = {}
        for link, incarnation in connected.items():
            with self.failures.isolate(link):
                await self._layouts.settle({link: incarnation})
                reasons[link] = await self._inspect(link, incarnation, is_none_replaced=is_none_replaced)
        found = max([state.generation, *(reason.highest_generation for reason in reasons.values())])
        reasons = {link: reason for link, reason in reasons.items() if reason.needs_new_generation}
        lost = frozenset(p for reason in reasons.values() if reason.needs_restoration for p in reason.partitions)
        # The data of an adopted cluster may be lost before it is taken over. Its leases still run.
        adopted_clusters = state.adopted if state.generation == 0 else self._other_clusters.keys() & state.adopted
        holds_ms = [state.adopted[cluster_id] for cluster_id in adopted_clusters]
        skipped = [_last_skipped(self._other_clusters.get(cluster_id, 0)) for cluster_id in adopted_clusters]
        highest = max([found, *skipped])
        if state.generation == 0:
            if highest == 0:
                return _Loss("first start", (*connected,), frozenset(), 0, 0)
            hold_ms = max(holds_ms, default=LEASE_COVER_MS_DEFAULT)
            return _Loss(f"took over data of generation {found}", (*connected,), lost, highest, hold_ms)
        if not reasons:
            return None
        why = "; ".join(map(str, reasons.values()))[:WHY_CHARS_MAX]
        if any(r.has_clock_jump for r in reasons.values()) and not any(r.may_lack_holds for r in reasons.values()):
            why = CLOCK_JUMP + why
        is_certain = any(reason.is_certain for reason in reasons.values())
        is_intact = all(reason.is_intact for reason in reasons.values())
        is_planned = is_intact and all(reason.was_restarted_cleanly for reason in reasons.values())
        return _Loss(why, (*reasons,), lost, highest, max(holds_ms, default=0), is_certain, is_intact, is_planned)

    async def _inspect(self, link: Link, incarnation: Incarnation, *, is_none_replaced: bool) -> LossReason:
        """Checks the partitions of one primary. Raises Foreign."""
        state, partitions = self._machine.state, self._primaries.partitions_of(link)
        is_new = not is_accepted_primary(incarnation, state.primaries)
        was_never_admitted = link.connects == 0
        reason = LossReason(
            link.address,
            partitions,
            is_new=is_new,
            was_complete=is_new and self._in_sync.has_all_writes(incarnation),
            lacks_only_renewals=is_new and self._in_sync.lacks_only_renewals(incarnation),
            was_added=is_new and is_none_replaced and incarnation.has_both_ids and was_never_admitted,
            was_restarted_cleanly=clean_restart.is_successor(incarnation.run_id, state.primaries),
        )
        checks = (self._scripts.run(link, CHECK, p, self._fence(), cluster_id=state.cluster_id) for p in partitions)
        unexpected: dict[Partition, Finding] = {}
        for partition, reply in zip(partitions, await asyncio.gather(*checks), strict=True):
            finding = interpret(reply, state.generation)
            self._found[partition] = finding.generation
            self._highest_found[partition] = max(finding.generation, self._highest_found.get(partition, 0))
            if finding.other_cluster:
                seen = self._other_clusters.get(finding.other_cluster, 0)
                self._other_clusters[finding.other_cluster] = max(seen, finding.generation)
                if finding.other_cluster not in state.adopted:
                    raise Foreign(finding.other_cluster)
                self._adopted_from[partition] = finding.other_cluster
            if finding.is_closed:
                self.closed.add(partition)
            else:
                self.closed.discard(partition)
            reason.highest_generation = max(reason.highest_generation, finding.generation)
            if finding.is_in_order:
                self._unfenced.pop(partition, None)
                continue
            self._outdated.add(partition)
            if finding.why and finding.generation < self._highest_found[partition]:
                reason.note(finding.why)
            elif finding.why and not self._is_expected(partition, finding.generation):
                unexpected[partition] = finding
        await self._note_unexpected(link, unexpected, reason)
        if await self.tokens.find_rollback(link, partitions, state.generation):
            reason.note(OLDER)
        await self.clocks.read(link)
        # The holds of an unfenced partition are restored anyway, under the current generation.
        reason.clock_jump_ms = self.clocks.jump_ms(p for p in partitions if p not in self._unfenced)
        return reason

    async def _note_unexpected(self, link: Link, findings: Mapping[Partition, Finding], reason: LossReason) -> None:
        """Notes each finding as a loss, unless the partition may never have had the current fence."""
        generations, unfenced, may_be_unrecorded = self._machine.state.generations, set(), False
        if findings and generations:
            unfenced = await recorded_findings.matching(link, {p: self._found[p] for p in findings}, generations[-1])
            may_be_unrecorded = generations[-1].why.endswith(UNREACHED)
        for partition, finding in findings.items():
            if partition in unfenced:
                reason.is_unfenced = True
            elif finding.why == OLDER and may_be_unrecorded:
                reason.is_in_doubt = True
            else:
                reason.note(finding.why)

    def _is_expected(self, partition: Partition, found: int) -> bool:
        """Whether the partition is as it was when this leader raised the generation. Then it was not fenced since, and
        has lost nothing.

        `found` is the generation of its fence, 0 = none. A missing fence counts as a loss if an earlier installation
        got no reply: the fence may have been there, and numbers may have been issued under it.
        """
        may_have_been_fenced = self._unfenced.get(partition)
        if may_have_been_fenced is None or found >= self._machine.state.generation:
            return False
        return found > 0 or not may_have_been_fenced

    # Changing Redis

    async def _prepare_raise(self, loss: _Loss) -> bool:
        """Returns whether a new generation may begin now. If not, all primaries that need it count as failed.

        It would be useless unless one of them accepts writes. While the hourly limit delays it, they lose their fences.
        """
        for link in loss.links:
            with self.failures.isolate(link):
                await self._try_write(link)
        writable = self._working_links_of(loss)
        if not writable:
            return False
        if self._limit.left_s(self._machine.state.generations) <= 0:
            return True
        for link in writable:
            with self.failures.isolate(link):
                await self._remove_fences(link, loss)
                raise Refused(GenerationDelayed(limit=RAISES_AN_HOUR))
        return False

    async def _try_write(self, link: Link) -> None:
        if partitions := self._primaries.partitions_of(link):
            await self._scripts.try_write(link, partitions[0], self._fence(), ignores_maxmemory=True)

    async def _remove_fences(self, link: Link, loss: _Loss) -> None:
        """Stops service in partitions that may have lost data until the next generation begins. Otherwise a lost lock
        could be granted again.
        """
        serving = [p for p in self._primaries.partitions_of(link) if p in loss.partitions and p not in self._outdated]
        removed = dict.fromkeys(serving, 0)
        self._highest_found |= removed
        await asyncio.gather(*(self._scripts.run(link, REMOVE, p, self._fence()) for p in serving))
        if not loss.is_certain:
            current = self._machine.state.generations[-1]
            await recorded_findings.record(
                self._scripts, link, removed, current.number, is_loss_certain=current.is_loss_certain
            )

    async def _record_findings(self, inspected: _Connected, loss: _Loss) -> bool:
        """Returns whether every partition of these primaries has its record for the next generation."""
        recorded = 0
        for link in self._working(inspected):
            found = {p: self._found[p] for p in self._primaries.partitions_of(link) if p in self._found}
            with self.failures.isolate(link):
                recorded += await recorded_findings.record(
                    self._scripts, link, found, loss.highest + 1, is_loss_certain=loss.is_certain
                )
        return recorded == len(inspected)

    async def _raise_generation(
        self, inspected: _Connected, loss: _Loss, in_sync_index: int, *, has_inspected_all: bool
    ) -> None:
        """`in_sync_index`: the decision on the in-sync replicas by which the loss was judged."""
        state = self._machine.state
        if loss.hold_ms:
            await self._earlier_leases.adopt_leases(loss.hold_ms)
        primaries = {as_blessed(incarnation) for incarnation in inspected.values()}
        if not has_inspected_all:
            # As far as is known, the other primaries keep their data. If another incarnation responds later, that will
            # be noticed.
            primaries |= {*state.primaries}
        accepted = tuple(sorted(primaries, key=lambda primary: (primary.run_id, primary.replication_id)))
        command = RaiseGeneration(state.generation, loss.highest + 1, accepted, loss.why, loss.hold_ms, loss.is_certain)
        run_ids = [primary.run_id for primary in primaries]
        all_support_in_sync = self._in_sync.is_supported_by_all
        sets = await self._in_sync.for_new_generation(inspected, run_ids) if all_support_in_sync else ()
        # A cluster that does not need BeginGeneration keeps a log that release 0.1.0 can read.
        all_support_begin = all_support_in_sync or state.layout >= _LAYOUT_WITH_BEGIN_GENERATION
        needs_begin = sets or state.in_sync or (loss.is_intact and all_support_begin)
        await self._decisions.propose(
            BeginGeneration(command, in_sync_index, sets, loss.is_intact) if needs_begin else command
        )
        self.clocks.on_generation(loss.why)
        self._unfenced = dict.fromkeys(self._keys.partitions, False)
        self._highest_found = dict(self._found)
        self._outdated = {p for link in inspected for p in self._primaries.partitions_of(link)}
        level = logging.INFO if loss.is_planned or command.expected == 0 else logging.WARNING
        log.log(level, "generation %d (was %d): %s", command.number, command.expected, command.why)

    async def _fence_primaries(
        self, connected: _Connected, held_back: Collection[Partition], hold_ms: Callable[[], int]
    ) -> None:
        for link, incarnation in self._working(connected).items():
            with self.failures.isolate(link):
                await self._install(link, held_back, hold_ms)
                if link in self.failures.previous:
                    await self._try_write(link)
                self._checked[link] = self._check_stamp(link, incarnation)

    async def _install(self, link: Link, held_back: Collection[Partition], hold_ms: Callable[[], int]) -> None:
        """Installs the current fence in each of a primary's partitions that has another one. This is safe to repeat."""
        wanted = [p for p in self._primaries.partitions_of(link) if p in self._outdated]
        # The first partition is done alone: if two clusters claim a new Redis at once, one gets all of it and the other
        # nothing.
        for batch in (wanted[:1], wanted[1:]):
            replies = await asyncio.gather(
                *(self._install_one(link, p, hold_ms(), is_held_back=p in held_back) for p in batch),
                return_exceptions=True,
            )
            for partition, reply in zip(batch, replies, strict=True):
                self._note_installed(partition, reply)
            for reply in replies:
                if isinstance(reply, BaseException):
                    raise reply
                if reply.code == "cluster_foreign":
                    raise Foreign(reply.cluster_id)
                if not reply.is_ok:
                    found = reply.fence if reply.code == "fence_stale" else "incomplete"
                    raise GenerationMoved(generation=found, expected=self._machine.state.generation)

    def _note_installed(self, partition: Partition, reply: Reply | BaseException) -> None:
        if isinstance(reply, OutcomeUnknown) and partition in self._unfenced:
            self._unfenced[partition] = True
        elif isinstance(reply, Reply) and reply.is_ok:
            self._unfenced.pop(partition, None)
            self._highest_found[partition] = self._machine.state.generation
            if partition in self.closed:
                self.clocks.on_closed(partition)

    def _install_one(self, link: Link, p: Partition, hold_ms: int, *, is_held_back: bool) -> Awaitable[Reply]:
        state = self._machine.state
        # A partition that is being restored for the last generation has not been opened yet.
        is_closed = is_held_back or p in self.closed
        if is_closed:
            self.closed.add(p)
        needs_quarantine = is_closed and not has_only_clock_jumps_since(state.generations, self._found.get(p, 0))
        return self._scripts.run(
            link,
            INSTALL,
            p,
            closed_fence(state.generation) if is_closed else self._fence(),
            floor=state.generation << COUNTER_BITS,
            cluster_id=state.cluster_id,
            layout=state.layout,
            adopted=self._adopted_from.get(p, ""),
            quarantine_ms=hold_ms if needs_quarantine else 0,
            jump_ms=self.clocks.jump_ms((p,)) or 0,
            lost_ms=self._quarantine_if_lost_ms(p, hold_ms),
        )

    def _quarantine_if_lost_ms(self, partition: Partition, hold_ms: int) -> int:
        """The quarantine of a partition that loses its data after this leader has checked it."""
        if partition not in self._unfenced:
            return REFUSE_IF_LOST
        return hold_ms if len(self._machine.state.generations) > 1 else 0
