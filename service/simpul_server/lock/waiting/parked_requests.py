"""Tracks the requests that are parked on this node, which means that they stay open while they wait for a lock.

Redis has one wait queue for each lock, shared by all nodes. The script that ends a hold notifies the node of the first
waiter. This is called a hand-over. This module then wakes that request, which calls Redis to take the lock.

No script runs when a lease merely expires. So this node keeps a timer for each lock that its requests wait for, and
calls `lock.hand_over` when the holder's lease ends. It does not poll the locks.

A waiter stays in the queue only while its node has a session in Redis, so that a dead node's waiters block nobody. The
node renews its session once a second in each partition where it has waiters. The reply also names the waiters that were
notified, in case a message was lost.
"""

import asyncio
from dataclasses import dataclass, field
from functools import partial
from operator import gt

from simpul_server.api.caller import Rollbacks
from simpul_server.api.scope import ANYBODY, Access
from simpul_server.error_registry import LockWaitersFull, NodeStopping
from simpul_server.errors import SimpulError
from simpul_server.keys import Keys, Partition
from simpul_server.lock.deadlock.wait_reporter import WaitReporter
from simpul_server.lock.deadlock.wait_reports import ReportedWait, refusal
from simpul_server.lock.lock_keys import Group, LockKeys
from simpul_server.runtime import background, system_calls
from simpul_server.runtime.failure_log import FailureLog
from simpul_server.runtime.time_slices import StepScheduler
from simpul_server.runtime.wakeup import Wakeup
from simpul_server.store.scripts.script_call import Script
from simpul_server.store.scripts.script_reply import Reply
from simpul_server.store.scripts.scripts import Scripts
from simpul_server.store.scripts.withdrawals import Withdrawals

RENEW_SESSION = Script("lock.renew_session")
HAND_OVER = Script("lock.hand_over")

SESSION_MS = 10_000
"""How long a session lasts without a renewal. After that, the node's waiters are dropped from the wait queues.

It is long enough to outlast a failover of Redis to a replica.
"""
SESSION_SURE_S = SESSION_MS / 1000 - 2.0
"""How long after its last acknowledged renewal a session is certain to exist.

After that, the node assumes that the session has expired, even if Redis does not report it as new. A renewal whose
reply was lost may have created it again.
"""
RENEWED_EVERY_S = 1.0
"""The interval between session renewals.

It is shorter than the time that a notified waiter has to take the lock (lua/lock/lib/wait_queue). So a waiter whose
wake-up message was lost still learns of it in time.
"""
STEPS_PER_ITERATION = 32
"""The most hand-overs and wake-ups in one event-loop iteration, so that a burst does not block other requests."""
RETRY_DELAY_S = 1.0
"""Pause before the next attempt if Redis refused a hand-over."""
_MARGIN_S = 0.001
"""Added to the timer for the end of a lease, because Redis may expire the lease up to a millisecond later."""
EVERY = b"*"
"""Marks a wake-up message that has a prefix of Redis keys instead of one lock's key.

Scripts publish it when they end or shorten a quarantine, the time after a data loss in which no lock is granted.
"""


@dataclass(eq=False)
class Parked:
    """One request that waits."""

    locks: Group
    waiter: bytes
    owner: bytes
    arrival: int
    """Sequence number of the request on this node."""
    access: Access = ANYBODY
    is_standby: bool = False
    """Whether the request has the longest possible timeout, as a standby in a leader election does."""
    is_queued: bool = False
    """Whether the request is in its wait queues in Redis, as far as this node knows."""
    positions: tuple[int, ...] = ()
    """The request's position in each wait queue. A position rises only if the request was dropped and joined again."""
    shares_places: bool = False
    """Whether another attempt of the request has waited on this node at the same time, with the same queue entries."""
    behind: bytes = b""
    """The id of the waiter just ahead of this request in the queue of its first lock, or empty if it is unknown."""
    is_next: bool = False
    """Whether the request is probably first in that queue. See `Waiting.expect_release`."""
    _wakeup: Wakeup = field(default_factory=Wakeup)
    _refusal: SimpulError | None = None

    def wake(self) -> None:
        """Wake the request, so that it takes its locks or joins their queues again."""
        self._wakeup.set()

    def refuse(self, error: SimpulError) -> None:
        self._refusal = self._refusal or error
        self.wake()

    async def wait(self, until: float) -> bool:
        """Wait until the request is woken. Returns False if that has not happened by `until`, a time of the event loop.

        Raises the refusal if the request may not wait any longer.
        """
        is_woken = await self._wakeup.wait(until)
        if self._refusal is not None:
            raise self._refusal.with_traceback(None)
        return is_woken


