"""Remove a topic with all its messages and settings."""

import msgspec

from simpul_server.api.memory_classes import ENDING
from simpul_server.api.names import Name
from simpul_server.api.operation import Example, operation
from simpul_server.api.response_guarantees import CHANGED
from simpul_server.api.scope import Need
from simpul_server.error_registry import TopicInUse, TopicUnknown
from simpul_server.queue.admin.purge import PURGE
from simpul_server.queue.context import QueueContext
from simpul_server.queue.refusals import refusal
from simpul_server.queue.streams.removal import drop_streams
from simpul_server.queue.task_stats.counts import drop_counts
from simpul_server.store.scripts.multi_call_requests import Changes

_CALLS_MAX = 1_000


class DeleteRequest(msgspec.Struct, forbid_unknown_fields=True):
    """Which topic to remove."""

    topic: Name
    force: bool = False
    """Whether to remove the topic even if messages are in flight."""


class Deleted(msgspec.Struct):
    """What was removed."""

    deleted: bool
    """Whether the topic is gone. If `false`, there is more to remove: send the request again."""
    purged: int


@operation(
    CHANGED,
    name="deleteTopic",
    memory=ENDING,
    needs=(Need("queue:manage", "topic"),),
    proxy_rule="closed",
    errors=(TopicInUse, TopicUnknown),
    removal_targets=("topic",),
    examples=(Example({"topic": "t"}, Deleted(deleted=True, purged=1)),),
)
async def delete(queues: QueueContext, request: DeleteRequest) -> Deleted:
    """Remove a topic with all its messages and settings."""
    topic, purged = queues.topics.get(request.topic), 0
    with Changes() as changes:
        for _ in range(_CALLS_MAX):
            # Messages that are delivered after the first call are removed too: half a topic is of no use.
            is_forced = 1 if request.force or changes.are_made else b""
            reply = await queues.topics.call(PURGE, topic, state="topic", is_forced=is_forced)
            if reply.code == "topic_unknown":
                await drop_counts(queues.topics, topic)  # they outlast a topic that has run empty
                if changes.are_made:
                    return Deleted(True, purged)
            if not reply.is_ok:
                raise refusal(reply, request.topic)
            changes.note()
            await drop_streams(queues.topics, topic, reply)
            purged += reply.removed
            if not reply.more:
                await drop_counts(queues.topics, topic)
                return Deleted(True, purged)
    return Deleted(False, purged)
