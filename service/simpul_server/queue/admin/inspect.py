"""State of a topic: its message counts and settings."""

import asyncio
from typing import Annotated, Literal

import msgspec
from msgspec import UNSET, Meta, UnsetType

from simpul_server.api.names import Name
from simpul_server.api.read import read
from simpul_server.api.scope import Need
from simpul_server.error_registry import SubscriptionUnknown
from simpul_server.limits import NAME_BYTES_MAX
from simpul_server.queue.admin.settings import (
    TopicSettings,
    declared_in,
    explicit_defaults_in,
    is_subscription,
    limited_keys_in,
    subscriptions_in,
    unpack,
)
from simpul_server.queue.context import QueueContext
from simpul_server.queue.listing.topic_counts import ready_age_of
from simpul_server.queue.records import last_delivery
from simpul_server.queue.topics import Topic
from simpul_server.store.scripts.script_call import Script

INSPECT = Script("queue.inspect")
_unpack_errors = msgspec.msgpack.Decoder(list[tuple[str, int, str, str]]).decode

ChildCheck = Literal["due", "soon", "none"]
"""When a node next checks the child jobs of a topic."""


class InspectTopicRequest(msgspec.Struct, forbid_unknown_fields=True):
    """Which topic to show."""

    topic: Name
    subscription: Annotated[str, Meta(max_length=NAME_BYTES_MAX)] = ""
    """Subscription to show instead of the topic's own queue."""


class SubscriptionCounts(msgspec.Struct):
    """How many messages a subscription has."""

    ready: int
    delayed: int
    inflight: int
    waiting: int
    dead: int
    consumers: int
    finished: int = 0


class TopicError(msgspec.Struct):
    """Why a delivery failed."""

    id: str
    at_ms: int
    """Time of the report, in milliseconds since 1970 by the clock of Redis."""
    consumer: str
    """Name of the consumer that had the message."""
    error: str
    """First 200 characters of the error that the nack reported. Without one, the reason why the message is a dead
    letter."""


class TopicState(msgspec.Struct):
    """State of a topic or a subscription."""

    topic: str
    ready: int
    """Messages that can be delivered now."""
    delayed: int
    """Messages whose delay has not ended."""
    inflight: int
    """Messages that were delivered and not yet acknowledged."""
    oldest_age_ms: int | None
    """Milliseconds since the publication of the message that is delivered next; null if there is none."""
    partition: int
    """Number of the partition that holds the topic."""
    owner: str | None
    """Name of the node that owns the partition."""
    dead: int
    """Dead letters."""
    waiting: int
    """Messages that wait for another message of their ordering key."""
    consumers: int
    """Requests that wait for a message."""
    expired: int
    """Messages that expired."""
    dropped: int
    """Messages that `drop_oldest` removed."""
    settings: TopicSettings
    """Settings of the topic."""
    subscription: str | None = None
    """The subscription that is shown; null for the topic's own queue."""
    subscriptions: dict[str, SubscriptionCounts] = {}
    """Subscriptions of the topic, by name."""
    errors: list[TopicError] = []
    """The last five errors, newest first. The errors of a subscription are shown with its own state."""
    exists: bool = True
    """False if the topic has no messages and no settings. The name may be wrong."""
    longest_delivery_ms: int | None = None
    """How long the longest running delivery has lasted, extensions included, in milliseconds; null if there is none. If
    there are more than 20, only the 20 whose visibility timeout ends next are considered."""
    ready_age_ms: int | None = None
    """How long the next message has been ready, in milliseconds; null if none is. Unlike `oldest_age_ms`, it leaves out
    delays, sleeps, earlier deliveries, and the wait for an ordering key or a batch."""
    finished: int = 0
    """Finished jobs that are still kept."""
    rate_held: bool | None = None
    """Whether some `delayed` messages are due, and only wait for `key_rate`. It may stay true for a minute after their
    removal."""
    child_check: ChildCheck | None = None
    """Whether a node is about to check child jobs, which may make a parent or a cleanup ready. `soon`: a check is
    running, or follows within 10 s."""
    explicit_defaults: list[str] | UnsetType = UNSET
    """The `settings` that somebody has set to the value of their default. Given only if there are any."""
    limited_keys: int | UnsetType = UNSET
    """Number of ordering keys that have limits of their own, or are paused. Given only if there are any."""
    declared: dict[str, int | str | None] | UnsetType = UNSET
    """The value that a program has last declared for each setting; null for the default. Given only if there are
    any."""


