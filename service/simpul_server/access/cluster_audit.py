"""Recent entries in the audit logs of all nodes. The node that receives the request collects them from the others."""

import asyncio
from itertools import chain

import msgspec

from simpul_server.api.audit_log import LATEST_BYTES_MAX, AuditEntry, AuditLog
from simpul_server.raft.messages import NodeId
from simpul_server.raft.peers.connection import request_once
from simpul_server.raft.peers.network import Network

PATH = "/raft/audit"
DEADLINE_S = 1.0
ANSWER_BYTES_MAX = 3 * LATEST_BYTES_MAX
"""Covers both actions and refusals, which are smaller in a response than in the files."""

_encode = msgspec.msgpack.Encoder().encode
_decode = msgspec.msgpack.Decoder(list[AuditEntry]).decode


class ClusterAudit:
    def __init__(self, own: AuditLog, network: Network) -> None:
        self._own = own
        self._network = network

    async def latest(self) -> tuple[list[AuditEntry], list[NodeId]]:
        """Recent entries of all nodes, newest first, and the nodes that did not respond."""
        others = self._network.others
        responses = await asyncio.gather(*map(self._fetch, others))
        entries = [
            *chain(*self._own.latest()),
            *(entry for remote_entries in responses for entry in remote_entries or ()),
        ]
        unreachable = [node for node, remote_entries in zip(others, responses, strict=True) if remote_entries is None]
        return sorted(entries, key=lambda entry: entry.at, reverse=True), unreachable

    async def answer(self, _: NodeId, __: bytes) -> bytes:
        """Return this node's recent entries to another node."""
        return _encode([*chain(*self._own.latest())])

    async def _fetch(self, node: NodeId) -> list[AuditEntry] | None:
        response = await request_once(self._network, node, PATH, b"", DEADLINE_S, response_bytes_max=ANSWER_BYTES_MAX)
        try:
            return None if response is None or response.refusal else _decode(response.body)
        except msgspec.DecodeError:
            return None
