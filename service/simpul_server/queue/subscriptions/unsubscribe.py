"""Remove a subscription with all its messages."""

from contextlib import suppress

import msgspec

from simpul_server.api.memory_classes import ENDING
from simpul_server.api.names import Name, RequestId
from simpul_server.api.operation import Example, operation
from simpul_server.api.response_guarantees import CHANGED
from simpul_server.api.scope import Need
from simpul_server.error_registry import SubscriptionUnknown, TopicInUse
from simpul_server.queue.admin.purge import PURGE
from simpul_server.queue.context import QueueContext
from simpul_server.queue.streams.removal import drop_streams
from simpul_server.queue.task_stats.counts import drop_counts
from simpul_server.queue.topics import Topic, Topics
from simpul_server.store.scripts.multi_call_requests import Changes
from simpul_server.store.scripts.script_call import Script

UNSUBSCRIBE = Script("queue.unsubscribe")
EXPIRE = Script("queue.expire_subscription")
_PURGE_CALLS_MAX = 1_000
_PURGE_CALLS_OF_OWNER = 10
"""The owner has other topics to process. It removes the rest later."""


class UnsubscribeRequest(msgspec.Struct, forbid_unknown_fields=True):
    """Which subscription to remove."""

    topic: Name
    subscription: Name
    """Name of the subscription."""
    force: bool = False
    """Whether to remove it even if messages are in flight."""
    request_id: RequestId | None = None


class Unsubscribed(msgspec.Struct):
    """What was removed."""

    unsubscribed: bool
    """Whether the subscription is gone. If `false`, there is more to remove: send the request again."""
    purged: int


@operation(
    CHANGED,
    name="deleteSubscription",
    memory=ENDING,
    needs=(Need("queue:manage", "topic"),),
    errors=(SubscriptionUnknown, TopicInUse),
    removal_targets=("topic", "subscription"),
    examples=(Example({"topic": "t", "subscription": "s"}, Unsubscribed(unsubscribed=True, purged=1)),),
)
async def unsubscribe(queues: QueueContext, request: UnsubscribeRequest) -> Unsubscribed:
    """Remove a subscription with all its messages."""
    is_forced = 1 if request.force else b""
    await queues.call(UNSUBSCRIBE, request, subscription=request.subscription, is_forced=is_forced)
    with Changes(are_made=True):
        return await _empty(queues.topics, queues.topics.get(request.topic, request.subscription), _PURGE_CALLS_MAX)


async def expire(topics: Topics, topic: Topic) -> None:
    """Remove a temporary subscription, unless it is in use. Raises store errors."""
    with suppress(SubscriptionUnknown):
        if (await topics.call(EXPIRE, topic, subscription=topic.subscription)).has_ended:
            await _empty(topics, topic, _PURGE_CALLS_OF_OWNER)


async def _empty(topics: Topics, topic: Topic, calls_max: int) -> Unsubscribed:
    purged = 0
    for _ in range(calls_max):
        try:
            reply = await topics.call(PURGE, topic, state="topic", is_forced=1)
        except SubscriptionUnknown:
            return Unsubscribed(True, purged)  # another call has removed the rest
        if reply.code == "topic_in_use":
            return Unsubscribed(True, purged)  # a retried request: the subscription was created again since
        await drop_streams(topics, topic, reply)
        purged += reply.removed
        if not reply.more:
            await drop_counts(topics, topic)
            return Unsubscribed(True, purged)
    return Unsubscribed(False, purged)
