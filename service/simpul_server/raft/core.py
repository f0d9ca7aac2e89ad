"""One member of a Raft cluster, as a deterministic state machine without I/O.

This code reads no clock, socket, file or global random source, and never blocks. Its inputs are messages from other
members, ticks of a timer, and acks that say that a write is on disk or that entries are applied. Its output is a
`Ready`, which lists what to write, send and apply. runner.py does that I/O, and makes one call at a time:

    core.step(message) | core.tick() | core.propose(data) | core.advance(ack) | ...
    if core.has_ready():
        ready = core.ready()        # see ready.py for what to do with it

"§" refers to the Raft paper, and "thesis §" to Ongaro's dissertation.

After an exception, the member must stop, except in two cases that leave its log unchanged: `Refused`, and an
InvariantBroken from `step` for a message that contradicts the log.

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
    Entry,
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
    """One member.

    Its inputs are the methods under "Inputs", `advance`, and these inherited ones: `propose`, `read_index`,
    `transfer_leadership`, `add_learner`, `promote`, `demote`, `remove`, `report_unreachable`, `report_snapshot` and
    `report_disk_replaced`.
    """

    def __init__(self, config: Config, random: Random, stored: Stored | None = None) -> None:
        """`random` draws the election timeouts; seed it for a reproducible member.

        Raises ConfigError for an invalid `config`, and CorruptState if `stored` contradicts itself.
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
        """Process one message. It is ignored unless it comes from another node and is addressed to this one.

        A request is accepted even from an unknown sender, which may be a member that this node has not learned of yet
        (thesis §4.1). A reply counts only from a node that was asked.

        Raises InvariantBroken if the message proves that some member broke a rule.
        """
        if message.to != self.id or message.sender == self.id:
            return
        if message.term > self.term:
            if not self.adopt_newer_term(message):
                return
        elif self.is_stale(message):
            self.reply_to_stale(message)
            return
        peer = self.peers.get(message.sender)  # only a leader has peers
        if peer is not None:
            peer.silent_ticks = 0
        self.handlers[type(message)](message)

    def is_stale(self, message: Message) -> bool:
        """Whether the message is from an older term and no longer valid (§5.1)."""
        return message.term < self.term

    def adopt_newer_term(self, message: Message) -> bool:
        """Adopt a newer term (§5.1). Returns False if the message must be ignored.

        A pre-vote, the poll before an election, names a term that has not begun yet. So it does not change the term.
        """
        if self.is_disruptive(message):
            return False
        if isinstance(message, PreVoteRequest) or (isinstance(message, PreVoteReply) and message.granted):
            return True
        self.become_follower(message.term, None, Why.NEWER_TERM)
        return True

    def tick(self) -> None:
        """Advance the timers by one tick.

        After the process has stalled, the runner must first pass all pending messages to `step`, and then tick for at
        most one heartbeat interval. Otherwise the member would blame its own stall on the others.
        """
        self.ticks += 1
        if self.role is Role.LEADER:
            self.tick_leader()
        else:
            self.tick_election()

    def idle_ticks(self) -> int:
        """The ticks until the next timeout or heartbeat. The runner can sleep that long if no message arrives.

        A leader's pending requests may time out earlier, but that can wait until its next heartbeat.
        """
        if self.role is Role.FOLLOWER:
            return self.timeout_ticks - self.election_elapsed
        interval = self.config.heartbeat_ticks
        if self.role is Role.LEADER:
            return interval - self.heartbeat_elapsed
        return interval - self.election_elapsed % interval  # a candidate repeats its requests at this interval

    def compact(self, snapshot: Snapshot) -> None:
        """Drop the entries that are more than `trailing_entries` behind `snapshot`, which must already be on disk.

        Raises InvariantBroken if the snapshot is ahead of the applied entries or has a wrong term.
        """
        self.log.compact(snapshot, self.config.trailing_entries)

    # Outputs

    def has_ready(self) -> bool:
        """Whether `ready()` would return work."""
        self.flush()  # a leader puts its due entries and heartbeats into the outbox
        return (
            bool(self.outbox)
            or self.needs_write()
            or bool(self.log.next_committed(max_bytes=0))  # at least one entry is returned, whatever the limit
            or self.reported_soft_state != self.soft_state()
        )

    def ready(self) -> Ready:
        """Return the work that has come up since the last call. Each piece is returned only once."""
        self.flush()
        outbox, self.outbox = self.outbox, Outbox()
        soft_state = self.soft_state()
        has_soft_state_changed = soft_state != self.reported_soft_state
        self.reported_soft_state = soft_state
        committed = self.log.next_committed(self.config.max_apply_bytes)
        if committed:
            self.log.applying = committed[-1].index
        hard_state, snapshot, write_ack = None, None, None
        entries: tuple[Entry, ...] = ()
        if self.needs_write():
            hard_state = HardState(self.term, self.vote, self.log.storable_commit)
            snapshot, entries = self.unhanded_snapshot, self.log.unhanded()
            write_ack = self.begin_write()
        return Ready(
            hard_state=hard_state,
            snapshot=snapshot,
            entries=entries,
            write_ack=write_ack,
            messages=tuple(outbox.messages),
            committed=committed,
            apply_ack=ApplyAck(committed[-1].index) if committed else None,
            read_states=tuple(outbox.read_states),
            reads_lost=tuple(outbox.reads_lost),
            soft_state=soft_state if has_soft_state_changed else None,
            events=tuple(outbox.events),
        )

    def needs_write(self) -> bool:
        """Whether there is something to write: a term, a vote, entries, a snapshot, or a new commit index.

        The commit index is written because entries are applied only once it is on disk. In the log's variables,
        "handed" means passed to storage, and "durable" means confirmed by it. `storable_commit` is the commit index,
        limited to the durable entries.
        """
        return self.has_unwritten() or self.log.handed_commit < self.log.storable_commit

    def begin_write(self) -> WriteAck:
        """Mark everything unwritten as passed to storage, and return the ack that will confirm the write."""
        self.term_or_vote_changed = False
        self.unhanded_snapshot = None
        log = self.log
        log.handed = log.last
        log.handed_commit = log.storable_commit
        self.write_number += 1
        snapshot_index = log.pending_snapshot.index if log.pending_snapshot else 0
        ack = WriteAck(self.write_number, self.term, log.last, log.last_term, snapshot_index, log.handed_commit)
        self.writes_out.append(ack)
        self.write_ticks.append(self.ticks)
        return ack

    def advance(self, ack: WriteAck | ApplyAck) -> None:
        """Process the ack of a `Ready`: its write is on disk, or its entries are applied."""
        if isinstance(ack, ApplyAck):
            self.log.applied = max(self.log.applied, min(ack.index, self.log.applying))
        elif ack in self.writes_out:  # the writes in flight
            self.on_write_ack(ack)

    def on_write_ack(self, ack: WriteAck) -> None:
        """Record that this write and all earlier ones are on disk, and send the messages that waited for that.

        An ack from an earlier term confirms only its commit index, because its entries may have been replaced since.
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
        self.send_held_messages()
        if self.role is Role.LEADER:
            self.advance_commit()

    def send_held_messages(self) -> None:
        """Send the votes, vote requests and append replies whose writes are on disk now. Drop those of older terms."""
        while self.held:
            write_number, message = self.held[0]
            if self.is_undurable(write_number):
                return
            self.held.popleft()
            if message.term < self.term:
                continue
            if isinstance(message, VoteReply) and message.to == self.id:
                self.on_vote_reply(message)  # a candidate's vote for itself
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
