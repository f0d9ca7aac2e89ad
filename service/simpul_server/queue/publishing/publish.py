"""Publish messages."""

from collections.abc import Awaitable
from operator import attrgetter
from typing import Annotated, Any, Literal

import msgspec
from msgspec import UNSET, Meta, UnsetType

from simpul_server.api.memory_classes import NEW_WORK
from simpul_server.api.names import Name, RequestId, RequestIdentity, encode_name, identity_of
from simpul_server.api.operation import Example, operation
from simpul_server.api.response_guarantees import PUBLISHED
from simpul_server.api.scope import Need
from simpul_server.error_registry import (
    BatchTooLarge,
    FieldInvalid,
    FieldMissing,
    PayloadTooLarge,
    StoreNearlyFull,
    TopicFull,
    TopicPaused,
    TopicSubscribed,
)
from simpul_server.limits import PUBLISH_BATCH_MAX
from simpul_server.queue import request_batcher
from simpul_server.queue.context import QueueContext
from simpul_server.queue.fields import (
    TOPIC_DEFAULT,
    Coalesce,
    DelayMs,
    DeliverAtMs,
    Headers,
    KeepFinishedMs,
    MaxDelayMs,
    Priority,
    TtlMs,
)
from simpul_server.queue.publishing import coalesce, outgoing
from simpul_server.queue.publishing.message import OutgoingMessage
from simpul_server.queue.refusals import refusal
from simpul_server.queue.topics import Topic
from simpul_server.store.scripts.script_reply import Reply

_DEAD = -1
"""Result of the script for a message whose id belongs to a dead letter."""
_FINISHED = -2
_message_fields = attrgetter(*OutgoingMessage.__struct_fields__)
"""Reads the fields that a request has in common with one message of a batch."""


class PublishRequest(msgspec.Struct, forbid_unknown_fields=True):
    """One message in `data`, or several in `messages`."""

    topic: Name = TOPIC_DEFAULT
    data: msgspec.Raw | UnsetType = UNSET
    """The message: any JSON, kept byte for byte. Required without `messages`."""
    id: Name | None = None
    delay_ms: DelayMs = 0
    priority: Priority = 0
    ttl_ms: TtlMs | None = None
    key: Name | None = None
    headers: Headers | None = None
    keep_finished_ms: KeepFinishedMs | UnsetType | None = UNSET
    deliver_at_ms: DeliverAtMs | UnsetType | None = UNSET
    coalesce: Coalesce | UnsetType | None = UNSET
    max_delay_ms: MaxDelayMs | UnsetType | None = UNSET
    messages: Annotated[list[OutgoingMessage], Meta(max_length=PUBLISH_BATCH_MAX)] | UnsetType = UNSET
    """Several messages, instead of the fields of one message. They are stored together in this order, or none is
    stored."""
    request_id: RequestId | None = None


class Published(msgspec.Struct, kw_only=True, omit_defaults=True):
    """The message is stored."""

    ok: Literal[True]
    """Always true."""
    id: str
    duplicate: bool = False
    """Whether the topic already had a message with this id. If so, the new one was not stored."""
    dead: bool = False
    """Whether the existing message is a dead letter. It is not delivered until it is redriven."""
    finished: bool = False
    """Whether the existing message has ended and is kept. Purge it to use its id again."""
    coalesced: bool = False
    """Whether the message has replaced the content of an undelivered one, whose id this is."""


class PublishedBatch(msgspec.Struct, kw_only=True):
    """All messages are stored."""

    ok: Literal[True]
    ids: list[str]
    """Ids of the messages, in the order of the request."""
    duplicates: list[str]
    """Ids that already existed. Their messages were not stored again."""
    dead: list[str] | UnsetType = UNSET
    """Duplicates whose existing message is a dead letter. Given only if there are any."""
    finished: list[str] | UnsetType = UNSET
    """Duplicates whose existing message has ended and is kept. Given only if there are any."""
    coalesced: list[int] | UnsetType = UNSET
    """Positions, from 0, of the messages that have replaced the content of an undelivered one. Given only if there are
    any."""


@operation(
    PUBLISHED,
    name="publishMessages",
    memory=NEW_WORK,
    needs=(Need("queue:publish", "topic"),),
    errors=(BatchTooLarge, PayloadTooLarge, StoreNearlyFull, TopicFull, TopicPaused, TopicSubscribed),
    payload_field="data",
    examples=(
        Example({"topic": "t", "data": {"x": 1}}, Published(ok=True, id="6vHk2mQ1-1")),
        Example(
            {"topic": "t", "messages": [{"data": 1}, {"data": 2}]},
            PublishedBatch(ok=True, ids=["6vHk2mQ1-2", "6vHk2mQ1-3"], duplicates=[]),
        ),
    ),
)
async def publish(queues: QueueContext, request: PublishRequest) -> Published | PublishedBatch:
    """Publish one message in `data`, or a batch in `messages`.

    Either all messages are stored or none.
    """
    if isinstance(request.messages, list):
        return await _publish_batch(queues, request, request.messages)
    message, topic = _message_of(request), queues.topics.get(request.topic)
    if message.coalesce:
        (message_id,), (result,) = await _coalesce(queues, request, [message])
        return _published(message_id, result)
    identity = identity_of("queue.publish", request, request.request_id)
    (message_id,) = queues.ids_of((message,), request.request_id)
    arguments = outgoing.arguments(message, message_id)
    is_delayed = arguments["delay_ms"] != 0
    if is_delayed or arguments["options"]:
        queues.require_fields_of((message,))
    copies = len(topic.subscriptions) or 1
    stored, reserves = None, {"reserves": queues.memory.reserves(topic.partition, copies)}
    if not topic.subscriptions and len(message.data) <= request_batcher.PAYLOAD_BYTES_MAX:
        stored = await queues.publishes.serve(topic, identity, arguments.values(), reserves)
    if stored is None:
        arguments |= reserves
        (stored,) = _stored(request, await _send(queues, topic, identity, arguments, is_delayed=is_delayed))
    queues.rates.published(topic, stored == 1)
    return _published(message_id, stored)


