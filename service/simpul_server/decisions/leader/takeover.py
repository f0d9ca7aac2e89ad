"""Carries out the takeover of an obsolete script set, which `migrations/script_takeover.py` decides."""

import logging

from simpul_server.decisions.leader.hand_over import hand_over
from simpul_server.decisions.leader.node_status import NodeStatuses
from simpul_server.decisions.leader.rollout import Rollout
from simpul_server.decisions.node.reports import LOADED
from simpul_server.decisions.replicated.machine import DecisionMachine
from simpul_server.migrations import script_takeover
from simpul_server.migrations.script_takeover import LiveNode
from simpul_server.raft.runner import Runner

log = logging.getLogger("simpul.decisions")


async def take_over_scripts(
    runner: Runner, machine: DecisionMachine, statuses: NodeStatuses, rollout: Rollout
) -> str | None:
    """Replace the obsolete active set, or return why that must wait. Raises the errors of decisions.

    This node cannot manage Redis meanwhile. So it transfers the leadership if a voter can still call the active set.
    """
    state, voters = machine.state, runner.members.voters
    obsolete = state.script_set
    reports = {node: statuses.latest[node].report for node in statuses.live(state)}
    obstacle = script_takeover.obstacle(
        rollout.shipped_version,
        [LiveNode(state.nodes[node].name, node in voters, report.shipped) for node, report in reports.items()],
        voters=len(voters),
        has_waited_for_reports=statuses.has_waited_for_reports(state),
    )
    if obstacle is None:
        await rollout.activate_shipped()
        log.warning(
            "replaced the script set %s, which is from 0.16.0 or earlier. This cannot be undone. If you had edited "
            "those scripts, repeat the edits in this release: docs/operate/change-script.md",
            obsolete,
        )
    elif able := [node for node, report in reports.items() if node in voters and report.loaded.get(obsolete) == LOADED]:
        successor = max(able, key=lambda node: statuses.latest[node].at)
        await hand_over(runner, state, successor, "this node cannot call the active script set")
    return obstacle
