"""Two leaders, each with a change of members that the other does not know: the history in which two majorities could
share nobody (Ongaro, raft-dev, 2015).

It needs an even number of voters, 2k. The first leader changes to 2k ± 1 and reaches k - 1 of the others at most. The
next one is elected by voters that lack that change. It removes the first, and reaches another k - 1. Each would have
a majority of the members it goes by, if the second changed them before it has committed in its own term.
"""

from __future__ import annotations

from typing import TYPE_CHECKING

from simpul_server.raft.messages import NodeId
from tests.server.raft.simulator.scheduler import MS

if TYPE_CHECKING:
    from tests.server.raft.simulator.cluster import Cluster
    from tests.server.raft.simulator.member import Member

Links = list[tuple[NodeId, NodeId]]

SMALLEST = 4
"""Voters for which such a history exists: of two, none could be elected without the other."""
STEP_US = 20 * MS
ALONE_US = 330 * MS
"""Long enough to notice that nobody answers, and too short to give up leadership."""
WATCH_US = 1 * MS
"""How often to poll for a new leader: its first messages must not arrive."""
ELECTION_US = 1_500 * MS
"""Time for the other voters to elect their leader, and for that one to change the members."""


class Contest:
    """One contest after another, once begun."""

    def __init__(self, cluster: Cluster) -> None:
        self.answered = 0
        """How often the second leader changed the members, too."""
        self._cluster = cluster
        self._random = cluster.stream("contest")
        self._has_begun = self._has_asked_alone = False

    def begin(self) -> None:
        """Go on until the chaos ends."""
        if not self._has_begun:
            self._has_begun = True
            self._prepare()

    def _ask_alone(self, leader: Member) -> None:
        """Changes that a leader must refuse: of itself, and one that it alone would know."""
        cluster = self._cluster
        assert leader.core is not None
        cluster.membership.ask(leader, leader.core.remove, leader.id)
        others = [member.id for member in cluster.members if member is not leader]
        parted = _between([leader.id], others)
        cluster.network.block(parted)
        cluster.scheduler.after(ALONE_US, self._remove_anybody, leader)
        cluster.scheduler.after(ALONE_US, self._end, parted)

    def _remove_anybody(self, leader: Member) -> None:
        if leader.core is None:
            return
        others = [voter for voter in leader.core.voters if voter != leader.id]
        if others:
            self._cluster.membership.ask(leader, leader.core.remove, self._random.choice(others))

    def _prepare(self) -> None:
        """Wait for a leader and an even number of voters."""
        leader = self._cluster.workload.leader()
        if not self._cluster.workload.running:
            return
        if leader is not None and leader.core is not None and not self._cluster.membership.loses_disks():
            voters = len(leader.core.voters)
            if voters > 1 and not self._has_asked_alone:
                self._has_asked_alone = True
                self._ask_alone(leader)
                return
            if voters >= SMALLEST and voters % 2 == 0:
                if self._part(leader):
                    return
            else:
                self._add_or_take_a_vote(leader)
        self._cluster.scheduler.after(STEP_US, self._prepare)

    def _add_or_take_a_vote(self, leader: Member) -> None:
        assert leader.core is not None
        members, membership = leader.core.log.members, self._cluster.membership
        if members.learners:
            membership.ask(leader, leader.core.promote, self._random.choice(members.learners))
        elif len(members.voters) > SMALLEST:
            membership.ask(
                leader,
                leader.core.demote,
                self._random.choice([voter for voter in members.voters if voter != leader.id]),
            )
        else:
            strangers = [member for member in self._cluster.members if member.id not in members]
            if strangers:
                membership.change(self._random.choice(strangers))

    def _part(self, old: Member) -> bool:
        """The first leader changes the members, and no other voter receives the change."""
        assert old.core is not None
        members = old.core.log.members
        others = [voter for voter in members.voters if voter != old.id]
        if members.learners:
            is_changed = self._cluster.membership.ask(old, old.core.promote, self._random.choice(members.learners))
        else:
            is_changed = self._cluster.membership.ask(old, old.core.remove, self._random.choice(others))
        if is_changed:
            self._remove_anybody(old)  # an impatient operator: the first change is not committed
            parted = _between([old.id, *members.learners], others)
            self._cluster.network.block(parted)
            self._await_leader(old, others, parted, self._cluster.scheduler.now + ELECTION_US)
        return is_changed

    def _await_leader(self, old: Member, others: list[NodeId], parted: Links, until_us: int) -> None:
        """Reconnect half of the next leader's voters to the first leader, and cut them off from the next."""
        cluster = self._cluster
        leader = cluster.workload.leader()
        if leader is not None and leader.id in others:
            cluster.network.unblock(parted)
            connected = [node for node in others if node != leader.id]
            self._random.shuffle(connected)
            cut_off = [connected.pop() for _ in range(len(others) // 2)]
            inside = [node for node, _ in parted if node not in others]
            parted = _between([leader.id, *connected], [*dict.fromkeys(inside), *cut_off])
            cluster.network.block(parted)
            self._answer(old, leader, parted, until_us)
        elif cluster.scheduler.now < until_us:
            cluster.scheduler.after(WATCH_US, self._await_leader, old, others, parted, until_us)
        else:
            self._end(parted)

    def _answer(self, old: Member, leader: Member, parted: Links, until_us: int) -> None:
        """The next leader removes the first one, as soon as its own rules permit."""
        cluster = self._cluster
        core = None if cluster.membership.loses_disks(old) else leader.core
        if core is not None and cluster.membership.ask(leader, core.remove, old.id):
            self.answered += 1
            cluster.scheduler.after(self._random.randrange(1_000 * MS, 2_500 * MS), self._end, parted)
        elif cluster.scheduler.now < until_us and cluster.workload.leader() is leader:
            cluster.scheduler.after(WATCH_US, self._answer, old, leader, parted, until_us)
        else:
            self._end(parted)

    def _end(self, parted: Links) -> None:
        self._cluster.network.unblock(parted)
        self._prepare()


def _between(some: list[NodeId], others: list[NodeId]) -> Links:
    """The links from one side to the other, and back."""
    return [link for one in some for other in others for link in ((one, other), (other, one))]
