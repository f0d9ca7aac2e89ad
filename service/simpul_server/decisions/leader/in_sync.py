"""Maintains the in-sync replicas of each primary: which ones join the set, and which ones leave it.

A replica joins in two steps. First all nodes begin to wait for it. When they have reported that, and the replica has
all that the primary had by then, it has every acknowledged write. Then it is *complete*, and a failover to it loses
nothing. A replica that is in the set from the beginning of a generation is complete at once, because no node works
under the new fence without knowing the set.

A replica that lags or disconnects leaves only if nobody may be promoting it: see `removal_rule`. One that must stay
for long is *excused*: renewals of leases stop waiting for it. The same decision ends its being complete, so that a
later failover to it restores the holds.

A *backup* is a replica that reports `replica-priority 0`. Sentinel never promotes it, so it stays out of the set unless
the minimum needs it. It leaves by the same decision as a replica that lags, and promoting it counts as a possible loss.
"""

import asyncio
import logging
from collections import deque
from collections.abc import Callable, Collection, Iterable, Mapping
from dataclasses import dataclass, field
from functools import partial
from typing import NamedTuple

import msgspec

from simpul_server.decisions.decide import Decisions
from simpul_server.decisions.leader.group.core.membership import first_sets
from simpul_server.decisions.leader.node_status import NodeStatuses
from simpul_server.decisions.leader.replica_removal import RemovalCheck
from simpul_server.decisions.node.fence_scripts import Refused
from simpul_server.decisions.replicated.accepted import is_accepted_primary
from simpul_server.decisions.replicated.commands import SINCE, InSync, KeepInSync, Replica
from simpul_server.decisions.replicated.machine import DecisionMachine
from simpul_server.error_registry import StoreTooFewReplicas
from simpul_server.raft.messages import NodeId
from simpul_server.runtime.clock import steady_s
from simpul_server.store.connection.incarnation import Incarnation
from simpul_server.store.connection.link import Link
from simpul_server.store.durability.replica_probe import Probe, Problem, ReplicaProber
from simpul_server.store.durability.replication import Replication, replication_of
from simpul_server.store.topology.electors import Electors
from simpul_server.store.topology.group import default_minimum
from simpul_server.store.topology.primaries import Primaries

log = logging.getLogger("simpul.decisions")

LAG_S = 1.5
"""A replica lags if it lacks what the primary had so many seconds ago. An idle replica confirms once a second."""
CONFIRMS_EVERY_S = 1.0
SUSPECT_S = 0.5
"""With this much lag, a replica may be due to leave at the next pass."""
BACKUPS_REMEMBERED = 16


class Policy(NamedTuple):
    """This node's durability settings."""

    waits: bool
    minimum: int | None
    """None: the `min-replicas-to-write` of Redis."""
    client_name: str


class _Silence(NamedTuple):
    since_s: float
    """The latest time at which the replica can have lost contact with the primary."""
    copied: int | None
    """The offset at which it has stopped; None if it is disconnected."""


@dataclass(slots=True)
class _Watched:
    """What this leader has seen of one primary."""

    prober: ReplicaProber
    removal: RemovalCheck
    offsets: deque[tuple[float, int]] = field(default_factory=deque)
    """Its offset at the latest passes, with their times."""
    silences: dict[Replica, _Silence] = field(default_factory=dict)
    applied_index: int | None = None
    """The log index of the current in-sync sets, once all nodes have reported that they wait for those replicas."""
    catch_up_offset: int | None = None
    """The primary's offset after those reports; None until it was read. A member is complete when it gets there."""

    def due_offset(self, now: float, offset: int) -> int:
        """Record the current offset. Returns the one that a replica must have reached."""
        self.offsets.append((now, offset))
        while len(self.offsets) > 1 and self.offsets[1][0] <= now - LAG_S:
            self.offsets.popleft()
        return self.offsets[0][1] if self.offsets[0][0] <= now - LAG_S else 0

    def silent_since(self, now: float, replication: Replication, members: Iterable[Replica]) -> dict[Replica, float]:
        """Record and return the members that are disconnected or behind. Call `due_offset` first."""
        before, self.silences = self.silences, {}
        for member in members:
            copied = replication.copied.get(member.address)
            if member in before and copied in (None, before[member].copied):
                self.silences[member] = before[member]
            elif copied is None:
                self.silences[member] = _Silence(now, None)
            else:
                behind_since_s = next((at_s for at_s, offset in self.offsets if offset > copied), now)
                if behind_since_s <= now - SUSPECT_S:
                    # An idle replica may have been in contact until its next confirmation was due.
                    self.silences[member] = _Silence(behind_since_s + CONFIRMS_EVERY_S, copied)
        return {member: silence.since_s for member, silence in self.silences.items()}


