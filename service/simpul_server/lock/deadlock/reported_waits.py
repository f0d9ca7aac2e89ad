"""Waits that nodes have reported to the leader in its term. No IO."""

from __future__ import annotations

from collections import Counter, defaultdict
from collections.abc import Collection, Iterable, Iterator

from simpul_server.lock.deadlock.graph import SEMAPHORE, SHARED, Hold, WaitQueue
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
        self._owners_of: defaultdict[str, Counter[bytes]] = defaultdict(Counter)
        """For each lock, the number of reports of each owner that waits for it."""
        self._lock_counts: Counter[bytes] = Counter()
        """For each owner, the number of locks that it waits for."""
        self._waiting_for_several: set[bytes] = set()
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
        self._owners_of.clear()
        self._lock_counts.clear()
        self._waiting_for_several.clear()
        self.oldest_tokens.clear()

    def saw(self, resource: str, queue: WaitQueue) -> None:
        """Note who held a lock when it was read."""
        if resource in self._owners_of:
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
            for resource in wait.resources:
                self._join(resource, wait.owner)
        return report.began

    def _forget(self, incarnation: _Incarnation, waiters: Iterable[bytes]) -> None:
        for waiter in waiters:
            wait = incarnation.waits.pop(waiter, None)
            if wait is None:
                continue
            for resource in wait.resources:
                self._leave(resource, wait.owner)
            self._incarnations_of[waiter] -= 1
            if not self._incarnations_of[waiter]:
                del self._incarnations_of[waiter]
                self._by_owner[wait.owner].pop(waiter, None)
                if not self._by_owner[wait.owner]:
                    del self._by_owner[wait.owner]

    def _join(self, resource: str, owner: bytes) -> None:
        owners = self._owners_of[resource]
        if owner not in owners:
            self._lock_counts[owner] += 1
            if self._lock_counts[owner] > 1:
                self._waiting_for_several.add(owner)
        owners[owner] += 1

    def _leave(self, resource: str, owner: bytes) -> None:
        owners = self._owners_of[resource]
        owners[owner] -= 1
        if owners[owner]:
            return
        del owners[owner]
        if not owners:
            del self._owners_of[resource]
            self.oldest_tokens.pop(resource, None)
        self._lock_counts[owner] -= 1
        if self._lock_counts[owner] == 1:
            self._waiting_for_several.remove(owner)
        elif not self._lock_counts[owner]:
            del self._lock_counts[owner]

    def is_simple_contention(self, resource: str) -> bool:
        """Whether several owners wait for this lock, and none of them waits for another."""
        owners = self._owners_of.get(resource, Counter())
        return len(owners) > 1 and owners.keys().isdisjoint(self._waiting_for_several)

    def holder_waits(self, resource: str, hold: Hold) -> bool:
        """Whether the owner of a hold of this lock has a reported wait.

        An exclusive holder does not wait for its own lock. The end of that wait has only not been reported yet.
        """
        lock_count = self._lock_counts[hold.owner]
        if hold.mode not in (SHARED, SEMAPHORE) and hold.owner in self._owners_of.get(resource, ()):
            lock_count -= 1
        return lock_count > 0

    def waits_of(self, owner: bytes) -> Collection[ReportedWait]:
        return self._by_owner[owner].values() if owner in self._by_owner else ()

    def knows(self, waiter: bytes) -> bool:
        return waiter in self._incarnations_of

    def find(self, waiter: bytes) -> ReportedWait | None:
        for incarnation in reversed(self._incarnations.values()):
            if waiter in incarnation.waits:
                return incarnation.waits[waiter]
        return None

    def all(self) -> Iterator[ReportedWait]:
        """All waits, in the order in which they were first reported."""
        return filter(None, map(self.find, self._incarnations_of))


class _Incarnation:
    """A run of one node, from its start to its end."""

    def __init__(self, name: str) -> None:
        self.name = name
        self.number = 0
        self.waits: dict[bytes, ReportedWait] = {}
