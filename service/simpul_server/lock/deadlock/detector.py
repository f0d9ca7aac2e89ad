"""Finds deadlocks among the reported waits, and ends one wait of each. Active on the leader only.

Only a new wait can close a cycle (docs/internals.md#deadlocks), so each wait is explored once, when it is reported.
Before a wait is ended, its deadlock is read from Redis a second time, and the script that ends the wait checks it
again.
"""

import asyncio
import logging
from collections.abc import Sequence

import msgspec

from simpul_server.error_registry import NotCommitted, RaftMessageInvalid
from simpul_server.errors import SimpulError
from simpul_server.keys import Keys
from simpul_server.limits import LOCK_CYCLE_SHOWN_MAX
from simpul_server.lock.deadlock import wait_reports
from simpul_server.lock.deadlock.clients import with_clients, without_clients
from simpul_server.lock.deadlock.cycles import find
from simpul_server.lock.deadlock.graph import (
    Hold,
    Reduction,
    Wait,
    WaitGraph,
    common,
    is_plain,
    latest_requests,
    without,
    without_given_up,
)
from simpul_server.lock.deadlock.needs import Step
from simpul_server.lock.deadlock.reported_waits import ReportedWaits
from simpul_server.lock.deadlock.wait_graph_reader import HOLDERS_ONLY, WaitGraphReader
from simpul_server.lock.deadlock.wait_reports import ReportedWait
from simpul_server.raft.messages import NodeId
from simpul_server.raft.runner import Runner
from simpul_server.runtime import background
from simpul_server.runtime.clock import steady_s
from simpul_server.runtime.failure_log import FailureLog
from simpul_server.runtime.histogram import LatencyHistogram
from simpul_server.store.scripts.script_call import Script
from simpul_server.store.scripts.script_reply import Reply
from simpul_server.store.scripts.scripts import Scripts

log = logging.getLogger("simpul.lock")

END_DEADLOCKED_WAIT = Script("lock.end_deadlocked_wait")

EXPLORED_AT_ONCE_MAX = 1_000
"""Number of waits that are explored together. With a larger number, the first deadlock among them would last longer."""
ROUNDS_MAX = 10
"""Number of times the search for more cycles is repeated before other waits are explored."""
REPORTED_WITHIN_MS = 1_000
"""Time within which a wait is reported. An older unreported wait will stay unreported, because its node cannot reach
the leader."""
RETRY_DELAY_S = 0.2
"""Pause before the next attempt if Redis did not respond."""
_PAUSE_FACTOR = 4
_PAUSE_S_MAX = 0.2
"""After each exploration the leader pauses for four times its duration, but not longer than this. Exploring thus takes
a fifth of the time, however many waits are reported."""


