"""What must hold after every step, checked from outside the core against what the disks really hold.

The checker keeps its own history of the world; it shares no code with the rules it judges.
"""

from __future__ import annotations

from collections.abc import Callable, Sequence
from dataclasses import dataclass, field
from typing import TYPE_CHECKING, NamedTuple

from simpul_server.raft.changes import RESPONSIVE_HEARTBEATS
from simpul_server.raft.core import Raft
from simpul_server.raft.election import REPLIES
from simpul_server.raft.members import Members
from simpul_server.raft.messages import (
    AppendReply,
    AppendRequest,
    Entry,
    EntryKind,
    HardState,
    Heartbeat,
    InstallSnapshot,
    Message,
    NodeId,
    PreVoteReply,
    PreVoteRequest,
    TimeoutNow,
    VoteReply,
    VoteRequest,
)
from simpul_server.raft.ready import Ready, Role
from tests.server.raft.simulator.membership import voters_of

if TYPE_CHECKING:
    from tests.server.raft.simulator.member import Machine, Member


FROM_LEADER = (AppendRequest, Heartbeat, InstallSnapshot)
"""Only the leader of a term sends these, so their sender *is* the leader of their term."""


class Violation(AssertionError):
    """An invariant is broken. `name` is what a shrunk schedule must break again."""

    def __init__(self, name: str, detail: str) -> None:
        super().__init__(f"{name}: {detail}")
        self.name = name


class Before(NamedTuple):
    """What a message of an older term, or one that is not for this member, may not change. Of other messages only the
    first two fields are needed."""

    term: int
    vote: NodeId | None
    role: Role = Role.FOLLOWER
    votes: tuple[tuple[NodeId, bool], ...] = ()
    last: int = 0
    commit: int = 0
    peers: tuple[tuple[int, int], ...] = ()

    @classmethod
    def of(cls, core: Raft) -> Before:
        peers = tuple((peer.match, peer.read_round) for peer in core.peers.values())
        votes = tuple(core.votes.items())
        return cls(core.term, core.vote, core.role, votes, core.log.last, core.log.commit, peers)


def is_foreign(message: Message, node: NodeId) -> bool:
    """Whether `message` is for another member, or the answer of one that `node` never asked."""
    return message.to != node or (message.sender == "stranger" and isinstance(message, REPLIES))


@dataclass(slots=True)
class Seen:
    """What was last seen of one life of one member."""

    term: int = 0
    commit: int = 0
    applied: int = 0
    led_term: int = 0
    led_last: int = 0
    leader_contact_term: int = -1
    leader_contact_tick: int = 0
    contact: dict[NodeId, int] = field(default_factory=dict)
    match: dict[NodeId, int] = field(default_factory=dict)
    members: Members | None = None
    others: frozenset[NodeId] = frozenset()
    """The names of these members, without its own."""


