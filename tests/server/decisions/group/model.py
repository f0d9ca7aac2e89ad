"""A model of a replication group: three servers, the log, the leader, and nodes that write.

The choices and role changes are those of `decisions/leader/group/core`, and log.py applies the log's real rules. Redis
(server.py) and the upkeep of the in-sync set are modelled. invariants.py says what must hold.

`World.step` takes the next step of the recovery, and faults.py can strike between any two. A command or a proposal
takes two steps, so that a fault can also come between a view and its effect.
"""

from typing import NamedTuple

import msgspec

from simpul_server.decisions.leader.group.core import choice, disks, first_sets, roles, slow_disks, triggers
from simpul_server.decisions.leader.group.core.no_choice import NoChoice
from simpul_server.decisions.leader.group.core.observation import Observation
from simpul_server.decisions.replicated.commands import (
    AcceptedPrimary,
    BeginGeneration,
    ChoosePrimary,
    InSync,
    KeepInSync,
    RaiseGeneration,
    Replica,
)
from simpul_server.store.topology.group_view import UNASSIGNED
from tests.server.decisions.group import invariants
from tests.server.decisions.group.invariants import Violation
from tests.server.decisions.group.log import Log
from tests.server.decisions.group.server import Server, generation_in, view_of, writes_in

ADDRESSES = ("a", "b", "c")
_SLOW_FSYNCS = tuple(slow_disks.Fsync(age_s, 1000) for age_s in range(slow_disks.WINDOW_S))


class RoleCommand(NamedTuple):
    address: str
    run_id: str
    """A command reaches only the process at the other end of its connection."""
    follows: str


