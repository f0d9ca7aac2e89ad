"""One pass of the leader over Redis. The reconciler calls `fence`, and then `restore`:

1. Inspect each connected primary, and judge whether it is new or has lost data. The fence that a check finds in a
   partition is its *finding*. `Records` keeps what the leader knows of each partition between passes.
2. If so, and it accepts writes, propose a new generation. The findings are first stored in Redis, so that a leader
   which takes over at this point does not count the same loss twice.
3. Install the new fence in each partition. One that may lack holds gets a *closed* fence, which refuses every call.
4. Restore the holds of the closed partitions, and open them.

After a failover to a complete replica, steps 1 to 3 are all there is to do. After a loss, step 4 may leave a
*quarantine*: no new lock is granted while the leases of a silent node may still run.

Only a Redis Cluster has several primaries. One that fails at any step is left out of the later steps
(`PrimaryChecks.isolate`), and the next pass checks it again.
"""

from collections.abc import Callable
from typing import NamedTuple

from simpul_server.decisions.generations.core import plan
from simpul_server.decisions.generations.core.plan import NewGeneration, awaits_first_generation
from simpul_server.decisions.generations.core.raise_limit import RAISES_AN_HOUR
from simpul_server.decisions.generations.core.records import Foreign, Records
from simpul_server.decisions.generations.core.verdict import Verdict, is_no_primary_replaced, judge
from simpul_server.decisions.generations.execute import FenceWriter, Proposer
from simpul_server.decisions.generations.observe import Disputed, FindOpposingNodes, Inspector
from simpul_server.decisions.generations.primary_checks import Connected, PrimaryChecks
from simpul_server.decisions.generations.restoration import Restoration
from simpul_server.decisions.node.fence_scripts import Refused
from simpul_server.decisions.node.reports import Refusal, Report
from simpul_server.decisions.replicated.machine import DecisionMachine
from simpul_server.error_registry import GenerationDelayed
from simpul_server.store.connection.link import Link

__all__ = ["Disputed", "Foreign", "GenerationControl", "ResponseFields"]


class ResponseFields(NamedTuple):
    """What the response to a node's report says about Redis. `reports.ReportResponse` describes the fields."""

    tokens: tuple[int, ...]
    holds_complete_for_ms: int | None
    redis_times_ms: tuple[int, ...]
    clock_warnings: tuple[str, ...]


class _Inspection(NamedTuple):
    verdicts: dict[Link, Verdict]
    primaries: Connected
    """Those that have a verdict."""
    has_all_primaries: bool
    in_sync_index: int
    """The decision on the in-sync replicas by which they were judged."""

    @property
    def affected(self) -> Connected:
        """The primaries that cannot serve without a new generation."""
        return {link: self.primaries[link] for link, verdict in self.verdicts.items() if verdict.needs_new_generation}


