"""Notices that the leader reaches no Redis, or another one than the other nodes, and hands its leadership over.

It judges by the nodes' reports. The `FailoverPolicy` decides which of these checks apply.
"""

import logging
from collections.abc import Collection

from simpul_server.decisions.leader.disagreement import Disagreement
from simpul_server.decisions.leader.hand_over import hand_over
from simpul_server.decisions.leader.node_status import NodeStatuses
from simpul_server.decisions.replicated.machine import DecisionMachine
from simpul_server.raft.messages import NodeId
from simpul_server.raft.runner import Runner
from simpul_server.runtime.clock import steady_s

log = logging.getLogger("simpul.decisions")

WITHOUT_REDIS_S = 2.0
"""How many seconds a leader stays without Redis, while another node reaches it, before it gives up leadership. With
more, recovery from a failover or a data loss can begin later. With less, a short interruption moves the leadership."""


class MisplacedLeaderCheck:
    def __init__(self, runner: Runner, machine: DecisionMachine, node_statuses: NodeStatuses) -> None:
        self.disagreement = Disagreement(runner.core.id, node_statuses, steady_s)
        self._runner = runner
        self._machine = machine
        self._node_statuses = node_statuses
        self._without_redis_since: float | None = None
        self._warned_of: set[NodeId] = set()

    def opposing_nodes(self, run_id: str, seen: Collection[str]) -> tuple[str, ...]:
        """The names of the nodes that still reach an accepted primary, if they outvote those that reach `run_id`."""
        state = self._machine.state
        opposing_nodes = self._node_statuses.opposing_nodes(run_id, seen, state)
        if opposing_nodes:
            self.disagreement.note_objections(opposing_nodes)
        return tuple(state.nodes[node].name for node in opposing_nodes)

    async def step_down_after_missed_failover(self) -> None:
        """Transfers leadership if most nodes have followed a failover and this one has not, because only a leader can
        accept the new primary. Any other Redis may be a mistake in their settings, and causes only a warning."""
        state = self._machine.state
        voters = [node for node in self.disagreement.at_new_primary(state) if node in self._runner.members.voters]
        if voters:
            self.disagreement.reset()  # so that a failed transfer is not repeated at once
            await hand_over(self._runner, state, voters[0], "most nodes reach a new Redis primary, unlike this one")
            return
        elsewhere = self.disagreement.at_unaccepted_redis(state)
        if elsewhere - self._warned_of:
            log.warning(
                "Nodes at a Redis that the cluster has not accepted: %s. Unless they are cut off with an old primary, "
                "check REDIS_URL there",
                ", ".join(sorted(state.nodes[node].name for node in elsewhere)),
            )
        self._warned_of = elsewhere

    async def step_down_without_redis(self, *, has_redis: bool, is_outvoted: bool) -> None:
        """Transfers leadership to a voter that reaches Redis if this leader cannot, or reaches a different Redis than
        the others. Otherwise it would block all nodes."""
        if has_redis and not is_outvoted:
            self._without_redis_since = None
            return
        now = steady_s()
        self._without_redis_since = self._without_redis_since or now
        if is_outvoted and not self.disagreement.is_dispute_confirmed:
            return
        voters = self._runner.members.voters
        better = self._node_statuses.voter_with_redis(self._machine.state, voters, must_be_accepted=is_outvoted)
        if better is not None and now - self._without_redis_since > WITHOUT_REDIS_S:
            self._without_redis_since = None
            problem = "is not the one that the other nodes use" if is_outvoted else "is unreachable"
            await hand_over(self._runner, self._machine.state, better, f"this node's Redis {problem}")
