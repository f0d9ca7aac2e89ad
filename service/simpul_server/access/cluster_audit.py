"""Recent entries in the audit logs of all nodes. The node that is asked collects them from the others."""

import asyncio
from itertools import chain

import msgspec

from simpul_server.api.audit_log import LATEST_BYTES_MAX, AuditEntry, AuditLog
from simpul_server.raft.messages import NodeId
from simpul_server.raft.peers.connection import ask_once
from simpul_server.raft.peers.network import Network

PATH = "/raft/audit"
DEADLINE_S = 1.0
ANSWER_BYTES_MAX = 3 * LATEST_BYTES_MAX
"""There are actions and refusals. They are shorter in an answer than in the files."""

_encode = msgspec.msgpack.Encoder().encode
_decode = msgspec.msgpack.Decoder(list[AuditEntry]).decode


class ClusterAudit:
    def __init__(self, own: AuditLog, network: Network) -> None:
        self._own = own
        self._network = network

    async def latest(self) -> tuple[list[AuditEntry], list[NodeId]]:
        """Recent entries of all nodes, newest first, and the nodes that did not answer."""
        others = self._network.others
        heard = await asyncio.gather(*map(self._ask, others))
        entries = [*chain(*self._own.latest()), *(entry for told in heard for entry in told or ())]
        silent = [node for node, told in zip(others, heard, strict=True) if told is None]
        return sorted(entries, key=lambda one: one.at, reverse=True), silent

    async def answer(self, _: NodeId, __: bytes) -> bytes:
        """Return this node's recent entries to another node."""
        return _encode([*chain(*self._own.latest())])

    async def _ask(self, node: NodeId) -> list[AuditEntry] | None:
        answer = await ask_once(self._network, node, PATH, b"", DEADLINE_S, answer_bytes_max=ANSWER_BYTES_MAX)
        try:
            return None if answer is None or answer.refusal else _decode(answer.body)
        except msgspec.DecodeError:
            return None
