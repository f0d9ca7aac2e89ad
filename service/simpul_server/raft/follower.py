"""What a follower does (§5.3, §7): it follows the leader of its term, and notifies a deposed leader of the new term."""

from simpul_server.raft.election import ElectionRules
from simpul_server.raft.events import SnapshotReceived, Why
from simpul_server.raft.messages import (
    AppendReply,
    AppendRequest,
    Heartbeat,
    HeartbeatReply,
    InstallSnapshot,
    Message,
    NodeId,
    PreVoteReply,
    PreVoteRequest,
    Snapshot,
    TimeoutNow,
    VoteReply,
    VoteRequest,
)
from simpul_server.raft.ready import Role
from simpul_server.raft.state import Cause


class FollowerRules(ElectionRules):
    """The rules for followers."""

    def follow(self, leader: NodeId) -> None:
        """Follows the leader of this term: stops campaigning and waits for it."""
        if self.role in (Role.PRE_CANDIDATE, Role.CANDIDATE):
            self.become_follower(self.term, leader, Why.LEADER_APPEARED)
        else:
            self.on_leader_contact(leader)

    def on_append_request(self, message: AppendRequest) -> None:
        """Accepts entries if the logs agree at `prev_index`; otherwise says where they may agree (§5.3)."""
        self.follow(message.sender)
        if message.prev_index < self.log.commit:
            # Committed entries agree with the log of any leader. So an old request needs no comparison, which would be
            # impossible before the log's base.
            self.acknowledge(message.sender, self.log.commit)
            return
        agreed = self.log.merge(message.prev_index, message.prev_term, message.entries)
        if agreed is None:
            self.refuse(message)
            return
        self.log.commit_to(self.append_commit(message, agreed))
        self.acknowledge(message.sender, agreed)

    def append_commit(self, message: AppendRequest, agreed: int) -> int:
        """How far to commit: up to `agreed` at most. Behind it, this log may have entries of another leader (§5.3)."""
        return min(message.commit, agreed)

    def acknowledge(self, leader: NodeId, match: int) -> None:
        """Promises that the log is stored up to `match`. `send` holds the promise back until the disk has it."""
        self.send(AppendReply(self.id, leader, self.term, match))

    def refuse(self, message: AppendRequest) -> None:
        """Names the highest index that can still agree, so that a whole term is skipped at once (§5.3)."""
        hint_index, hint_term = self.log.agree_by_term(message.prev_index, message.prev_term)
        self.send(
            AppendReply(
                self.id,
                message.sender,
                self.term,
                match=0,
                rejected=True,
                rejected_index=message.prev_index,
                hint_index=hint_index,
                hint_term=hint_term,
            )
        )

    def on_heartbeat(self, message: Heartbeat) -> None:
        """The leader is alive. Raises InvariantBroken if it knows of entries that this member has lost."""
        self.follow(message.sender)
        self.log.commit_to(message.commit)
        self.send(HeartbeatReply(self.id, message.sender, self.term, message.read_round))

    def on_install_snapshot(self, message: InstallSnapshot) -> None:
        """Replaces the log by a snapshot, unless the log already goes as far (§7)."""
        self.follow(message.sender)
        snapshot = message.snapshot
        if self.is_old_snapshot(snapshot):
            self.acknowledge(message.sender, self.log.commit)
        elif self.log.holds(snapshot.index, snapshot.term):
            # The entries are here already. To commit them is cheaper than to install the snapshot, and keeps the later
            # entries.
            self.log.commit_to(snapshot.index)
            self.acknowledge(message.sender, snapshot.index)
        else:
            self.log.restore(snapshot)
            self.unhanded_snapshot = snapshot
            self.emit(SnapshotReceived(self.term, snapshot.index))
            self.acknowledge(message.sender, snapshot.index)

    def is_old_snapshot(self, snapshot: Snapshot) -> bool:
        """Whether a snapshot is outdated. A delayed one must not set the state machine back (§7)."""
        return snapshot.index <= self.log.commit

    def on_timeout_now(self, message: TimeoutNow) -> None:
        """Starts an election at once, without PreVote, because the leader itself asks for it (thesis §3.10)."""
        if self.role is Role.FOLLOWER and self.leader == message.sender and self.may_campaign():
            self.cause = Cause(Why.TRANSFERRED, message.sender, 0)
            self.start_election(transfer=True)

    def reply_to_stale(self, message: Message) -> None:
        """Notifies the sender of an old term of the new one. Otherwise both might wait for ever.

        With CheckQuorum, a leader of an old term ignores the vote requests of a member with a newer term, so it must
        learn the term in this way. The same is true for two pre-candidates: if one has an old term and the longer log,
        and the other the newer term, neither could ever win.
        """
        if isinstance(message, AppendRequest | Heartbeat | InstallSnapshot):
            self.send(HeartbeatReply(self.id, message.sender, self.term, read_round=0))
        elif isinstance(message, PreVoteRequest):
            self.send(PreVoteReply(self.id, message.sender, self.term, granted=False))
        elif isinstance(message, VoteRequest):
            self.send(VoteReply(self.id, message.sender, self.term, granted=False))
