"""GET /nodes: where clients can send their requests."""

import msgspec

from simpul_server.api.read import read
from simpul_server.api.scope import FOR_EVERYBODY
from simpul_server.decisions.authority import Authority
from simpul_server.error_registry import NotCommitted


class NodeListed(msgspec.Struct):
    """A node of the cluster. Each node serves the whole API."""

    url: str
    """URL at which clients reach the node."""
    name: str
    """Name of the node."""
    votes: bool
    """Whether the node votes in Raft. A learner does not: it only follows."""
    leads: bool
    """Whether the node is the leader, as far as the responding node knows."""
    is_heard: bool | None
    """Whether the leader got a report from the node recently; null if no leader responds."""


class Nodes(msgspec.Struct):
    """All nodes of the cluster."""

    nodes: list[NodeListed]
    """Nodes in the order of their URLs."""


@read(
    "/nodes",
    name="listNodes",
    needs=FOR_EVERYBODY,
    example=Nodes(
        [
            NodeListed("http://127.0.0.1:8001", "n1", True, True, True),
            NodeListed("http://127.0.0.1:8002", "n2", False, False, True),
        ]
    ),
    asks_redis=False,
)
async def list_nodes(authority: Authority) -> Nodes:
    """List all nodes of the cluster, for clients that want to use them."""
    member = authority.member
    silent_ms = member.machine.setting("owner_silent_ms")
    try:
        reports = await authority.leader.nodes()
    except NotCommitted:
        reports = None
    members, leader = member.members, member.runner.soft_state.leader
    found = [
        NodeListed(
            url=members.url_of(node),
            name=member.name_of(node),
            votes=node in members.voters,
            leads=node == leader,
            is_heard=None if reports is None else node in reports and reports[node].since_report_ms <= silent_ms,
        )
        for node in members.names
        if node != member.id or authority.removal.refusal is None
    ]
    return Nodes(sorted(found, key=lambda node: node.url))
