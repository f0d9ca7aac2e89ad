"""Locks that one holder has for long while others wait, for Prometheus and the console. Shown by the leader, which
knows all waits."""

import heapq
from collections.abc import Iterator, Mapping
from typing import NamedTuple

from prometheus_client.core import Metric

from simpul_server.decisions.recovery.grant_times import GrantTimes
from simpul_server.errors import SimpulError
from simpul_server.lock.deadlock.detector import DeadlockDetector
from simpul_server.lock.deadlock.graph import Hold, WaitQueue, oldest_blocker
from simpul_server.lock.deadlock.wait_graph_reader import HOLDERS_ONLY, Head, WaitGraphReader
from simpul_server.runtime.clock import steady_s
from simpul_server.runtime.prometheus_helpers import gauge
from simpul_server.runtime.recent_result import RecentResult
from simpul_server.runtime.time_slices import TimeSlice

READ_MAX = 100
"""Number of locks that a scrape reads, those first that seem to be held longest."""
SHOWN_FROM_S = 60.0
SHOWN_MAX = 10
"""Each lock makes a series of its own, so only those are shown that were held longest."""
REMEMBERED_S = 300.0
"""The alert SimpulLockBlocked names a lock for this long after the metric has last shown it."""
REMEMBERED_MAX = 2 * SHOWN_MAX


class _Sighting(NamedTuple):
    """The hold that blocked a lock when the metric last showed it."""

    token: int
    at_s: float


def _is_blocked_by_oldest_hold(queue: WaitQueue) -> bool:
    """If so, further waiters cannot change the lock's oldest blocker. Neither can they if it has no holds."""
    return oldest_blocker(queue) == min(queue.holds, key=lambda hold: hold.token, default=None)


class BlockedLocks:
    """The deadlock detector reads each lock when somebody begins to wait for it. So it is known which holds may be old,
    and only these are read again.
    """

    def __init__(self, detector: DeadlockDetector, graph_reader: WaitGraphReader, grant_times: GrantTimes) -> None:
        self._detector = detector
        self._graph_reader = graph_reader
        self._grant_times = grant_times
        self._held_s = RecentResult("reading blocked locks", self._read)
        self._sightings: dict[str, _Sighting] = {}
        """By lock, the latest last."""

    async def refresh(self) -> None:
        """Read who blocks the known waits, before the metrics are rendered."""
        await self._held_s.refresh()

    async def _read(self) -> dict[str, float]:
        if not self._detector.known_waits:
            return {}
        reported, held_s = self._detector.reported, dict[str, float]()
        resources = await self._held_longest(reported.oldest_tokens)
        heads = dict.fromkeys(resources, Head(1, _is_blocked_by_oldest_hold))
        queues = await self._graph_reader.read(resources, heads=heads)
        blockers: dict[str, Hold] = {}
        for resource, queue in zip(resources, queues.values(), strict=True):
            reported.saw(resource, queue)
            blocker = oldest_blocker(queue)
            if blocker is not None and (age_s := self._age_s(resource, blocker.token)) >= SHOWN_FROM_S:
                held_s[resource] = age_s
                if self._has_waits_besides_standbys(queue):
                    blockers[resource] = blocker
        shown = heapq.nlargest(SHOWN_MAX, held_s, key=held_s.__getitem__)
        for resource in shown:
            if resource in blockers:
                self._remember(resource, blockers[resource])
        return {resource: held_s[resource] for resource in shown}

    def _has_waits_besides_standbys(self, queue: WaitQueue) -> bool:
        reports = (self._detector.reported.find(wait.waiter) for wait in queue.waits)
        return any(report is not None and not report.is_standby for report in reports)

    def _remember(self, resource: str, blocker: Hold) -> None:
        self._sightings.pop(resource, None)
        self._sightings[resource] = _Sighting(blocker.token, steady_s())
        if len(self._sightings) > REMEMBERED_MAX:
            del self._sightings[next(iter(self._sightings))]

    async def still_held(self, visible: tuple[bytes, ...]) -> dict[str, Hold]:
        """The locks that the metric has recently shown, each with its blocking hold, unless that has ended.

        Callers with a short timeout come and go, so at most moments nobody may be waiting for such a lock. `visible`
        has the prefixes of the names to return. A lock is left out while its Redis fails, so that the waits for the
        locks of other servers can still be listed.
        """
        tokens = {
            resource: sighting.token
            for resource, sighting in self._sightings.items()
            if steady_s() - sighting.at_s < REMEMBERED_S and resource.encode().startswith(visible)
        }
        errors: list[SimpulError] = []
        queues = await self._graph_reader.read(tokens, errors, heads=dict.fromkeys(tokens, HOLDERS_ONLY))
        held = {}
        for resource, token in tokens.items():
            queue = queues.get(self._graph_reader.keys_of(resource).lock)
            for hold in queue.holds if queue else ():
                if hold.token == token:
                    held[resource] = hold
        return held

    async def _held_longest(self, oldest_tokens: Mapping[str, int]) -> list[str]:
        """The locks to read. A hold may be younger than the one that was seen, but never older."""
        ages, turn = list[tuple[float, str]](), TimeSlice()
        for resource, token in list(oldest_tokens.items()):
            ages.append((self._age_s(resource, token), resource))
            if turn.is_over:
                await turn.yield_to_loop()
        return [resource for age_s, resource in heapq.nlargest(READ_MAX, ages) if age_s >= SHOWN_FROM_S]

    def _age_s(self, resource: str, token: int) -> float:
        return self._grant_times.age_ms(self._graph_reader.keys_of(resource).partition, token) / 1000

    def collect(self) -> Iterator[Metric]:
        about = "How long the oldest hold has lasted of a lock that others wait for; only on the leader."
        values = (((lock,), held_s) for lock, held_s in (self._held_s.value or {}).items())
        yield gauge("simpul_lock_blocked_seconds", about, ("lock",), values)
