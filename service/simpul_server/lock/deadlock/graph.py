"""Determines which owners are deadlocked. Only the rules, without any IO.

An owner releases its locks only after everything it waits for was granted. A wait is granted when all waits ahead of it
in each of its queues were granted, and the remaining holds leave room for it. The algorithm lets one owner after the
other finish, in any order, until none can. The owners that are left are deadlocked.

Unknown facts count as harmless. An owner that was not seen waiting finishes. An owner never blocks itself, because two
processes may use the same name. Missing information can therefore hide a deadlock, but never fake one.
"""

from collections import Counter, defaultdict
from collections.abc import Callable, Collection, Mapping
from typing import NamedTuple

SHARED, SEMAPHORE = "shared", "semaphore"
"""Modes in which several owners hold a lock together. Any other mode is exclusive."""

NOBODY = b""
"""An owner that waits for nothing."""


class Hold(NamedTuple):
    """One hold of a lock. Its token identifies it, because no two grants have the same token."""

    owner: bytes
    token: int
    mode: str
    permits: int = 1
    expires_in_ms: int = 0


class Wait(NamedTuple):
    """One place in one wait queue. A request that waits for several locks has the same `waiter` in each queue."""

    waiter: bytes
    joined_us: int
    """Redis TIME in microseconds when the request joined. It determines the order of the queue (lua/lock/wait)."""
    owner: bytes
    mode: str
    permits: int = 1


class WaitQueue(NamedTuple):
    """One lock: its holders, and its waiters in order."""

    holds: tuple[Hold, ...]
    waits: tuple[Wait, ...]
    limit: int = 0
    """Total number of permits, for a semaphore."""


WaitGraph = Mapping[bytes, WaitQueue]
"""Wait queues, by the key of the lock."""


def blocks_wait(wait: Wait, hold: Hold | Wait) -> bool:
    """Whether a hold, or an earlier wait, blocks a later wait for the same lock.

    In a semaphore, all taken permits together block a wait, so each hold counts as blocking.
    """
    return hold.owner != wait.owner and not wait.mode == hold.mode == SHARED


def oldest_blocker(queue: WaitQueue) -> Hold | None:
    """The oldest hold that blocks any of the waits."""
    owners = {wait.owner for wait in queue.waits}
    not_shared = {wait.owner for wait in queue.waits if wait.mode != SHARED}

    def blocks_others(hold: Hold) -> bool:
        blocked = not_shared if hold.mode == SHARED else owners
        return len(blocked) > (hold.owner in blocked)

    return min(filter(blocks_others, queue.holds), key=lambda hold: hold.token, default=None)


def is_plain(graph: WaitGraph) -> bool:
    """Whether every owner appears only once. Then there is no deadlock. This is true in most cases, and much cheaper to
    check than a reduction."""
    seen = {hold.owner for queue in graph.values() for hold in queue.holds}
    for queue in graph.values():
        for wait in queue.waits:
            if wait.owner in seen:
                return False
            seen.add(wait.owner)
    return True


def latest_requests(graph: WaitGraph) -> WaitGraph:
    """The graph with only the last wait of each owner for a lock.

    The owner has given up its earlier waits, but its node could not yet withdraw them from Redis. Or they belong to
    another process that uses the same name. For the same reasons, an exclusive hold counts as nobody's if its owner
    also waits for that lock.
    """
    latest = {}
    for lock, queue in graph.items():
        last = {wait.owner: wait for wait in queue.waits}
        holds = (
            hold._replace(owner=NOBODY) if hold.owner in last and hold.mode not in (SHARED, SEMAPHORE) else hold
            for hold in queue.holds
        )
        waits = (wait for wait in queue.waits if last[wait.owner] is wait)
        latest[lock] = queue._replace(holds=tuple(holds), waits=tuple(waits))
    return latest


def without_given_up(graph: WaitGraph, is_reported: Callable[[bytes], bool]) -> WaitGraph:
    """The graph without waits that are over, but that their nodes could not withdraw from Redis yet.

    A wait counts as over if it is not reported, but a later wait of its owner is. `is_reported` takes a waiter id.
    """
    latest_us: defaultdict[bytes, int] = defaultdict(int)
    unreported = []
    for wait in (wait for queue in graph.values() for wait in queue.waits):
        if is_reported(wait.waiter):
            latest_us[wait.owner] = max(latest_us[wait.owner], wait.joined_us)
        else:
            unreported.append(wait)
    given_up = {wait.waiter for wait in unreported if wait.joined_us < latest_us[wait.owner]}
    return without(graph, given_up) if given_up else graph


