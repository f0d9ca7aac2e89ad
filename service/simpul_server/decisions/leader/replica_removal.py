"""Collects the reports that `removal_rule` needs about the missing replicas of one primary.

Requests wait while a replica is missing, and fail after `barrier.PATIENCE_S`. So queries begin before the replica is
due to leave, and run in the background: a server that hangs has had its time when the decision is made.
"""

import asyncio
import logging
from collections.abc import Awaitable, Callable, Collection, Mapping
from functools import partial
from math import inf
from typing import NamedTuple

from simpul_server.decisions.replicated.commands import Replica
from simpul_server.errors import SimpulError
from simpul_server.runtime import background
from simpul_server.runtime.clock import steady_s
from simpul_server.store.connection.dial import DialError
from simpul_server.store.durability.removal_rule import (
    ElectorReport,
    MissingReplica,
    Obstacle,
    SentinelContact,
    removal_obstacle,
)
from simpul_server.store.durability.replica_probe import RESPONSE_S, ReplicaProber, ReplicaState
from simpul_server.store.durability.replication import ReplicaContacts
from simpul_server.store.topology.electors import Query

log = logging.getLogger("simpul.decisions")

NEXT_PING_S = 1.5
"""For this long after a replica went silent, the leader polls for the sentinels' next ping of the primary."""
DISTANT_RESPONSE_S = 1.5
"""For this long after a replica disconnected, the leader waits for servers in another region."""
POLL_S = 0.1


class _Running(NamedTuple):
    task: "asyncio.Task[None]"
    began_s: float


