"""The state of Raft for operators: role, term, leader, the progress of every other member, and recent events."""

from typing import Literal

import msgspec

from simpul_server.decisions.member import Member
from simpul_server.raft.ready import Role

RaftRole = Literal["leader", "follower", "candidate"]
"""Whether the node leads, follows, or stands for election."""
_ROLES: dict[Role, RaftRole] = {
    Role.LEADER: "leader",
    Role.FOLLOWER: "follower",
    # A pre-vote changes nothing that others see. The history shows when there was one.
    Role.PRE_CANDIDATE: "candidate",
    Role.CANDIDATE: "candidate",
}


class RaftPeer(msgspec.Struct, rename={"is_self": "self"}):
    """One member of the cluster."""

    is_self: bool
    """Whether it is the node that served this request."""
    name: str
    """Name of the node."""
    votes: bool
    """Whether it has a vote. A learner has none."""
    match: int | None
    """The last log entry that it is known to have. Only the leader knows this; else null."""
    next: int | None
    """The next log entry to send to it. Only the leader knows this; else null."""
    mode: str | None
    """How the log is sent to it. Only the leader knows this; else null."""
    last_contact_ms: int | None
    """Milliseconds since this node's last contact with it; null before the first contact."""


class RoleChange(msgspec.Struct):
    """An event about this node's role."""

    at_ms: int
    """When it happened, in milliseconds since 1970 by the clock of the node."""
    term: int
    event: str
    """What happened."""


class Leadership(msgspec.Struct):
    """Role, term and leader as one node knows them."""

    node: str
    """Name of the node."""
    role: RaftRole
    """Its role."""
    term: int
    """Its term."""
    leader: str | None
    """URL of the leader; null while none is known."""
    leader_url: str | None
    """URL of the leader; null while none is known."""
    peer_address: str | None
    """The address at which this node listens for other nodes; null if it has no cluster secret."""
    commit_index: int
    """The last log entry that is committed."""
    applied_index: int
    """The last log entry that this node has applied."""
    last_index: int
    """The last entry of the log on this node."""
    snapshot_index: int
    """The last log entry in its snapshot; 0 without one."""
    cluster_id: str
    """Id of the cluster."""
    peers: dict[str, RaftPeer]
    """By URL. After a `#`, the URL of a lost node names its disk: another node waits there to replace it."""
    history: list[RoleChange]
    """The latest events."""


def of(member: Member, now_s: float) -> Leadership:
    """The present state. `now_s` is the time of the event loop. `leader` is null while none is known."""
    core, soft = member.runner.core, member.runner.soft_state
    leader = member.members.url_of(soft.leader) if soft.leader else None
    return Leadership(
        node=member.config.node_id,
        role=_ROLES[soft.role],
        term=soft.term,
        leader=leader,
        leader_url=leader,
        peer_address=str(member.config.peer_address) if member.config.cluster_secret else None,
        commit_index=core.log.commit,
        applied_index=member.runner.applied,
        last_index=core.log.last,
        snapshot_index=core.log.snapshot.index if core.log.snapshot else 0,
        cluster_id=member.machine.state.cluster_id,
        peers=_peers(member, now_s),
        history=[RoleChange(*moment) for moment in member.chronicle.history],
    )


def _peers(member: Member, now_s: float) -> dict[str, RaftPeer]:
    states = member.runner.core.peer_states()
    peers = {}
    for url, node in member.by_url().items():
        known, connected = states.get(node), member.transport.peers.get(node)
        last_contact = connected.last_contact if connected is not None else 0.0
        peers[url] = RaftPeer(
            is_self=node == member.id,
            name=member.name_of(node),
            votes=node in member.members.voters,
            match=known.match if known else None,
            next=known.next if known else None,
            mode=known.mode if known else None,
            last_contact_ms=round((now_s - last_contact) * 1000) if last_contact else None,
        )
    return peers