@dataclass
class _LocalQueue:
    lock: LockKeys
    parked: list[Parked] = field(default_factory=list)
    timer: asyncio.TimerHandle | None = None

    def cancel_timer(self) -> None:
        if self.timer is not None:
            self.timer.cancel()


class Waiting(background.Daemon, work="renewing the sessions of waiters"):
    """Waiting requests of this node. Methods that return nothing never raise."""

    def __init__(self, scripts: Scripts, keys: Keys, wait_reporter: WaitReporter, *, parked_max: int) -> None:
        self._parked_max = parked_max
        self._scripts = scripts
        self._wait_reporter = wait_reporter
        self.session = system_calls.token().encode()
        self.channel = keys.wake_channel + b":" + self.session
        """The Pub/Sub channel on which scripts notify this node's waiters."""
        self._queues: dict[bytes, _LocalQueue] = {}
        self._by_waiter: dict[bytes, list[Parked]] = {}
        self._tries_in_flight: dict[bytes, int] = {}
        self._renewed_at: dict[Partition, float] = {}
        """For each partition, when the last acknowledged session renewal was sent, or else when renewals began."""
        self._renew_requested = asyncio.Event()
        self._has_waiters = asyncio.Event()
        self.rollbacks = Rollbacks()
        self._throttle = StepScheduler(STEPS_PER_ITERATION)
        self.withdrawals = Withdrawals(self._by_waiter.__contains__, on_postponed=wait_reporter.report_ends_now)
        self._count = self._arrivals = 0
        self._is_closed = False
        self._hand_over_failures = FailureLog("handing over locks")
        self._renewal_failures = FailureLog("renewing lock waits")

    async def stop(self) -> None:
        await super().stop()
        await self.rollbacks.stop()
        await self.withdrawals.stop()
        for queue in self._queues.values():
            queue.cancel_timer()

    @property
    def parked(self) -> int:
        return self._count

    @property
    def is_closed(self) -> bool:
        return self._is_closed

    # Registering and removing requests

    def may_follow_others(self, lock: LockKeys) -> bool:
        """Whether a new request may queue directly behind the requests that wait on this node for the lock.

        It may not if none waits, or if this node accepts no more waiters. Nor may it while another request's
        `lock.acquire` is in flight, because it would overtake that request.
        """
        is_next_in_order = lock.lock in self._queues and lock.lock not in self._tries_in_flight
        return is_next_in_order and self._count < self._parked_max and not self._is_closed

    def count_try(self, locks: Group, step: int) -> None:
        """Count the `lock.acquire` calls in flight for these locks. `step` is 1 before a call, and -1 after it."""
        for lock in locks:
            if count := self._tries_in_flight.pop(lock.lock, 0) + step:
                self._tries_in_flight[lock.lock] = count

    def park(self, locks: Group, waiter: bytes, owner: bytes, access: Access, *, is_standby: bool = False) -> Parked:
        """Register a request. Call this before it joins its queues, so that a wake-up finds it. Raises LockWaitersFull,
        NodeStopping."""
        if self._is_closed:
            raise NodeStopping(resource=locks[0].resource)
        if self._count >= self._parked_max:
            raise LockWaitersFull(limit=self._parked_max, where="on this node")
        self._arrivals += 1
        parked = Parked(locks, waiter, owner, self._arrivals, access, is_standby)
        for lock in locks:
            if lock.lock not in self._queues:
                self._queues[lock.lock] = _LocalQueue(lock)
            self._queues[lock.lock].parked.append(parked)
        self._by_waiter.setdefault(waiter, []).append(parked)
        if len(self._by_waiter[waiter]) > 1:
            for attempt in self._by_waiter[waiter]:
                attempt.shares_places = True
        self._count += 1
        self._has_waiters.set()
        return parked

    def joined(self, parked: Parked, positions: tuple[int, ...], behind: bytes) -> None:
        """Record the request's queue positions. If it has newly joined, report its wait for deadlock detection."""
        has_kept_places = parked.is_queued and not any(map(gt, positions, parked.positions))
        parked.is_queued, parked.positions = True, positions
        if not has_kept_places:
            parked.behind, parked.is_next = behind, positions == (1,)
            resources = tuple(lock.resource for lock in parked.locks)
            client, may_use = parked.access.client, parked.access.beginnings("lock:use")
            wait = ReportedWait(parked.waiter, parked.owner, resources, client, may_use, parked.is_standby)
            self._wait_reporter.began(wait)

    def leave(self, parked: Parked) -> bool:
        """Unregister a request. Returns False if another attempt of it still waits here and needs the queue entries."""
        for lock in parked.locks:
            queue = self._queues[lock.lock]
            queue.parked.remove(parked)
            if not queue.parked:
                queue.cancel_timer()
                del self._queues[lock.lock]
            elif queue.parked[0].behind == parked.waiter:
                queue.parked[0].is_next = True
        others = self._by_waiter[parked.waiter]
        others.remove(parked)
        if not others:
            del self._by_waiter[parked.waiter]
            self._wait_reporter.ended(parked.waiter)
        self._count -= 1
        if not self._count:
            self._has_waiters.clear()
        return not others

    def close(self) -> None:
        """End all waits with NodeStopping. Each request then removes itself from its wait queues."""
        self._is_closed = True
        for queue in self._queues.values():
            for parked in queue.parked:
                parked.refuse(NodeStopping(resource=queue.lock.resource))

    # Messages from Redis

    def on_notice(self, message: bytes) -> None:
        """Handle a script's message for one waiter, which begins with the waiter's id and a space.

        If nothing follows, the waiter may take its lock. Otherwise the rest describes the deadlock that ended its wait.
        """
        waiter, _, why = message.partition(b" ")
        for parked in self._by_waiter.get(waiter, ()):
            if why:
                parked.refuse(refusal(why, parked.access))
            else:
                self._throttle.call(parked.wake)

    def on_wake(self, message: bytes) -> None:
        """Handle a message that locks may become available earlier than their timers expect.

        The message is the Redis key of one lock, or `EVERY` followed by a prefix of such keys.
        """
        if not message.startswith(EVERY):
            self.start_hand_over(message)
            return
        prefix = message[len(EVERY) :]
        for lock in [lock for lock in self._queues if lock.startswith(prefix)]:
            self._throttle.call(partial(self.start_hand_over, lock))

    def renew_now(self) -> None:
        """Renew the sessions now, after a gap in the subscription in which messages were lost."""
        self._renew_requested.set()

    def begin_anew(self) -> None:
        """Make all requests join their wait queues again, in their order of arrival on this node.

        This is called when a new generation begins, because Redis may have lost the queues.
        """
        for queue in self._queues.values():
            for parked in queue.parked:
                parked.is_queued = False
        self._renew_requested.set()

    # Handing over

    def expect_release(self, lock: LockKeys) -> None:
        """Wake the lock's next waiter early if it is probably on this node. Call this just before sending a release.

        The waiter's call then reaches Redis right behind the release, which saves a round trip. A wrong guess costs one
        call, so the guess is not repeated for the same request.
        """
        queue = self._queues.get(lock.lock)
        if queue is not None and (first := queue.parked[0]).is_next:
            first.is_next = False
            first.wake()

    def hand_over_in(self, lock: bytes, left_ms: int) -> None:
        """Hand the lock over when its hold ends, in `left_ms`, if somebody still waits here."""
        self._start_timer(lock, left_ms / 1000 + _MARGIN_S)

    def start_hand_over(self, lock: bytes) -> None:
        if lock in self._queues:
            background.finite(self._hand_over(self._queues[lock].lock), "handing a lock over")

    def _start_timer(self, lock: bytes, pause_s: float) -> None:
        queue = self._queues.get(lock)
        if queue is not None:
            queue.cancel_timer()
            queue.timer = asyncio.get_running_loop().call_later(pause_s, self.start_hand_over, lock)

    async def _hand_over(self, lock: LockKeys) -> None:
        try:
            await self.hand_over(lock)
        except SimpulError as error:
            self._hand_over_failures.failed(error, lock.lock.decode())
            self._start_timer(lock.lock, RETRY_DELAY_S)
        else:
            self._hand_over_failures.succeeded(lock.lock.decode())

    async def hand_over(self, lock: LockKeys) -> int:
        """Notify the next waiter if the lock is free, and return how many still wait. Raises store errors."""
        reply: Reply = await self._scripts.call(HAND_OVER, lock)
        self.hand_over_in(lock.lock, reply.left_ms)
        if reply.left_ms == 0 and reply.waiters == 0 and lock.lock in self._queues:
            # The lock is free and its queue is empty, although requests wait on this node. Redis may have evicted the
            # queue, so wake them to try again.
            for parked in self._queues[lock.lock].parked:
                if parked.is_queued:
                    parked.is_queued = False
                    self._throttle.call(parked.wake)
        return int(reply.waiters)

    # Sessions

    async def _run(self) -> None:
        while True:
            await self._has_waiters.wait()
            try:
                async with asyncio.timeout(background.until_beat_s(RENEWED_EVERY_S)):
                    await self._renew_requested.wait()
            except TimeoutError:
                pass
            self._renew_requested.clear()
            by_partition: dict[Partition, list[_LocalQueue]] = {}
            for queue in self._queues.values():
                by_partition.setdefault(queue.lock.partition, []).append(queue)
            now_s, before = asyncio.get_running_loop().time(), self._renewed_at
            self._renewed_at = {partition: before.get(partition, now_s) for partition in by_partition}
            # Calls to one Redis that are made in one event-loop iteration are sent together, in one write.
            await asyncio.gather(
                *(self._renew_session(partition, queues) for partition, queues in by_partition.items())
            )

    async def _renew_session(self, partition: Partition, queues: list[_LocalQueue]) -> None:
        """Renew this node's session in a partition, and wake the requests that missed a message or left their queues.

        `queues` are the partition's local queues at the start. A request that joins a new queue meanwhile needs no
        renewal.
        """
        now_s = asyncio.get_running_loop().time
        sent_at = now_s()
        try:
            cursor = b"0"
            while True:
                reply: Reply = await self._scripts.call(
                    RENEW_SESSION, partition, session=self.session, session_ms=SESSION_MS, cursor=cursor
                )
                cursor = reply.cursor
                # If the session had expired, Redis may have dropped its waiters from the queues.
                if reply.is_new or now_s() - self._renewed_at[partition] > SESSION_SURE_S:
                    for queue in queues:
                        for parked in queue.parked:
                            parked.is_queued = False
                for notice in reply.notices:
                    if notice.waiter:
                        self.on_notice(notice.waiter + b" " + notice.about)
                    else:
                        self.start_hand_over(notice.about)
                if cursor == b"0":
                    self._renewed_at[partition] = sent_at
                    break
        except SimpulError as error:
            self._renewal_failures.failed(error, f"partition {partition.number}")
            return
        self._renewal_failures.succeeded(f"partition {partition.number}")
        # Requests that may have been dropped join the queues again. They keep their order of arrival on this node,
        # because Redis executes calls in the order in which they were sent.
        missing = {parked for queue in queues for parked in queue.parked if not parked.is_queued}
        for parked in sorted(missing, key=lambda parked: parked.arrival):
            self._throttle.call(parked.wake)
