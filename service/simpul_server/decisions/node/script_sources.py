"""Gets the sources of staged scripts from the installation of a node.

A request to stage a set names its version, which is a hash of the sources. The receiving node takes the sources
from its own installation, or from a node that has them. So nobody can make Redis run other scripts through the API.
"""

import asyncio

from simpul_server.decisions.decide import REQUEST_BYTES_MAX, Decisions
from simpul_server.decisions.node.stored_sets import packed_for_log
from simpul_server.decisions.replicated.commands import StageScripts
from simpul_server.decisions.replicated.machine import DecisionMachine
from simpul_server.error_registry import ScriptSetNotInstalled, ScriptSetTooLarge
from simpul_server.raft.messages import NodeId
from simpul_server.raft.peers.connection import request_once
from simpul_server.raft.peers.network import Network
from simpul_server.store.lua_build import bundle
from simpul_server.store.lua_build.bundle import ScriptSet
from simpul_server.store.lua_build.lua_header import BundleError

PATH = "/raft/scripts"
DEADLINE_S = 3.0


class ScriptSources:
    def __init__(self, shipped: ScriptSet, machine: DecisionMachine, decisions: Decisions, network: Network) -> None:
        self._shipped = shipped
        self._machine = machine
        self._decisions = decisions
        self._network = network

    async def stage(self, version: str, request_id: str | None, *, by: str) -> None:
        """Make a script set known to the cluster. Raises ScriptSetNotInstalled or ScriptSetTooLarge."""
        if version in self._machine.state.script_sets:
            return
        packed = self._own(version)
        if not packed:
            offered = await asyncio.gather(*(self._ask(node, version) for node in self._network.others))
            packed = next(filter(None, offered), b"")
        if not packed:
            raise ScriptSetNotInstalled(version=version)
        await self._decisions.propose(StageScripts(version, packed), request_id, by=by)

    async def handle(self, _: NodeId, body: bytes) -> bytes:
        """The packed set of the version that another node asks for; empty if this installation has another version."""
        return self._own(body.decode("ascii", "replace"))

    def _own(self, version: str) -> bytes:
        return packed_for_log(self._shipped) if version == self._shipped.version else b""

    async def _ask(self, node: NodeId, version: str) -> bytes:
        asked = version.encode()
        response = await request_once(
            self._network, node, PATH, asked, DEADLINE_S, response_bytes_max=REQUEST_BYTES_MAX
        )
        if response is not None and response.refusal == ScriptSetTooLarge.code:
            raise ScriptSetTooLarge(version=version, reason=f"{node} cannot pack it. Stage it there to see its size")
        if response is None or response.refusal or not response.body:
            return b""
        try:
            return response.body if bundle.unpack(response.body).version == version else b""
        except BundleError:
            return b""
