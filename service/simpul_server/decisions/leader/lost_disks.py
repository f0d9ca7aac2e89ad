"""Declares a node's disk lost. Runs on the leader.

The old disk is rejected permanently, so a node that still uses it is lost, too. Only the leader knows which disks are
in use, because their nodes respond to its Raft messages. It stays leader only while a majority responds, so a majority
always keeps its disks.
"""

from simpul_server.decisions.decide import Decisions
from simpul_server.decisions.replicated.commands import ReplaceDisk
from simpul_server.decisions.replicated.machine import DecisionMachine
from simpul_server.error_registry import DiskInUse, DiskNotRegistered
from simpul_server.raft.messages import NodeId
from simpul_server.raft.runner import Runner

SILENT_MS = 10_000
"""How long a node must be silent before its disk can be declared lost. A node that was silent for a shorter time may be
about to respond. No setting of the cluster changes this."""
CONFIRM_S = 1.0


class LostDisks:
    def __init__(self, runner: Runner, machine: DecisionMachine, decisions: Decisions) -> None:
        self._runner = runner
        self._machine = machine
        self._decisions = decisions

    async def declare(self, node: NodeId, disk: str, request_id: str, *, by: str) -> None:
        """Decide that `disk` of `node` is lost. Raises DiskNotRegistered, DiskInUse, NotCommitted or
        DecisionUnknown.
        """
        await self._decisions.confirm_read(CONFIRM_S)
        if request_id not in self._machine.state.outcomes:  # a repeat gets the first outcome
            self._check(node, disk)
        await self._decisions.propose(ReplaceDisk(node, disk), request_id, by=by)

    def _check(self, node: NodeId, disk: str) -> None:
        known = self._machine.state.nodes.get(node)
        if known is None or known.disk != disk:
            raise DiskNotRegistered(url=node, lost=disk)
        silent_ms = round(self._runner.silent_s(node) * 1000)
        if silent_ms < SILENT_MS:
            raise DiskInUse(url=node, heard_ms=silent_ms)