def common(earlier: WaitGraph, later: WaitGraph) -> WaitGraph:
    """Holds and waits that are in both readings. All of them existed together at some moment between the readings,
    because no token and no place is ever given twice."""
    queues = {}
    for lock, now in later.items():
        before = earlier.get(lock)
        if before is None:
            continue
        tokens = {(hold.owner, hold.token): hold.permits for hold in before.holds}
        places = {(wait.waiter, wait.joined_us) for wait in before.waits}
        queues[lock] = WaitQueue(
            tuple(
                hold._replace(permits=min(hold.permits, tokens[hold.owner, hold.token]))
                for hold in now.holds
                if (hold.owner, hold.token) in tokens
            ),
            tuple(wait for wait in now.waits if (wait.waiter, wait.joined_us) in places),
            now.limit,
        )
    return queues


def without(graph: WaitGraph, waiters: Collection[bytes]) -> WaitGraph:
    """The graph without these waits."""
    return {
        lock: queue._replace(waits=tuple(wait for wait in queue.waits if wait.waiter not in waiters))
        for lock, queue in graph.items()
    }


class Reduction:
    """Lets every owner finish that can.

    `finished` has the owners that finish, and `granted` the ids of the waits that are granted. All others are
    deadlocked.
    """

    def __init__(self, graph: WaitGraph) -> None:
        self.graph = graph
        self.finished: set[bytes] = set()
        self.granted: set[bytes] = set()
        self.waits_of: defaultdict[bytes, set[bytes]] = defaultdict(set)
        self.queues_of: defaultdict[bytes, list[tuple[bytes, Wait]]] = defaultdict(list)
        """For each waiter, the locks that it waits for and its wait in each queue."""
        self._states = {lock: _LockState(queue) for lock, queue in graph.items()}
        self._locks_of: defaultdict[bytes, set[bytes]] = defaultdict(set)
        holders = set()
        for lock, queue in graph.items():
            for hold in queue.holds:
                holders.add(hold.owner)
                self._locks_of[hold.owner].add(lock)
            for wait in queue.waits:
                self.waits_of[wait.owner].add(wait.waiter)
                self.queues_of[wait.waiter].append((lock, wait))
                self._locks_of[wait.owner].add(lock)
        self._due = list(graph)
        for owner in holders:
            self._finish_if_done(owner)
        while self._due:
            self._serve(self._due.pop())

    @property
    def stuck(self) -> frozenset[bytes]:
        """The deadlocked owners."""
        return frozenset(owner for owner in self.waits_of if owner not in self.finished)

    def stuck_locks(self) -> list[bytes]:
        """Locks for which a deadlocked owner waits."""
        return [
            lock for lock, queue in self.graph.items() if any(wait.waiter not in self.granted for wait in queue.waits)
        ]

    def _finish_if_done(self, owner: bytes) -> None:
        if owner in self.finished or not self.granted.issuperset(self.waits_of.get(owner, ())):
            return
        self.finished.add(owner)
        for lock in self._locks_of[owner]:
            self._states[lock].leave(owner)
            self._due.append(lock)

    def _serve(self, lock: bytes) -> None:
        state = self._states[lock]
        while (wait := state.next) is not None and self._fits(wait.waiter):
            self.granted.add(wait.waiter)
            for other, place in self.queues_of[wait.waiter]:
                self._states[other].admit(place)
                if other != lock:
                    self._due.append(other)
            self._finish_if_done(wait.owner)

    def _fits(self, waiter: bytes) -> bool:
        """Whether the waiter is first in all of its queues, and each lock has room for it."""
        return all(
            (first := self._states[lock].next) is not None and first.waiter == waiter and self._states[lock].fits(wait)
            for lock, wait in self.queues_of[waiter]
        )


class _LockState:
    """State of one lock during the reduction: its holders and the next waiter."""

    def __init__(self, queue: WaitQueue) -> None:
        self._queue = queue
        self._served = 0
        self._in: Counter[tuple[bytes, str]] = Counter()
        """Number of permits, by owner and mode."""
        self._total: Counter[str] = Counter()
        for hold in queue.holds:
            self._enter(hold)

    @property
    def next(self) -> Wait | None:
        return self._queue.waits[self._served] if self._served < len(self._queue.waits) else None

    def fits(self, wait: Wait) -> bool:
        others = {mode: total - self._in[wait.owner, mode] for mode, total in self._total.items()}
        alike = others.pop(wait.mode, 0) if wait.mode in (SHARED, SEMAPHORE) else 0
        if any(others.values()):
            return False
        return wait.mode != SEMAPHORE or alike + wait.permits <= self._queue.limit

    def admit(self, wait: Wait) -> None:
        self._served += 1
        self._enter(wait)

    def leave(self, owner: bytes) -> None:
        for mode in list(self._total):
            self._total[mode] -= self._in.pop((owner, mode), 0)

    def _enter(self, entry: Hold | Wait) -> None:
        self._in[entry.owner, entry.mode] += entry.permits
        self._total[entry.mode] += entry.permits
