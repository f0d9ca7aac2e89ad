"""Transfers the leadership to a node that is in a better position to manage Redis.

Only a leader can choose or accept a primary, or change an in-sync set. So one that is cut off from Redis, or has a
wrong REDIS_URL, would block all nodes. `misplaced_leader.py` finds such a leader from the nodes' reports, and
`group/placement.py` from a survey of a replication group.
"""

import logging

from simpul_server.decisions.replicated.state import State
from simpul_server.raft.messages import NodeId
from simpul_server.raft.runner import Runner

log = logging.getLogger("simpul.decisions")

HAND_OVER_S = 0.5
"""How long the other node may take to win its election. Otherwise this one goes on leading."""


async def hand_over(runner: Runner, state: State, successor: NodeId, because: str) -> None:
    name = state.nodes[successor].name if successor in state.nodes else successor
    is_handed_over = await runner.hand_over(HAND_OVER_S, successor)
    log.warning("%s should lead, because %s; leadership %s", name, because, "handed over" if is_handed_over else "kept")
