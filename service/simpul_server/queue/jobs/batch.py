"""Publish a batch of jobs, and the message that follows when all have ended."""

from hashlib import blake2b
from typing import Annotated, Any

import msgspec
from msgspec import UNSET, Meta, UnsetType

from simpul_server.api.caller import Caller
from simpul_server.api.memory_classes import NEW_WORK
from simpul_server.api.names import Name, RequestId, encode_name, identity_of
from simpul_server.api.operation import Example, operation
from simpul_server.api.response_guarantees import PUBLISHED
from simpul_server.api.scope import Need
from simpul_server.error_registry import (
    BY_CODE,
    BatchClosed,
    BatchTooLarge,
    BatchUnknown,
    ExpiresBeforeDue,
    FieldInvalid,
    PayloadTooLarge,
    StoreNearlyFull,
    TopicFull,
    TopicPaused,
)
from simpul_server.errors import SimpulError
from simpul_server.limits import BATCH_OPEN_MS_DEFAULT, BATCH_OPEN_MS_MAX, PUBLISH_BATCH_MAX, TOPIC_LENGTH_MAX
from simpul_server.queue.context import QueueContext
from simpul_server.queue.fields import TOPIC_DEFAULT
from simpul_server.queue.jobs.find_batch import FIND_BATCH
from simpul_server.queue.publishing import outgoing
from simpul_server.queue.publishing.duplicates import ExistingMessage, describe_existing
from simpul_server.queue.publishing.message import OutgoingMessage
from simpul_server.queue.publishing.publish import check_ids
from simpul_server.queue.refusals import refusal
from simpul_server.runtime import system_calls
from simpul_server.store.connection.congestion import CallPriority
from simpul_server.store.scripts.multi_call_requests import Changes
from simpul_server.store.scripts.script_call import Script
from simpul_server.store.scripts.script_reply import Reply

BATCH = Script("queue.batch", needs_memory=True, priority=CallPriority.NEW_REQUEST)
_COUNTS = ("batch-total", "batch-failed")
"""Headers that a script adds when the last member has ended."""
_STORED, _TAKEN, _REPEATED = 1, 0, -1
"""Results of the script for a message."""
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
    id: Name | UnsetType | None = UNSET
    """An id that you choose for the batch, instead of `batch`. Give it in each request. The requests can then be
    repeated, with the same messages in the same order, until an hour after the last member has ended: they return the
    same batch, or complete it if it is still open."""
    offset: Annotated[int, Meta(ge=0, le=TOPIC_LENGTH_MAX)] | UnsetType = UNSET
    """With `id`: how many `messages` the requests before this one had together. Without it: 0."""
    describe_duplicates: bool | UnsetType = UNSET
    dry_run: bool | UnsetType = UNSET
    """Stores nothing. The response has only `duplicates` and `existing`, for the ids that the topic has now."""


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
    repeated: int | UnsetType = UNSET
    """With `id`: how many of the first `messages` were skipped, because an earlier request had these positions."""
    differs: bool | UnsetType = UNSET
    """True if earlier requests with this `id` had other messages, or another number of them. Those stay, so `ids` may
    name messages that do not exist. Given only then."""
    existing: list[ExistingMessage] | UnsetType = UNSET
    """With `describe_duplicates`: the message that has the id of each of `duplicates`, if there are any."""


@operation(
    PUBLISHED,
    name="publishBatch",
    memory=NEW_WORK,
    needs=(Need("queue:publish", "topic"),),
    errors=(
        BatchClosed,
        BatchTooLarge,
        BatchUnknown,
        ExpiresBeforeDue,
        PayloadTooLarge,
        StoreNearlyFull,
        TopicFull,
        TopicPaused,
    ),
    payload_field="messages",
    examples=(
        Example(
            {"topic": "t", "messages": [{"id": "page-1", "data": 1}], "then": {"data": "all pages"}},
            BatchPublished("b-6f1c0e52a9d34b7788e0", ["page-1"], [], 1, "6vHk2mQ1-2"),
        ),
    ),
)
async def batch(queues: QueueContext, request: BatchRequest, caller: Caller) -> BatchPublished:
    """Publish members of a batch, and with `then` one more message that is delivered when all of them have ended.

    The request is atomic.
    """
    if request.id and request.batch:
        raise FieldInvalid(field="id", reason="cannot be combined with batch; give the id in each request")
    if request.offset and not request.id:
        raise FieldInvalid(field="offset", reason="needs id")
    check_ids(request.messages)
    topic = queues.topics.get(request.topic)
    if request.dry_run:
        existing = await describe_existing(
            queues, topic, await _payloads_of_new_positions(queues, request), caller.access
        )
        taken = [message for message in existing.values() if message.state != "gone" or not message.same_task]
        return BatchPublished("", [], [message.id for message in taken], 0, None, existing=taken or UNSET)
    response = await _store(queues, request)
    if request.describe_duplicates and response.duplicates:
        payloads = {id: message.data for id, message in zip(response.ids, request.messages, strict=True)}
        duplicates = {id: payloads[id] for id in response.duplicates}
        with Changes(are_made=True):
            response.existing = list((await describe_existing(queues, topic, duplicates, caller.access)).values())
    return response


