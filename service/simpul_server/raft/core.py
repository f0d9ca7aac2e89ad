"""A Raft member as a pure function: messages, ticks and acks in, `Ready` out.

This code reads no clock, socket, file or global random source, and never blocks. The runner makes one call at a time,
from one place:

    core.step(message) | core.tick() | core.propose(data) | core.advance(ack) | ...
    if core.has_ready():
        ready = core.ready()        # see simpul_server.raft.ready for what to do with it

After any exception other than `Refused`, the member must stop. There is one exception to this: `step` raises
InvariantBroken for a message that contradicts this member's log. The log is then unchanged.

A member is one `Raft` object for as long as it runs. Its role is the variable `role`, and not its class. Because all
roles work on the same variables, the object is built from a chain of seven classes, each of which inherits from the one
above it:

    MemberState      state.py     the variables, the change to a follower, and which messages wait for the disk
    ReadRules        reads.py     linearizable reads, on the leader and forwarded to it
    LeaderRules      leader.py    replication, commits, heartbeats and the transfer of leadership
    MembershipRules  changes.py   adding, promoting, demoting, moving and removing members
    ElectionRules    election.py  campaigns and votes
    FollowerRules    follower.py  accepting a leader's entries, heartbeats and snapshots
    Raft             core.py      passing each input to its rule, and collecting the output

Here, inheritance means "may call", and not "is a kind of". A class calls only its own methods and those above it: a
follower that is told to take over starts an election, and a candidate that wins calls `become_leader`. The exception
is `drop_reads`, which `MemberState` calls and `ReadRules` overrides. Only `Raft` is instantiated. Every safety rule is
a separate method.
"""

from collections.abc import Callable
from random import Random
from typing import Any

from simpul_server.raft.config import Config
from simpul_server.raft.events import Why
from simpul_server.raft.follower import FollowerRules
from simpul_server.raft.messages import (
    AppendReply,
    AppendRequest,
    HardState,
    Heartbeat,
    HeartbeatReply,
    InstallSnapshot,
    Message,
    PreVoteReply,
    PreVoteRequest,
    ReadReply,
    ReadRequest,
    Snapshot,
    TimeoutNow,
    VoteReply,
    VoteRequest,
)
from simpul_server.raft.ready import ApplyAck, PeerState, Ready, Role, SoftState, WriteAck
from simpul_server.raft.state import Outbox, Stored


