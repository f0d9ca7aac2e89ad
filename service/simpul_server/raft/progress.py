"""The leader's view of one follower (§5.3 nextIndex and matchIndex), and how fast it may send.

    PROBE      one request at a time, to find where the logs agree
    REPLICATE  optimistic: `next` advances when a request is sent, within a window
    SNAPSHOT   silent until the snapshot is installed, lost or overdue

The invariant 0 <= match < next holds between any two calls.
"""

from collections import deque
from dataclasses import dataclass, field
from enum import Enum


class Mode(Enum):
    """How entries are sent to one follower."""

    PROBE = "probe"
    REPLICATE = "replicate"
    SNAPSHOT = "snapshot"


@dataclass(slots=True)
class Progress:
    """The replication state of one follower. The leader of the current term has it, and discards it with the term."""

    next: int
    votes: bool = True
    """Whether it has a vote. The log and the replies of a learner decide nothing."""
    match: int = 0
    mode: Mode = Mode.PROBE
    probing: bool = False
    """Whether a probe is in flight. The next heartbeat reply permits another one, in case it was lost."""
    inflight: deque[int] = field(default_factory=deque)
    """The last index of each unacknowledged request, ascending."""
    snapshot_index: int = 0
    """In SNAPSHOT mode, the index of the snapshot that was sent."""
    snapshot_ticks: int = 0
    silent_ticks: int = 0
    """Ticks since the follower last sent anything in this term."""
    commit_sent: int = 0
    """The last commit index that was sent to it."""
    read_round: int = 0
    """The highest heartbeat round that it has confirmed (thesis §6.4)."""
    is_append_due: bool = True
    """Whether an append must be sent even if it is empty: as a probe, or to check that requests have arrived."""

    def may_send(self, window: int) -> bool:
        """Whether flow control permits sending entries. Heartbeats are always sent."""
        if self.mode is Mode.PROBE:
            return not self.probing
        return self.mode is Mode.REPLICATE and len(self.inflight) < window

    def sent(self, last_index: int, entries: int) -> None:
        """An append with this many entries, up to `last_index`, was sent."""
        self.is_append_due = False
        if self.mode is Mode.PROBE:
            self.probing = True
        elif entries:
            self.next = last_index + 1
            self.inflight.append(last_index)

    def acknowledged(self, match: int) -> bool:
        """The follower has the log up to `match`. Returns True if that is new, and False for an old or repeated
        acknowledgement.
        """
        while self.inflight and self.inflight[0] <= match:
            self.inflight.popleft()
        if match < self.match:
            return False
        advanced = match > self.match
        self.match = match
        self.next = max(self.next, match + 1)
        if self.mode is Mode.PROBE or (self.mode is Mode.SNAPSHOT and match >= self.snapshot_index):
            self.replicate()
        return advanced

    def refused(self, rejected_index: int, retry_next: int) -> bool:
        """The follower refused a request at `rejected_index`. Returns True if this is not outdated.

        If later requests have overtaken the refused one, the refusal means nothing. The follower has moved on, and
        `next` would otherwise fall to `match` or below.
        """
        if self.mode is Mode.SNAPSHOT:
            return False
        if self.mode is Mode.REPLICATE:
            if rejected_index <= self.match:
                return False
            self.probe(self.match + 1)
            return True
        if rejected_index != self.next - 1:
            return False
        self.probe(max(self.match + 1, min(rejected_index, retry_next)))
        return True

    def probe(self, next_index: int) -> None:
        """Forget the requests in flight, and search for the point of agreement from `next_index`."""
        self.mode = Mode.PROBE
        self.next = next_index
        self.probing = False
        self.is_append_due = True
        self.inflight.clear()

    def replicate(self) -> None:
        """The logs agree at `match`. Send further entries without waiting for replies."""
        self.mode = Mode.REPLICATE
        self.next = self.match + 1
        self.probing = False

    def await_snapshot(self, index: int) -> None:
        """A snapshot of `index` was sent. The follower needs nothing else until it is installed."""
        self.mode = Mode.SNAPSHOT
        self.snapshot_index = index
        self.snapshot_ticks = 0
        self.is_append_due = False
        self.inflight.clear()

    def on_heartbeat_reply(self) -> None:
        """The follower responds, so an unacknowledged request was lost rather than slow. Permit one more."""
        self.probing = False
        if self.inflight:
            # Otherwise a window full of lost requests would never move again.
            self.inflight.popleft()
