"""Keeps the leadership at a node that reaches the servers of the group.

A fault of the leader's network looks like a fault of the servers. So a leader that misses a server *surveys* the
voters: each tries to reach every server. If one is better placed, the leader hands over to it.

That costs only an election, whereas a needless failover costs a full copy. So the leader surveys long before it would
replace a silent primary.
"""

from collections.abc import Collection, Mapping
from math import inf
from typing import NamedTuple

from simpul_server.decisions.leader.group.core.eligibility import eligible_run_ids
from simpul_server.decisions.leader.group.core.roles import chosen_run_id
from simpul_server.decisions.leader.group.core.triggers import reached_by_majority
from simpul_server.decisions.leader.group.peers import Peers
from simpul_server.decisions.leader.group.watch import VIEW_VALID_S, Watch
from simpul_server.decisions.member import Member
from simpul_server.decisions.replicated.state import State
from simpul_server.raft.messages import NodeId
from simpul_server.runtime.clock import steady_s

SILENCE_SHARE = 1 / 4
"""The part of SIMPUL_FAILOVER_MS for which a server may be silent before a survey. The rest is for the pass that
notices the silence, the survey and the election."""
SURVEY_PAUSE_S_MAX = 30.0
"""The longest pause between two surveys while a server stays away."""


class Survey(NamedTuple):
    leader: NodeId
    reached: Mapping[NodeId, Collection[str]]
    """The run ids of the servers that each voter reaches. A voter that has not responded is left out."""
    voters: int

    @property
    def reached_by_most(self) -> set[str]:
        return reached_by_majority(self.reached, self.voters)

    def better_leader(self, state: State) -> NodeId | None:
        """A voter that should lead. Each transfer is a strict gain, so the leadership comes to rest.

        If most voters reach the primary, it stays, and the leader must be among them. Otherwise the leader must reach
        a successor. In both cases, a voter that reaches more servers is better.
        """
        primary, own = chosen_run_id(state), self.reached[self.leader]
        if primary in self.reached_by_most:
            needed, count_to_beat = {primary}, len(own) if primary in own else 0
        else:
            needed, count_to_beat = eligible_run_ids(state) - {*own, primary}, len(own)
        counts = {node: len(run_ids) for node, run_ids in self.reached.items() if needed.intersection(run_ids)}
        better = [node for node, count in counts.items() if count > count_to_beat]
        return max(better, key=counts.__getitem__, default=None)


class Placement:
    """Belongs to one term of one leader."""

    def __init__(self, member: Member, watch: Watch, peers: Peers, *, failover_s: float) -> None:
        self._member = member
        self._watch = watch
        self._peers = peers
        self._silence_s_max = max(SILENCE_SHARE * failover_s, VIEW_VALID_S)
        self._surveyed_at_s = -inf

    def is_survey_due(self) -> bool:
        """Whether a server has been silent for long. While it stays so, each pause between surveys is twice as long."""
        since_survey_s = steady_s() - self._surveyed_at_s
        silences_s = (self._watch.contact(address).silent_s for address in self._watch.observed.addresses)
        return any(
            silent_s >= self._silence_s_max and since_survey_s >= min(silent_s / 2, SURVEY_PAUSE_S_MAX)
            for silent_s in silences_s
        )

    async def survey(self) -> Survey:
        """Asks the voters, and then refreshes the views.

        The leader also counts the servers that respond on its open connections. A slow server may miss the deadline of
        a new one, and chance would then decide who leads.
        """
        reached = await self._peers.survey()
        await self._watch.refresh()
        self._surveyed_at_s = steady_s()
        leader = self._member.id
        own = {*reached[leader], *(view.run_id for view in self._watch.observed.views)}
        by_voter = {node: own if node == leader else set(run_ids) for node, run_ids in reached.items()}
        return Survey(leader, by_voter, self._peers.voters)

    async def step_down_if_misplaced(self, survey: Survey) -> bool:
        """Hands over to a voter that is better placed. Returns whether there is one."""
        node = survey.better_leader(self._member.machine.state)
        if node is not None:
            await self._peers.hand_over(node, "it reaches Redis servers that this node does not")
        return node is not None