class World(NamedTuple):
    servers: tuple[Server, ...]
    log: Log = Log()
    minimum: int = 1
    in_flight: RoleCommand | ChoosePrimary | KeepInSync | None = None
    late: RoleCommand | ChoosePrimary | KeepInSync | None = None
    """It is delayed, and can arrive at any time."""
    lagging_log: Log | None = None
    """That of a node which has missed the latest generation, and still writes."""
    backup_log: Log | None = None
    has_used_primary: bool = True
    is_grace_over: bool = False
    is_write_due: bool = True
    """Nodes write once after each fault and each step. More writes would show nothing new."""
    acknowledged: frozenset[str] = frozenset()
    untraceable: frozenset[str] = frozenset()
    """The writes that a server has lost within its generation, as in a crash before an fsync. After the log was set
    back, any write may be missing from a server that it names as complete."""
    unknown_to_log: frozenset[str] = frozenset()
    """Those that were acknowledged before the log was set back."""
    given_up: frozenset[str] = frozenset()
    """Those that the primary may lack, but whose last copy must stay."""
    may_need_operator: bool = False
    """Whether a disk or the log has lost something, or the set-up is wrong."""

    def at(self, address: str) -> Server:
        return self.servers[ADDRESSES.index(address)]

    def with_server(self, server: Server) -> "World":
        return self._replace(servers=tuple(server if old.address == server.address else old for old in self.servers))

    @property
    def observed(self) -> Observation:
        views = tuple(view_of(server, self._is_linked(server)) for server in self.servers if server.responds)
        return Observation(ADDRESSES[: len(self.servers)], views, self.has_used_primary, (), self.is_grace_over)

    @property
    def fsync_reports(self) -> slow_disks.Reports:
        measured = (server for server in self.servers if server.responds and server.fsyncs_always)
        return {
            server.run_id: slow_disks.FsyncReport(0, _SLOW_FSYNCS if server.is_disk_slow else ()) for server in measured
        }

    def source_of(self, server: Server) -> Server | None:
        """The server that feeds this one: a primary, or a replica that is fed by one."""
        if not server.is_up or server.is_cut_off or server.follows in ("", UNASSIGNED):
            return None
        source = self.at(server.follows)
        if source.is_primary:
            return source
        is_fed = source.is_up and not source.is_cut_off and source.follows not in ("", UNASSIGNED)
        return source if is_fed and self.at(source.follows).is_primary else None

    def _is_linked(self, server: Server) -> bool:
        source = self.source_of(server)
        return source is not None and server.replication_id == source.replication_id and not server.needs_full_copy

    def replicas_of(self, primary: Server) -> list[Server]:
        following = (server for server in self.servers if self.source_of(server) == primary)
        return [server for server in following if server.replication_id == primary.replication_id]

    def accepted_primary(self, log: Log) -> Server | None:
        primaries = (server for server in self.servers if server.is_primary)
        return next((server for server in primaries if _identity(server) == log.primary), None)

    # The recovery

    def step(self) -> "World | None":
        """The world after the next step; None if nothing is left to do. Raises Violation.

        Redis copies before the leader acts, as polling cannot prevent that. A replica that lags gives the other order.
        A rewrite ends only when the leader has nothing left to do.
        """
        if self.in_flight is not None:
            return self._replace(in_flight=None).delivered(self.in_flight)
        leader = (self._fail_over, self._begin_generation, self._fence, self._keep_in_sync)
        steps = (self._write, self._copy, *leader, self._end_rewrite, self._settle_generation)
        return next((world for step in steps if (world := step()) is not None), None)

    def delivered(self, message) -> "World":
        if isinstance(message, RoleCommand):
            server = self.at(message.address)
            is_connected = server.is_up and server.run_id == message.run_id
            changed = self.with_server(server.replicating(message.follows)) if is_connected else self
            return changed._replace(is_write_due=not message.follows or self.is_write_due)
        world = self._replace(log=self.log.applied(message), is_write_due=True)
        is_choice_replaced = isinstance(message, ChoosePrimary) and world.log != self.log
        if is_choice_replaced and invariants.is_loss_accepted(self):
            world = world._without_accepted_loss(self.log)
        if is_choice_replaced and message.choice.accepts_loss and not world.log.state.is_promoting:
            world = world._without_accepted_loss(world.log)  # it is the primary already, so no generation follows
        return world

    def _without_accepted_loss(self, log: Log) -> "World":
        """The loss that an operator accepted stays accepted if the next order comes before the generation."""
        kept = writes_in(self.at(log.state.group.choice.address).data)
        return self._replace(acknowledged=self.acknowledged & kept, given_up=frozenset())

    def _write(self) -> "World | None":
        if not self.is_write_due:
            return None
        world = self._replace(is_write_due=False)
        for log in filter(None, (self.lagging_log, self.log)):
            primary = world.accepted_primary(log)
            if primary is not None and generation_in(primary.data) == log.generation:
                world = world._write_to(primary, log)
        return world

    def _write_to(self, primary: Server, log: Log) -> "World":
        """Only the replicas that have kept up get the write. It is acknowledged if the whole in-sync set has it."""
        if len(disks.counted_members(log.state)) < self.minimum:
            return self
        write = f"{primary.replication_id}:{primary.offset}"
        world = self._with_entry(primary, write, log)
        needed = (primary.address, *(member.address for member in log.members))
        if not all(world.at(address).data[-1:] == (write,) for address in needed):
            return world
        members = (self.at(member.address) for member in log.members)
        world = world._with_acknowledged(
            write, [primary, *members], is_set_current=log == self.log and not self.unknown_to_log
        )
        if (serving := world.accepted_primary(world.log)) and serving.address != primary.address:
            raise Violation(f"{primary.address} acknowledged a write after {serving.address} had replaced it")
        return world

    def _with_entry(self, primary: Server, entry: int | str, log: Log) -> "World":
        """A replica with a slow disk falls behind, unless writes wait for it."""
        world = self.with_server(primary.with_entry(entry))
        members = {member.address for member in log.members}
        for replica in [] if primary.is_disk_full else self.replicas_of(primary):
            if replica.data == primary.data and (replica.address in members or not replica.is_disk_slow):
                world = world.with_server(replica.with_entry(entry))
        return world

    def _with_acknowledged(self, write: str, servers: list[Server], *, is_set_current: bool) -> "World":
        """`servers` have confirmed it, so it must be on their disks, unless the node has an outdated set."""
        unsaved = [server for server in servers if server.old_file is not None]
        for server in unsaved:
            if is_set_current and not server.is_copy_unnoticed:
                raise Violation(f"an acknowledged write is not on the disk of {server.address}")
        untraceable = self.untraceable | {write} if unsaved else self.untraceable
        return self._replace(acknowledged=self.acknowledged | {write}, untraceable=untraceable)

    def _fail_over(self) -> "World | None":
        """The leader's pass. It takes every silent primary for dead."""
        if isinstance(self.late, RoleCommand) and self.at(self.late.address).responds:
            return self.with_older_connection_closed()
        if isinstance(self.late, ChoosePrimary):
            return None  # it waits for the outcome
        return self._choose() or self._change_role()

    def with_older_connection_closed(self) -> "World | None":
        return self._replace(late=None)

    def _choose(self) -> "World | None":
        state, observed = self.log.state, self.observed
        if state.group is not None:
            chosen = self.at(state.group.choice.address)
            contact = triggers.Contact(view_of(chosen) if chosen.responds else None, silent_s=1)
            trigger = triggers.why_lost(contact, observed.views, state, patience_s=1)
            if trigger is None:
                faster = slow_disks.faster_primary(observed, state, self.fsync_reports)
                return faster and self.proposing(choice.command_for(faster, observed, state))
            if trigger is triggers.Trigger.CHANGED and chosen.is_primary and not self.may_need_operator:
                raise Violation("the leader gave up a primary that has all its data")
        try:
            return self.proposing(choice.command_for(choice.next_primary(observed, state), observed, state))
        except NoChoice:
            return None

    def proposing(self, command: ChoosePrimary) -> "World":
        world = invariants.within_stated_limits(self, command)._replace(in_flight=command)
        # The last, unacknowledged writes of an absent primary look like missed ones, if the other disks may have lost
        # some.
        is_in_doubt = (command.choice.is_complete or self.is_grace_over) and not self.servers[0].fsyncs_always
        return world._replace(may_need_operator=self.may_need_operator or (command.may_miss_writes and is_in_doubt))

    def _change_role(self) -> "World | None":
        paused = [server.address for server in self.servers if server.have_copies_failed]
        for view, follows in roles.next_changes(self.observed.views, self.log.state, paused):
            is_demoted_primary = not follows and not self.log.state.is_promoting
            world = invariants.without_writes_after_backup(self) if is_demoted_primary else self
            return world._replace(in_flight=RoleCommand(view.address, view.run_id, follows))
        return None

    def _copy(self) -> "World | None":
        for server in self.servers:
            source = self.source_of(server)
            if source is not None and not source.has_backlog:
                return self.with_server(source.with_backlog())
            if source is not None and (copied := server.copy_of(source)) != server:
                if server.is_disk_full and not server.can_continue(source):
                    if server.have_copies_failed:
                        continue
                    return self.with_server(server._replace(have_copies_failed=True))
                if server.is_disk_full and copied.data != server.data:
                    return self.with_server(server.exited_for_disk())
                is_member = any(member.run_id == server.run_id for member in disks.counted_members(self.log.state))
                is_same_stream = all(source.replication_id == in_sync.replication_id for in_sync in self.log.in_sync)
                is_unnoticed = server.is_copy_unnoticed or (is_member and is_same_stream)
                if not server.can_continue(source):
                    copied = copied._replace(old_file=server.on_disk, is_copy_unnoticed=is_unnoticed)
                    return invariants.overwritten(self, copied)._replace(is_write_due=True)
                return invariants.overwritten(self, copied)
        return None

    def _end_rewrite(self) -> "World | None":
        writable = (server for server in self.servers if not (server.has_failed_to_load or server.is_disk_full))
        unsaved = (server for server in writable if server != server.saved())
        return next((self.with_server(server.saved()) for server in unsaved), None)

    def _settle_generation(self) -> "World | None":
        """The leader records that the fence has had the time to reach the disks."""
        primary = self.accepted_primary(self.log)
        if primary is None or not primary.responds or not self.log.is_generation_new:
            return None
        settled = msgspec.structs.replace(self.log.in_sync[0], saved_generation=None)
        return self._proposing_set(settled)

    def _proposing_set(self, in_sync: InSync) -> "World | None":
        command = KeepInSync(self.log.generation, self.log.index, (in_sync,))
        if isinstance(self.late, KeepInSync) or (in_sync,) == self.log.in_sync or self.log.applied(command) == self.log:
            return None
        return self._replace(in_flight=command)

    def has_data_on_disk(self, server: Server) -> bool:
        view = view_of(server)
        is_proven = disks.has_data_on_disk(view.run_id, view.replication_ids, view.persistence, self.log.state)
        return server.responds and is_proven

    def _begin_generation(self) -> "World | None":
        state = self.log.state
        primary = self.at(state.group.choice.address) if state.group else None
        if (
            primary is None
            or not (primary.is_primary and primary.responds)
            or self.accepted_primary(self.log) == primary
        ):
            return None
        if not self.has_data_on_disk(primary):
            return None
        members = [_member(server) for server in self.replicas_of(primary) if self.has_data_on_disk(server)]
        replicas = tuple(slow_disks.without_slow_replicas(members, self.minimum, state, self.fsync_reports))
        sets = first_sets.first_sets([InSync(primary.run_id, primary.replication_id, replicas, self.minimum)], state)
        if sets is None:
            return None
        number = max(state.highest_generation, generation_in(primary.data)) + 1
        raised = RaiseGeneration(state.generation, number, (_identity(primary),), "-")
        log = self.log.applied(BeginGeneration(raised, self.log.index, sets, is_intact=False))
        if log == self.log:
            return None
        world = self._replace(log=log, lagging_log=self.log if self.log.primary else None, has_used_primary=True)
        return invariants.taken_over_by(world._replace(is_grace_over=False), primary)

    def _fence(self) -> "World | None":
        primary = self.accepted_primary(self.log)
        if primary is None or not primary.responds or generation_in(primary.data) >= self.log.generation:
            return None
        return self._with_entry(primary, self.log.generation, self.log)._replace(is_write_due=True)

    def _keep_in_sync(self) -> "World | None":
        """A replica that has caught up and saved its copy joins, and is then complete. One that lags leaves."""
        primary = self.accepted_primary(self.log)
        if primary is None or not primary.responds or isinstance(self.late, KeepInSync):
            return None
        counted = {member.address: member for member in disks.counted_members(self.log.state)}
        complete_soon = {member.run_id for member in self.log.members}
        replicas = []
        for server in self.replicas_of(primary):
            if server.address in counted and not server.responds:
                replicas.append(counted[server.address])
            elif server.data == primary.data and self.has_data_on_disk(server) and not server.is_copy_unnoticed:
                replicas.append(msgspec.structs.replace(_member(server), is_complete=server.run_id in complete_soon))
        replicas = slow_disks.without_slow_replicas(replicas, self.minimum, self.log.state, self.fsync_reports)
        staying = []
        if len(replicas) < self.minimum:
            staying = [member for member in self.log.members if all(member.address != r.address for r in replicas)]
        in_sync = InSync(
            primary.run_id,
            primary.replication_id,
            (*replicas, *staying),
            self.minimum,
            is_below_minimum=not all(member.address in counted and self._only_lags(member) for member in staying),
            saved_generation=self.log.in_sync[0].saved_generation,
        )
        if world := self._proposing_set(in_sync):
            return world
        return None if self.has_used_primary or self.log.state.is_promoting else self._replace(has_used_primary=True)

    def _only_lags(self, member: Replica) -> bool:
        server = self.at(member.address)
        is_connected = server.is_up and server.run_id == member.run_id and server.follows not in ("", UNASSIGNED)
        return is_connected and server.is_cut_off and not server.needs_full_copy

    def settled(self) -> "World":
        world = self
        while (following := world.step()) is not None:
            world = following
        return world


def _identity(primary: Server) -> AcceptedPrimary:
    """As `Incarnation.is_same`, this ignores the new id of a first backlog."""
    return AcceptedPrimary(primary.run_id, primary.replication_id.removesuffix("+"))


def _member(server: Server) -> Replica:
    return Replica(server.address, server.run_id)
