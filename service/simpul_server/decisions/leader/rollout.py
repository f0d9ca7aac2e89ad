"""Activates the first script set, and checks whether a later one is ready. Runs on the leader."""

from __future__ import annotations

import logging
from contextlib import suppress
from itertools import pairwise

from simpul_server.decisions.decide import Decisions
from simpul_server.decisions.leader.node_status import NodeStatuses
from simpul_server.decisions.node.stored_sets import packed_for_log
from simpul_server.decisions.replicated.commands import ActivateScripts, StageScripts, digest
from simpul_server.decisions.replicated.machine import DecisionMachine
from simpul_server.decisions.replicated.rules.script_sets import MIGRATED_LAYOUT
from simpul_server.error_registry import (
    RequestIdReused,
    ScriptSetFirst,
    ScriptSetNotLoaded,
    ScriptSetTooLarge,
    ScriptSetUnknown,
)
from simpul_server.store.lua_build.bundle import ScriptSet

log = logging.getLogger("simpul.decisions")


class Rollout:
    def __init__(
        self,
        machine: DecisionMachine,
        decisions: Decisions,
        node_statuses: NodeStatuses,
        shipped: ScriptSet,
        *,
        is_automatic: bool,
    ) -> None:
        """`is_automatic`: activate a new script set automatically once every node of the cluster was installed with
        it.
        """
        self._machine = machine
        self._decisions = decisions
        self._node_statuses = node_statuses
        self._shipped = shipped
        self._is_automatic = is_automatic
        self._has_reminded = False
        self._too_large: ScriptSetTooLarge | None = None

    async def settle(self) -> None:
        """Activate the first scripts of a new cluster, or of one whose data must be migrated. If automatic
        activation is on, also activate the new scripts once all nodes are upgraded.
        """
        state = self._machine.state
        version = self._shipped.version
        if not state.script_set or state.layout == MIGRATED_LAYOUT < self._shipped.layout:
            await self._stage()
            await self._activate(version, is_first=True)
        elif self._is_automatic and state.script_set != version and self._all_ship(version):
            with suppress(ScriptSetTooLarge):  # it is logged, and the cluster keeps working with its active set
                await self._stage()
                if not self._why_not(version):
                    await self._activate(version)
        elif not self._has_reminded and version not in state.activations and self._all_ship(version):
            self._has_reminded = True
            log.warning(
                "all nodes have the script set %s: complete the upgrade with `simpul scripts activate`", version
            )

    async def activate(self, version: str, request_id: str | None = None, *, by: str = "") -> None:
        """Activate a script set. Raises ScriptSetUnknown, ScriptSetNotLoaded, ScriptSetStrandsData or
        ScriptSetMoved.
        """
        state = self._machine.state
        if version not in state.script_sets:
            raise ScriptSetUnknown(version=version, known=", ".join(state.script_sets))
        if version == state.script_set:
            return  # a repeat, or two operators asked for it
        if why := self._why_not(version):
            raise ScriptSetNotLoaded(version=version, reason=why)
        await self._activate(version, request_id, by=by)

    async def go_back(self, request_id: str | None = None, *, by: str = "") -> str:
        """Activate the set that was active before, and return its version. Raises ScriptSetFirst, and the errors of
        `activate`.
        """
        state = self._machine.state
        known = state.outcomes.get(request_id or "")
        if known is not None:
            # This is a retry. Rolling back again would undo the first request.
            for version, left in pairwise(state.activations):
                if known[0] == digest(ActivateScripts(version, left)):
                    known[1].result()
                    return version
            raise RequestIdReused(request_id=request_id)
        if len(state.activations) < 2:
            raise ScriptSetFirst(version=state.script_set or "none")
        version = state.activations[-2]
        await self.activate(version, request_id, by=by)
        return version

    def _all_ship(self, version: str) -> bool:
        latest = self._node_statuses.latest
        return all(node in latest and latest[node].report.shipped == version for node in self._machine.state.nodes)

    def _why_not(self, version: str) -> str:
        """Why a set is not ready. Every live node must have reported that it has loaded the set on every primary."""
        state = self._machine.state
        live = self._node_statuses.live(state)
        if not live or not self._node_statuses.is_settled(state):
            return "the leader is new, and not all nodes have reported to it yet"
        for node in live:
            why = self._node_statuses.latest[node].report.loaded.get(version, "it has not received the script set yet")
            if why:
                return f"{state.nodes[node].name}: {why}"
        return ""

    async def _stage(self) -> None:
        if self._shipped.version not in self._machine.state.script_sets:
            await self._decisions.propose(StageScripts(self._shipped.version, self._pack()))

    def _pack(self) -> bytes:
        """Packs the shipped set. A failure is remembered, because every attempt blocks the leader."""
        if self._too_large is None:
            try:
                return packed_for_log(self._shipped)
            except ScriptSetTooLarge as error:
                self._too_large = error
                log.warning("%s %s", error.detail, error.action)
        raise self._too_large.with_traceback(None)

    async def _activate(
        self, version: str, request_id: str | None = None, *, by: str = "", is_first: bool = False
    ) -> None:
        before = self._machine.state.script_set
        await self._decisions.propose(ActivateScripts(version, "" if is_first else before), request_id, by=by)
        log.info("script set %s is active (was %s)", version, before or "none")
