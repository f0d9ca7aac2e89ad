"""Reports the waits of this node to the leader, which finds deadlocks among them.

Most waits end within milliseconds and are not reported. For a longer wait, its start is reported once, and its end too.
A wait is reported again only to a new leader, or if the response to the report was lost.
"""

import asyncio
from collections import deque
from collections.abc import Callable, Iterable

from simpul_server.decisions.node.leader_connection import LeaderConnection
from simpul_server.error_registry import NotCommitted
from simpul_server.lock.deadlock import wait_reports
from simpul_server.lock.deadlock.wait_reports import BATCH_MAX, DEADLINE_S, PATH, ReportedWait, WaitReport
from simpul_server.raft.batch import first_batch
from simpul_server.raft.messages import NodeId
from simpul_server.raft.peers.connection import Unreachable
from simpul_server.raft.runner import Runner
from simpul_server.runtime import background, system_calls
from simpul_server.runtime.failure_log import FailureLog

GRACE_S = 0.05
"""Waits that end earlier are not reported. Deadlocks are found later by this time. If it were shorter, every short wait
would cost a message."""
_BATCH_S = 0.01
"""Waits that are due within this time are reported in one message."""
ENDS_AFTER_S = 1.0
"""Longest time before the end of a wait is reported. A late report costs the leader only memory, because the leader
checks Redis before it ends a wait."""
RETRY_DELAY_S = 0.1
"""Pause before a report is sent again to a leader that did not respond."""


class WaitReporter(background.Daemon, work="reporting waits"):
    def __init__(self, me: NodeId, runner: Runner, leader: LeaderConnection) -> None:
        self._me = me
        self._runner = runner
        self._leader = leader
        self._incarnation = system_calls.token()
        self._number = 0
        self._waits: dict[bytes, ReportedWait] = {}
        """All waits of this node, by waiter."""
        self._in_grace: deque[tuple[float, ReportedWait]] = deque()
        """Waits that may still be too short to report, and the time when each is due."""
        self._unreported: dict[bytes, ReportedWait] = {}
        self._reported: set[bytes] = set()
        """Waiters that were reported to the leader in `_leader_term`."""
        self._ended: list[bytes] = []
        self._leader_term: tuple[NodeId, int] | None = None
        self._due = asyncio.Event()
        self._timers: dict[str, asyncio.TimerHandle] = {}
        self.reports_sent = 0
        self._failures = FailureLog("reporting waits to the leader")

    async def stop(self) -> None:
        await super().stop()
        for timer in self._timers.values():
            timer.cancel()

    # Waits

    def began(self, wait: ReportedWait) -> None:
        """Note that the request has joined its queues, or has joined them again."""
        loop = asyncio.get_running_loop()
        self._waits[wait.waiter] = wait
        self._in_grace.append((loop.time() + GRACE_S, wait))
        self._call_in("grace", GRACE_S, self._end_grace)

    def ended(self, waiter: bytes) -> None:
        """Note that the wait was granted, refused or given up. Does nothing if it never began."""
        self._waits.pop(waiter, None)
        self._unreported.pop(waiter, None)
        if waiter in self._reported:
            self._reported.discard(waiter)
            self._ended.append(waiter)
            self._call_in("ends", ENDS_AFTER_S, self._due.set)

    def report_ends_now(self) -> None:
        """Call this if a wait that has ended keeps its places in Redis. The leader would take them for a real wait."""
        self._due.set()

    def _end_grace(self) -> None:
        now = asyncio.get_running_loop().time()
        while self._in_grace and self._in_grace[0][0] <= now:
            _, wait = self._in_grace.popleft()
            # Compare by identity: a wait that has joined again since is a new object, which becomes due later.
            if self._waits.get(wait.waiter) is wait:
                self._unreported[wait.waiter] = wait
        if self._unreported:
            self._due.set()
        if self._in_grace:
            self._call_in("grace", max(_BATCH_S, self._in_grace[0][0] - now), self._end_grace)

    def _call_in(self, name: str, delay_s: float, callback: Callable[[], None]) -> None:
        """Start the timer of this name, unless it is already running."""
        if name in self._timers:
            return

        def fire() -> None:
            del self._timers[name]
            callback()

        self._timers[name] = asyncio.get_running_loop().call_later(delay_s, fire)

    # Reports

    async def _run(self) -> None:
        while True:
            state = self._runner.soft_state
            if state.leader is None:
                await self._runner.changed()
                continue
            if self._leader_term != (state.leader, state.term):
                self._begin_term(state.leader, state.term)
            if not self._due.is_set():
                await background.first_of((self._due.wait(), self._runner.changed()))
                continue
            self._due.clear()
            if not await self._report(state.term):
                await background.first_of((self._runner.changed(),), RETRY_DELAY_S)

    def _begin_term(self, leader: NodeId, term: int) -> None:
        """Report all waits anew, because a leader knows only those reported in its own term."""
        self._leader_term = leader, term
        self._reported.clear()
        self._ended.clear()
        in_grace = {wait.waiter for _, wait in self._in_grace}
        self._unreported = {waiter: wait for waiter, wait in self._waits.items() if waiter not in in_grace}
        if self._unreported:
            self._due.set()

    async def _report(self, term: int) -> bool:
        began = tuple(first_batch(self._unreported.values(), BATCH_MAX, lambda wait: len(wait_reports.encode(wait))))
        ended = tuple(self._ended)
        if not began and not ended:
            return True
        self._ended.clear()
        for wait in began:
            del self._unreported[wait.waiter]
        # Noted before the response arrives: if a wait ends meanwhile, its end must be reported too.
        self._reported.update(wait.waiter for wait in began)
        self._number += 1
        self.reports_sent += 1
        report = WaitReport(self._me, self._incarnation, term, self._number, began, ended)
        try:
            await self._leader.ask(PATH, wait_reports.encode(report), DEADLINE_S)
        except (Unreachable, NotCommitted) as error:
            self._failures.failed(error)
            self._report_again(began, ended)
            return False
        self._failures.succeeded()
        if self._unreported:
            self._due.set()
        return True

    def _report_again(self, began: Iterable[ReportedWait], ended: Iterable[bytes]) -> None:
        """Schedule these reports again, because it is unknown whether the leader received them."""
        self._ended = [*ended, *self._ended]
        again = {wait.waiter: wait for wait in began if self._waits.get(wait.waiter) is wait}
        self._unreported = {**again, **self._unreported}
        self._due.set()
