"""Reads the fences, token counters and clock of a primary for the leader. It changes nothing in Redis.

`observe` collects the evidence, and core/verdict.py judges it. A *finding* is the fence that one check has found in
one partition. The leader remembers the latest ones in `Records`, so that it notices a fence that has gone back.
"""

import asyncio
from collections.abc import Callable, Collection

from simpul_server.decisions.generations import clean_restart, stored_findings
from simpul_server.decisions.generations.clock_control import ClockControl
from simpul_server.decisions.generations.core.finding import Finding, Found, of_other_fence
from simpul_server.decisions.generations.core.records import Records
from simpul_server.decisions.generations.core.verdict import Observation, Origin, compare_fences, origin_of
from simpul_server.decisions.generations.primary_checks import Connected
from simpul_server.decisions.generations.primary_guard import PrimaryGuard
from simpul_server.decisions.node.fence_scripts import CHECK, FenceScripts
from simpul_server.decisions.node.reports import Report
from simpul_server.decisions.recovery.highest_tokens import HighestTokens
from simpul_server.decisions.replicated.accepted import is_accepted_primary
from simpul_server.decisions.replicated.machine import DecisionMachine
from simpul_server.keys import Partition
from simpul_server.runtime.clock import steady_s
from simpul_server.store.connection.incarnation import Incarnation
from simpul_server.store.connection.link import Link
from simpul_server.store.fence_format import generation_of, open_fence
from simpul_server.store.scripts.script_reply import Reply
from simpul_server.store.topology.primaries import Primaries

FindOpposingNodes = Callable[[str, Collection[str]], tuple[str, ...]]
"""Returns the names of the nodes that object to accepting a Redis process, given all processes that the leader
reaches."""


class Disputed(Exception):
    """The leader reaches a different Redis than most other nodes, so it makes no decisions about Redis."""


class Inspector:
    def __init__(
        self,
        machine: DecisionMachine,
        primaries: Primaries,
        scripts: FenceScripts,
        records: Records,
        *,
        tokens: HighestTokens,
        clocks: ClockControl,
    ) -> None:
        self.tokens = tokens
        self.clocks = clocks
        self._machine = machine
        self._primaries = primaries
        self._scripts = scripts
        self._records = records
        self._guard = PrimaryGuard(machine, steady_s)
        """Is used only if REDIS_URL is one address that can move between servers."""

    async def observe(self, link: Link, incarnation: Incarnation, *, is_no_primary_replaced: bool) -> Observation:
        """Reads one primary, and updates `Records`. Raises Foreign, Refused and the store's errors."""
        state, address = self._machine.state, link.address
        partitions = self._primaries.partitions_of(link)
        origin = self._origin(link, incarnation, is_no_primary_replaced=is_no_primary_replaced)
        findings = await self._read_fences(link, partitions)
        self._records.on_findings(findings, state.adopted)
        fences = compare_fences(findings, self._records, state.generation)
        unchanged: Collection[Partition] = ()
        may_be_unreached = False
        if fences.unexplained and state.generations:
            # Some fences are missing or old. That is no loss if the last leader failed before it installed the new
            # one. The findings that it stored in Redis then still match.
            found = {partition: finding.generation for partition, finding in fences.unexplained.items()}
            unchanged = await stored_findings.matching(link, found, state.generations[-1])
            may_be_unreached = state.generations[-1].flags.has_unreached_partitions
        rolled_back = await self.tokens.find_rollback(link, partitions, state.generation)
        await self.clocks.read(link)
        # A jump of the clock ends leases early, so it needs a new generation that restores the holds. A partition that
        # still awaits the current fence does not count, because its holds are about to be restored anyway.
        fenced = [partition for partition in partitions if not self._records[partition].awaits_fence]
        return Observation(
            address,
            partitions,
            origin,
            fences,
            unchanged,
            may_be_unreached,
            has_token_rollback=rolled_back is not None,
            clock_jump_ms=self.clocks.jump_ms(fenced),
        )

    async def _read_fences(self, link: Link, partitions: tuple[Partition, ...]) -> dict[Partition, Finding]:
        state = self._machine.state
        fence = open_fence(state.generation, state.script_set)
        replies = await asyncio.gather(
            *(self._scripts.run(link, CHECK, partition, fence, cluster_id=state.cluster_id) for partition in partitions)
        )
        return {p: _finding(reply, state.generation) for p, reply in zip(partitions, replies, strict=True)}

    def _origin(self, link: Link, incarnation: Incarnation, *, is_no_primary_replaced: bool) -> Origin:
        """Whether the process is the accepted one, a promoted replica or unknown. Two other cases are no loss either:
        a primary that was added to a Redis Cluster, and one that `simpul up` has restarted with all data saved."""
        state = self._machine.state
        was_never_admitted = link.connects == 0
        return origin_of(
            incarnation,
            state,
            may_be_added=is_no_primary_replaced and was_never_admitted,
            was_restarted_cleanly=clean_restart.is_successor(incarnation.run_id, state.primaries),
        )

    async def check_new_primaries(self, connected: Connected, opposing_nodes: FindOpposingNodes) -> None:
        """Raises Disputed or Refused if one of them must not be accepted, and the store's errors.

        A node with a wrong REDIS_URL can become the leader. It must not move the cluster to its own Redis.
        """
        seen = [incarnation.run_id for incarnation in connected.values()]
        for link, incarnation in connected.items():
            if is_accepted_primary(incarnation, self._machine.state.primaries):
                continue
            if against := opposing_nodes(incarnation.run_id, seen):
                raise Disputed(
                    f"the leader reaches a different Redis at {link.address} than {', '.join(against)}, which reach "
                    "the accepted one: check REDIS_URL on every node"
                )
        await self._check_rivals_behind_one_address(connected)

    async def _check_rivals_behind_one_address(self, connected: Connected) -> None:
        """During a failover, one address may lead to several servers that each claim to be the primary."""
        if (address := self._primaries.moving_address) is not None:
            for link, incarnation in connected.items():
                await self._guard.check(link, incarnation, address.observer)

    def take_over(self) -> None:
        self.clocks.take_over()
        self._guard.take_over()

    def on_report(self, report: Report) -> None:
        self.tokens.learn(report.tokens)
        self._guard.on_report(report.run_ids)

    def serving_run_ids(self, connected: Connected) -> frozenset[str]:
        """The run ids of the accepted primaries that have partitions."""
        accepted = self._machine.state.primaries
        return frozenset(
            incarnation.run_id
            for link, incarnation in connected.items()
            if is_accepted_primary(incarnation, accepted) and self._primaries.partitions_of(link)
        )


def _finding(reply: Reply, decided_generation: int) -> Finding:
    """Interprets a reply of fence.check."""
    if reply.code == "cluster_foreign":
        return Finding(Found.OTHER_CLUSTER, generation_of(reply.fence), reply.cluster_id)
    if reply.code == "fence_missing":
        return Finding(Found.MISSING)
    if reply.code == "fence_stale":
        return of_other_fence(reply.fence, decided_generation)
    return Finding(Found.OPEN, decided_generation)
