"""Show messages without consuming them."""

from typing import Annotated, Any, Literal

import msgspec
from msgspec import Meta

from simpul_server.api.memory_classes import STORES_NOTHING
from simpul_server.api.names import Name
from simpul_server.api.operation import Example, operation
from simpul_server.api.response_guarantees import SHOWN
from simpul_server.api.scope import Need
from simpul_server.error_registry import SubscriptionUnknown
from simpul_server.limits import PEEK_MAX, TOPIC_LENGTH_MAX
from simpul_server.queue.admin.inspect import check_known
from simpul_server.queue.context import QueueContext
from simpul_server.queue.fields import TOPIC_DEFAULT
from simpul_server.queue.publishing.message import Message
from simpul_server.queue.records import FinishedState, expiry_of, job_of, last_delivery, message_of
from simpul_server.store.connection.congestion import Rank
from simpul_server.store.scripts.script_call import Script
from simpul_server.store.scripts.script_reply import Record, Reply

PEEK = Script("queue.peek", rank=Rank.BEGINNING)

MessageState = Literal["ready", "delayed", "inflight", "waiting", "dead", "finished"]
"""State of a message. `waiting`: another message of its ordering key, or its batch, comes first. `finished`: it has
ended and is kept."""


class PeekRequest(msgspec.Struct, forbid_unknown_fields=True):
    """Which page of the messages to show."""

    topic: Name = TOPIC_DEFAULT
    subscription: Name | None = None
    state: MessageState = "ready"
    """State of the messages to show."""
    offset: Annotated[int, Meta(ge=0, le=TOPIC_LENGTH_MAX)] = 0
    """Number of messages to skip: 0, or `next` of the previous page."""
    max: Annotated[int, Meta(ge=1, le=PEEK_MAX)] = 20
    """Largest number of messages in a page."""


class StoredMessage(msgspec.Struct, omit_defaults=True):
    """A message and its last delivery."""

    id: str
    message: Message
    """The published message."""
    attempts: int = 0
    """Number of deliveries so far."""
    consumer: str = ""
    """Name of the last consumer that had it."""
    until_ms: int | None = None
    """End of the delay or of the visibility timeout, the time when it became a dead letter, or until which it is
    kept, in milliseconds since 1970."""
    reason: str = ""
    """Reason why it is a dead letter."""
    error: str = ""
    """Last error that a consumer reported with a nack."""
    delivered_ms: int | None = None
    """Time of the last delivery, in milliseconds since 1970 by the clock of Redis."""
    traceback: str = ""
    """End of the traceback with which it became a dead letter."""
    cancelling: bool = False
    """Whether it is in flight although its cancellation was requested."""
    finished_ms: int | None = None
    """Time of its end, if it is kept, in milliseconds since 1970 by the clock of Redis."""
    batch: str | None = None
    """Id of the batch of which it is a member."""
    expires_ms: int | None = None
    """End of its `ttl_ms`, in milliseconds since 1970. It no longer applies to a message that has ended."""
    keep_finished_ms: int | None = None
    """The message's own `keep_finished_ms`, if it was published with one."""


class Peeked(StoredMessage):
    """A message and its last delivery."""

    state: FinishedState | None = None
    """How a finished message ended. /queue/find shows its result."""


class PeekedPage(msgspec.Struct):
    """One page of the messages."""

    messages: list[Peeked]
    """Messages of this page."""
    next: int | None
    """Value of `offset` for the next page; null on the last page."""
    now_ms: int
    """Time of the response, in milliseconds since 1970 by the clock of Redis."""


_DEAD = Peeked(
    "order-17",
    Message(1763890000.123, msgspec.Raw(b'{"x":1}')),
    5,
    "c1",
    1_763_890_300_000,
    "max_deliveries",
    "no paper",
    1_763_890_270_000,
)


@operation(
    SHOWN,
    name="peekMessages",
    memory=STORES_NOTHING,
    needs=(Need("queue:read", "topic"),),
    errors=(SubscriptionUnknown,),
    examples=(Example({"topic": "t", "state": "dead"}, PeekedPage([_DEAD], None, 1_763_890_400_000)),),
)
async def peek(queues: QueueContext, request: PeekRequest) -> PeekedPage:
    """Show the messages in one state, page by page."""
    topic = queues.topics.get(request.topic, request.subscription)
    if request.state == "finished":
        queues.require_job_support("finished")
    reply = await queues.scripts.call(PEEK, topic, state=request.state, offset=request.offset, limit=request.max)
    if not reply.messages:
        await check_known(queues, topic)
    messages = [Peeked(**stored_fields(stored.id, stored)) for stored in reply.messages]
    return PeekedPage(messages, reply.next if reply.next >= 0 else None, reply.now_ms)


def stored_fields(message_id: str, found: Record | Reply) -> dict[str, Any]:
    """The fields of Peeked."""
    last, job = last_delivery(found.delivered), job_of(found.job)
    return {
        "id": message_id,
        "message": message_of(found.record),
        "attempts": last.attempts,
        "consumer": last.consumer,
        "until_ms": found.at_ms or None,
        "reason": found.reason,
        "error": last.error,
        "delivered_ms": last.at_ms,
        "traceback": found.traceback,
        "cancelling": job.is_cancelled,
        "finished_ms": job.finished_ms,
        "batch": job.batch,
        "expires_ms": expiry_of(found.record),
        "keep_finished_ms": job.keep_ms,
        "state": job.state,
    }
