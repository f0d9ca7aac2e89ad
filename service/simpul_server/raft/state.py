"""The variables of one member (figure 2), its changes of role, and the conditions for sending a message.

`MemberState` begins the chain of classes that form a member. core.py explains that chain.
"""

from collections import deque
from dataclasses import dataclass, field
from random import Random
from typing import NamedTuple

from simpul_server.raft.config import Config
from simpul_server.raft.errors import CorruptState, InvariantBroken
from simpul_server.raft.events import Event, FollowsLeader, SteppedDown, Why
from simpul_server.raft.log import Log
from simpul_server.raft.members import Members
from simpul_server.raft.messages import (
    AppendReply,
    Entry,
    HardState,
    Message,
    NodeId,
    Snapshot,
    VoteReply,
    VoteRequest,
)
from simpul_server.raft.progress import Progress
from simpul_server.raft.ready import ReadState, Role, WriteAck

PROMISES = (VoteRequest, VoteReply, AppendReply)
"""Messages that promise something about a disk: a vote for this member, a vote for another, stored entries."""


@dataclass(frozen=True, slots=True)
class Stored:
    """What storage had at the start. The default is a first start."""

    hard_state: HardState = field(default_factory=HardState)
    snapshot: Snapshot | None = None
    entries: tuple[Entry, ...] = ()


class Cause(NamedTuple):
    """Why the current election began. This is kept until it is decided."""

    why: Why
    lost_leader: NodeId | None
    silent_ticks: int


@dataclass(slots=True)
class Outbox:
    """Everything that the next Ready will contain besides the log."""

    messages: list[Message] = field(default_factory=list)
    read_states: list[ReadState] = field(default_factory=list)
    reads_lost: list[bytes] = field(default_factory=list)
    events: list[Event] = field(default_factory=list)

    def __bool__(self) -> bool:
        return bool(self.messages or self.read_states or self.reads_lost or self.events)


