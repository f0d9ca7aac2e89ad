"""How a leader is elected (§5.2, §5.4.1).

1. A follower that gets no message from a leader for its election timeout asks the voters whether they would elect it.
   This *pre-vote* changes no term, so a member that cannot win disturbs nobody (thesis §9.6).
2. If a majority agrees, it enters the next term as a candidate, votes for itself, and requests real votes.
3. With a majority of those, it becomes the leader.

A message that depends on the stored term or vote is held back until that is on disk (see `send` in state.py).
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

    def tick_election(self) -> None:
        """Advance the timers of a member that does not lead. It campaigns when its election timeout has passed."""
        self.election_elapsed += 1
        self.leader_silence += 1
        self.expire_forwarded()  # gives up reads that the leader has not confirmed in time
        if self.election_elapsed >= self.timeout_ticks:
            self.on_election_timeout()
        elif self.election_elapsed % self.config.heartbeat_ticks == 0:
            self.resend_vote_requests()

    def on_election_timeout(self) -> None:
        """Start a campaign, because the leader is silent or an election had no result."""
        why = Why.NO_LEADER if self.last_leader is None else Why.LEADER_SILENT
        self.cause = Cause(why, self.last_leader, self.leader_silence)  # only for the events that operators see
        if self.may_campaign():
            self.start_prevote()
        else:
            self.become_follower(self.term, None, Why.DISK_SILENT)

    def may_campaign(self) -> bool:
        """Whether this member may campaign.

        It must be a voter, and must not be replacing its log by a snapshot. Its disk must not hang, because it could
        not store its vote.
        """
        return self.is_voter() and not self.storage_is_silent() and self.log.pending_snapshot is None

    def start_prevote(self) -> None:
        """Ask whether an election could be won, without changing stored state (thesis §9.6)."""
        self.role = Role.PRE_CANDIDATE
        self.leader = None
        self.drop_reads()
        self.reset_election_timer()
        self.votes = {self.id: True}
        self.emit(StartedPreVote(self.term, *self.cause))
        self.request_prevotes()
        self.decide_prevote()

    def start_election(self, *, transfer: bool = False) -> None:
        """Enter the next term, and vote for this member. Both are on disk before any request is sent (§5.2).

        `transfer` says that the leader has asked for the election, so voters must not ignore it.
        """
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
        self.request_votes()

    def request_prevotes(self) -> None:
        """Ask the voters that have not replied whether they would vote for this member in the next term."""
        for voter in self.pending_voters():
            self.send(PreVoteRequest(self.id, voter, self.term + 1, self.log.last, self.log.last_term))

    def request_votes(self) -> None:
        """Ask the voters that have not replied for their votes."""
        for voter in self.pending_voters():
            self.send(VoteRequest(self.id, voter, self.term, self.log.last, self.log.last_term, self.transfer_campaign))

    def pending_voters(self) -> list[NodeId]:
        """Voters that have not replied yet."""
        return [voter for voter in self.voters if voter != self.id and voter not in self.votes]

    def resend_vote_requests(self) -> None:
        """Repeat unanswered requests, so that a lost one does not cost a whole election timeout (§5.1)."""
        if self.role is Role.PRE_CANDIDATE:
            self.request_prevotes()
        elif self.id in self.votes:
            # Only a candidate whose own vote is durable repeats requests. Before that, they have not been sent yet.
            self.request_votes()

    def on_prevote_reply(self, message: PreVoteReply) -> None:
        """Count a pre-vote. A granted one must name the next term, or else it belongs to an earlier campaign."""
        if self.role is not Role.PRE_CANDIDATE or message.sender not in self.voters:
            return
        if message.granted and message.term != self.term + 1:
            return
        self.votes[message.sender] = message.granted
        self.decide_prevote()

    def decide_prevote(self) -> None:
        """Start a real election, give up, or continue to wait for replies."""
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

    def count_downtime(self, ticks: int) -> None:
        """Shorten the wait for a leader by `ticks`, for which this member was not running before its start.

        That time is not reported as the leader's silence, because the member could not have received anything.
        """
        self.election_elapsed += ticks

    # Voters

    def has_live_leader(self) -> bool:
        """Whether this member leads, or a leader made contact within the shortest election timeout (thesis §6.2).

        A leader that cannot reach a majority steps down, so this never protects a useless leader for long.
        """
        if self.role is Role.LEADER:
            return True
        return self.leader is not None and self.election_elapsed < self.config.election_ticks

    def is_disruptive(self, message: Message) -> bool:
        """Whether to ignore a message with a newer term, which would depose a working leader (thesis §4.2.3).

        A campaign is ignored while the leader is live, unless the leader has asked for it. Otherwise one member with a
        bad connection could depose a leader that works for all others. A late reply of a removed member is ignored too.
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
        """Whether this member may vote for the candidate.

        It has one vote in each term (§5.2), and a repeated request gets the same reply. It casts no new vote once it
        knows the term's leader.
        """
        return self.vote == candidate or (self.vote is None and self.leader is None)

    def on_prevote_request(self, message: PreVoteRequest) -> None:
        """Reply whether this member would vote for the sender. Its term, vote and timer stay (thesis §9.6)."""
        granted = message.term > self.term and self.is_candidate_up_to_date(message)
        term = message.term if granted else self.term
        self.send(PreVoteReply(self.id, message.sender, term, granted))

    def on_vote_request(self, message: VoteRequest) -> None:
        """Vote at most once in this term, and only for an up-to-date log. The vote is sent when it is durable."""
        granted = self.may_vote_for(message.sender) and self.is_candidate_up_to_date(message)
        if granted:
            self.record_vote(message.sender)
        self.send(VoteReply(self.id, message.sender, self.term, granted))

    def record_vote(self, candidate: NodeId) -> None:
        """Store the vote, and restart the election timer to give the candidate time to win."""
        if self.vote != candidate:
            self.vote = candidate
            self.term_or_vote_changed = True
        self.election_elapsed = 0