class InSyncControl:
    """Only one call at a time is allowed."""

    def __init__(
        self,
        machine: DecisionMachine,
        decisions: Decisions,
        primaries: Primaries,
        policy: Policy,
        *,
        electors: Electors,
        node_statuses: NodeStatuses,
        members: Callable[[], Collection[NodeId]],
    ) -> None:
        self._machine = machine
        self._decisions = decisions
        self._primaries = primaries
        self._policy = policy
        self._electors = electors
        self._node_statuses = node_statuses
        self._members = members
        self._watched: dict[Incarnation, _Watched] = {}

    @property
    def is_supported_by_all(self) -> bool:
        """Whether every node can read these decisions. A node of an earlier release would exit. A founder that has
        never run does not count."""
        state, latest = self._machine.state, self._node_statuses.latest
        return bool(state.in_sync_index) or all(
            latest[node].report.log_version >= SINCE[KeepInSync] if node in latest else node not in state.nodes
            for node in self._members()
        )

    async def for_new_generation(
        self, connected: Mapping[Link, Incarnation], run_ids: Collection[str]
    ) -> tuple[InSync, ...]:
        """The first sets of a generation. `run_ids`: those of all its primaries.

        Raises Refused or the store's errors."""
        sets = await self._next_sets(connected, run_ids, queried=connected)
        if self._primaries.group is not None:
            if (in_group := first_sets(sets, self._machine.state)) is None:
                raise Refused(StoreTooFewReplicas())
            return in_group
        reached = {incarnation.run_id for incarnation in connected.values()}
        return tuple(_with_complete(new, new.replicas) if new.primary in reached else new for new in sets)

    async def reconcile(self) -> None:
        """Propose new sets if they have changed. Raises the errors of the store and of decisions."""
        state = self._machine.state
        generation, index, before = state.generation, state.in_sync_index, state.in_sync
        links = {link: link.incarnation for link in self._primaries.links if link.incarnation is not None}
        connected = {link: primary for link, primary in links.items() if is_accepted_primary(primary, state.primaries)}
        if not self.is_supported_by_all:
            return
        # Most servers have no replicas, as each link sees once a second. They are not queried.
        queried = [
            link
            for link, primary in connected.items()
            if self._minimum(0) or state.in_sync_of(primary.run_id) or _has_replicas(link)
        ]
        sets = await self._next_sets(connected, [primary.run_id for primary in state.primaries], queried)
        if sets != before:
            await self._decisions.propose(KeepInSync(generation, index, sets))
            _log_changes(before, sets)

    async def _next_sets(
        self, connected: Mapping[Link, Incarnation], run_ids: Collection[str], queried: Iterable[Link]
    ) -> tuple[InSync, ...]:
        self._watched = {
            primary: self._watched.get(primary) or self._watch(link, primary) for link, primary in connected.items()
        }
        sets: dict[str, InSync | None] = {
            old.primary: old for old in self._machine.state.in_sync if old.primary in run_ids
        }
        for link in queried:
            primary = connected[link]
            sets[primary.run_id] = await self._next_set(link, primary, sets.get(primary.run_id))
        found = (new for _, new in sorted(sets.items()) if new is not None)
        return tuple(new for new in found if new.replicas or new.minimum or new.backup_run_ids)

    def _watch(self, link: Link, primary: Incarnation) -> _Watched:
        prober = ReplicaProber(self._primaries.server, link.execute, client_name=self._policy.client_name)
        queries = partial(self._electors.queries, link, primary.run_id)
        return _Watched(prober, RemovalCheck(prober, queries, self._electors.sentinel_contacts, link.replica_contacts))

    async def _next_set(self, link: Link, primary: Incarnation, before: InSync | None) -> InSync | None:
        offers, watched = link.offers, self._watched[primary]
        if not (self._policy.waits and primary.has_both_ids and offers and offers.allows("WAIT")):
            return None
        info, configured = await link.execute_all([("INFO", "replication"), ("CONFIG", "GET", "min-replicas-to-write")])
        replication = replication_of(info)
        if replication is None:
            return before
        current = offers.with_info(info)
        minimum = self._minimum(current.min_replicas_to_write(configured))
        replication_id = current.info.get("master_replid", "")
        members = before.replicas if before else ()
        if before is not None and before.replication_id != replication_id:
            # Responses still wait for these addresses, but each replica must be verified and become complete again.
            members = tuple(Replica(replica.address, run_id="") for replica in members)
        replicas, blocked_reason, probes = await self._next_members(
            watched, replication, members, replication_id, minimum
        )
        if len(replicas) < minimum:
            # Those that lag still have every acknowledged write, because nothing is acknowledged without them.
            staying = {replica.address for replica in replicas}
            replicas += [replica for replica in members if replica.address not in staying]
        replicas.sort(key=lambda replica: replica.address)
        backups = _backup_run_ids(before, probes.values(), replicas) if self._primaries.has_one_address else ()
        in_sync = InSync(primary.run_id, replication_id, tuple(replicas), minimum, blocked_reason, backups)
        return _with_complete(in_sync, self._caught_up(watched, replication, members))

    def _minimum(self, min_replicas_to_write: int) -> int:
        if self._policy.minimum is not None:
            return self._policy.minimum
        group = self._primaries.group
        return max(min_replicas_to_write, default_minimum(group.url) if group else 0)

    async def _next_members(
        self,
        watched: _Watched,
        replication: Replication,
        members: Collection[Replica],
        replication_id: str,
        minimum: int,
    ) -> tuple[list[Replica], str, dict[str, Probe]]:
        """The replicas that keep up and the members that must not leave; the reason for the latter; and the probes
        of the former. Backups count only up to `minimum`."""
        now = steady_s()
        due = watched.due_offset(now, replication.offset)
        by_address = {member.address: member for member in members}
        keeping_up = [
            address
            for address, copied in replication.copied.items()
            if copied >= due and (address in by_address or not replication.is_silent(address))
        ]
        leaving = [member for member in members if member.address not in keeping_up]
        disconnected = [member for member in leaving if member.address not in replication.copied]
        # In a group only the log promotes a replica, so nobody needs to be asked before one leaves.
        is_group = self._primaries.group is not None
        silent_since = {} if is_group else watched.silent_since(now, replication, members)
        watched.removal.note_successors(self._node_statuses.successors_of(replication_id, self._machine.state))
        probes, obstacles = await asyncio.gather(
            watched.prober.probe(keeping_up, replication, replication_id),
            watched.removal.poll_obstacles(silent_since, leaving, replication_id, minimum, disconnected=disconnected),
        )
        may_excuse = len(probes) >= minimum  # otherwise renewals could not pass anyway
        replicas = [
            _excused(member) if may_excuse and obstacle.excuses_renewals else member
            for member, obstacle in obstacles.items()
        ]
        backups: list[Replica] = []
        for address, probe in probes.items():
            replica = _probed(address, probe, by_address.get(address), is_group=is_group)
            (backups if probe.is_backup else replicas).append(replica)
        backups.sort(key=lambda backup: (backup.address not in by_address, backup.address))
        reasons = (
            f"The replica {member.address} confirms no writes, but stays in the in-sync set: {obstacle.reason}."
            for member, obstacle in obstacles.items()
        )
        needed = max(0, minimum - sum(not replica.is_excused for replica in replicas))
        return replicas + backups[:needed], " ".join(reasons), probes

    def _caught_up(self, watched: _Watched, replication: Replication, members: Iterable[Replica]) -> list[Replica]:
        """The members that have everything that the primary had when the last node began to wait for them."""
        state = self._machine.state
        if watched.applied_index != state.in_sync_index:
            watched.applied_index = state.in_sync_index if self._node_statuses.all_wait_for_in_sync(state) else None
            # `replication` may be older than the last report, so the next pass records the offset.
            watched.catch_up_offset = None
            return []
        if watched.catch_up_offset is None:
            watched.catch_up_offset = replication.offset
        caught_up = {address for address, copied in replication.copied.items() if copied >= watched.catch_up_offset}
        return [replica for replica in members if replica.address in caught_up]


