"""Records clients without a key, so that they can get one before keys are enforced."""

import asyncio

import msgspec

from simpul_server.decisions.member import Member
from simpul_server.raft.messages import NodeId
from simpul_server.raft.peers.connection import request_once
from simpul_server.runtime.clock import steady_s

PATH = "/raft/keyless"
DEADLINE_S = 1.0
RESPONSE_BYTES_MAX = 256 << 10
ADDRESSES_MAX = 100
"""Number of addresses that are remembered. A new address replaces the least recently seen one."""


class Keyless(msgspec.Struct):
    """A client that has sent requests without a key to this node."""

    address: str
    """Address of the client."""
    requests: int
    """Number of these requests since the node started or the first key was created."""
    latest: str
    """Path of the latest request."""
    ago_ms: int
    """Milliseconds since the latest request."""


class KeylessClients:
    def __init__(self) -> None:
        self._seen: dict[str, tuple[int, str, float]] = {}
        """For each address: number of requests, path of the latest one, and its time. The address with the latest
        request is last."""

    def note(self, address: str, path: str) -> None:
        requests = self._seen.pop(address, (0,))[0]
        self._seen[address] = requests + 1, path, steady_s()
        if len(self._seen) > ADDRESSES_MAX:
            del self._seen[next(iter(self._seen))]

    def latest(self) -> list[Keyless]:
        """Clients without a key. The one with the latest request comes first."""
        now = steady_s()
        return [
            Keyless(address, requests, path, round((now - at) * 1000))
            for address, (requests, path, at) in reversed(self._seen.items())
        ]

    async def handle(self, _: NodeId, __: bytes) -> bytes:
        """Return this node's clients to another node."""
        return msgspec.msgpack.encode(self.latest())

    async def of_all_nodes(self, member: Member) -> dict[str, list[Keyless] | None]:
        """By the node's URL. None if the node does not respond, or refuses the request."""
        nodes = member.by_url()
        clients = await asyncio.gather(*(self._of_node(member, node) for node in nodes.values()))
        return dict(zip(nodes, clients, strict=True))

    async def _of_node(self, member: Member, node: NodeId) -> list[Keyless] | None:
        if node == member.id:
            return self.latest()
        response = await request_once(
            member.network, node, PATH, b"", DEADLINE_S, response_bytes_max=RESPONSE_BYTES_MAX
        )
        if response is None or response.refusal:
            return None
        return msgspec.msgpack.decode(response.body, type=list[Keyless])
