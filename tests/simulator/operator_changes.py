"""Changes that an operator makes while other faults are active: to the members, the settings and the scripts.

Each change ends with all three nodes voting and the usual settings. Changes run one at a time, because an operator
would not give up a second host while replacing the first.
"""

import asyncio
from random import Random
from typing import Any

from tests.chaos.world import DELEGATION_MS
from tests.simulator import releases
from tests.simulator.cluster import Cluster
from tests.simulator.faults import VICTIM, Fault, node_restarts
from tests.simulator.http import Http
from tests.simulator.system.node import PORT, Node

TIMEOUT_S = 10.0
RETRY_S = 0.1
DOWNTIME_S = 0.3, 1.5
"""The possible upper bounds on how long a node is down or has no vote."""


def _pick_node(cluster: Cluster, rng: Random) -> Node:
    """Return the fault's victim, or a random node if there is none."""
    return next((node for node in cluster.nodes if node.name == VICTIM.get()), None) or rng.choice(cluster.nodes)


async def _request(cluster: Cluster, rng: Random, path: str, body: dict[str, Any], *, or_else: str = "") -> None:
    """Ask random nodes until the request succeeds or is refused with the code `or_else`.

    A node may be down, or an election may be in progress.
    """
    while True:
        http = Http(rng.choice(cluster.nodes).url)
        try:
            answer = await http.post(path, body, TIMEOUT_S)
        except (OSError, EOFError, TimeoutError):
            pass
        else:
            assert answer.status != 422, answer.body
            if answer.status == 200 or answer.json["code"] == or_else:
                return
        finally:
            http.close()
        await asyncio.sleep(RETRY_S)


async def _request_change(cluster: Cluster, rng: Random, change: str, node: Node, **fields: str) -> None:
    or_else = "member_unknown" if change == "remove" else ""
    await _request(cluster, rng, f"/cluster/{change}-node", {"url": node.url, **fields}, or_else=or_else)


async def change_setting(cluster: Cluster, rng: Random, name: str, value: int) -> None:
    await _request(cluster, rng, "/cluster/settings", {"name": name, "value": value})


async def _random_downtime(rng: Random) -> None:
    await asyncio.sleep(rng.choice(DOWNTIME_S) * rng.random())


async def _rejoin_empty(cluster: Cluster, rng: Random, node: Node) -> None:
    """Restart the node with an empty disk at the same address, and let it join the cluster."""
    others = [other.url for other in cluster.nodes if other is not node]
    node.move_to_new_host(rng.choice(others))
    await _random_downtime(rng)
    node.restart()


async def a_node_has_no_vote_for_a_while(cluster: Cluster, rng: Random) -> None:
    async with cluster.operator:
        node = _pick_node(cluster, rng)
        await _request_change(cluster, rng, "demote", node)
        await _random_downtime(rng)
        await _request_change(cluster, rng, "promote", node)


async def a_host_is_replaced(cluster: Cluster, rng: Random) -> None:
    """Lose a host and its disk for good, and promote a new host in its place."""
    async with cluster.operator:
        node = _pick_node(cluster, rng)
        if node.is_running:
            node.crash(power_loss=rng.random() < 0.3)
        await _rejoin_empty(cluster, rng, node)
        await _request_change(cluster, rng, "promote", node, in_place_of=node.url)


async def a_node_is_removed_and_joins_again(cluster: Cluster, rng: Random) -> None:
    """Remove a running node, which does not learn of its removal for a while. Then let it join again."""
    async with cluster.operator:
        node = _pick_node(cluster, rng)
        await _request_change(cluster, rng, "remove", node)
        await _random_downtime(rng)
        if node.is_running:
            node.crash()
        await _rejoin_empty(cluster, rng, node)
        await _request_change(cluster, rng, "promote", node)


async def a_node_moves_and_comes_back(cluster: Cluster, rng: Random) -> None:
    """Move a node to a port that clients do not know, and then back."""
    async with cluster.operator:
        node = _pick_node(cluster, rng)
        for port in (PORT + 1, PORT):
            if node.is_running:
                node.crash(power_loss=rng.random() < 0.3)
            before = node.url
            node.move_to(port)
            node.restart()
            await _request_change(cluster, rng, "move", node, url=before, to=node.url)
            await _random_downtime(rng)


async def the_delegation_is_longer_for_a_while(cluster: Cluster, rng: Random) -> None:
    """Double the delegation and set it back. A node that misses the second change keeps the longer one."""
    async with cluster.operator:
        await change_setting(cluster, rng, "delegation_ms", 2 * DELEGATION_MS)
        await _random_downtime(rng)
        await change_setting(cluster, rng, "delegation_ms", DELEGATION_MS)


async def scripts_are_rolled_out(cluster: Cluster, rng: Random) -> None:
    """Move one node to a release with other scripts, activate them, and sometimes roll them back."""
    async with cluster.operator:
        node = _pick_node(cluster, rng)
        node.scripts = rng.choice((releases.newer_scripts, releases.scripts_without_combined_calls))()
        VICTIM.set(node.name)
        await node_restarts(cluster, rng)
        for step in ("stage", "activate"):
            await _request(cluster, rng, f"/scripts/{step}", {"version": node.scripts.version})
        if rng.random() < 0.5:
            await _random_downtime(rng)
            await _request(cluster, rng, "/scripts/rollback", {"request_id": "the-only-rollback"})


OPERATOR_CHANGES = tuple(
    Fault(run, loses_data=False, generations=1)
    for run in (
        a_node_has_no_vote_for_a_while,
        a_node_moves_and_comes_back,
        a_host_is_replaced,
        a_node_is_removed_and_joins_again,
        the_delegation_is_longer_for_a_while,
        scripts_are_rolled_out,
    )
)
REMOVING_FAULTS = frozenset(run.__name__ for run in (a_host_is_replaced, a_node_is_removed_and_joins_again))
"""The faults that remove a member. After a data loss, the cluster waits for any lease that it may have granted."""
