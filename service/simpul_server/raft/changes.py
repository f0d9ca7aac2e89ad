"""How a leader changes the members: one at a time, by an entry of the log (thesis §4.1, §4.2).

A node joins as a learner without a vote, and becomes a voter once it has the log. A removed member gets no more of the
log, and cannot disturb members in contact with a leader (ElectionRules.is_disruptive).
"""

from simpul_server.raft.errors import ChangeRefused, NotLeader, Obstacle, Transferring, UnknownMember
from simpul_server.raft.leader import LeaderRules
from simpul_server.raft.members import Members
from simpul_server.raft.messages import EntryKind, NodeId
from simpul_server.raft.quorum import majority
from simpul_server.raft.ready import Proposed, Role

RESPONSIVE_HEARTBEATS = 2
"""A member that was silent for longer does not count towards the majority for a change."""


class MembershipRules(LeaderRules):
    """The rules for changes of the members. Each change returns the place of its entry in the log. It takes effect at
    once, but is certain only once the entry is committed.

    All raise NotLeader, Transferring or ChangeRefused. Then nothing was changed.
    """

    def add_learner(self, node: NodeId) -> Proposed:
        """Send the log to `node` from now on. If it was a member before, it must still have the same disk."""
        self.refuse_early_change(node)
        if node in self.log.members:
            raise ChangeRefused(node, Obstacle.IS_MEMBER)
        return self.change_members(self.log.members.with_learner(node))

    def promote(self, node: NodeId) -> Proposed:
        """Give the learner `node` a vote. Raises UnknownMember if it is not a learner."""
        self.refuse_early_change(node)
        if node not in self.log.members.learners:
            raise UnknownMember(node)
        if not self.has_caught_up(node):
            raise ChangeRefused(node, Obstacle.NOT_CAUGHT_UP)
        members = self.log.members.with_voter(node)
        self.refuse_lost_quorum(node, members)
        return self.change_members(members)

    def demote(self, node: NodeId) -> Proposed:
        """Turn the voter `node` into a learner. Raises UnknownMember if it is not a voter."""
        self.refuse_early_change(node)
        if node not in self.voters:
            raise UnknownMember(node)
        return self.take_vote(node, self.log.members.with_learner(node))

    def remove(self, node: NodeId) -> Proposed:
        """Remove a member: it gets no more messages, and its replies no longer count. Raises UnknownMember if it is not
        a member.
        """
        self.refuse_early_change(node)
        if node not in self.log.members:
            raise UnknownMember(node)
        return self.take_vote(node, self.log.members.without(node))

    def move(self, node: NodeId, url: str) -> Proposed:
        """Change the address of a member, which must keep its disk. Raises UnknownMember if it is not a member."""
        self.refuse_early_change(node)
        if node not in self.log.members:
            raise UnknownMember(node)
        return self.change_members(self.log.members.with_url(node, url))

    def take_vote(self, node: NodeId, members: Members) -> Proposed:
        """Change to `members`, in which `node` has no vote."""
        if node == self.id:
            # The leader cannot take its own vote. It would have to lead, during this change, a majority to which it
            # does not belong (thesis §4.2.2).
            raise ChangeRefused(node, Obstacle.LEADS)
        self.refuse_lost_quorum(node, members)
        return self.change_members(members)

    def change_members(self, members: Members) -> Proposed:
        """Appends the entry, and uses the new members from now on. If the leader waited until the entry is committed,
        two leaders could count majorities without a common member."""
        proposed = self.append(members.encode(), EntryKind.MEMBERS)
        self.follow_members()
        return proposed

    def refuse_early_change(self, node: NodeId) -> None:
        """Raises an error if this member must not change anything yet."""
        if self.role is not Role.LEADER:
            raise NotLeader(self.leader)
        if self.transferee is not None:
            raise Transferring(self.transferee)
        if not self.has_opened_term():
            raise ChangeRefused(node, Obstacle.TERM_NOT_OPEN)
        if self.is_changing():
            raise ChangeRefused(node, Obstacle.CHANGING)

    def has_opened_term(self) -> bool:
        """Whether an entry of this term is committed. Before that, a change by an earlier leader that is on some
        members may still be committed. Its majorities need not share a voter with those of a change made here (Ongaro
        2015, "bug in single-server membership changes")."""
        return self.may_serve_reads()

    def is_changing(self) -> bool:
        """Whether the latest change is not committed yet. The next change could then differ by two voters from the
        members that others use.
        """
        return self.log.changes[-1][0] > self.log.commit

    def has_caught_up(self, node: NodeId) -> bool:
        """Whether a learner has the log. Otherwise the new voter could be needed for a majority while it lacks the log
        (thesis §4.2.1).
        """
        return self.is_responsive(node) and self.log.last - self.peers[node].match <= self.config.promotion_lag_entries

    def is_responsive(self, node: NodeId) -> bool:
        """Whether a member currently responds. A new leader has had no time yet to notice that a member is silent."""
        if node == self.id:
            return True
        peer = self.peers[node]
        return peer.match > 0 and peer.silent_ticks <= RESPONSIVE_HEARTBEATS * self.config.heartbeat_ticks

    def refuse_lost_quorum(self, node: NodeId, members: Members) -> None:
        """Raises ChangeRefused if too few of `members` respond to commit even this change."""
        if sum(map(self.is_responsive, members.voters)) < majority(len(members.voters)):
            raise ChangeRefused(node, Obstacle.NO_QUORUM)
