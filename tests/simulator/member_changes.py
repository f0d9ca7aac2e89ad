"""Changes of the members, made while other faults are under way: what an operator does with `simpul members`.

Each ends as it began, with a vote for every node. They wait for each other: nobody gives a second host up while the
first is being replaced.
"""

import asyncio
from random import Random

from tests.simulator.cluster import Cluster
from tests.simulator.faults import Fault
from tests.simulator.http import Http
from tests.simulator.node import PORT, Node

TIMEOUT_S = 10.0
RETRY_S = 0.1
DOWNTIME_S = 0.3, 1.5
"""How long a node is away or has no vote, at most."""


def _pick_node(cluster: Cluster, rng: Random) -> Node:
    """The node that the change is aimed at; else any."""
    return next((node for node in cluster.nodes if node.name == cluster.victim), None) or rng.choice(cluster.nodes)


async def _request_change(cluster: Cluster, rng: Random, change: str, node: Node, **fields: str) -> None:
    """Ask one node after another until the change is made: others may be down, or about to elect a leader."""
    while True:
        http = Http(rng.choice(cluster.nodes).url)
        try:
            answer = await http.post(f"/cluster/{change}-node", {"url": node.url, **fields}, TIMEOUT_S)
        except (OSError, EOFError, TimeoutError):
            pass
        else:
            if answer.status == 200 or (change == "remove" and answer.json["code"] == "member_unknown"):
                return
        finally:
            http.close()
        await asyncio.sleep(RETRY_S)


async def _random_downtime(rng: Random) -> None:
    await asyncio.sleep(rng.choice(DOWNTIME_S) * rng.random())


async def _rejoin_empty(cluster: Cluster, rng: Random, node: Node) -> None:
    """On another host, at the same address."""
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
    """It is gone for good, with its disk."""
    async with cluster.operator:
        node = _pick_node(cluster, rng)
        if node.is_running:
            node.crash(power_loss=rng.random() < 0.3)
        await _rejoin_empty(cluster, rng, node)
        await _request_change(cluster, rng, "promote", node, in_place_of=node.url)


async def a_node_is_removed_and_joins_again(cluster: Cluster, rng: Random) -> None:
    """It still runs when it is removed, and for a while it does not know that it was."""
    async with cluster.operator:
        node = _pick_node(cluster, rng)
        await _request_change(cluster, rng, "remove", node)
        await _random_downtime(rng)
        if node.is_running:
            node.crash()
        await _rejoin_empty(cluster, rng, node)
        await _request_change(cluster, rng, "promote", node)


async def a_node_moves_and_comes_back(cluster: Cluster, rng: Random) -> None:
    """Clients do not know its other address."""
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


MEMBER_CHANGES = tuple(
    Fault(run, loses_data=False, generations=1)
    for run in (
        a_node_has_no_vote_for_a_while,
        a_node_moves_and_comes_back,
        a_host_is_replaced,
        a_node_is_removed_and_joins_again,
    )
)
REMOVING_FAULTS = frozenset(one.name for one in MEMBER_CHANGES[2:])
"""After a loss of data, the cluster waits for all leases that such a node may have granted."""
