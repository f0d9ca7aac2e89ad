"""What a leader does if the log has a replication group, and its own REDIS_URL names none."""

import logging

from simpul_server.decisions.decide import Decisions
from simpul_server.decisions.leader.group.peers import HAND_OVER_S
from simpul_server.decisions.leader.node_status import NodeStatuses
from simpul_server.decisions.replicated.commands import ReleaseGroup
from simpul_server.decisions.replicated.state import State
from simpul_server.raft.runner import Runner

log = logging.getLogger("simpul.decisions")


async def hand_over_or_leave(runner: Runner, state: State, decisions: Decisions, node_statuses: NodeStatuses) -> None:
    """If a live voter names a group, this node's URL is a mistake, and that voter should lead. If none does, the
    operator has restarted the nodes in order to leave the group. Raises the errors of decisions."""
    voters, latest = runner.members.voters, node_statuses.latest
    live = [node for node in node_statuses.live(state) if node in voters]
    if managers := [node for node in live if latest[node].report.group]:
        await runner.hand_over(HAND_OVER_S, max(managers, key=lambda node: latest[node].at))
    elif node_statuses.has_waited_for_reports(state) and 2 * len(live) > len(voters):
        await decisions.propose(ReleaseGroup(state.generation, state.in_sync_index))
        log.warning("Redis group: the nodes no longer manage it, because no live voter's REDIS_URL names a group")
