"""Requests that wait on this node for the end of a job, or for a cancel.

Scripts publish each such event to all nodes (lua/queue/lib/job.lua), so a wait writes nothing to Redis. A notice only
says that it is worth looking again.
"""

import asyncio
from collections.abc import Awaitable, Callable, Collection
from typing import TypeVar

from simpul_server.error_registry import ConsumersFull
from simpul_server.keys import Keys
from simpul_server.queue.topics import Topic
from simpul_server.runtime.loop_turns import SharedTurns
from simpul_server.runtime.wakeup import Wakeup

Seen = TypeVar("Seen")

LOOKS_EVERY_S = 10.0
"""A Redis Cluster can lose a publication between its servers, and no subscriber notices that."""


def ended(topic: Topic, message_id: bytes) -> bytes:
    """The notice that this message has ended."""
    return b"e%b\0%b" % (topic.ready, message_id)


def cancelled(topic: Topic, consumer: bytes) -> bytes:
    """The notice that a message of this consumer is being cancelled."""
    return b"c%b\0%b" % (topic.ready, consumer)


class JobNotices:
    def __init__(self, keys: Keys, turns: SharedTurns, waiting_max: int) -> None:
        """`turns` spreads the work when all have to look again."""
        self.channel = keys.wake_channel + b":jobs"
        self._turns = turns
        self._waiting_max = waiting_max
        self._waiting: dict[Wakeup, None] = {}
        self._by_notice: dict[bytes, dict[Wakeup, None]] = {}
        self.is_closed = False
        """Set when the node stops. Waits then end at their next look."""

    async def until(
        self,
        notices: Collection[bytes],
        look: Callable[[], Awaitable[Seen]],
        is_enough: Callable[[Seen], bool],
        wait_ms: int,
    ) -> Seen:
        """Look now and after each of these notices, until that is enough or the time is over. Returns what was seen
        last. Raises ConsumersFull, and what `look` raises."""
        if len(self._waiting) >= self._waiting_max:
            raise ConsumersFull(limit=self._waiting_max)
        loop, woken, wanted = asyncio.get_running_loop(), Wakeup(), dict.fromkeys(notices)
        ends_at = loop.time() + wait_ms / 1000
        # Before the first look, so that no notice falls between a look and the wait.
        self._waiting[woken] = None
        for notice in wanted:
            self._by_notice.setdefault(notice, {})[woken] = None
        try:
            while True:
                is_last = self.is_closed or loop.time() >= ends_at
                seen = await look()
                if is_last or is_enough(seen):
                    return seen
                await woken.wait(min(ends_at, loop.time() + LOOKS_EVERY_S))
        finally:
            del self._waiting[woken]
            for notice in wanted:
                del self._by_notice[notice][woken]
                if not self._by_notice[notice]:
                    del self._by_notice[notice]

    def heard(self, notice: bytes) -> None:
        for woken in self._by_notice.get(notice, ()):
            self._turns.call(woken.set)

    def wake_all(self) -> None:
        """Make all look again. Needed after a gap in which notices were lost."""
        for woken in self._waiting:
            self._turns.call(woken.set)
