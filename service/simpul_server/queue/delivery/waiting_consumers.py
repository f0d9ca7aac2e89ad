"""Consumers that wait on this node for a message.

Each has a position in the wait queue of its topic in Redis, which all nodes share. A script that makes a message ready
wakes the first consumer in the queue by publishing to the session of its node. The consumer then takes the message.
Nothing is polled.

A position is valid as long as the session of its node. One call per partition keeps the session alive.
"""

import asyncio
from itertools import count

from simpul_server.api.caller import Rollbacks
from simpul_server.error_registry import ConsumersFull
from simpul_server.errors import SimpulError
from simpul_server.keys import Keys, Partition
from simpul_server.queue.jobs.job_notices import JobNotices
from simpul_server.queue.topics import Topic
from simpul_server.runtime import background, system_calls
from simpul_server.runtime.clock import steady_s
from simpul_server.runtime.failure_log import FailureLog
from simpul_server.runtime.time_slices import StepScheduler
from simpul_server.runtime.wakeup import Wakeup
from simpul_server.store.scripts.script_call import Script
from simpul_server.store.scripts.scripts import Scripts
from simpul_server.store.scripts.withdrawals import Withdrawals

RENEW_SESSION = Script("queue.renew_session")

SESSION_MS = 10_000
"""Time after which the session of an unresponsive node expires, and its consumers lose their positions."""
RENEWED_EVERY_S = 3.0
WOKEN_PER_ITERATION = 32
"""Number of consumers that check for messages in one event-loop iteration, when all have to check."""
EARLY_WAKE_PAUSE_S = 1.0
"""How long a topic has no early wake-up after one was in vain: its messages go to other nodes, or must wait."""


class WaitingConsumer:
    """A request that waits for a message."""

    __slots__ = ("id", "is_woken_early", "topic", "woken")

    def __init__(self, topic: Topic, consumer_id: bytes) -> None:
        self.topic = topic
        self.id = consumer_id
        self.woken = Wakeup()
        self.is_woken_early = False
        """Whether a publish of this node is its only reason to check for a message."""

    def wake(self) -> None:
        self.is_woken_early = False
        self.woken.set()


class WaitingConsumers(background.Daemon, work="renewing the sessions of consumers"):
    """Waiting consumers of this node. Methods that return nothing never raise."""

    def __init__(self, scripts: Scripts, keys: Keys, *, parked_max: int) -> None:
        self._parked_max = parked_max
        self._scripts = scripts
        self.session = system_calls.token().encode()
        self.channel = keys.wake_channel + b":" + self.session
        """Channel on which this node learns of messages for its consumers."""
        self._parked: dict[bytes, WaitingConsumer] = {}
        self._by_topic: dict[bytes, dict[WaitingConsumer, None]] = {}
        self._numbers = count(1)
        self._throttle = StepScheduler(WOKEN_PER_ITERATION)
        self.job_notices = JobNotices(keys, self._throttle, parked_max)
        """Requests that wait for jobs. They are woken and ended together with the consumers."""
        self.rollbacks = Rollbacks()
        self.withdrawals = Withdrawals(self._parked.__contains__)
        self.is_closed = False
        self._failures = FailureLog("renewing the waits of consumers")

    async def stop(self) -> None:
        await super().stop()
        await self.rollbacks.stop()
        await self.withdrawals.stop()

    @property
    def parked(self) -> int:
        return len(self._parked)

    @property
    def has_room(self) -> bool:
        return len(self._parked) < self._parked_max

    def park(self, topic: Topic) -> WaitingConsumer:
        """Register a consumer. Call this before it joins the wait queue in Redis, so that no wake-up is lost. Raises
        ConsumersFull."""
        if not self.has_room:
            raise ConsumersFull(limit=self._parked_max)
        consumer = WaitingConsumer(topic, b"%b:%d" % (self.session, next(self._numbers)))
        self._parked[consumer.id] = consumer
        self._by_topic.setdefault(topic.ready, {})[consumer] = None
        return consumer

    def leave(self, consumer: WaitingConsumer) -> None:
        if self._parked.pop(consumer.id, None):
            others = self._by_topic[consumer.topic.ready]
            del others[consumer]
            if not others:
                del self._by_topic[consumer.topic.ready]

    def wake_early(self, topic: Topic) -> None:
        """Wake the first consumer of a topic to which this node is about to publish, so that its call follows the
        publish to Redis without a round trip in between. Redis still decides whose message it is."""
        first = next(iter(self._by_topic.get(topic.ready, ())), None)
        if first is not None and first.woken.is_asleep and steady_s() >= first.topic.wakes_early_from:
            first.is_woken_early = True
            first.woken.set()

    def note_no_message(self, consumer: WaitingConsumer) -> None:
        if consumer.is_woken_early:
            consumer.is_woken_early = False
            consumer.topic.wakes_early_from = steady_s() + EARLY_WAKE_PAUSE_S

    def on_message(self, message: bytes) -> None:
        """Wake the consumer whose id was received."""
        consumer = self._parked.get(message)
        if consumer is not None:
            consumer.wake()

    def wake_all(self, partition: Partition | None = None) -> None:
        """Make all consumers check for messages. Needed after a gap in which wake-ups or queue positions were
        lost."""
        for consumer in self._parked.values():
            if partition is None or consumer.topic.partition is partition:
                self._throttle.call(consumer.wake)
        if partition is None:
            self.job_notices.wake_all()

    def close(self) -> None:
        """End all waits, because the node stops."""
        self.is_closed = self.job_notices.is_closed = True
        self.wake_all()

    async def _run(self) -> None:
        while True:
            await asyncio.sleep(RENEWED_EVERY_S)
            partitions = dict.fromkeys(consumer.topic.partition for consumer in self._parked.values())
            await asyncio.gather(*(self._renew_session(partition) for partition in partitions))

    async def _renew_session(self, partition: Partition) -> None:
        try:
            reply = await self._scripts.call(RENEW_SESSION, partition, session=self.session, session_ms=SESSION_MS)
        except SimpulError as error:
            self._failures.failed(error, f"partition {partition.number}")
            return
        self._failures.succeeded(f"partition {partition.number}")
        if reply.is_new:
            self.wake_all(partition)
