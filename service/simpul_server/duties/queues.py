"""Processes topics when something in them is due: expired deliveries, ended delays, dead letters and children.

Redis stores the next due time of each partition. The partition's owner reads it once and sleeps until then. It is
notified if something becomes due earlier. It does not poll while nothing is due.
"""

from simpul_server.duties.children import ChildSupervisor
from simpul_server.duties.scheduler import DutyAssignment, check_duty
from simpul_server.keys import Partition
from simpul_server.queue.dead_letters.dead_letter_moves import DeadLetterMoves
from simpul_server.queue.streams.removal import drop_streams
from simpul_server.queue.subscriptions.unsubscribe import expire
from simpul_server.queue.topics import Topic, Topics
from simpul_server.runtime.failure_log import FailureLog
from simpul_server.store.scripts.script_call import Script
from simpul_server.store.scripts.scripts import Scripts

DUE_TOPICS = Script("queue.due_topics")
PROCESS_DUE = Script("queue.process_due")


class ProcessDueQueues:
    def __init__(self, scripts: Scripts, topics: Topics, moves: DeadLetterMoves) -> None:
        self._scripts = scripts
        self._topics = topics
        self._moves = moves
        self._children = ChildSupervisor(scripts, topics)
        self._failures = FailureLog("moving dead letters")

    async def work(self, partition: Partition, assigned: DutyAssignment) -> float | None:
        """Process the topics that are due, and return the seconds until the next ones. Raises DutyStale, or what the
        store raises."""
        reply = await self._scripts.call(DUE_TOPICS, partition, **assigned._asdict())
        check_duty(reply, partition)
        for ready in reply.topics:
            await self._process(self._topics.stored_as(ready[len(partition.ready) :].decode()), assigned)
        # Topics that were due but not finished are due again.
        return int(reply.left_ms) / 1000 if reply.left_ms >= 0 else None

    async def _process(self, topic: Topic, assigned: DutyAssignment) -> None:
        reply = await self._scripts.call(PROCESS_DUE, topic, **assigned._asdict())
        check_duty(reply, topic.partition)
        if reply.code == "subscription_unknown":
            return  # the subscription was removed meanwhile
        await drop_streams(self._topics, topic, reply)
        if reply.checks:
            await self._children.check(topic, reply.checks)
        if reply.is_idle:
            await expire(self._topics, topic)
        if reply.forward:
            await self._send_dead(topic, reply.forward)

    async def _send_dead(self, topic: Topic, to: str) -> None:
        # After a failure the topic stays due, so this is tried again in a second.
        with self._failures.attempt(topic.name):
            await self._moves.send_dead(topic, to)
