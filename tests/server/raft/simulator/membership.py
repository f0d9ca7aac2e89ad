"""An operator who adds, promotes and removes members while everything else goes wrong.

A member that was removed goes on running, and does not know it. It may come back later, with an empty disk and under
another name (simpul_server.raft.members).
"""

from __future__ import annotations

from collections.abc import Callable
from dataclasses import replace
from typing import TYPE_CHECKING

from simpul_server.raft.core import Raft
from simpul_server.raft.errors import Refused
from simpul_server.raft.members import Members
from simpul_server.raft.messages import EntryKind
from simpul_server.raft.ready import Role
from tests.server.raft.simulator.disk import Disk
from tests.server.raft.simulator.scheduler import MS

if TYPE_CHECKING:
    from tests.server.raft.simulator.cluster import Cluster
    from tests.server.raft.simulator.member import Member


class Membership:
    """Requests membership changes from any member that acts as leader, including deposed ones."""

    def __init__(self, cluster: Cluster) -> None:
        self.done = 0
        self.returned = 0
        self._cluster = cluster
        self._random = cluster.stream("membership")
        self._demotions = cluster.stream("demotions")

    def churn(self, until_us: int) -> None:
        """One change after another, as fast as they are taken."""
        if self._cluster.scheduler.now < until_us and self._cluster.workload.running:
            self.change(self._random.choice(self._cluster.members))
            if self._demotions.random() < 0.2:
                self._demote(self._demotions.choice(self._cluster.members))
            self._cluster.scheduler.after(self._random.randrange(5 * MS, 150 * MS), self.churn, until_us)

    def _demote(self, member: Member) -> None:
        """A voter becomes a learner, and keeps its name and its disk."""
        leader = self._cluster.workload.leader()
        if leader is not None and leader.core is not None and not self.loses_disks(member):
            self.ask(leader, leader.core.demote, member.id)

    def ask(self, leader: Member, change: Callable[[str], object], node: str) -> bool:
        """Ask for a change; False if it is refused."""
        try:
            change(node)
        except Refused as refusal:
            self._cluster.trace.add(leader.id, f"refuses: {refusal}")
            return False
        self.done += 1
        self._cluster.trace.add(leader.id, f"{change.__name__}s {node}")
        leader.pump()
        return True

    def change(self, member: Member) -> None:
        """Whatever is possible with `member`: it joins, or gets a vote, or goes."""
        for leader in self._cluster.members:
            core = leader.core
            if core is None or leader.paused or core.role is not Role.LEADER:
                continue
            try:
                what = self._change(core, member)
            except Refused as refusal:
                self._cluster.trace.add(leader.id, f"refuses: {refusal}")
                continue
            if what:
                self.done += 1
                self._cluster.trace.add(leader.id, f"{what} {member.id}")
            leader.pump()

    def _change(self, core: Raft, member: Member) -> str:
        members = core.log.members
        if member.id not in members:
            if not self._is_ready_to_join(member):
                return ""
            core.add_learner(member.id)
            return "adds"
        if member.id in members.learners and self._random.random() < 0.8:
            core.promote(member.id)
            return "promotes"
        if self._random.random() < 0.4 or self.loses_disks(member):
            return ""
        if member.id == core.id and self._random.random() < 0.7:
            others = [voter for voter in members.voters if voter != core.id]
            if others:
                core.transfer_leadership(self._random.choice(others))
            return ""
        core.remove(member.id)
        return "removes"

    def loses_disks(self, going: Member | None = None) -> bool:
        """No operator sends a sound voter away while others are damaged: the next restart could cost the majority."""
        return any(
            member is not going and (member.refused or member.lacks_disk or member.disk.damaged is not None)
            for member in self._cluster.members
        )

    def _is_ready_to_join(self, member: Member) -> bool:
        """A removed one with an empty disk and another name, once it is certain that it is no member any more."""
        cluster = self._cluster
        if member.id in cluster.checker.members or cluster.replacement.of is member:
            return False
        # A voter that is to be a learner keeps its name, and its disk.
        keeps_disk = self._random.random() < 0.4 and not member.refused
        if not keeps_disk and (member.disk.last or member.disk.hard_state.term or member.refused):
            member.crash("was removed, and joins anew")
            member.disk.wipe()
            member.refused = False
            self.returned += 1
            name = f"{member.id.partition('.')[0]}.{self.returned}"
            cluster.rename(member, name)
            member.config = replace(member.config, node=name, members=())
            member.start()
        # It learns from the log or a snapshot which disks were lost while it was no member.
        cluster.network.begin_anew(member.id)
        return True


def voters_on(disk: Disk) -> tuple[str, ...]:
    """Return the voters of the last membership change written; none if there is no such entry."""
    changes = [index for index, entry in disk.entries.items() if entry.kind is EntryKind.MEMBERS]
    return Members.decode(disk.entries[max(changes)].data).voters if changes else ()


def voters_of(core: Raft, founders: Members) -> tuple[str, ...]:
    """Return the voters of the log's newest membership entry, decoded again and not taken from the core's cache."""
    for entry in reversed(core.log.entries):
        if entry.kind is EntryKind.MEMBERS:
            return Members.decode(entry.data).voters
    return core.log.snapshot.members.voters if core.log.snapshot else founders.voters