class DeadlockDetector(background.Daemon, work="exploring waits"):
    def __init__(self, runner: Runner, scripts: Scripts, keys: Keys) -> None:
        self._runner = runner
        self._scripts = scripts
        self.graph_reader = WaitGraphReader(scripts, keys)
        self.reported = ReportedWaits()
        self._new: dict[bytes, ReportedWait] = {}
        self._due = asyncio.Event()
        self._exploring = 0
        self.found = 0
        self.ended = 0
        self.seconds = LatencyHistogram()
        """Seconds from the start of a deadlock to the end of one of its waits, by Redis time."""
        self._failures = FailureLog("detecting deadlocks")

    @property
    def known_waits(self) -> int:
        """Number of reported waits; 0 while this node does not lead."""
        leads = self._runner.leads() and self.reported.term == self._runner.soft_state.term
        return len(self.reported) if leads else 0

    @property
    def unexplored(self) -> int:
        """Number of reported waits that are not explored yet; 0 while this node does not lead."""
        return len(self._new) + self._exploring if self._runner.leads() else 0

    async def receive(self, sender: NodeId, body: bytes) -> bytes:
        """Accept the report of a node.

        Raises RaftMessageInvalid, and NotCommitted if this node does not lead in the term of the report.
        """
        try:
            report = wait_reports.decode(body)
        except msgspec.DecodeError as error:
            raise RaftMessageInvalid(reason=f"it is not a valid wait report: {error}") from None
        if report.node != sender:
            raise RaftMessageInvalid(reason=f"it reports waits of {report.node} and came from {sender}")
        self.must_lead(report.term)
        new = self.reported.add(report)
        if new:
            self._new.update((wait.waiter, wait) for wait in new)
            self._due.set()
        return b""

    def must_lead(self, term: int | None = None) -> None:
        """Check that this node leads, and forget the reports of earlier terms if a new term has begun. Raises
        NotCommitted."""
        state = self._runner.soft_state
        if not self._runner.leads() or term not in (None, state.term):
            raise NotCommitted(reason="this node is not the leader")
        if self.reported.term != state.term:
            self.reported.take_over(state.term)

    # Exploring

    async def _run(self) -> None:
        while True:
            await self._due.wait()
            self._due.clear()
            while self._new and self._runner.leads():
                waits = [self._new.pop(waiter) for waiter in list(self._new)[:EXPLORED_AT_ONCE_MAX]]
                began = steady_s()
                self._exploring = len(waits)
                try:
                    await self._explore([wait for wait in waits if self.reported.knows(wait.waiter)])
                except SimpulError as error:
                    self._failures.failed(error)
                    self._new.update((wait.waiter, wait) for wait in waits)
                    await asyncio.sleep(RETRY_DELAY_S)
                else:
                    self._failures.succeeded()
                    await asyncio.sleep(min(_PAUSE_S_MAX, _PAUSE_FACTOR * (steady_s() - began)))
                finally:
                    self._exploring = 0

    async def _explore(self, waits: Sequence[ReportedWait]) -> None:
        """End one wait of each deadlock that blocks one of these waits. If a lock cannot be read, its error is raised
        after the deadlocks among the others were ended."""
        errors: list[SimpulError] = []
        waits = await self._possibly_deadlocked(waits, errors)
        owners = {wait.owner for wait in waits}
        all_waits, names = await self.graph_reader.explore(owners, self.reported.waits_of, errors)
        await self._end_deadlocks(waits, all_waits, names)
        if errors:
            raise errors[0]

    async def _possibly_deadlocked(
        self, waits: Sequence[ReportedWait], errors: list[SimpulError]
    ) -> list[ReportedWait]:
        """Leave out the waits for a lock whose holders wait for nothing, and whose waiters wait for nothing else.

        No cycle passes through such a lock, so only its holders are read. A wait that changes this is explored when it
        is reported. The waits for a lock that cannot be read are left out too, and its error is added to `errors`.
        """
        reported, reader = self.reported, self.graph_reader
        resources = {resource for wait in waits for resource in wait.resources}
        skipped = set(filter(reported.is_simple_contention, resources))
        names = {reader.keys_of(resource).lock: resource for resource in sorted(skipped)}
        queues = await reader.read(names.values(), errors, heads=dict.fromkeys(skipped, HOLDERS_ONLY))
        for lock, queue in queues.items():
            resource = names[lock]
            reported.saw(resource, queue)
            if any(reported.holder_waits(resource, hold) for hold in queue.holds):
                skipped.remove(resource)
        return [wait for wait in waits if skipped.isdisjoint(wait.resources)]

    async def _end_deadlocks(
        self, waits: Sequence[ReportedWait], all_waits: WaitGraph, names: dict[bytes, str]
    ) -> None:
        for lock, queue in all_waits.items():
            self.reported.saw(names[lock], queue)
        graph = self._with_distinct_owners(all_waits, names)
        if is_plain(graph):
            return
        # In a thread, because thousands of waits in many queues take too long for the event loop.
        stuck = await asyncio.to_thread(lambda: Reduction(graph).stuck_locks())
        if not stuck:
            return
        again = self._with_distinct_owners(await self.graph_reader.read(names[lock] for lock in stuck), names)
        cycles, is_settled = await asyncio.to_thread(self._choose, graph, again)
        self.found += len(cycles)
        resources = {lock: name.encode() for lock, name in names.items()}
        ended = await asyncio.gather(*(self._end(cycle, resources) for cycle in cycles))
        if not is_settled or not all(ended):
            self._new.update((wait.waiter, wait) for wait in waits)

    def _with_distinct_owners(self, graph: WaitGraph, names: dict[bytes, str]) -> WaitGraph:
        """The graph without requests that were given up, and with owners of the same name separated by client."""
        if self.reported.have_clients:
            graph = with_clients(graph, names, self.reported.waits_of)
        return latest_requests(without_given_up(graph, self.reported.knows))

    def _choose(self, earlier: WaitGraph, later: WaitGraph) -> tuple[list[tuple[Step, ...]], bool]:
        """The cycles to break now, according to two readings, and whether no cycle is left after that. Runs in a
        thread."""
        graph = common(earlier, later)
        chosen: list[tuple[Step, ...]] = []
        for _ in range(ROUNDS_MAX):
            found = find(graph, self._may_end)
            if not found:
                return chosen, True
            for cycle in found:
                if not self.reported.knows(cycle[0].wait.waiter):
                    return chosen, False
                chosen.append(without_clients(cycle))
            graph = without(graph, {cycle[0].wait.waiter for cycle in found})
        return chosen, False

    def _may_end(self, wait: Wait) -> bool:
        """Whether the wait was reported to the leader, or may still be. If neither, another wait of the cycle is ended
        instead."""
        waited_ms = self.graph_reader.now_ms - wait.joined_us // 1000
        return self.reported.knows(wait.waiter) or waited_ms < REPORTED_WITHIN_MS

    async def _end(self, cycle: Sequence[Step], names: dict[bytes, bytes]) -> bool:
        """End the first wait of a cycle. Returns False if the deadlock is already over."""
        lock, wait, blocker = cycle[0]
        keys = self.graph_reader.keys_of(names[lock].decode())
        reply: Reply = await self._scripts.call(
            END_DEADLOCKED_WAIT,
            keys,
            waiter=wait.waiter,
            place=wait.joined_us,
            blocker=blocker.owner if isinstance(blocker, Hold) else blocker.waiter,
            token=blocker.token if isinstance(blocker, Hold) else b"",
            why=wait_reports.verdict(cycle, names),
        )
        waited_ms = reply.waited_ms
        if waited_ms < 0:
            log.info("a deadlock was over before a wait was ended: %s", _describe_cycle(cycle, names))
            return False
        self.ended += 1
        self.seconds.observe(waited_ms / 1000)
        log.info("deadlock, first wait ended after %d ms: %s", waited_ms, _describe_cycle(cycle, names))
        return True


def _describe_cycle(cycle: Sequence[Step], names: dict[bytes, bytes]) -> str:
    steps = [
        f"{step.wait.owner!r} waits for {names[step.lock]!r} because of {step.blocker.owner!r}"
        for step in cycle[:LOCK_CYCLE_SHOWN_MAX]
    ]
    if len(cycle) > len(steps):
        steps.append(f"and {len(cycle) - len(steps)} more")
    return ", ".join(steps)