class RemovalCheck:
    """Only one call at a time is allowed."""

    def __init__(
        self,
        prober: ReplicaProber,
        elector_queries: Callable[[], Awaitable[dict[str, Query]]],
        sentinel_contacts: Callable[[], Mapping[str, SentinelContact]],
        replica_contacts: ReplicaContacts,
    ) -> None:
        self._prober = prober
        self._elector_queries = elector_queries
        self._sentinel_contacts = sentinel_contacts
        self._replica_contacts = replica_contacts
        self._running: dict[Replica | str, _Running] = {}
        """The latest query to each replica, and to each elector's address."""
        self._elector_reports: dict[str, ElectorReport | None] = {}
        self._refusing: set[Replica] = set()
        self._promoted_at: dict[str, float] = {}
        """By address, because a member changes when it is excused."""
        self._successors_seen_s: dict[str, float] = {}
        """By the replication id of each promoted replica that a node has reached: when that was first reported."""

    def note_successors(self, replication_ids: Collection[str]) -> None:
        for replication_id in replication_ids:
            self._successors_seen_s.setdefault(replication_id, steady_s())

    async def poll_obstacles(
        self,
        silent_since: Mapping[Replica, float],
        leaving: Collection[Replica],
        replication_id: str,
        in_sync_min: int,
        *,
        disconnected: Collection[Replica],
    ) -> dict[Replica, Obstacle]:
        """Queries the servers, and returns the members of `leaving` that must stay. Raises the store's errors.

        `silent_since` also has the members that may have to leave soon, so that their queries begin early."""
        self._forget_outdated_reports(silent_since)
        if not silent_since:
            return {}
        electors = await self._elector_queries()
        self._elector_reports = {address: self._elector_reports.get(address) for address in electors}
        self._start_queries(silent_since, electors, replication_id)
        if not leaving:
            return {}
        for task, began_s in self._running.values():
            await asyncio.wait([task], timeout=max(0, began_s + RESPONSE_S - steady_s()))
        for member in disconnected:
            if not electors:
                await self._wait_for_distant_replica(member, silent_since[member])
            elif in_sync_min:
                await self._wait_for_distant_servers(member, silent_since[member] + DISTANT_RESPONSE_S)
        while True:
            now_s = steady_s()
            missing = {member: self._missing(member, silent_since[member], disconnected) for member in leaving}
            obstacles = self._known_obstacles(missing, in_sync_min, now_s)
            unconfirmed = (member for member, obstacle in obstacles.items() if not obstacle.is_objection)
            may_be_confirmed_soon = any(now_s <= silent_since[member] + NEXT_PING_S for member in unconfirmed)
            if not may_be_confirmed_soon:
                return obstacles
            self._start_queries(leaving, electors, replication_id)
            await asyncio.sleep(POLL_S)

    def _forget_outdated_reports(self, silent: Collection[Replica]) -> None:
        """A refused connection counts for one poll, and a promotion for as long as the replica is silent."""
        self._refusing.clear()
        addresses = {member.address for member in silent}
        self._promoted_at = {address: at_s for address, at_s in self._promoted_at.items() if address in addresses}

    async def _wait_for_distant_servers(self, member: Replica, until_s: float) -> None:
        """Waits until the replica or all electors have responded. A promotion disconnects a replica without warning,
        and the nearest sentinels may confirm the primary before the promoting one can object."""
        while steady_s() < until_s:
            pending = {server for server, running in self._running.items() if not running.task.done()}
            is_any_elector_pending = any(address in pending for address in self._elector_reports)
            if member not in pending or not is_any_elector_pending:
                return
            await asyncio.sleep(POLL_S)

    async def _wait_for_distant_replica(self, member: Replica, silent_since_s: float) -> None:
        """Without electors, only the replica can report its promotion. So it gets as long as it usually needs. A new
        leader, or one that has reconnected to the primary, does not know that time, and allows the longest."""
        probe, running = self._prober.last_identified(member.address), self._running.get(member)
        if running is not None and (member.known_run_id or probe is not None):
            usual_s = probe.response_s if probe is not None else inf
            until_s = silent_since_s + min(2 * usual_s, DISTANT_RESPONSE_S)
            await asyncio.wait([running.task], timeout=max(0, until_s - steady_s()))

    def _missing(self, member: Replica, silent_since_s: float, disconnected: Collection[Replica]) -> MissingReplica:
        probe = self._prober.last_identified(member.address)
        return MissingReplica(
            silent_since_s,
            promoted_at_s=self._promoted_at.get(member.address, -inf),
            successor_seen_s=max(self._successors_seen_s.values(), default=-inf),
            is_disconnected=member in disconnected,
            refuses_connections=member in self._refusing,
            was_reachable=bool(member.known_run_id) or probe is not None,
            is_backup=probe is not None and probe.is_backup,
            last_contact_s=self._replica_contacts.last_contact_s(member.address),
        )

    def _known_obstacles(
        self, missing: Mapping[Replica, MissingReplica], in_sync_min: int, now_s: float
    ) -> dict[Replica, Obstacle]:
        """Applies the rule to the reports that have arrived."""
        obstacles = {}
        for member, replica in missing.items():
            if obstacle := removal_obstacle(
                replica, self._elector_reports, self._sentinel_contacts(), in_sync_min, now_s
            ):
                obstacles[member] = obstacle
        return obstacles

    def _start_queries(self, members: Collection[Replica], electors: Mapping[str, Query], replication_id: str) -> None:
        """Queries each server that has no query in flight."""
        self._running = {server: running for server, running in self._running.items() if not running.task.done()}
        for member in members:
            self._start(member, partial(self._ask_replica, member, replication_id))
        for address, query in electors.items():
            self._start(address, partial(self._ask_elector, address, query))

    def _start(self, server: Replica | str, ask: Callable[[], Awaitable[None]]) -> None:
        async def run() -> None:
            try:
                await ask()
            except (DialError, SimpulError, TimeoutError) as error:
                log.debug("no report about a failover from %s: %s", server, error)

        if server not in self._running:
            self._running[server] = _Running(background.finite(run(), "checking for a failover"), steady_s())

    async def _ask_replica(self, member: Replica, replication_id: str) -> None:
        state = await self._prober.state_of(member.address, member.known_run_id, replication_id)
        if state is ReplicaState.PROMOTED:
            self._promoted_at.setdefault(member.address, steady_s())
        elif state is ReplicaState.REFUSES_CONNECTIONS:
            self._refusing.add(member)

    async def _ask_elector(self, address: str, query: Query) -> None:
        self._elector_reports[address] = await query()