class Raft(FollowerRules):
    """One member. All inputs come through the methods of this class and `propose`, `read_index`, `transfer_leadership`,
    `add_learner`, `promote`, `demote`, `remove`, `report_unreachable`, `report_snapshot`, `report_disk_replaced`."""

    def __init__(self, config: Config, random: Random, stored: Stored | None = None) -> None:
        """`random` draws the election timeouts; seed it for a reproducible member.

        Raises ConfigError for a broken rule and CorruptState when `stored` contradicts itself.
        """
        super().__init__(config, random, stored or Stored())
        self.handlers: dict[type[Any], Callable[[Any], None]] = {
            PreVoteRequest: self.on_prevote_request,
            PreVoteReply: self.on_prevote_reply,
            VoteRequest: self.on_vote_request,
            VoteReply: self.on_vote_reply,
            AppendRequest: self.on_append_request,
            AppendReply: self.on_append_reply,
            Heartbeat: self.on_heartbeat,
            HeartbeatReply: self.on_heartbeat_reply,
            InstallSnapshot: self.on_install_snapshot,
            TimeoutNow: self.on_timeout_now,
            ReadRequest: self.on_read_request,
            ReadReply: self.on_read_reply,
        }
        self.reported_soft_state = self.soft_state()

    # Inputs

    def step(self, message: Message) -> None:
        """Take one message. It is ignored unless it comes from another node and is addressed to this one.

        The sender of a request may not be a member as far as this node knows, because it may have been added since
        (thesis §4.1). Replies count only from nodes that were asked.

        Raises InvariantBroken if the message proves that some member broke a rule.
        """
        if message.to != self.id or message.sender == self.id:
            return
        if message.term > self.term:
            if not self.admit_newer(message):
                return
        elif self.is_stale(message):
            self.reply_to_stale(message)
            return
        peer = self.peers.get(message.sender)
        if peer is not None:
            peer.silent_ticks = 0
        self.handlers[type(message)](message)

    def is_stale(self, message: Message) -> bool:
        """Whether the message is from an older term and no longer valid (§5.1)."""
        return message.term < self.term

    def admit_newer(self, message: Message) -> bool:
        """Adopt a newer term (§5.1). Returns False if the message must be ignored.

        Pre-votes name a term that has not begun yet, so they do not change the term.
        """
        if self.is_disruptive(message):
            return False
        if isinstance(message, PreVoteRequest) or (isinstance(message, PreVoteReply) and message.granted):
            return True
        self.become_follower(message.term, None, Why.NEWER_TERM)
        return True

    def tick(self) -> None:
        """One tick has passed. After a stall, first take all waiting messages, and then pass at most a heartbeat's
        worth of ticks.
        """
        self.ticks += 1
        if self.role is Role.LEADER:
            self.tick_leader()
        else:
            self.tick_election()

    def quiet_ticks(self) -> int:
        """The number of ticks for which only counters would change if no message arrives. A runner that counts them can
        sleep in the meantime. (A leader may also give up requests in between, but it can do that with its next
        heartbeats as well.)"""
        if self.role is Role.FOLLOWER:
            return self.timeout_ticks - self.election_elapsed
        every = self.config.heartbeat_ticks
        return every - (self.heartbeat_elapsed if self.role is Role.LEADER else self.election_elapsed % every)

    def compact(self, snapshot: Snapshot) -> None:
        """The state machine was stored durably as `snapshot`. Forget the entries that are more than trailing_entries
        behind it.

        Raises InvariantBroken if the snapshot is ahead of the applied entries or has a wrong term.
        """
        self.log.compact(snapshot, self.config.trailing_entries)

    # Outputs

    def has_ready(self) -> bool:
        """True if `ready()` would return work."""
        self.flush()
        return (
            bool(self.outbox)
            or self.needs_write()
            or bool(self.log.next_committed(0))
            or self.reported_soft_state != self.soft_state()
        )

    def ready(self) -> Ready:
        """Return the work that has come up since the last call. Each piece is returned only once."""
        self.flush()
        outbox, self.outbox = self.outbox, Outbox()
        soft = self.soft_state()
        changed = soft if soft != self.reported_soft_state else None
        self.reported_soft_state = soft
        committed = self.log.next_committed(self.config.max_apply_bytes)
        if committed:
            self.log.applying = committed[-1].index
        messages, reads, events = tuple(outbox.messages), tuple(outbox.read_states), tuple(outbox.events)
        apply_ack = ApplyAck(committed[-1].index) if committed else None
        lost = tuple(outbox.reads_lost)
        if not self.needs_write():
            return Ready(None, None, (), None, messages, committed, apply_ack, reads, lost, changed, events)
        hard_state = HardState(self.term, self.vote, self.log.storable_commit)
        snapshot, entries = self.unhanded_snapshot, self.log.unhanded()
        ack = self.hand_to_storage()
        return Ready(hard_state, snapshot, entries, ack, messages, committed, apply_ack, reads, lost, changed, events)

    def needs_write(self) -> bool:
        """Whether storage lacks something. Entries wait for a new commit index to be stored before they are applied."""
        return self.has_unwritten() or self.log.handed_commit < self.log.storable_commit

    def hand_to_storage(self) -> WriteAck:
        """Puts everything unwritten into one numbered write."""
        self.term_or_vote_changed = False
        self.unhanded_snapshot = None
        log = self.log
        log.handed = log.last
        log.handed_commit = log.storable_commit
        self.write_number += 1
        waiting = log.pending_snapshot.index if log.pending_snapshot else 0
        ack = WriteAck(self.write_number, self.term, log.last, log.last_term, waiting, log.handed_commit)
        self.writes_out.append(ack)
        self.write_ticks.append(self.ticks)
        return ack

    def advance(self, ack: WriteAck | ApplyAck) -> None:
        """Something that a Ready asked for is done: the write is durable, or the entries are applied."""
        if isinstance(ack, ApplyAck):
            self.log.applied = max(self.log.applied, min(ack.index, self.log.applying))
        elif ack in self.writes_out:
            self.written(ack)

    def written(self, ack: WriteAck) -> None:
        """The disk has this write and all earlier ones. Count it, and send the messages that depended on it.

        That the write is finished, and its commit index, are true in any term. But what an old write says about the
        rest of the log may no longer be true.
        """
        while self.writes_out and self.writes_out[0].number <= ack.number:
            self.writes_out.popleft()
            self.write_ticks.popleft()
        self.log.durable_commit = max(self.log.durable_commit, ack.commit)
        if self.is_stale_ack(ack):
            return
        self.written_term = ack.term
        self.log.snapshot_stored(ack.snapshot_index)
        self.log.stable_to(ack.last_index, ack.last_term)
        self.release_held()
        if self.role is Role.LEADER:
            self.advance_commit()

    def release_held(self) -> None:
        """Sends the promises that are now backed by the disk. Those of an older term have no receiver any more."""
        while self.held and not self.is_undurable(self.held[0][0]):
            _, message = self.held.popleft()
            if message.term < self.term:
                continue
            if isinstance(message, VoteReply) and message.to == self.id:
                self.on_vote_reply(message)
            else:
                self.outbox.messages.append(message)

    # For operators

    def soft_state(self) -> SoftState:
        """Role, term and leader as they are now."""
        return SoftState(self.role, self.term, self.leader)

    def peer_states(self) -> dict[str, PeerState]:
        """A leader's view of its followers; empty on everyone else."""
        return {
            to: PeerState(peer.match, peer.next, peer.mode.value, peer.silent_ticks) for to, peer in self.peers.items()
        }
