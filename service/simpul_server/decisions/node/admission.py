"""Holds a new connection to Redis back until the log names its primary, and its data has not gone back in time."""

import asyncio
from typing import Protocol

from simpul_server.decisions.node.reports import Reporting, ReportResponse
from simpul_server.decisions.node.stored_sets import layout_refusal, needs_takeover
from simpul_server.decisions.recovery.highest_tokens import HighestTokens
from simpul_server.decisions.replicated.commands import InSync
from simpul_server.decisions.replicated.machine import DecisionMachine
from simpul_server.decisions.replicated.state import State
from simpul_server.error_registry import ClusterForeign, ScriptTakeoverPending, StoreUnblessed
from simpul_server.errors import SimpulError
from simpul_server.runtime import background
from simpul_server.store.connection.incarnation import UNKNOWN, Incarnation
from simpul_server.store.connection.link import Link
from simpul_server.store.topology.primaries import Primaries
from simpul_server.store.topology.primary_rule import Accepted

ACCEPTANCE_TIMEOUT_S = 3.0
"""The timeout of a new connection's wait for the leader to accept its Redis. After it, the connection is closed and
opened again, and callers get the reason, usually `store_unblessed`. An acceptance itself never expires.
The timeout must outlast an election, or connection attempts fail needlessly."""
REPORT_RETRY_S = 1.25
"""After this many seconds, a connection that waits asks the leader again. The leader's own link may notice a change of
Redis up to a second later than this one, and only then can it name the cause."""
WRONG_URL = (
    "the cluster uses a replication group, and this node's REDIS_URL names none. Give it the URL of the other nodes. "
    "To leave the group, stop all nodes first"
)


class CurrentFence(Protocol):
    """The part of `Fence` that an admission reads."""

    generation: int
    changed: asyncio.Event
    tokens: HighestTokens

    @property
    def has_wrong_url(self) -> bool: ...
    def accepts_primary(self, incarnation: Incarnation) -> bool: ...


class Admission:
    def __init__(
        self, fence: CurrentFence, machine: DecisionMachine, primaries: Primaries, reporting: Reporting
    ) -> None:
        self._fence = fence
        self._machine = machine
        self._primaries = primaries
        self._reporting = reporting

    async def wait_until_accepted(self, link: Link) -> None:
        """Report this Redis to the leader until the log names it. After the timeout, raise the reason why not."""
        response, explained = None, None
        try:
            async with asyncio.timeout(ACCEPTANCE_TIMEOUT_S):
                while not await self._accepts(link):
                    fence_changed = self._fence.changed
                    response = await self._reporting.report_mismatch()
                    if not await self._accepts(link):
                        if (refusal := self._refusal_at(link, response)) and refusal.detail != explained:
                            link.explain(refusal)
                            explained = refusal.detail
                        await background.first_of((fence_changed.wait(),), REPORT_RETRY_S)
        except TimeoutError:
            # With a distant leader, the decision often arrives while the report or the check is still in flight.
            if not await self._accepts(link):
                raise self._admission_error(link, response) from None

    async def _accepts(self, link: Link) -> bool:
        if self._is_process_accepted(link) and not self._is_identity_accepted(link):
            # A primary gets a new replication id when its first replica connects, and the leader may have seen that.
            await link.refresh_identity()
        if not self._is_identity_accepted(link):
            return False
        partitions = self._primaries.partitions_of(link)
        return await self._fence.tokens.find_rollback(link, partitions, self._fence.generation) is None

    def _is_process_accepted(self, link: Link) -> bool:
        run_ids = {primary.run_id for primary in self._machine.state.primaries} - {UNKNOWN}
        return link.incarnation is not None and link.incarnation.run_id in run_ids

    def _is_identity_accepted(self, link: Link) -> bool:
        return link.incarnation is not None and self._fence.accepts_primary(link.incarnation)

    def _refusal_at(self, link: Link, response: ReportResponse | None) -> SimpulError | None:
        if needs_takeover(self._machine.state):
            return ScriptTakeoverPending(version=self._machine.state.script_set)
        partitions = [partition.number for partition in self._primaries.partitions_of(link)]
        return response.error_for(partitions) if response is not None else None

    def _admission_error(self, link: Link, response: ReportResponse | None) -> SimpulError:
        if newer := layout_refusal(self._machine.state.layout, link.address):
            return newer
        if response is not None and response.foreign:
            return ClusterForeign(
                address=link.address, cluster_id=response.foreign, ours=self._machine.state.cluster_id
            )
        if refusal := self._refusal_at(link, response):
            return refusal
        accepted = ", ".join(primary.run_id[:8] for primary in self._machine.state.primaries) or "none yet"
        return StoreUnblessed(address=link.address, incarnation=accepted, reason=self._why_unaccepted(link, response))

    def _why_unaccepted(self, link: Link, response: ReportResponse | None) -> str:
        if self._fence.has_wrong_url:
            return WRONG_URL
        if response is None:
            return "there is no leader to accept it"
        if response.mismatch:
            return response.mismatch
        if not self._machine.state.primaries:
            return "the leader has not accepted a Redis yet"
        if self._is_process_accepted(link):
            return "its data has changed since the leader accepted it"
        return "the leader reaches a different Redis"


def accepted_of(state: State) -> Accepted:
    """The accepted primary, for a REDIS_URL that names one server."""
    if not state.primaries:
        return Accepted()
    primary = state.primaries[0]
    # The set has the later replication id: a primary gets a new one when its first replica connects.
    in_sync = state.in_sync_of(primary.run_id) or InSync(primary.run_id, primary.replication_id, (), 0)
    run_ids = tuple(replica.known_run_id for replica in in_sync.replicas if replica.known_run_id)
    return Accepted(
        state.cluster_id,
        state.generation,
        primary.run_id,
        in_sync.replication_id,
        in_sync_run_ids=run_ids,
        has_unverified_replicas=len(run_ids) < len(in_sync.replicas),
        backup_run_ids=in_sync.backup_run_ids,
    )
