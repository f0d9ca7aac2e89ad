"""How a leader is elected (§5.2, §5.4.1). Before an election, a member asks whether it could win (PreVote, thesis
§9.6).
"""

from simpul_server.raft.changes import MembershipRules
from simpul_server.raft.events import StartedElection, StartedPreVote, Why
from simpul_server.raft.messages import (
    AppendReply,
    HeartbeatReply,
    Message,
    NodeId,
    PreVoteReply,
    PreVoteRequest,
    VoteReply,
    VoteRequest,
)
from simpul_server.raft.quorum import Tally, tally
from simpul_server.raft.ready import Role
from simpul_server.raft.state import Cause

REPLIES = (PreVoteReply, VoteReply, AppendReply, HeartbeatReply)


class ElectionRules(MembershipRules):
    """The rules for candidates and voters."""

    # Candidates

    def count_absence(self, ticks: int) -> None:
        """This member was not running for at least `ticks` (>= 0), in which it would have waited for a leader. So it
        now waits for that much less. No leader was silent during this time, so no silence is reported.
        """
        self.election_elapsed += ticks

    def tick_election(self) -> None:
        """One tick without a leader role: campaign when the timer ends; resend requests before that."""
        self.election_elapsed += 1
        self.leader_silence += 1
        self.expire_forwarded()
        if self.election_elapsed >= self.timeout_ticks:
            self.on_election_timeout()
        elif self.election_elapsed % self.config.heartbeat_ticks == 0:
            self.resend_vote_requests()

    def on_election_timeout(self) -> None:
        """The leader is silent, or an election had no result."""
        known = self.last_leader is not None
        self.cause = Cause(Why.LEADER_SILENT if known else Why.NO_LEADER, self.last_leader, self.leader_silence)
        if self.may_campaign():
            self.start_prevote()
        else:
            self.become_follower(self.term, None, Why.DISK_SILENT)

    def may_campaign(self) -> bool:
        """Whether this member may campaign. It must have a vote. It must not have a hung disk, because its vote could
        never be sent. It must not be replacing its log by a snapshot."""
        return self.is_voter() and not self.storage_is_silent() and self.log.pending_snapshot is None

    def start_prevote(self) -> None:
        """Asks whether an election could be won, without changing stored state (thesis §9.6)."""
        self.role = Role.PRE_CANDIDATE
        self.leader = None
        self.drop_reads()
        self.reset_election_timer()
        self.votes = {self.id: True}
        self.emit(StartedPreVote(self.term, *self.cause))
        self.ask_prevotes()
        self.decide_prevote()

    def start_election(self, *, transfer: bool = False) -> None:
        """Enters the next term and votes for itself. Both are durable before any request is sent (§5.2)."""
        self.enter_term(self.term + 1)
        self.vote = self.id
        self.role = Role.CANDIDATE
        self.leader = None
        self.drop_reads()
        self.reset_election_timer()
        self.votes = {}
        self.transfer_campaign = transfer
        self.emit(StartedElection(self.term, *self.cause))
        # This member's own vote arrives like any other: as a reply, once it is durable.
        self.send(VoteReply(self.id, self.id, self.term, granted=True))
        self.ask_votes()

    def ask_prevotes(self) -> None:
        """Asks the voters that have not replied."""
        for to in self.pending_voters():
            self.send(
                PreVoteRequest(self.id, to, self.term + 1, self.log.last, self.log.last_term),
            )

    def ask_votes(self) -> None:
        """Asks the voters that have not replied."""
        for to in self.pending_voters():
            self.send(VoteRequest(self.id, to, self.term, self.log.last, self.log.last_term, self.transfer_campaign))

    def pending_voters(self) -> list[NodeId]:
        """Voters that have not replied yet."""
        return [voter for voter in self.voters if voter != self.id and voter not in self.votes]

    def resend_vote_requests(self) -> None:
        """Repeats lost requests, so that they do not cost a whole election timeout (§5.1: RPCs are retried)."""
        if self.role is Role.PRE_CANDIDATE:
            self.ask_prevotes()
        elif self.id in self.votes:
            # Only a candidate whose own vote is durable repeats requests. Before that, they have not been sent yet.
            self.ask_votes()

    def on_prevote_reply(self, message: PreVoteReply) -> None:
        """Count a pre-vote reply for this term. A granted pre-vote has the term that was asked about."""
        if self.role is not Role.PRE_CANDIDATE or message.sender not in self.voters:
            return
        if message.granted and message.term != self.term + 1:
            return
        self.votes[message.sender] = message.granted
        self.decide_prevote()

    def decide_prevote(self) -> None:
        """Starts a real election, gives up, or continues to wait."""
        result = tally(self.votes, len(self.voters))
        if result is Tally.WON:
            self.start_election()
        elif result is Tally.LOST:
            self.become_follower(self.term, None, Why.ELECTION_LOST)

    def on_vote_reply(self, message: VoteReply) -> None:
        """Count a vote of this term; a voter's reply counts once."""
        if self.role is not Role.CANDIDATE or message.sender not in self.voters:
            return
        self.votes[message.sender] = message.granted
        result = tally(self.votes, len(self.voters))
        if result is Tally.WON:
            self.become_leader()
        elif result is Tally.LOST:
            self.become_follower(self.term, None, Why.ELECTION_LOST)

    # Voters

    def has_live_leader(self) -> bool:
        """Whether a leader made contact within the shortest election timeout, or is this member (thesis §6.2).

        With CheckQuorum, an unreachable leader steps down, so this never protects a dead leader for long.
        """
        if self.role is Role.LEADER:
            return True
        return self.leader is not None and self.election_elapsed < self.config.election_ticks

    def is_disruptive(self, message: Message) -> bool:
        """Whether to ignore a campaign, including its term, because the leader is still live and did not ask for the
        election.

        Otherwise a member that was cut off, or receives badly, would depose a leader that works for all others. A
        removed member could do this even with a late reply (thesis §4.2.3).
        """
        if isinstance(message, REPLIES):
            return message.sender not in self.log.members
        if isinstance(message, VoteRequest):
            return not message.transfer and self.has_live_leader()
        return isinstance(message, PreVoteRequest) and self.has_live_leader()

    def is_candidate_up_to_date(self, message: PreVoteRequest | VoteRequest) -> bool:
        """Whether a candidate's log is at least as up-to-date as this one. Only such a log certainly has every
        committed entry (§5.4.1).
        """
        return self.log.is_up_to_date(message.last_index, message.last_term)

    def may_vote_for(self, candidate: NodeId) -> bool:
        """Whether this member can vote for the candidate. There is one vote in each term (§5.2), and a repeated request
        gets the same reply. Once a leader is known, there is none.
        """
        return self.vote == candidate or (self.vote is None and self.leader is None)

    def on_prevote_request(self, message: PreVoteRequest) -> None:
        """Says what a vote would be. Nothing changes here: neither term, nor vote, nor timer (thesis §9.6)."""
        granted = message.term > self.term and self.is_candidate_up_to_date(message)
        term = message.term if granted else self.term
        self.send(PreVoteReply(self.id, message.sender, term, granted))

    def on_vote_request(self, message: VoteRequest) -> None:
        """Votes at most once in this term, and only for an up-to-date log. The vote is sent when it is durable."""
        granted = self.may_vote_for(message.sender) and self.is_candidate_up_to_date(message)
        if granted:
            self.record_vote(message.sender)
        self.send(VoteReply(self.id, message.sender, self.term, granted))

    def record_vote(self, candidate: NodeId) -> None:
        """Stores the vote, and gives the candidate time to win."""
        if self.vote != candidate:
            self.vote = candidate
            self.term_or_vote_changed = True
        self.election_elapsed = 0
