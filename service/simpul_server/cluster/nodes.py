"""Nodes of the cluster, with the reports that the leader has of them."""

import msgspec

from simpul_server.cluster.upgrade import Installation
from simpul_server.decisions.authority import Authority
from simpul_server.decisions.leader.leader_requests import NodeView
from simpul_server.error_registry import NotCommitted
from simpul_server.raft.members import url_in


class ClusterNode(msgspec.Struct):
    """A node of the cluster. Values that only the leader knows are null if there is no leader."""

    name: str
    """Name of the node."""
    votes: bool
    """Whether the node votes. False for a learner."""
    disk: str
    """Id of the disk with which the node was first seen."""
    heard_ms: int | None
    """Milliseconds since the leader got the node's last report."""
    generation: int | None
    """Generation with which the node works."""
    reaches_redis: bool | None
    """Whether the node is connected to a Redis server."""
    shipped: str | None
    """Script set that is installed on the node."""
    lease_cover_ms: int
    """Longest lease, in milliseconds, that the node may grant without announcing it."""
    partitions: list[int]
    """Partitions whose background tasks the node runs."""
    loaded: dict[str, str] | None = None
    """By script set: empty if all Redis primaries of the node have the scripts, else why not."""
    is_unreachable: bool = False
    """Whether the last request of the responding node to this one has failed. False while a leader responds."""


async def reports_of(authority: Authority) -> dict[str, NodeView]:
    try:
        return await authority.leader.nodes()
    except NotCommitted:
        return {}  # no leader: shown as never contacted


def nodes_of(authority: Authority, reports: dict[str, NodeView]) -> dict[str, ClusterNode]:
    state = authority.member.machine.state
    nodes = {}
    for url, member in authority.member.by_url().items():
        node = state.nodes.get(member)
        if node is None:
            continue  # it is being registered
        view, peer = reports.get(member), authority.member.transport.peers.get(member)
        nodes[url] = ClusterNode(
            name=node.name,
            votes=member in authority.member.members.voters,
            disk=node.disk,
            heard_ms=view.since_report_ms if view else None,
            generation=view.generation if view else None,
            reaches_redis=any(view.redis.values()) if view else None,
            shipped=view.shipped if view else None,
            lease_cover_ms=state.cover(member).lease_ms,
            partitions=[number for number, owner in enumerate(state.owners) if owner == member],
            loaded=view.loaded if view else None,
            is_unreachable=not reports and peer is not None and peer.is_unreachable,
        )
    return nodes


def installations_of(nodes: dict[str, ClusterNode], silent_ms: int) -> list[Installation]:
    """Leaves out lost nodes whose URL another one has."""
    installations = []
    for url, node in nodes.items():
        is_reachable = node.heard_ms is not None and node.heard_ms <= silent_ms
        if url_in(url) == url:
            script_set = node.shipped if is_reachable else None
            load_error = node.loaded.get(script_set, "") if node.loaded and script_set else ""
            installations.append(Installation(node.name, url, node.votes, script_set, load_error))
    return installations