def _published(message_id: str, stored: int) -> Published:
    return Published(
        ok=True,
        id=message_id,
        duplicate=stored < 1,
        dead=stored == _DEAD,
        finished=stored == _FINISHED,
        coalesced=stored == coalesce.COALESCED,
    )


async def _publish_batch(
    queues: QueueContext, request: PublishRequest, messages: list[OutgoingMessage]
) -> PublishedBatch:
    if _has_single_message_fields(request):
        raise FieldInvalid(
            field="messages", reason="cannot be combined with data or what belongs to one message; put it inside"
        )
    check_ids(messages)
    if not messages:
        return PublishedBatch(ok=True, ids=[], duplicates=[])
    if any(message.coalesce for message in messages):
        ids, each = await _coalesce(queues, request, messages)
        coalesced = [position for position, stored in enumerate(each) if stored == coalesce.COALESCED]
        return msgspec.structs.replace(_published_batch(ids, each), coalesced=coalesced or UNSET)
    topic = queues.topics.get(request.topic)
    identity = identity_of("queue.publish", request, request.request_id)
    ids = queues.ids_of(messages, request.request_id)
    arguments = await outgoing.batch_arguments(messages, ids)
    arguments["reserves"] = queues.memory.reserves(topic.partition, len(ids) * (len(topic.subscriptions) or 1))
    is_delayed = any(message.delay_ms or message.deliver_at_ms for message in messages)
    if is_delayed or arguments["options"]:
        queues.require_fields_of(messages)
    each = _stored(request, await _send(queues, topic, identity, arguments, is_delayed=is_delayed))
    queues.rates.published(topic, each.count(1))
    return _published_batch(ids, each)


def _send(
    queues: QueueContext, topic: Topic, identity: RequestIdentity, arguments: dict[str, Any], *, is_delayed: bool
) -> Awaitable[Reply]:
    if not is_delayed and queues.scripts.takes_calls(topic.partition):
        queues.waiting_consumers.wake_early(topic)
    return queues.fan_out.publish(topic, identity, arguments, is_delayed=is_delayed)


async def _coalesce(
    queues: QueueContext, request: PublishRequest, messages: list[OutgoingMessage]
) -> tuple[list[str], list[int]]:
    """Publish messages of which at least one coalesces. Returns the id and the result of each."""
    topic, is_batch = queues.topics.get(request.topic), isinstance(request.messages, list)
    arguments = await coalesce.arguments(messages, queues.ids_of(messages, request.request_id), is_batch=is_batch)
    queues.scripts.require(coalesce.COALESCE, "coalesce")
    identity = identity_of("queue.publish", request, request.request_id)
    reserves = queues.memory.reserves(topic.partition, len(messages))
    reply = await queues.topics.call_with_all(coalesce.COALESCE, topic, identity, reserves=reserves, **arguments)
    if reply.code == "topic_subscribed":
        raise coalesce.subscriptions_refusal(messages, is_batch=is_batch)
    if not reply.is_ok:
        raise refusal(reply, request.topic, "", request.request_id)
    each = [message.stored for message in reply.messages]
    queues.rates.published(topic, each.count(1))
    return [message.id for message in reply.messages], each


def _published_batch(ids: list[str], each: list[int]) -> PublishedBatch:
    present = {message_id: stored for message_id, stored in zip(ids, each, strict=True) if stored < 1}
    dead = [message_id for message_id, stored in present.items() if stored == _DEAD]
    finished = [message_id for message_id, stored in present.items() if stored == _FINISHED]
    return PublishedBatch(ok=True, ids=ids, duplicates=list(present), dead=dead or UNSET, finished=finished or UNSET)


def _stored(request: PublishRequest, reply: Reply) -> list[int]:
    """The result for each message. Raises the refusal of the script."""
    if not reply.is_ok:
        raise refusal(reply, request.topic, "", request.request_id)
    stored: list[int] = reply.stored
    return stored


def _message_of(request: PublishRequest) -> OutgoingMessage:
    """The message of a request without a batch. Its id is checked, its payload is not."""
    if not isinstance(request.data, msgspec.Raw):
        raise FieldMissing(field="data")
    if request.id is not None:
        encode_name("id", request.id)
    return OutgoingMessage(*_message_fields(request))


def _has_single_message_fields(request: PublishRequest) -> bool:
    """Whether any field of a single message is given. Null and empty headers count as not given."""
    data, *values = _message_fields(request)
    if isinstance(data, msgspec.Raw) and bytes(data) != b"null":
        return True
    defaults = OutgoingMessage.__struct_defaults__
    if tuple(values) == defaults:  # the usual case, which one comparison shows
        return False
    return any(value not in (default, None, {}) for value, default in zip(values, defaults, strict=True))


def check_ids(messages: list[OutgoingMessage]) -> None:
    """Raises FieldInvalid for an id that is not a valid name, or that two messages have."""
    places: dict[str, int] = {}
    for position, message in enumerate(messages):
        if message.id is None:
            continue
        encode_name(f"messages[{position}].id", message.id)
        if places.setdefault(message.id, position) != position:
            raise FieldInvalid(
                field=f"messages[{position}].id", reason=f"is the id of messages[{places[message.id]}], too"
            )