def _probed(address: str, probe: Probe, member: Replica | None, *, is_group: bool) -> Replica:
    """A replica that keeps up. It stays the `member` that it was, unless the probe has found another process."""
    run_id = probe.run_id or (probe.run_id_if_clock_ahead if is_group else "")
    is_clock_ahead = bool(run_id) and probe.problem is Problem.CLOCK_AHEAD
    if member is None or member.is_excused:
        return Replica(address, run_id, is_clock_ahead=is_clock_ahead)
    if probe.problem is Problem.UNREACHABLE:
        return member
    return msgspec.structs.replace(
        member if member.run_id == run_id else Replica(address, run_id), is_clock_ahead=is_clock_ahead
    )


def _excused(member: Replica) -> Replica:
    if member.is_excused:
        return member
    return Replica(member.address, "", is_excused=True, excused_run_id=member.run_id if member.is_complete else "")


def _backup_run_ids(before: InSync | None, probes: Iterable[Probe], members: Iterable[Replica]) -> tuple[str, ...]:
    earlier = before.backup_run_ids if before else ()
    connected = [probe.run_id for probe in probes if probe.is_backup and probe.run_id]
    in_sync = {member.known_run_id for member in members}
    run_ids = [run_id for run_id in dict.fromkeys((*earlier, *connected)) if run_id not in in_sync]
    return tuple(run_ids[-(BACKUPS_REMEMBERED + len(connected)) :])


def _with_complete(in_sync: InSync, complete: Collection[Replica]) -> InSync:
    replicas = (
        msgspec.structs.replace(replica, is_complete=bool(replica.run_id)) if replica in complete else replica
        for replica in in_sync.replicas
    )
    return msgspec.structs.replace(in_sync, replicas=tuple(replicas))


def _has_replicas(link: Link) -> bool:
    """Whether the primary has replicas, or requires some."""
    return link.offers is not None and bool(link.offers.replicas or link.offers.requires_replicas)


def _log_changes(before: Collection[InSync], after: Collection[InSync]) -> None:
    logged = {"", *(in_sync.blocked_reason for in_sync in before)}
    for in_sync in after:
        if in_sync.blocked_reason not in logged:
            log.warning("%s", in_sync.blocked_reason)
    old, new = ({replica.address for in_sync in sets for replica in in_sync.replicas} for sets in (before, after))
    for address in sorted(old - new):
        log.warning("the replica at %s left the in-sync set: responses no longer wait for it", address)
    for address in sorted(new - old):
        log.info("the replica at %s joined the in-sync set: responses wait for it", address)