class GenerationControl:
    """Only one of its coroutines may run at a time."""

    def __init__(
        self,
        machine: DecisionMachine,
        records: Records,
        checks: PrimaryChecks,
        *,
        inspector: Inspector,
        proposer: Proposer,
        writer: FenceWriter,
        restoration: Restoration,
    ) -> None:
        self._machine = machine
        self._records = records
        self._checks = checks
        self._inspector = inspector
        self._proposer = proposer
        self._writer = writer
        self._restoration = restoration

    # The pass

    async def fence(self, opposing_nodes: FindOpposingNodes) -> None:
        """Steps 1 to 3. Raises Foreign, Disputed, Refused, or the errors of the store and of decisions."""
        self._checks.begin_pass()
        # The connections are read only once. Changes during this pass are left to the next one.
        connected = self._checks.connected()
        if not self._is_check_due(connected):
            self._inspector.clocks.poll()
            return  # as in most passes: no connection has changed, and no node has reported a mismatch
        inspection = await self._inspect(connected, opposing_nodes)
        state = self._machine.state
        if awaits_first_generation(state) and not inspection.has_all_primaries:
            return
        new = plan.next_generation(state, self._records, inspection.verdicts.values())
        if new is not None and await self._prepare_generation(new, inspection.affected):
            has_fence_to_install = await self._begin_generation(new, inspection)
        else:
            # No generation begins, but a partition may lack the current fence, as after a change of scripts.
            has_fence_to_install = not awaits_first_generation(state)
        if has_fence_to_install:
            await self._install_fences(inspection)

    async def restore(self) -> None:
        """Step 4. Raises NotCommitted, or the error of a primary if none has worked in this pass."""
        await self._restoration.reconcile()
        if not self._checks.has_working_primary():
            self._checks.raise_first()

    async def _inspect(self, connected: Connected, opposing_nodes: FindOpposingNodes) -> _Inspection:
        were_all_connected = self._checks.are_all_connected()
        self._checks.begin_check()
        await self._inspector.check_new_primaries(connected, opposing_nodes)
        state = self._machine.state
        in_sync_index = state.in_sync_index
        self._records.on_check_began()
        # In a Redis Cluster, this distinguishes a primary that was added from one that has taken over.
        is_none_replaced = is_no_primary_replaced(state, self._records, self._inspector.serving_run_ids(connected))
        verdicts: dict[Link, Verdict] = {}
        for link, incarnation in connected.items():
            with self._checks.isolate(link):
                await self._writer.migrate(link, incarnation)  # converts the data of an old release, if there is any
                observation = await self._inspector.observe(link, incarnation, is_no_primary_replaced=is_none_replaced)
                verdicts[link] = judge(observation)
        has_all_primaries = were_all_connected and len(verdicts) == len(connected)
        return _Inspection(verdicts, self._checks.working(connected), has_all_primaries, in_sync_index)

    async def _prepare_generation(self, new: NewGeneration, affected: Connected) -> bool:
        """Returns whether the generation may begin now. If not, all primaries that need it count as failed.

        A primary that refuses writes could not get its fence, so a generation for it would be wasted.
        """
        for link in affected:
            with self._checks.isolate(link):
                await self._writer.try_write(link)
        writable = self._checks.working(affected)
        if not writable:
            return False
        if self._proposer.is_delayed():
            await self._stop_service(writable, new)
            return False
        return True

    async def _begin_generation(self, new: NewGeneration, inspection: _Inspection) -> bool:
        """Stores the findings, and proposes the generation. Returns whether it has begun.

        In a Redis Cluster, one failed primary must not keep the others from recovering. So the generation begins
        without it, and records that some partitions were not reached.
        """
        has_stored_all = await self._store_findings(inspection.primaries, new)
        if not (has_stored_all and inspection.has_all_primaries):
            if awaits_first_generation(self._machine.state) or not self._checks.working(inspection.affected):
                return False
            new = plan.with_unreached_partitions(new)
        await self._proposer.propose(
            new, inspection.primaries, inspection.in_sync_index, has_inspected_all=inspection.has_all_primaries
        )
        self._writer.on_generation(new, inspection.primaries)
        return True

    async def _install_fences(self, inspection: _Inspection) -> None:
        for link, incarnation in self._checks.working(inspection.primaries).items():
            with self._checks.isolate(link):
                await self._writer.install(link, self._restoration.old_leases_ms)
                if link in self._checks.failed_in_last_pass:
                    # If all its fences were in order, nothing above has shown that it accepts writes again.
                    await self._writer.try_write(link)
                self._checks.on_verified(link, incarnation)
        if not self._checks.errors:
            self._records.on_connected_primaries_fenced()
            if inspection.has_all_primaries:
                self._records.on_all_primaries_fenced(self._inspector.serving_run_ids(inspection.primaries))

    async def _store_findings(self, inspected: Connected, new: NewGeneration) -> bool:
        """Returns whether every partition of these primaries has its findings stored."""
        stored_count = 0
        for link in self._checks.working(inspected):
            with self._checks.isolate(link):
                if await self._writer.store_findings(link, new):
                    stored_count += 1
        return stored_count == len(inspected)

    def _is_check_due(self, connected: Connected) -> bool:
        state = self._machine.state
        if not connected or not state.script_set:
            return False
        if awaits_first_generation(state) and not self._checks.are_all_connected():
            return False
        return self._checks.is_check_due(connected) or self._inspector.clocks.has_jump

    async def _stop_service(self, primaries: Connected, delayed: NewGeneration) -> None:
        """Removes the fences while the generation is delayed, so that a lost lock is not granted again.

        There is a limit of generations per hour, because a Redis that keeps failing would use up their numbers.
        """
        for link in primaries:
            with self._checks.isolate(link):
                await self._writer.remove_fences(link, delayed)
                raise Refused(GenerationDelayed(limit=RAISES_AN_HOUR))  # `isolate` records it, and the loop continues

    # Called by the reconciler between passes

    def take_over(self, is_in_term: Callable[[], bool]) -> None:
        """Begin a new term, and forget unfinished work. `is_in_term` returns whether the term is still current."""
        self._records.on_new_term()
        self._checks.take_over()
        self._inspector.take_over()
        self._restoration.take_over(is_in_term)

    def on_report(self, report: Report) -> None:
        self._inspector.on_report(report)

    def check_all_again(self) -> None:
        """Make the next pass check everything."""
        self._checks.request_check()

    def response_fields(self, report_arrived_at: float) -> ResponseFields:
        clocks = self._inspector.clocks
        return ResponseFields(
            self._inspector.tokens.all(),
            self._restoration.holds_complete_for_ms(),
            clocks.time.times_ms_at(report_arrived_at),
            clocks.warnings(),
        )

    def reaches_redis(self) -> bool:
        """Whether at least one primary is connected to this node."""
        return bool(self._checks.connected())

    def quarantine_left_s(self) -> float:
        return self._restoration.left_s()

    def partial_failure(self) -> tuple[str, tuple[Refusal, ...]]:
        """What went wrong at single primaries while others work: a sentence, and the errors that are permanent."""
        if not self._checks.has_working_primary():
            return "", ()
        return self._checks.describe_errors(), self._checks.refusals()
