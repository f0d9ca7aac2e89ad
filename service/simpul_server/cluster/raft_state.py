"""GET /raft/state: the role of one node in the cluster."""

import asyncio

import msgspec

from simpul_server.api.read import read
from simpul_server.api.scope import FOR_EVERYBODY
from simpul_server.decisions.authority import Authority
from simpul_server.decisions.status import raft_status
from simpul_server.decisions.status.raft_status import Leadership, RaftPeer, RoleChange


class RaftState(Leadership):
    """Role, term and leader, as far as this node knows them."""

    generation: int
    """Generation with which this node works."""
    script_set: str
    """Script set with which this node works."""


_URL = "http://127.0.0.1:8001"


@read(
    "/raft/state",
    name="getRaftState",
    needs=FOR_EVERYBODY,
    example=RaftState(
        node="n1",
        role="leader",
        term=3,
        leader=_URL,
        leader_url=_URL,
        peer_address="127.0.0.1:18001",
        commit_index=42,
        applied_index=42,
        last_index=42,
        snapshot_index=0,
        cluster_id="6f1c2a9b0d4e4a52b7f3c1d2e3f40516",
        peers={_URL: RaftPeer(True, "n1", True, 42, 43, "replicate", None)},
        history=[RoleChange(1_763_890_000_123, 3, "became leader")],
        generation=1,
        script_set="3f0c9a1b2d4e",
    ),
    asks_redis=False,
)
async def raft_state(authority: Authority) -> RaftState:
    """Show role, term and leader, as far as this node knows them."""
    return RaftState(
        **msgspec.structs.asdict(raft_status.of(authority.member, asyncio.get_running_loop().time())),
        generation=authority.fence.generation,
        script_set=authority.fence.script_set,
    )
