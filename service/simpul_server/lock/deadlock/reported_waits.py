"""Waits that nodes have reported to the leader in its term. No IO."""

from __future__ import annotations

from collections import Counter, defaultdict
from collections.abc import Collection, Iterable, Iterator

from simpul_server.lock.deadlock.graph import WaitQueue
from simpul_server.lock.deadlock.wait_reports import ReportedWait, WaitReport


class ReportedWaits:
    def __init__(self) -> None:
        self.term = 0
        self.have_clients = False
        """Whether any wait was reported with a client."""
        self._incarnations: dict[str, _Incarnation] = {}
        self._by_owner: defaultdict[bytes, dict[bytes, ReportedWait]] = defaultdict(dict)
        self._incarnations_of: defaultdict[bytes, int] = defaultdict(int)
        """For each waiter, the number of running nodes that reported it. There may be several, because a retry may wait
        on another node than the first request."""
        self._waits_for: Counter[str] = Counter()
        """Number of reports for each lock."""
        self.oldest_tokens: dict[str, int] = {}
        """For locks that are waited for: the token of the oldest hold when the lock was last read, 0 without a hold."""

    def __len__(self) -> int:
        return len(self._incarnations_of)

    def take_over(self, term: int) -> None:
        """Begin a new term, without any reported waits."""
        self.term = term
        self.have_clients = False
        self._incarnations.clear()
        self._by_owner.clear()
        self._incarnations_of.clear()
        self._waits_for.clear()
        self.oldest_tokens.clear()

    def saw(self, resource: str, queue: WaitQueue) -> None:
        """Note who held a lock when it was read."""
        if resource in self._waits_for:
            self.oldest_tokens[resource] = min((hold.token for hold in queue.holds), default=0)

    def add(self, report: WaitReport) -> Collection[ReportedWait]:
        """Add a report, and return the waits that began according to it. A report that arrives after a later one is
        ignored."""
        incarnation = self._incarnations.get(report.node)
        if incarnation is None or incarnation.name != report.incarnation:
            if incarnation is not None:
                self._forget(incarnation, list(incarnation.waits))
            incarnation = self._incarnations[report.node] = _Incarnation(report.incarnation)
        if report.number <= incarnation.number:
            return ()
        incarnation.number = report.number
        self._forget(incarnation, report.ended)
        self.have_clients = self.have_clients or any(wait.client for wait in report.began)
        for wait in report.began:
            self._forget(incarnation, (wait.waiter,))
            incarnation.waits[wait.waiter] = wait
            self._by_owner[wait.owner][wait.waiter] = wait
            self._incarnations_of[wait.waiter] += 1
            self._waits_for.update(wait.resources)
        return report.began

    def _forget(self, incarnation: _Incarnation, waiters: Iterable[bytes]) -> None:
        for waiter in waiters:
            wait = incarnation.waits.pop(waiter, None)
            if wait is None:
                continue
            for resource in wait.resources:
                self._waits_for[resource] -= 1
                if not self._waits_for[resource]:
                    del self._waits_for[resource]
                    self.oldest_tokens.pop(resource, None)
            self._incarnations_of[waiter] -= 1
            if not self._incarnations_of[waiter]:
                del self._incarnations_of[waiter]
                self._by_owner[wait.owner].pop(waiter, None)
                if not self._by_owner[wait.owner]:
                    del self._by_owner[wait.owner]

    def waits_of(self, owner: bytes) -> Collection[ReportedWait]:
        return self._by_owner[owner].values() if owner in self._by_owner else ()

    def knows(self, waiter: bytes) -> bool:
        return waiter in self._incarnations_of

    def all(self) -> Iterator[ReportedWait]:
        """All waits, in the order in which they were first reported."""
        waits = {
            waiter: wait for incarnation in self._incarnations.values() for waiter, wait in incarnation.waits.items()
        }
        return (waits[waiter] for waiter in self._incarnations_of)


class _Incarnation:
    """A run of one node, from its start to its end."""

    def __init__(self, name: str) -> None:
        self.name = name
        self.number = 0
        self.waits: dict[bytes, ReportedWait] = {}