class Checker:
    """All invariants of a run."""

    def __init__(self, members: Callable[[], Sequence[Member]], founders: Members) -> None:
        self.committed: dict[int, Entry] = {}
        self.commit_term: dict[int, int] = {}
        self.max_committed = 0
        self.max_term = 0
        self.leaders: dict[int, tuple[NodeId, int]] = {}
        self.slots: dict[tuple[int, int], tuple[bytes, EntryKind, int]] = {}
        self.digests: dict[int, int] = {0: 0}
        self.seen: dict[NodeId, Seen] = {}
        self.members = founders
        """By the latest change that was committed."""
        self._members = members
        self._founders = founders

    # Life

    def on_start(self, member: Member, core: Raft) -> None:
        """A member starts: nothing it was known to hold durably, or had applied, may be gone."""
        old = self.seen.get(member.id, Seen())
        self.seen[member.id] = Seen(term=core.term, commit=core.log.commit, applied=core.log.applied)
        self._require(core.log.commit <= self.max_committed, "commit", "{} starts past all commits", member.id)
        self._require(old.led_term <= core.term, "durable term", "{} forgot the term it led", member.id)
        self._require(
            core.log.commit >= old.applied,
            "applied survives a restart",
            "{} had applied {}, and starts with {}",
            member.id,
            old.applied,
            core.log.commit,
        )

    def on_new_disk(self, member: Member) -> None:
        """Its new disk promises nothing of what the old one did."""
        self.seen.pop(member.id, None)

    def after(self, member: Member, core: Raft) -> None:
        """After each step of `member`."""
        seen = self.seen[member.id]
        log = core.log
        self._require(core.term >= seen.term, "monotonic term", "{}: {} to {}", member.id, seen.term, core.term)
        self._require(log.commit >= seen.commit, "monotonic commit", member.id)
        self._require(log.applied >= seen.applied, "monotonic applied", member.id)
        self._require(log.applied <= log.commit <= log.last, "log positions", "{}: {}", member.id, log.commit)
        if core.term > seen.term:
            seen.term = core.term
            self.max_term = max(self.max_term, core.term)
        seen.applied = log.applied
        if log.commit > seen.commit:
            self._on_commit(member, core, seen.commit)
            seen.commit = log.commit
        if core.role is Role.LEADER:
            self._check_leader(member, core, seen)
        self._check_believed_durable(member, core)

    # Elections

    def _check_leader(self, member: Member, core: Raft, seen: Seen) -> None:
        if seen.led_term != core.term:
            holder = self.leaders.setdefault(core.term, (member.id, member.life))
            self._require(
                holder == (member.id, member.life),
                "election safety",
                "{} leads term {} but so did {}",
                member.id,
                core.term,
                holder[0],
            )
            self._check_completeness(member, core)
            self._check_votes(member, core)
            seen.led_term = core.term
            seen.match = {}
            seen.contact = {}
        else:
            self._require(core.log.last >= seen.led_last, "leader append-only", member.id)
        seen.led_last = core.log.last
        self._check_members(member, core, seen)
        if seen.contact.keys() != core.peers.keys():
            seen.contact = {node: seen.contact.get(node, core.ticks) for node in core.peers}
            seen.match = {node: match for node, match in seen.match.items() if node in core.peers}
        self._check_peers(member, core, seen)
        limit, voters = core.config.election_ticks + 2, core.voters
        reachable = sum([core.ticks - tick <= limit for node, tick in seen.contact.items() if node in voters])
        self._require(
            reachable >= len(voters) // 2, "check quorum", "{} leads without contact to a majority", member.id
        )
        if member.disk.queue:
            waited = core.ticks - member.disk.queue[0].submitted_tick
            self._require(waited <= limit, "hung disk", "{} leads though its disk is silent", member.id)

    def _check_members(self, member: Member, core: Raft, seen: Seen) -> None:
        """A leader goes by the newest members in its log, of whom it is one, and sends to all others."""
        members = core.log.members
        self._require(member.id in members.voters, "members", "{} leads without a vote", member.id)
        if members is not seen.members:
            seen.members, seen.others = members, frozenset((*members.voters, *members.learners)) - {member.id}
        self._require(core.peers.keys() == seen.others, "members", "{}", core.peers)

    def _check_change(self, member: Member, core: Raft, entry: Entry) -> None:
        """A leader changes one vote at a time, gives it only to a member that has the log, and takes or gives none that
        too few could commit."""
        before, voters = core.log.members_at(entry.index - 1).voters, Members.decode(entry.data).voters
        if before == voters:
            return
        if core.term == max(self.leaders):
            changed = {*voters} ^ {*self.members.voters}
            self._require(len(changed) <= 1, "one change at a time", "{} changes the votes of {}", core.id, changed)
        for other in self._members():
            if other.id in voters and other.id not in before and other.disk.hard_state.term <= core.term:
                lacks = entry.index - 1 - other.disk.last
                caught_up = lacks <= core.config.promotion_lag_entries
                self._require(caught_up, "votes for the caught up", "{} lacks {} entries", other.id, lacks)
        contact, limit = self.seen[member.id].contact, RESPONSIVE_HEARTBEATS * core.config.heartbeat_ticks
        reachable = sum(node == core.id or core.ticks - contact.get(node, core.ticks) <= limit for node in voters)
        self._require(
            reachable > len(voters) // 2, "quorum for a change", "{} reaches {} of {}", core.id, reachable, voters
        )

    def _voters(self, core: Raft) -> list[Member]:
        voters = voters_of(core, self._founders)
        self._require(voters == core.voters, "members", "{} goes by {}, its log says {}", core.id, core.voters, voters)
        return [member for member in self._members() if member.id in voters]

    def _check_votes(self, member: Member, core: Raft) -> None:
        """A majority has durably voted for a new leader, or gone on to a newer term since."""
        voters = 0
        for other in self._voters(core):
            stored = other.disk.hard_state
            voters += stored.term > core.term or (stored.term == core.term and stored.vote == member.id)
        needed = len(core.voters) // 2 + 1
        self._require(
            voters >= needed, "elected by votes", "{} leads term {} by {} votes", member.id, core.term, voters
        )

    def _check_peers(self, member: Member, core: Raft, seen: Seen) -> None:
        """What a leader believes of its followers: never less than before, within its window, and true."""
        window = core.config.max_inflight_messages
        for node, peer in core.peers.items():
            self._require(len(peer.inflight) <= window, "window", "{} to {}: {}", member.id, node, len(peer.inflight))
            match = seen.match.get(node, 0)
            if peer.match == match:
                continue
            self._require(match < peer.match < peer.next, "monotonic match", "{} of {}: {}", member.id, node, match)
            seen.match[node] = peer.match
            term = core.log.term_at(peer.match)
            disk = next((other.disk for other in self._members() if other.id == node), None)
            # A follower of a newer term may have had to give up what it acknowledged in this one.
            if term is not None and disk is not None and disk.hard_state.term <= core.term:
                held = disk.holds(peer.match, term)
                self._require(held, "match is durable", "{} believes that {} holds {}", member.id, node, peer.match)

    def on_disk_lost(self, member: Member, node: NodeId) -> None:
        """`member` has learnt that nothing `node` acknowledged counts any more."""
        self.seen[member.id].match.pop(node, None)

    def _check_completeness(self, member: Member, core: Raft) -> None:
        for index in range(self.max_committed, core.log.base, -1):
            if self.commit_term[index] < core.term:
                self._require(
                    core.log.holds(index, self.committed[index].term),
                    "leader completeness",
                    "{} leads term {} without committed entry {}",
                    member.id,
                    core.term,
                    index,
                )

    # Log

    def on_ready(self, member: Member, core: Raft, ready: Ready) -> None:
        """Before a Ready is carried out: its entries, its messages, its bounds."""
        # Applying may compact away the very entries whose commit has to be checked.
        self.after(member, core)
        entries = ready.entries
        if entries:
            before = core.log.term_at(entries[0].index - 1)
            for entry in entries:
                if before is not None:
                    self._check_slot(member, entry, before)
                if entry.kind is EntryKind.MEMBERS and core.role is Role.LEADER and entry.term == core.term:
                    self._check_change(member, core, entry)
                before = entry.term
        if ready.hard_state is not None:
            stored, last = ready.hard_state.commit, member.disk.last
            self._require(stored <= last, "stored commit is durable", "{}: {} of {}", member.id, stored, last)
        for message in ready.messages:
            self._check_promise(member, core, message)

    def _check_slot(self, member: Member, entry: Entry, before: int) -> None:
        value = (entry.data, entry.kind, before)
        known = self.slots.setdefault((entry.index, entry.term), value)
        self._require(
            known == value, "log matching", "{}: entry {} of term {} differs", member.id, entry.index, entry.term
        )

    def _on_commit(self, member: Member, core: Raft, before: int) -> None:
        log = core.log
        if core.role is Role.LEADER and log.commit > log.base:
            own = log.holds(log.commit, core.term)
            self._require(
                own, "commit by count", "{} commits up to {}, which is not of its term", member.id, log.commit
            )
        for index in range(max(before, log.base) + 1, log.commit + 1):
            entry = log.entries[index - log.base - 1]
            known = self.committed.get(index)
            if known is None:
                self.committed[index] = entry
                self.commit_term[index] = core.term
                self.max_committed = max(self.max_committed, index)
                self._check_durable_quorum(member, core, entry)
                if entry.kind is EntryKind.MEMBERS:
                    self._on_change(member, Members.decode(entry.data))
            else:
                self._require(
                    known.term == entry.term and known.data == entry.data,
                    "committed entries never change",
                    "{} commits {} where {} was committed",
                    member.id,
                    entry,
                    known,
                )
        self._require(log.commit <= self.max_committed, "commit", "{} commits what no leader did", member.id)

    def _on_change(self, member: Member, members: Members) -> None:
        changed = {*members.voters} ^ {*self.members.voters}
        self._require(len(changed) <= 1, "one change at a time", "{} changes the votes of {}", member.id, changed)
        self.members = members

    def _check_durable_quorum(self, member: Member, core: Raft, entry: Entry) -> None:
        voters = self._voters(core)
        holders = sum(other.disk.holds(entry.index, entry.term) for other in voters)
        self._require(
            holders > len(voters) // 2,
            "durable quorum",
            "{} commits entry {} of term {} durable on {} disks",
            member.id,
            entry.index,
            entry.term,
            holders,
        )

    def on_replace(self, node: NodeId, old: Entry, new: Entry) -> None:
        """A disk overwrites an entry by another."""
        known = self.committed.get(old.index)
        self._require(
            known is None or known.term != old.term or known.term == new.term,
            "committed entries never change",
            "{} overwrites committed entry {} of term {} by term {}",
            node,
            old.index,
            old.term,
            new.term,
        )

    # Durability

    def on_entry(self, node: NodeId, entry: Entry, state: HardState) -> None:
        """An entry reaches a disk, which a power cut may leave with this one as its last."""
        self._require(
            entry.term <= state.term, "term before log", "{}: {} on a disk in term {}", node, entry, state.term
        )
        if entry.kind is EntryKind.MEMBERS and entry.index > self.max_committed and node in self.members.voters:
            is_demoted = node in Members.decode(entry.data).learners
            self._require(not is_demoted, "votes until the change is committed", "{} is reported as demoted", node)

    def _check_promise(self, member: Member, core: Raft, message: Message) -> None:
        """Nothing may be sent before it is durable."""
        disk = member.disk
        stored = disk.hard_state
        name = "nothing is sent before it is durable"
        if isinstance(message, PreVoteRequest):
            self._require(message.term <= stored.term + 1, name, "{}", message)
        elif not (isinstance(message, PreVoteReply) and message.granted):
            self._require(message.term <= stored.term, name, "{} but the disk is in {}", message, stored.term)
        if isinstance(message, VoteRequest) or (isinstance(message, VoteReply) and message.granted):
            vote = member.id if isinstance(message, VoteRequest) else message.to
            kept = stored.term > message.term or stored.vote == vote
            self._require(kept, name, "{} but the disk has {}", message, stored)
        elif isinstance(message, AppendReply) and not message.rejected and message.term == core.term:
            term = core.log.term_at(message.match)
            kept = term is None or disk.holds(message.match, term)
            self._require(kept, name, "{} but the disk ends at {}", message, disk.last)
        elif isinstance(message, AppendRequest) and len(message.entries) > 1:
            size = sum(len(entry.data) for entry in message.entries)
            self._require(size <= core.config.max_message_bytes, "message bound", "{} bytes", size)
        elif isinstance(message, TimeoutNow):
            [target] = [other.disk for other in self._members() if other.id == message.to]
            complete = target.holds(core.log.last, core.log.last_term) or target.hard_state.term > core.term
            self._require(complete, "transfer to a complete log", "{}, which lacks {}", message, core.log.last)

    def _check_believed_durable(self, member: Member, core: Raft) -> None:
        log = core.log
        term = log.term_at(log.durable)
        if term is not None and log.durable > log.base:
            held = member.disk.holds(log.durable, term)
            self._require(held, "believed durable", "{} takes {} for durable", member.id, log.durable)

    # State machine

    def on_apply(self, member: Member, entry: Entry, machine: Machine) -> None:
        """An entry was applied: the same one, with the same outcome, as anywhere else."""
        seen = self.seen[member.id]
        self._require(entry.index > seen.applied, "monotonic applied", "{}: {}", member.id, entry.index)
        known = self.digests.setdefault(entry.index, machine.digest)
        self._require(known == machine.digest, "state machine safety", "{} at {}", member.id, entry.index)
        self._require(member.disk.holds(entry.index, entry.term), "applied is durable", "{}: {}", member.id, entry)
        stored = member.disk.hard_state
        self._require(stored.commit >= entry.index, "applied survives a restart", "{}: {}", entry, stored)

    def on_restore(self, member: Member, machine: Machine) -> None:
        """A state machine was replaced by a snapshot."""
        seen = self.seen[member.id]
        self._require(machine.applied >= seen.applied, "snapshot goes backwards", member.id)
        known = self.digests.get(machine.applied)
        self._require(known == machine.digest, "state machine safety", "{} restored", member.id)

    # Messages in

    def on_step(self, member: Member, core: Raft, message: Message, before: Before) -> None:
        """After a message: old terms and pre-votes change nothing, and a leader with recent contact is kept."""
        seen = self.seen[member.id]
        has_leader = (
            seen.leader_contact_term == before.term
            and core.ticks - seen.leader_contact_tick < core.config.election_ticks
        )
        is_for_another = is_foreign(message, member.id)
        if message.term < before.term or is_for_another:
            self._require(Before.of(core) == before, "old or foreign changes nothing", "{} on {}", member.id, message)
        if is_for_another:
            return
        if isinstance(message, PreVoteRequest):
            unchanged = (core.term, core.vote) == before[:2]
            self._require(unchanged, "pre-vote changes nothing", "{} on {}", member.id, message)
            granted = any(isinstance(said, PreVoteReply) and said.granted for said in core.outbox.messages)
            self._require(not (has_leader and granted), "leader stickiness", "{} grants {}", member.id, message)
        elif isinstance(message, VoteRequest) and not message.transfer and core.term > before.term:
            self._require(not has_leader, "leader stickiness", "{} had leader contact, yet {}", member.id, message)
        if message.term == core.term:
            if isinstance(message, FROM_LEADER):
                seen.leader_contact_term, seen.leader_contact_tick = core.term, core.ticks
            if message.sender in seen.contact:
                seen.contact[message.sender] = core.ticks

    # End

    def at_end(self) -> None:
        """Every committed entry is on a durable majority still."""
        members = [member for member in self._members() if member.id in self.members.voters]
        for index, entry in self.committed.items():
            holders = sum(member.disk.holds(index, entry.term) for member in members)
            self._require(holders > len(members) // 2, "durable quorum", "{} on {} disks at end", entry, holders)

    def _require(self, holds: bool, name: str, detail: str, *values: object) -> None:
        """`values` fill the braces of `detail`, but only if a rule is broken: texts for all checks cost much time."""
        if not holds:
            raise Violation(name, detail.format(*values))