@read(
    "/queue/{topic}",
    name="getTopic",
    needs=(Need("queue:read", "topic"),),
    errors=(SubscriptionUnknown,),
    example=TopicState(
        topic="t",
        ready=3,
        delayed=0,
        inflight=1,
        oldest_age_ms=1_200,
        partition=12,
        owner="n2",
        dead=0,
        waiting=0,
        consumers=0,
        expired=0,
        dropped=0,
        settings=TopicSettings(),
        errors=[TopicError("order-17", 1_763_890_300_000, "c1", "no paper")],
        longest_delivery_ms=350,
        ready_age_ms=1_200,
    ),
    is_brief=True,
)
async def inspect(queues: QueueContext, request: InspectTopicRequest) -> TopicState:
    """State of a topic or a subscription, with its message counts and settings."""
    return await state_of(queues, request.topic, request.subscription or None)


async def state_of(queues: QueueContext, topic_name: str, subscription: str | None = None) -> TopicState:
    """State of a topic or of a subscription. Raises SubscriptionUnknown."""
    topic = queues.topics.get(topic_name, subscription)
    state, settings = await _read_state(queues, topic)
    if subscription is not None and not is_subscription(settings):
        raise SubscriptionUnknown(topic=topic_name, subscription=subscription)
    names = subscriptions_in(settings)
    found = await asyncio.gather(*(_read_state(queues, queues.topics.get(topic_name, name)) for name in names))
    state.subscriptions = {
        name: SubscriptionCounts(
            counts.ready,
            counts.delayed,
            counts.inflight,
            counts.waiting,
            counts.dead,
            counts.consumers,
            counts.finished,
        )
        for name, (counts, _) in zip(names, found, strict=True)
    }
    return state


async def check_known(queues: QueueContext, topic: Topic) -> None:
    """Check that a subscription exists, for scripts that only read and do not check it themselves.

    Raises SubscriptionUnknown.
    """
    if topic.subscription is not None:
        _, settings = await _read_state(queues, topic)
        if not settings:
            raise SubscriptionUnknown(topic=topic.name, subscription=topic.subscription)


async def _read_state(queues: QueueContext, topic: Topic) -> tuple[TopicState, bytes]:
    """State of the topic, and its settings as stored."""
    reply = await queues.scripts.call(INSPECT, topic)
    counts = (reply.ready, reply.delayed, reply.inflight, reply.waiting, reply.dead)
    errors = _unpack_errors(reply.errors) if reply.errors else ()  # see lua/queue/lib/storage/last_errors.lua
    state = TopicState(
        topic=topic.name,
        ready=reply.ready,
        delayed=reply.delayed,
        inflight=reply.inflight,
        oldest_age_ms=reply.oldest_age_ms if reply.oldest_age_ms >= 0 else None,
        longest_delivery_ms=reply.longest_delivery_ms if reply.inflight else None,
        ready_age_ms=ready_age_of(reply) if reply.oldest_age_ms >= 0 else None,
        finished=reply.finished,
        rate_held=bool(reply.rate_held and reply.delayed) if reply.child_check else None,
        child_check=reply.child_check or None,
        partition=topic.partition.number,
        owner=queues.owner_of(topic.partition),
        dead=reply.dead,
        waiting=reply.waiting,
        consumers=reply.waiting_consumers,
        expired=reply.expired,
        dropped=reply.dropped,
        settings=unpack(reply.settings),
        explicit_defaults=explicit_defaults_in(reply.settings) or UNSET,
        limited_keys=limited_keys_in(reply.settings) or UNSET,
        declared=declared_in(reply.settings) or UNSET,
        subscription=topic.subscription,
        errors=[
            TopicError(message_id, at_ms, last_delivery(delivery.encode()).consumer, text)
            for message_id, at_ms, delivery, text in errors
        ],
        exists=any((*counts, reply.expired, reply.dropped, reply.settings, reply.errors)),
    )
    return state, reply.settings
