"""Publish a batch of jobs, and the message that follows when all have ended."""

from typing import Annotated

import msgspec
from msgspec import Meta

from simpul_server.api.memory_classes import NEW_WORK
from simpul_server.api.names import Name, RequestId, encode_name, identity_of
from simpul_server.api.operation import Example, operation
from simpul_server.api.payload import check_payload
from simpul_server.api.response_guarantees import PUBLISHED
from simpul_server.api.scope import Need
from simpul_server.error_registry import (
    BY_CODE,
    BatchClosed,
    BatchTooLarge,
    BatchUnknown,
    FieldInvalid,
    PayloadTooLarge,
    StoreNearlyFull,
    TopicFull,
    TopicPaused,
)
from simpul_server.errors import SimpulError
from simpul_server.limits import BATCH_OPEN_MS_DEFAULT, BATCH_OPEN_MS_MAX, PUBLISH_BATCH_MAX
from simpul_server.queue.context import QueueContext
from simpul_server.queue.fields import TOPIC_DEFAULT
from simpul_server.queue.publishing import outgoing
from simpul_server.queue.publishing.message import OutgoingMessage
from simpul_server.queue.publishing.publish import check_ids
from simpul_server.queue.refusals import refusal
from simpul_server.runtime import system_calls
from simpul_server.store.connection.congestion import Rank
from simpul_server.store.scripts.script_call import Script
from simpul_server.store.scripts.script_reply import Reply

BATCH = Script("queue.batch", needs_memory=True, rank=Rank.BEGINNING)
_COUNTS = ("batch-total", "batch-failed")
"""Headers that a script adds when the last member has ended."""
_WHY_INVALID = {
    "topic": "has subscriptions, in each of which the members would end; publish the batch to a topic without any",
    "then.id": "is the id of a message that the topic has or remembers; choose another one, or none",
}


class BatchRequest(msgspec.Struct, forbid_unknown_fields=True):
    """Members of a batch and, in its last request, the message that follows them."""

    topic: Name = TOPIC_DEFAULT
    batch: Name | None = None
    """Id of the open batch that gets the messages. Without it, a new batch is opened."""
    messages: Annotated[list[OutgoingMessage], Meta(max_length=PUBLISH_BATCH_MAX)] = []
    """New members. They can be delivered at once."""
    then: OutgoingMessage | None = None
    """Closes the batch. This message waits in the same topic until every member has ended. It then has the headers
    `batch`, `batch-total` and `batch-failed`."""
    open_ms: Annotated[int, Meta(ge=1_000, le=BATCH_OPEN_MS_MAX)] = BATCH_OPEN_MS_DEFAULT
    """Milliseconds after which the batch expires unless another request adds to it or closes it. Its members stay,
    as ordinary messages."""
    request_id: RequestId | None = None


class BatchPublished(msgspec.Struct):
    """The messages are stored."""

    batch: str
    """Id of the batch."""
    ids: list[str]
    """Ids of `messages`, in the order of the request."""
    duplicates: list[str]
    """Ids that already existed. Their messages were not stored again, and did not become members."""
    total: int
    """Number of members so far."""
    then_id: str | None
    """Id of the message that follows; null while the batch is open."""


@operation(
    PUBLISHED,
    name="publishBatch",
    memory=NEW_WORK,
    needs=(Need("queue:publish", "topic"),),
    errors=(BatchClosed, BatchTooLarge, BatchUnknown, PayloadTooLarge, StoreNearlyFull, TopicFull, TopicPaused),
    payload_field="messages",
    examples=(
        Example(
            {"topic": "t", "messages": [{"id": "page-1", "data": 1}], "then": {"data": "all pages"}},
            BatchPublished("b-6f1c0e52a9d34b7788e0", ["page-1"], [], 1, "6vHk2mQ1-2"),
        ),
    ),
)
async def batch(queues: QueueContext, request: BatchRequest) -> BatchPublished:
    """Publish members of a batch, and with `then` one more message that is delivered when all of them have ended.

    The request is atomic.
    """
    topic = queues.topics.get(request.topic)
    # Never derived from the request id: members may outlive their batch, and must not count in a later one.
    name = request.batch or f"b-{system_calls.random_bytes(10).hex()}"
    encode_name("batch", name)
    check_ids(request.messages)
    messages = [*request.messages, *_following(request, name)]
    ids = queues.ids_of(messages, request.request_id)
    reply = await queues.topics.call_with_all(
        BATCH,
        topic,
        identity_of(BATCH.name, request, request.request_id),
        name=name,
        is_new=b"" if request.batch else 1,
        open_ms=request.open_ms,
        closes=1 if request.then else b"",
        reserves=queues.memory.reserves(topic.partition, len(ids)),
        **await outgoing.batch_arguments(messages, ids),
    )
    if not reply.is_ok:
        raise _refusal(reply, request)
    then_id = ids.pop() if request.then else None
    duplicates = [message_id for message_id, stored in zip(ids, reply.stored, strict=True) if not stored]
    queues.rates.published(topic, len(messages) - len(duplicates))
    return BatchPublished(reply.name, ids, duplicates, reply.total, then_id)


def _following(request: BatchRequest, name: str) -> list[OutgoingMessage]:
    """The message in `then`, if there is one. It is checked here so that a refusal names its field."""
    then = request.then
    if then is None:
        return []
    if then.delay_ms or then.deliver_at_ms:
        field = "then.delay_ms" if then.delay_ms else "then.deliver_at_ms"
        raise FieldInvalid(field=field, reason="is not possible: the message waits for its batch")
    if then.id is not None:
        encode_name("then.id", then.id)
        if any(message.id == then.id for message in request.messages):
            raise FieldInvalid(field="then.id", reason="is the id of one of the messages, too")
    own = {header: text for header, text in (then.headers or {}).items() if header not in _COUNTS}
    then = msgspec.structs.replace(then, headers={**own, "batch": name})
    check_payload("then.data", then.data)
    outgoing.options_of("then.", then)
    return [then]


def _refusal(reply: Reply, request: BatchRequest) -> SimpulError:
    if reply.code == "field_invalid":
        return FieldInvalid(field=reply.field, reason=_WHY_INVALID[reply.field])
    if reply.code in ("batch_unknown", "batch_closed"):
        return BY_CODE[reply.code](topic=request.topic, batch=request.batch)
    return refusal(reply, request.topic, request_id=request.request_id)