async def _payloads_of_new_positions(queues: QueueContext, request: BatchRequest) -> dict[str, msgspec.Raw]:
    """The `data` of the messages with an id, without those that a repeated batch would skip."""
    repeated = 0
    if request.id:
        topic = queues.topics.get(request.topic)
        found = await queues.scripts.call(FIND_BATCH, topic, name=encode_name("id", request.id))
        if found.is_ok:
            repeated = len(request.messages) if found.then_id else max(found.positions - (request.offset or 0), 0)
    return {message.id: message.data for message in request.messages[repeated:] if message.id}


async def _store(queues: QueueContext, request: BatchRequest) -> BatchPublished:
    if request.id:
        try:
            return await _publish_with_id(queues, request, request.id)
        except BatchUnknown:  # another request may have opened the batch since it was looked up, or it has expired
            return await _publish_with_id(queues, request, request.id)
    # Never derived from the request id: members may outlive their batch, and must not count in a later one.
    name = request.batch or f"b-{system_calls.random_bytes(10).hex()}"
    encode_name("batch", name)
    messages = [*request.messages, *_following(request, name)]
    ids = queues.ids_of(messages, request.request_id)
    return await _publish(queues, request, messages, ids, name=name, is_new=not request.batch)


async def _publish_with_id(queues: QueueContext, request: BatchRequest, name: str) -> BatchPublished:
    """Messages without an id are named after the batch's stem and their position, so a repeat names them alike."""
    encoded_name = encode_name("id", name)
    messages = [*request.messages, *_following(request, name)]
    found = await queues.scripts.call(FIND_BATCH, queues.topics.get(request.topic), name=encoded_name)
    if found.is_ok and not found.stem:
        raise FieldInvalid(field="id", reason="names a batch that was opened without an id; give it as batch")

    stem = found.stem if found.is_ok else system_calls.random_bytes(10).hex()
    offset = request.offset or 0
    ids = [message.id or f"{stem}-{position}" for position, message in enumerate(request.messages, offset + 1)]
    if request.then:
        ids.append(request.then.id or f"{stem}-then")
    is_first_request = offset == 0
    is_new = is_first_request and not found.is_ok
    digest = _digest(request.messages) if is_first_request else ""

    published = await _publish(
        queues, request, messages, ids, name=name, is_new=is_new, stem=stem, digest=digest, offset=offset
    )
    if found.is_ok:
        published.then_id = found.then_id or published.then_id
        has_other_members = is_first_request and digest != found.digest
        if has_other_members or _has_other_length(found, offset + len(request.messages), closes=bool(request.then)):
            published.differs = True
    return published


def _has_other_length(found: Reply, end: int, *, closes: bool) -> bool:
    """Whether a request whose last member has the position `end` contradicts the stored batch."""
    positions: int = found.positions
    is_closed = bool(found.then_id)
    return (is_closed and end > positions) or (closes and end < positions)


def _digest(members: list[OutgoingMessage]) -> str:
    """Recognizes the members of a batch's first request. Headers are left out, because those of a trace change."""
    return blake2b(msgspec.json.encode([member.id or [member.data] for member in members]), digest_size=8).hexdigest()


async def _publish(
    queues: QueueContext,
    request: BatchRequest,
    messages: list[OutgoingMessage],
    ids: list[str],
    *,
    is_new: bool,
    **arguments: Any,
) -> BatchPublished:
    """`messages` and `ids` end with the message that follows, if there is one."""
    topic = queues.topics.get(request.topic)
    reply = await queues.topics.call(
        BATCH,
        topic,
        identity_of(BATCH.name, request, request.request_id),
        open_ms=request.open_ms,
        is_new=1 if is_new else b"",
        closes=1 if request.then else b"",
        reserves=queues.memory.reserves(topic.partition, len(ids)),
        **arguments,
        **await outgoing.batch_arguments(messages, ids),
    )
    if not reply.is_ok:
        queues.pause_refusals.record_if_paused(reply, request.topic)
        raise _refusal(reply, request)
    then_id = ids.pop() if request.then else None
    duplicates = [message_id for message_id, stored in zip(ids, reply.stored, strict=True) if stored == _TAKEN]
    repeated = reply.stored.count(_REPEATED)
    is_repeat = repeated > 0 and repeated == len(ids)
    stored_count = reply.stored.count(_STORED)
    if then_id and not is_repeat:
        stored_count += 1
    queues.rates.published(topic, stored_count)
    return BatchPublished(reply.name, ids, duplicates, reply.total, then_id, repeated if request.id else UNSET)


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
    outgoing.payload_of("then.", then)
    outgoing.options_of("then.", then)
    return [then]


def _refusal(reply: Reply, request: BatchRequest) -> SimpulError:
    if reply.code == "field_invalid":
        return FieldInvalid(field=reply.field, reason=_WHY_INVALID[reply.field])
    if reply.code in ("batch_unknown", "batch_closed"):
        return BY_CODE[reply.code](topic=request.topic, batch=request.batch or request.id)
    return refusal(reply, request.topic, request_id=request.request_id)
