"""What a leader does (§5.3, §5.4.2): it appends, replicates and commits entries, proves its majority, and hands over
leadership.
"""

from simpul_server.raft.errors import BacklogFull, InvariantBroken, NotLeader, TooLarge, Transferring, UnknownMember
from simpul_server.raft.events import BecameLeader, SnapshotSent, TransferAborted, TransferStarted, Why
from simpul_server.raft.log import ENTRY_OVERHEAD_BYTES, entry_bytes
from simpul_server.raft.messages import (
    AppendReply,
    AppendRequest,
    Entry,
    EntryKind,
    Heartbeat,
    HeartbeatReply,
    InstallSnapshot,
    NodeId,
    TimeoutNow,
)
from simpul_server.raft.progress import Mode, Progress
from simpul_server.raft.quorum import agreed_index, majority
from simpul_server.raft.reads import ReadRules
from simpul_server.raft.ready import Proposed, Role


class LeaderRules(ReadRules):
    """The rules for leaders. While this member leads, `peers` has a Progress for every other member, including
    learners.
    """

    def become_leader(self) -> None:
        """Begins the term with a NOOP. When it is committed, everything before it is committed, too (§5.4.2, thesis
        §6.4).
        """
        self.role = Role.LEADER
        self.leader = self.last_leader = self.id
        self.leader_silence = 0
        self.follow_members()
        self.uncommitted_bytes = sum(map(entry_bytes, self.log.entries[self.log.commit - self.log.base :]))
        self.append(b"", EntryKind.NOOP)
        self.emit(BecameLeader(self.term, *self.cause))

    def follow_members(self) -> None:
        """Sends only to current members. What is known of remaining members is kept."""
        members = self.log.members
        for node in members.names:
            if node != self.id:
                peer = self.peers.setdefault(node, Progress(next=self.log.last + 1))
                peer.votes = node in members.voters
        self.peers = {node: peer for node, peer in self.peers.items() if node in members}

    # Proposals

    def propose(self, data: bytes) -> Proposed:
        """Append a command and return its place. It is sent with the next Ready, so several calls share a message.

        Raises NotLeader, Transferring, TooLarge or BacklogFull. A refused proposal is certainly not in the log. An
        accepted one is either committed, or replaced when another entry is applied at its index.
        """
        if self.role is not Role.LEADER:
            raise NotLeader(self.leader)
        if self.transferee is not None:
            raise Transferring(self.transferee)
        if len(data) > self.config.max_entry_bytes:
            raise TooLarge(len(data), self.config.max_entry_bytes)
        self.refuse_full_backlog(len(data) + ENTRY_OVERHEAD_BYTES)
        return self.append(data, EntryKind.NORMAL)

    def refuse_full_backlog(self, size_bytes: int) -> None:
        """Limits how many entries a leader without a majority can accumulate. If there are none, any valid entry is
        accepted.
        """
        waiting = self.log.last - self.log.commit
        if waiting >= self.config.max_uncommitted_entries:
            raise BacklogFull(waiting, self.config.max_uncommitted_entries, "entries")
        limit = self.config.max_uncommitted_bytes
        if self.uncommitted_bytes and self.uncommitted_bytes + size_bytes > limit:
            raise BacklogFull(self.uncommitted_bytes, limit, "bytes")

    def append(self, data: bytes, kind: EntryKind) -> Proposed:
        """Adds one entry at the end of the leader's log. A leader never changes earlier entries (§5.3)."""
        entry = Entry(self.term, self.log.last + 1, data, kind)
        self.log.append((entry,))
        self.uncommitted_bytes += entry_bytes(entry)
        return Proposed(entry.index, entry.term)

    # Replication

    def flush(self) -> None:
        """Sends each follower as much as it can take. Called once for each Ready, whatever happened since the last one.

        Only a leader has peers and rounds, so this does nothing on other members.
        """
        if self.round_due:
            self.broadcast_heartbeat()
        for to, peer in self.peers.items():
            self.replicate_to(to, peer)

    def replicate_to(self, to: NodeId, peer: Progress) -> None:
        """Fills the follower's window with requests of limited size, or starts over with a snapshot."""
        while peer.may_send(self.config.max_inflight_messages):
            prev = peer.next - 1
            prev_term = self.log.term_at(prev)
            if prev_term is None:
                self.send_snapshot(to, peer)
                return
            entries = self.log.slice(peer.next, self.config.max_message_bytes, self.last_sendable_index(to))
            if not entries and not peer.is_append_due and peer.commit_sent >= self.log.commit:
                return
            self.send(AppendRequest(self.id, to, self.term, prev, prev_term, entries, self.log.commit))
            peer.commit_sent = self.log.commit
            peer.sent(prev + len(entries), len(entries))

    def last_sendable_index(self, to: NodeId) -> int:
        """The last entry that `to` may get now. A voter that becomes a learner gets this change once it is committed.

        With the change in its log, it would not stand for election, and its longer log would keep others from winning.
        """
        change_index, members = self.log.changes[-1]
        if change_index <= self.log.commit or to not in members.learners:
            return self.log.last
        _, previous_members = self.log.changes[-2]
        return change_index - 1 if to in previous_members.voters else self.log.last

    def send_snapshot(self, to: NodeId, peer: Progress) -> None:
        """Sends a snapshot, because the follower needs entries that are no longer in the log (§7)."""
        snapshot = self.log.snapshot
        if snapshot is None:
            raise InvariantBroken(f"entries up to {self.log.base} are compacted but there is no snapshot")
        peer.await_snapshot(snapshot.index)
        self.send(InstallSnapshot(self.id, to, self.term, snapshot))
        self.emit(SnapshotSent(self.term, to, snapshot.index))

    def on_append_reply(self, message: AppendReply) -> None:
        """A follower has stored entries, or says where its log differs."""
        peer = self.peers.get(message.sender)
        if peer is None:
            return
        if message.rejected:
            agreed, _ = self.log.agree_by_term(message.hint_index, message.hint_term)
            peer.refused(message.rejected_index, agreed + 1)
            return
        if message.match > self.log.last:
            raise InvariantBroken(f"{message.sender} acknowledges {message.match}, last sent {self.log.last}")
        if peer.acknowledged(message.match):
            self.advance_commit()
            self.hand_over_if_caught_up()

    # Commits

    def own_match(self) -> int:
        """How far the leader counts itself: only as far as its own disk has confirmed (thesis §10.2.1)."""
        return self.log.durable

    def may_commit(self, index: int) -> bool:
        """Whether an entry may be committed by counting, which is true only for entries of the leader's own term
        (§5.4.2, figure 8).
        """
        return self.log.term_at(index) == self.term

    def advance_commit(self) -> None:
        """Commits the entries that a majority of the voters has stored durably."""
        index = agreed_index([self.own_match(), *(peer.match for peer in self.peers.values() if peer.votes)])
        before = self.log.commit
        if self.may_commit(index) and self.log.commit_to(index):
            newly = self.log.entries[before - self.log.base : index - self.log.base]
            self.uncommitted_bytes -= sum(map(entry_bytes, newly))
            self.accept_postponed()

    # Time

    def tick_leader(self) -> None:
        """One tick as the leader: give up leadership, or send heartbeats."""
        for to, peer in self.peers.items():
            peer.silent_ticks += 1
            self.tick_snapshot(to, peer)
        if not self.quorum_is_active():
            self.become_follower(self.term, None, Why.NO_QUORUM)
            return
        if self.storage_is_silent():
            # With heartbeats, a leader would stay in office although it can commit nothing of its own.
            self.become_follower(self.term, None, Why.DISK_SILENT)
            return
        self.tick_transfer()
        self.heartbeat_elapsed += 1
        if self.heartbeat_elapsed >= self.config.heartbeat_ticks:
            self.heartbeat_elapsed = 0
            self.broadcast_heartbeat()
            self.hand_over_if_caught_up()

    def quorum_is_active(self) -> bool:
        """Whether a majority responds (CheckQuorum, thesis §6.2). A leader without a majority must step down."""
        active = sum(peer.votes and self.is_active(peer) for peer in self.peers.values())
        return active + 1 >= majority(len(self.voters))

    def is_active(self, peer: Progress) -> bool:
        """True for a follower that sent a message within an election timeout."""
        return peer.silent_ticks <= self.config.election_ticks

    def tick_snapshot(self, to: NodeId, peer: Progress) -> None:
        """Treats an unacknowledged snapshot as lost."""
        if peer.mode is Mode.SNAPSHOT:
            peer.snapshot_ticks += 1
            if peer.snapshot_ticks >= self.config.snapshot_retry_ticks:
                self.report_snapshot(to, delivered=False)

    def broadcast_heartbeat(self) -> None:
        """Sends heartbeats. The commit index in them never exceeds what the follower is known to have."""
        self.number_round()
        for to, peer in self.peers.items():
            commit = self.heartbeat_commit(peer)
            self.send(Heartbeat(self.id, to, self.term, commit, self.read_round))
        self.complete_reads()

    def heartbeat_commit(self, peer: Progress) -> int:
        """The commit index for a heartbeat. A heartbeat names no previous entry, so only the acknowledged part is known
        to agree.
        """
        return min(peer.match, self.log.commit)

    def on_heartbeat_reply(self, message: HeartbeatReply) -> None:
        """Counts a heartbeat reply for reads, and checks whether something sent to that follower was lost."""
        peer = self.peers.get(message.sender)
        if peer is None:
            return
        peer.on_heartbeat_reply()
        if peer.match < self.log.last or peer.mode is Mode.PROBE:
            peer.is_append_due = True
        if message.read_round > peer.read_round:
            peer.read_round = message.read_round
            self.complete_reads()

    # Reports of the transport

    def report_unreachable(self, peer: NodeId) -> None:
        """Sending to `peer` failed. Nothing is sent ahead until it responds."""
        progress = self.peers.get(peer)
        if progress is not None and progress.mode is Mode.REPLICATE:
            progress.probe(progress.match + 1)
            progress.probing = True

    def report_snapshot(self, peer: NodeId, *, delivered: bool) -> None:
        """The snapshot transfer to `peer` has ended. If it failed, try again after a heartbeat."""
        progress = self.peers.get(peer)
        if progress is not None and progress.mode is Mode.SNAPSHOT and not delivered:
            progress.probe(progress.match + 1)
            progress.probing = True

    def report_disk_replaced(self, peer: NodeId) -> None:
        """`peer` has an empty disk instead of the one that acknowledged entries, so its earlier replies are void.

        If the old acknowledgements still counted, entries could be committed that too few members have, and the new
        disk would be asked to commit entries that it lacks.
        """
        progress = self.peers.get(peer)
        if progress is not None:
            # Its silence is still counted, because a new disk is no sign of life (thesis §6.2).
            self.peers[peer] = Progress(self.log.last + 1, progress.votes, silent_ticks=progress.silent_ticks)

    # Leadership transfer (thesis §3.10)

    def transfer_leadership(self, to: NodeId) -> None:
        """Hand over leadership to `to`: stop proposals, wait until it has the log, and make it campaign. Give up after
        election_ticks.

        Raises NotLeader, or UnknownMember for a node without a vote. If `to` is this member, or the same voter again,
        nothing happens.
        """
        if self.role is not Role.LEADER:
            raise NotLeader(self.leader)
        if to not in self.voters:
            raise UnknownMember(to)
        if to in (self.id, self.transferee):
            return
        self.transferee = to
        self.transfer_ticks = 0
        self.emit(TransferStarted(self.term, to))
        self.hand_over_if_caught_up()

    def best_transferee(self) -> NodeId | None:
        """The voter with most of the log among those active within an election timeout, or None."""
        active = [(peer.match, to) for to, peer in self.peers.items() if peer.votes and self.is_active(peer)]
        return max(active)[1] if active else None

    def hand_over_if_caught_up(self) -> None:
        """Sends TimeoutNow once the voter has the log. This is repeated at every heartbeat, because it may be lost."""
        if self.transferee is not None and self.peers[self.transferee].match == self.log.last:
            self.send(TimeoutNow(self.id, self.transferee, self.term))

    def tick_transfer(self) -> None:
        """Gives up a hand-over if the other member does not take over, so that proposals are not blocked for ever."""
        if self.transferee is None:
            return
        self.transfer_ticks += 1
        if self.transfer_ticks >= self.config.election_ticks:
            self.emit(TransferAborted(self.term, self.transferee, Why.TIMED_OUT))
            self.transferee = None
