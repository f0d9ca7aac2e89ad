"""Requests that wait on this node for the end of a job, for its output, or for a cancellation.

Scripts publish each such event to all nodes (lua/queue/lib/jobs/job.lua), so a wait writes nothing to Redis. A notice
only triggers another check.
"""

import asyncio
from collections.abc import Awaitable, Callable, Collection, Iterable
from typing import TypeVar

from simpul_server.error_registry import ConsumersFull
from simpul_server.keys import Keys
from simpul_server.queue.topics import Topic
from simpul_server.runtime.keyed_waiters import KeyedWaiters
from simpul_server.runtime.time_slices import StepScheduler
from simpul_server.runtime.wakeup import Wakeup

State = TypeVar("State")

POLL_INTERVAL_S = 10.0
"""A Redis Cluster can lose a publication between its servers, and no subscriber notices that."""


def ended(topic: Topic, message_id: bytes) -> bytes:
    """The notice that this message has ended."""
    return b"e%b\0%b" % (topic.ready, message_id)


def cancelled(topic: Topic, consumer: bytes) -> bytes:
    """The notice that a message of this consumer is being cancelled."""
    return b"c%b\0%b" % (topic.ready, consumer)


def emitted(stream_key: bytes) -> bytes:
    """The notice that the stream of a job has a new entry (lua/queue/streams/emit.lua)."""
    return b"s" + stream_key


class JobNotices:
    def __init__(self, keys: Keys, throttle: StepScheduler, waiting_max: int) -> None:
        """`throttle` spreads the work when all have to check again."""
        self.channel = keys.wake_channel + b":jobs"
        self._throttle = throttle
        self._waiting_max = waiting_max
        self._waiting: dict[Wakeup, None] = {}
        self._by_notice: KeyedWaiters[Wakeup] = KeyedWaiters()
        self.is_closed = False
        """Set when the node stops. Waits then end at their next check."""

    async def until(
        self,
        notices: Collection[bytes],
        check: Callable[[], Awaitable[State]],
        is_done: Callable[[State], bool],
        wait_ms: int,
    ) -> State:
        """Call `check` now and after each of these notices, until `is_done` or the timeout. Returns the last
        result. Raises ConsumersFull, and what `check` raises."""
        if len(self._waiting) >= self._waiting_max:
            raise ConsumersFull(limit=self._waiting_max)
        loop, woken = asyncio.get_running_loop(), Wakeup()
        ends_at = loop.time() + wait_ms / 1000
        self._waiting[woken] = None
        try:
            with self._by_notice.registered(woken, notices):
                while True:
                    is_last = self.is_closed or loop.time() >= ends_at
                    state = await check()
                    if is_last or is_done(state):
                        return state
                    await woken.wait(min(ends_at, loop.time() + POLL_INTERVAL_S))
        finally:
            del self._waiting[woken]

    def on_message(self, notice: bytes) -> None:
        for woken in self._by_notice.get(notice):
            self._throttle.call(woken.set)

    def wake_early(self, topic: Topic, message_ids: Iterable[str]) -> None:
        """Wake the first waiter of each message that this node is about to acknowledge, so that its check follows the
        acknowledgement to Redis without a round trip in between. Only one is woken, because the ack may be refused."""
        if self._waiting:
            for message_id in message_ids:
                if woken := self._by_notice.first(ended(topic, message_id.encode())):
                    self._throttle.call(woken.set)

    def wake_all(self) -> None:
        """Make all waiters check again. Needed after a gap in which notices were lost."""
        for woken in self._waiting:
            self._throttle.call(woken.set)
