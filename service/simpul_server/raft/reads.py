"""Linearizable reads without a log entry: ReadIndex (thesis §6.4).

The leader notes its commit index, and proves with one round of heartbeats that it still leads. Then any member that has
applied that index may serve the read. A follower asks its leader.
"""

from collections import deque
from random import Random
from typing import NamedTuple

from simpul_server.raft.config import Config
from simpul_server.raft.errors import BacklogFull, NotLeader
from simpul_server.raft.messages import NodeId, ReadReply, ReadRequest
from simpul_server.raft.quorum import agreed_index
from simpul_server.raft.ready import ReadState, Role
from simpul_server.raft.state import MemberState, Stored


class PendingRead(NamedTuple):
    """A read that waits until a majority has confirmed the heartbeat round `round`."""

    context: bytes
    asker: NodeId
    commit: int
    round: int


class ReadRules(MemberState):
    """The rules for reads. A read in flight is in one of three states: postponed (no entry of this term is committed
    yet), pending (not confirmed yet), or forwarded.
    """

    def __init__(self, config: Config, random: Random, stored: Stored) -> None:
        self.read_round = 0
        self.round_due = False
        self.postponed: list[tuple[bytes, NodeId]] = []
        self.pending_reads: deque[PendingRead] = deque()
        self.forwarded: dict[bytes, int] = {}
        super().__init__(config, random, stored)

    def read_index(self, context: bytes, *, is_urgent: bool = True) -> None:
        """Ask for a linearizable read. A later Ready contains a ReadState or reads_lost with this `context`.

        On the leader, a read that is not urgent waits for the next heartbeats, instead of causing its own round.
        `context` must be unique among the current reads of this member. A read that was forwarded to the leader is
        given up after election_ticks, because its messages may be lost. Raises NotLeader if no leader is known, and
        BacklogFull beyond max_pending_reads.
        """
        waiting = len(self.postponed) + len(self.pending_reads) + len(self.forwarded)
        if waiting >= self.config.max_pending_reads:
            raise BacklogFull(waiting, self.config.max_pending_reads, "reads")
        if self.role is Role.LEADER:
            self.accept_read(context, self.id, is_urgent=is_urgent)
        elif self.leader is None:
            raise NotLeader(None)
        else:
            self.forwarded[context] = self.ticks
            self.send(ReadRequest(self.id, self.leader, self.term, context))

    def on_read_request(self, message: ReadRequest) -> None:
        """A follower asks for a read. Beyond the limit it is dropped, which looks like a lost message to the
        follower.
        """
        waiting = len(self.postponed) + len(self.pending_reads)
        if self.role is Role.LEADER and waiting < self.config.max_pending_reads:
            self.accept_read(message.context, message.sender)

    def on_read_reply(self, message: ReadReply) -> None:
        """The leader has confirmed a forwarded read. A repeated reply has no effect."""
        if message.context in self.forwarded:
            del self.forwarded[message.context]
            self.outbox.read_states.append(ReadState(message.context, message.index))

    def expire_forwarded(self) -> None:
        """Gives up reads that the leader has not confirmed within election_ticks."""
        while self.forwarded:
            context, asked = next(iter(self.forwarded.items()))
            if self.ticks - asked <= self.config.election_ticks:
                return
            del self.forwarded[context]
            self.outbox.reads_lost.append(context)

    def may_serve_reads(self) -> bool:
        """Whether the leader can serve reads. Before it commits the first entry of its term, it may not know the
        newest commit index (thesis §6.4).
        """
        return self.log.term_at(self.log.commit) == self.term

    def accept_read(self, context: bytes, asker: NodeId, *, is_urgent: bool = True) -> None:
        """Starts a read on the leader. It needs a heartbeat round that begins after this call. An earlier round may
        have been confirmed before a newer leader committed an entry that this read must include."""
        if not self.may_serve_reads():
            self.postponed.append((context, asker))
            return
        self.pending_reads.append(PendingRead(context, asker, self.log.commit, self.read_round + 1))
        self.round_due = self.round_due or is_urgent

    def accept_postponed(self) -> None:
        """The first entry of the term is committed. Start the reads that waited for this."""
        waiting, self.postponed = self.postponed, []
        for context, asker in waiting:
            self.accept_read(context, asker)

    def number_round(self) -> None:
        """A round of heartbeats begins. It counts for all reads accepted before it."""
        self.round_due = False
        if self.pending_reads and self.pending_reads[-1].round > self.read_round:
            self.read_round += 1

    def confirmed_round(self) -> int:
        """The newest heartbeat round that a majority of the voters, including the leader, has confirmed."""
        return agreed_index([self.read_round, *(peer.read_round for peer in self.peers.values() if peer.votes)])

    def complete_reads(self) -> None:
        """Completes every read whose round is confirmed."""
        confirmed = self.confirmed_round()
        while self.pending_reads and self.pending_reads[0].round <= confirmed:
            read = self.pending_reads.popleft()
            if read.asker == self.id:
                self.outbox.read_states.append(ReadState(read.context, read.commit))
            else:
                self.send(ReadReply(self.id, read.asker, self.term, read.context, read.commit))

    def drop_reads(self) -> None:
        """Gives up all reads, because they can no longer be confirmed after a change of leader."""
        lost = self.outbox.reads_lost
        lost.extend(context for context, asker in self.postponed if asker == self.id)
        lost.extend(read.context for read in self.pending_reads if read.asker == self.id)
        lost.extend(self.forwarded)
        self.postponed.clear()
        self.pending_reads.clear()
        self.forwarded.clear()
        self.round_due = False
