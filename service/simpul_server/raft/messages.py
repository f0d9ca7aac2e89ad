"""The data that Raft stores, and the messages between members.

Names follow the Raft paper (Ongaro & Ousterhout 2014, "§") and Ongaro's thesis ("thesis §"). All types are immutable,
so a message cannot change after it was passed to a transport.
"""

from dataclasses import dataclass
from enum import Enum

from simpul_server.raft.members import Members

NodeId = str


class EntryKind(Enum):
    """NORMAL entries have a command for the replicated state machine. A NOOP begins a term (thesis §6.4). MEMBERS names
    the members of the cluster from that entry on (thesis §4.1)."""

    NORMAL = "normal"
    NOOP = "noop"
    MEMBERS = "members"


@dataclass(frozen=True, slots=True)
class Entry:
    """One slot of the log. `index` starts at 1; `data` is opaque to Raft and empty for a NOOP."""

    term: int
    index: int
    data: bytes = b""
    kind: EntryKind = EntryKind.NORMAL


@dataclass(frozen=True, slots=True)
class HardState:
    """What must survive a crash besides the log (§5, figure 2): `term` and `vote`.

    `commit` is stored as well, so that a restarted member need not wait for a leader. It never exceeds what was durable
    when it was written. So if a log ends before it, acknowledged entries were lost.
    """

    term: int = 0
    vote: NodeId | None = None
    commit: int = 0


@dataclass(frozen=True, slots=True)
class Snapshot:
    """The state of the state machine after the entry at `index`, which had `term` (§7), and the members as of that
    entry.
    """

    index: int
    term: int
    members: Members
    data: bytes = b""


@dataclass(frozen=True, slots=True)
class Sent:
    """What every message has: the member that it is from, the one that it is for, and the sender's term."""

    sender: NodeId
    to: NodeId
    term: int


@dataclass(frozen=True, slots=True)
class PreVoteRequest(Sent):
    """Asks whether the receiver would vote for the sender in `term` (thesis §9.6). The sender's own term is still `term
    - 1`.
    """

    last_index: int
    last_term: int


@dataclass(frozen=True, slots=True)
class PreVoteReply(Sent):
    """The reply to a PreVoteRequest. If granted, it has the request's term; a refusal has the term of the member that
    refuses.
    """

    granted: bool


@dataclass(frozen=True, slots=True)
class VoteRequest(Sent):
    """RequestVote (§5.2). `transfer` means that the old leader asked for this election (thesis §3.10)."""

    last_index: int
    last_term: int
    transfer: bool = False


@dataclass(frozen=True, slots=True)
class VoteReply(Sent):
    """The reply to RequestVote. A granted vote is a promise, and is sent only after it is durable."""

    granted: bool


@dataclass(frozen=True, slots=True)
class AppendRequest(Sent):
    """AppendEntries (§5.3). `entries` follow directly on `prev_index`; `commit` is the leader's."""

    prev_index: int
    prev_term: int
    entries: tuple[Entry, ...]
    commit: int


@dataclass(frozen=True, slots=True)
class AppendReply(Sent):
    """The reply to AppendEntries. Either the log equals the leader's up to `match`, durably, or the request at
    `rejected_index` is refused.

    A refusal says where to try next: the highest index up to `rejected_index` whose term may agree, and the follower's
    term there (§5.3, the optimisation at its end).
    """

    match: int
    rejected: bool = False
    rejected_index: int = 0
    hint_index: int = 0
    hint_term: int = 0


@dataclass(frozen=True, slots=True)
class Heartbeat(Sent):
    """Confirms leadership without entries. `commit` never exceeds what the follower is known to have.

    `read_round` is the number of the leader's ReadIndex confirmation (thesis §6.4) within its term.
    """

    commit: int
    read_round: int


@dataclass(frozen=True, slots=True)
class HeartbeatReply(Sent):
    """Confirms that the receiver was this member's leader when the heartbeat of `read_round` arrived."""

    read_round: int


@dataclass(frozen=True, slots=True)
class InstallSnapshot(Sent):
    """A whole snapshot (§7). The transport divides it into chunks."""

    snapshot: Snapshot


@dataclass(frozen=True, slots=True)
class TimeoutNow(Sent):
    """The leader asks a follower with the complete log to start an election at once (thesis §3.10)."""


@dataclass(frozen=True, slots=True)
class ReadRequest(Sent):
    """A follower forwards a linearizable read. `context` is opaque and is returned unchanged."""

    context: bytes


@dataclass(frozen=True, slots=True)
class ReadReply(Sent):
    """The read `context` may be served once the follower has applied `index`."""

    context: bytes
    index: int


Message = (
    PreVoteRequest
    | PreVoteReply
    | VoteRequest
    | VoteReply
    | AppendRequest
    | AppendReply
    | Heartbeat
    | HeartbeatReply
    | InstallSnapshot
    | TimeoutNow
    | ReadRequest
    | ReadReply
)
