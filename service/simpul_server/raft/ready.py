"""The work that the core asks for, and the acknowledgements that it gets back.

A runner must follow these rules:

1. Writes are made in the order of the Readys that carry them, each one whole, and an ack is returned
   (`advance(ready.write_ack)`) only when its write *and every earlier one* survives a power cut.
2. `messages` may be sent as soon as they are seen, before the write of the same Ready: whatever promises
   something about a disk is held inside the core until the ack arrives, and comes out in a later Ready.
3. `committed` is applied in order, and then `advance(ready.apply_ack)` is called.

An ack that is late, repeated or from elsewhere does no harm, because the core recognizes each ack by identity and term.
"""

from dataclasses import dataclass
from enum import Enum

from simpul_server.raft.events import Event
from simpul_server.raft.messages import Entry, HardState, Message, NodeId, Snapshot


class Role(Enum):
    """The roles of §5.1, and PRE_CANDIDATE of thesis §9.6."""

    FOLLOWER = "follower"
    PRE_CANDIDATE = "pre_candidate"
    CANDIDATE = "candidate"
    LEADER = "leader"


@dataclass(frozen=True, slots=True, eq=False)
class WriteAck:
    """The receipt of one write, compared by identity. `number` counts writes; `term` is the core's term at that time.

    It confirms the whole log up to `last_index` (whose entry has `last_term`) and the snapshot of `snapshot_index` (0:
    none was waiting). This includes the parts that earlier writes contained.
    """

    number: int
    term: int
    last_index: int
    last_term: int
    snapshot_index: int
    commit: int
    """The commit index that this write stores."""


@dataclass(frozen=True, slots=True)
class ApplyAck:
    """Confirms that the state machine has applied everything up to `index`."""

    index: int


@dataclass(frozen=True, slots=True)
class ReadState:
    """The read `context` is linearizable once `index` is applied here (thesis §6.4)."""

    context: bytes
    index: int


@dataclass(frozen=True, slots=True)
class SoftState:
    """Role, term and leader, for routing and for display. This is not stored."""

    role: Role
    term: int
    leader: NodeId | None


@dataclass(frozen=True, slots=True)
class Proposed:
    """The place of a proposal in the log. It is committed if the entry applied at `index` has `term`."""

    index: int
    term: int


@dataclass(frozen=True, slots=True)
class PeerState:
    """The leader's view of one follower, for operators. The follower has the log up to `match` durably."""

    match: int
    next: int
    mode: str
    silent_ticks: int


@dataclass(frozen=True, slots=True)
class Ready:
    """One batch of work. Empty fields ask for nothing."""

    hard_state: HardState | None = None
    """Write this first: a disk must never have an entry whose term it does not know yet."""
    snapshot: Snapshot | None = None
    """Write this second. It replaces the stored snapshot *and the whole stored log*. Restore the state machine from it
    before you return `write_ack`."""
    entries: tuple[Entry, ...] = ()
    """Write these third. They replace all stored entries from the first one's index on."""
    write_ack: WriteAck | None = None
    """Return this when all three are durable. None if there is nothing to write."""
    messages: tuple[Message, ...] = ()
    """Send these now, in any order. They may be lost. None of them promises anything that is not durable."""
    committed: tuple[Entry, ...] = ()
    """Apply these in order. NOOP entries have no command, but count as applied, too."""
    apply_ack: ApplyAck | None = None
    """Return this when `committed` is applied."""
    read_states: tuple[ReadState, ...] = ()
    reads_lost: tuple[bytes, ...] = ()
    """Contexts of reads that this member can no longer confirm. Ask again."""
    soft_state: SoftState | None = None
    """Present when it changed."""
    events: tuple[Event, ...] = ()