class MemberState:
    """Persistent and volatile variables of a member, and the transitions between roles."""

    def __init__(self, config: Config, random: Random, stored: Stored) -> None:
        """`random` draws election timeouts only. Raises ConfigError or CorruptState."""
        config.validate()
        self.config = config
        self.random = random
        self.id = config.node
        self.term = stored.hard_state.term
        self.vote = stored.hard_state.vote
        self.log = Log(stored.snapshot, stored.entries, stored.hard_state.commit, Members(config.members))
        self._refuse_contradictions()
        self.role = Role.FOLLOWER
        self.leader: NodeId | None = None
        self.last_leader: NodeId | None = None
        self.votes: dict[NodeId, bool] = {}
        self.cause = Cause(Why.NO_LEADER, None, 0)
        self.transfer_campaign = False
        self.peers: dict[NodeId, Progress] = {}
        self.transferee: NodeId | None = None
        self.transfer_ticks = 0
        self.uncommitted_bytes = 0
        self.ticks = 0
        self.election_elapsed = 0
        self.leader_silence = 0
        self.heartbeat_elapsed = 0
        self.timeout_ticks = 0
        self.outbox = Outbox()
        self.history: deque[tuple[int, Event]] = deque(maxlen=config.history_events)
        self.term_or_vote_changed = False
        self.written_term = self.term
        self.write_number = 0
        self.writes_out: deque[WriteAck] = deque()
        """Writes that storage has not confirmed yet. `write_ticks` has the tick at which each began."""
        self.write_ticks: deque[int] = deque()
        self.held: deque[tuple[int, Message]] = deque()
        """Messages that wait for the disk, each with the number of the write that it needs."""
        self.unhanded_snapshot: Snapshot | None = None
        self.reset_election_timer()

    def _refuse_contradictions(self) -> None:
        if self.log.last_term > self.term:
            raise CorruptState(
                f"log has an entry of term {self.log.last_term} but the stored term is {self.term}: "
                "the term must be written before the entry"
            )

    # Members

    @property
    def voters(self) -> tuple[NodeId, ...]:
        """The voters according to this member's log."""
        return self.log.members.voters

    def is_voter(self) -> bool:
        """Whether this member has a vote. A learner, and a node that does not know the members yet, have none (thesis
        §4.2.1).
        """
        return self.id in self.voters

    # Time

    def reset_election_timer(self) -> None:
        """Draws a new random timeout, so that members rarely campaign at the same time (§5.2)."""
        self.election_elapsed = 0
        self.timeout_ticks = self.config.election_ticks + 1 + self.random.randrange(self.config.election_ticks)

    def storage_is_silent(self) -> bool:
        """Whether the oldest write is unconfirmed for longer than an election timeout. Then the disk hangs, and is not
        only slow.

        The time since the last ack would not show this, because late acks of earlier writes can hide a hang.
        """
        return bool(self.write_ticks) and self.ticks - self.write_ticks[0] > self.config.election_ticks

    # Roles

    def emit(self, event: Event) -> None:
        """Reports an event for operators."""
        self.outbox.events.append(event)
        self.history.append((self.ticks, event))

    def enter_term(self, term: int) -> None:
        """Adopts a newer term. Earlier promises belong to the old one (§5.1)."""
        if term < self.term:
            raise InvariantBroken(f"term would fall from {self.term} to {term}")
        if term > self.term:
            self.term = term
            self.vote = None
            self.term_or_vote_changed = True

    def become_follower(self, term: int, leader: NodeId | None, why: Why) -> None:
        """Follows `leader` (None: unknown) in `term`, and drops everything that only a leader or candidate has."""
        if self.role is not Role.FOLLOWER:
            self.emit(SteppedDown(self.term, self.role is Role.LEADER, why))
        self.enter_term(term)
        self.role = Role.FOLLOWER
        self.votes = {}
        self.peers = {}
        self.transferee = None
        self.transfer_campaign = False
        self.drop_reads()
        self.reset_election_timer()
        self.leader = None
        if leader is not None:
            self.on_leader_contact(leader)

    def on_leader_contact(self, leader: NodeId) -> None:
        """The leader of this term has sent a message. There can be no other leader in this term (§5.2, election
        safety).
        """
        if self.leader is not None and self.leader != leader:
            raise InvariantBroken(f"{leader} and {self.leader} both lead term {self.term}")
        self.election_elapsed = 0
        self.leader_silence = 0
        if self.leader is None:
            self.leader = self.last_leader = leader
            self.emit(FollowsLeader(self.term, leader))

    def drop_reads(self) -> None:
        """Gives up all reads. `ReadRules` overrides this."""

    # Messages

    def send(self, message: Message) -> None:
        """Queues a message. A message that depends on the disk waits for every write that is not confirmed yet."""
        needed = self.write_number + 1 if self.has_unwritten() else self.write_number
        if self.must_wait_for_disk(message) and self.is_undurable(needed):
            # A leader repeats itself at every heartbeat. With a hung disk, equal replies must not accumulate.
            if not self.held or self.held[-1] != (needed, message):
                self.held.append((needed, message))
        else:
            self.outbox.messages.append(message)

    def must_wait_for_disk(self, message: Message) -> bool:
        """Whether a message must wait for the disk. Promises wait, and so does any message of a term that this member
        could forget in a crash (figure 2).

        A leader's appends do not wait: they may reach followers before its own disk (thesis §10.2.1).
        """
        return isinstance(message, PROMISES) or self.term > self.written_term

    def has_unwritten(self) -> bool:
        """Whether storage lacks something that a message may promise. No message promises the commit index."""
        return self.term_or_vote_changed or self.log.handed < self.log.last or self.unhanded_snapshot is not None

    def is_undurable(self, number: int) -> bool:
        """Whether write `number` or an earlier one is not confirmed yet."""
        return number > self.write_number or (bool(self.writes_out) and self.writes_out[0].number <= number)

    def is_stale_ack(self, ack: WriteAck) -> bool:
        """Whether an ack is of an older term. The entries that it confirms may have been replaced since.

        A newer term causes a write whose ack confirms the log again, so nothing waits for ever. Index and term of the
        last entry are not enough for this check, because the same pair can be removed and return (ABA).
        """
        return ack.term != self.term
