"""Read all messages of a queue with all their fields, for /queue/import."""

from base64 import urlsafe_b64decode, urlsafe_b64encode
from typing import Annotated, Literal, get_args

import msgspec
from msgspec import UNSET, Meta, UnsetType
from msgspec.structs import replace

from simpul_server.api.memory_classes import STORES_NOTHING
from simpul_server.api.names import Name
from simpul_server.api.operation import Example, operation
from simpul_server.api.response_guarantees import SHOWN
from simpul_server.api.scope import Need
from simpul_server.error_registry import FieldInvalid, SubscriptionUnknown
from simpul_server.limits import NACK_ERROR_LENGTH_MAX, NAME_BYTES_MAX, TRACEBACK_CHARS_MAX
from simpul_server.queue.admin.inspect import INSPECT
from simpul_server.queue.admin.journal_header import with_journal_header
from simpul_server.queue.admin.peek import MessageState
from simpul_server.queue.admin.saga_header import with_saga_header
from simpul_server.queue.admin.settings import is_subscription
from simpul_server.queue.context import QueueContext
from simpul_server.queue.fields import TOPIC_DEFAULT, KeepFinishedMs, OwnMaxDeliveries, Priority
from simpul_server.queue.jobs.wind_down import wind_down_of
from simpul_server.queue.records import RESULT_DROPPED, FinishedState, Job, last_delivery, message_of, result_of
from simpul_server.queue.steps.journal import Journal, decode_for_export
from simpul_server.queue.steps.outcomes import is_child_id
from simpul_server.queue.topics import Topic
from simpul_server.store.connection.congestion import CallPriority
from simpul_server.store.scripts.script_call import Script
from simpul_server.store.scripts.script_reply import Record, Reply

EXPORT = Script("queue.export", priority=CallPriority.NEW_REQUEST)

_StoredPart = Literal["inflight", "delayed", "waiting", "urgent", "ready", "dead", "finished"]
Part = Literal["inflight", "delayed", "waiting", "urgent", "ready", "released", "dead", "finished"]
"""In the order of reading. While deliveries are paused, messages move only to later parts, so none is missed.
`released` are the cleanups of the jobs that have failed since the first page. They may be in a part that was read."""
_PARTS: tuple[Part, ...] = get_args(Part)
_TIME_MS_MAX = 10**13 - 1
"""The record of a delivery has 13 digits for its time."""
MomentMs = Annotated[int, Meta(ge=1, le=_TIME_MS_MAX)]


class ExportedMessage(msgspec.Struct, forbid_unknown_fields=True, omit_defaults=True):
    """All that is stored of a message. Times are in milliseconds since 1970. Empty fields are left out."""

    id: Name
    """Id of the message."""
    state: MessageState
    """State of the message."""
    published_ms: MomentMs
    """Time of the publication."""
    data: msgspec.Raw
    """The payload, byte for byte."""
    priority: Priority = 0
    key: Name | None = None
    headers: dict[str, str] | None = None
    """Headers: strings by name, next to the payload. `simpul-journal` repeats parts of `journal`, and
    `simpul-saga` has the job's place in its saga. An import removes both."""
    expires_ms: MomentMs | None = None
    """When it is removed and no longer delivered."""
    until_ms: Annotated[float, Meta(ge=1, le=_TIME_MS_MAX)] | None = None
    """When a `delayed` message is due, when a `dead` one was dead-lettered, or until when a `finished` one is kept.
    Fractions order messages that are due together."""
    keep_finished_ms: KeepFinishedMs | None = None
    attempts: Annotated[int, Meta(ge=0, le=10**9)] = 0
    """Number of deliveries so far."""
    max_deliveries: OwnMaxDeliveries | UnsetType = UNSET
    delivered_ms: MomentMs | None = None
    """Time of the last delivery."""
    consumer: Annotated[str, Meta(max_length=NAME_BYTES_MAX)] = ""
    """Name of the last consumer that had it."""
    error: Annotated[str, Meta(max_length=NACK_ERROR_LENGTH_MAX)] = ""
    """Last error that a consumer reported."""
    reason: Annotated[str, Meta(max_length=NAME_BYTES_MAX)] = ""
    """Reason why it is a dead letter."""
    traceback: Annotated[str, Meta(max_length=TRACEBACK_CHARS_MAX)] = ""
    """End of the traceback with which it became a dead letter."""
    progress: msgspec.Raw | UnsetType = UNSET
    """Last progress that its consumer reported."""
    journal: Journal | UnsetType = UNSET
    """Its steps and signals, and the errors of its last attempts, if it is a durable job."""
    ended: FinishedState | None = None
    """How a `finished` message ended."""
    finished_ms: MomentMs | None = None
    """When a `finished` message ended."""
    result: msgspec.Raw | UnsetType = UNSET
    """Result of a `finished` message."""
    result_dropped: bool = False
    """Whether its result was not stored, because Redis was nearly full."""
    cancelling: bool = False
    """Whether it is in flight although its cancellation was requested. It is imported as a dead letter."""
    in_batch: bool = False
    """Whether it is a member of a batch. It is imported without the batch."""
    follows_batch: bool = False
    """Whether it waits for a batch to end. It is imported as a dead letter."""
    notes: msgspec.Raw | UnsetType = UNSET
    """Notes of `data`."""
    result_notes: msgspec.Raw | UnsetType = UNSET
    """Notes of `result`."""
    key_position: Annotated[int, Meta(ge=1, le=10**15)] | UnsetType = UNSET
    """Orders a dead letter among those of its ordering key. Without it, a redrive of a letter with a key needs
    `force`."""
    overtaken: bool | UnsetType = UNSET
    """Given if it is a dead letter, and a later message of its ordering key is done."""


class ExportRequest(msgspec.Struct, forbid_unknown_fields=True):
    """Which page of the messages to export."""

    topic: Name = TOPIC_DEFAULT
    subscription: Name | None = None
    cursor: Annotated[str, Meta(max_length=4 * NAME_BYTES_MAX, pattern="^[A-Za-z0-9_=-]*$")] = ""
    """Value of `cursor` in the previous page."""


class ExportedPage(msgspec.Struct, omit_defaults=True):
    """One page of the messages."""

    messages: list[ExportedMessage]
    """Messages of this page. Any page may be empty."""
    cursor: str | None
    """Value of `cursor` for the next page; null on the last page."""
    idle_ms: int | None = None
    """On the first page of a temporary subscription: its `idle_ms`."""
    streams: int = 0
    """Number of the messages of this page that have emitted. Their streams are not exported."""


class _Cursor(msgspec.Struct, array_like=True):
    part: Part
    member: bytes = b""
    place: Annotated[float, Meta(ge=0, le=2**53)] = 0
    began_ms: int = 0
    """Redis time of the first page."""
    urgent_member: bytes | None = None
    """Replaces `member` while `released` reads the urgent messages."""

    @property
    def stored_part(self) -> _StoredPart:
        """The part that the script reads. For `released`, these are the waiting and then the urgent messages."""
        if self.urgent_member is not None:
            return "urgent"
        return "waiting" if self.part == "released" else self.part

    def after(self, page: Reply) -> "_Cursor":
        """The cursor for the next page of the same part."""
        if self.urgent_member is None:
            return replace(self, place=float(page.place), member=page.member)
        return replace(self, place=float(page.place), urgent_member=page.member)

    def encode(self) -> str:
        return urlsafe_b64encode(msgspec.msgpack.encode(self)).decode()


class _Job(Job):
    keep_ms: int | None = None
    cleanup_of: str = ""
    has_stream: bool = False


_decode_job = msgspec.msgpack.Decoder(_Job).decode
EXAMPLE = ExportedMessage("order-17", "ready", 1_763_890_000_123, msgspec.Raw(b'{"x":1}'), key="customer-7")


@operation(
    SHOWN,
    name="exportMessages",
    memory=STORES_NOTHING,
    needs=(Need("queue:read", "topic"),),
    errors=(SubscriptionUnknown,),
    examples=(Example({"topic": "t"}, ExportedPage([EXAMPLE], None)),),
)
async def export(queues: QueueContext, request: ExportRequest) -> ExportedPage:
    """Show all messages with all their fields, page by page.

    While deliveries are paused, no message that stays in the topic is missed. One whose state changes may come twice.
    """
    topic, cursor = queues.topics.get(request.topic, request.subscription), _cursor_in(request.cursor)
    page = await _page_at(queues, topic, cursor)
    if topic.subscription is not None and not request.cursor:
        settings = (await queues.scripts.call(INSPECT, topic)).settings
        if not is_subscription(settings):
            raise SubscriptionUnknown(topic=topic.name, subscription=topic.subscription)
        page.idle_ms = msgspec.msgpack.decode(settings).get("idle_ms")
    return page


async def _page_at(queues: QueueContext, topic: Topic, cursor: _Cursor) -> ExportedPage:
    """Empty parts are skipped."""
    while True:
        page = await _read_page(queues, topic, cursor)
        cursor = replace(cursor, began_ms=cursor.began_ms or page.now_ms)
        part = cursor.stored_part
        messages = [_exported(topic, part, stored) for stored in page.messages]
        if cursor.part == "released":
            messages = [message for message in messages if _is_cleanup_since(message, cursor.began_ms)]
        with_stream = {stored.id for stored in page.messages if stored.job and _decode_job(stored.job).has_stream}
        streams = sum(message.id in with_stream for message in messages)
        if page.more:
            return ExportedPage(messages, cursor.after(page).encode(), streams=streams)
        if cursor.part == _PARTS[-1]:
            return ExportedPage(messages, None, streams=streams)
        cursor = _following(cursor)
        if messages:
            return ExportedPage(messages, cursor.encode(), streams=streams)


async def _read_page(queues: QueueContext, topic: Topic, cursor: _Cursor) -> Reply:
    page: Reply = await queues.scripts.call(
        EXPORT,
        topic,
        part=cursor.stored_part,
        member=cursor.member if cursor.urgent_member is None else cursor.urgent_member,
        place=str(int(cursor.place)) if cursor.stored_part == "ready" else repr(cursor.place),
        only_cleanups=1 if cursor.part == "released" else b"",
    )
    return page


def _is_cleanup_since(message: ExportedMessage, began_ms: int) -> bool:
    return message.published_ms >= began_ms and "cleanup-of" in (message.headers or ())


def _following(cursor: _Cursor) -> _Cursor:
    """The beginning of the next part."""
    if cursor.part == "released" and cursor.urgent_member is None:
        return _Cursor("released", began_ms=cursor.began_ms, urgent_member=b"")
    return _Cursor(_PARTS[_PARTS.index(cursor.part) + 1], began_ms=cursor.began_ms)


def _cursor_in(text: str) -> _Cursor:
    try:
        return msgspec.msgpack.decode(urlsafe_b64decode(text), type=_Cursor) if text else _Cursor(_PARTS[0])
    except ValueError:
        raise FieldInvalid(field="cursor", reason="is not the `cursor` of a previous page") from None


def _exported(topic: Topic, part: _StoredPart, stored: Record) -> ExportedMessage:
    message, last = message_of(stored.record), last_delivery(stored.delivered)
    job = _decode_job(stored.job) if stored.job else _Job()
    journal = decode_for_export(stored.journal) if stored.journal else UNSET
    # A message that is held back by a rate, or claimed for a move, returns to the head of the ready ones.
    state: MessageState = "ready" if part == "urgent" or (part == "delayed" and stored.has_turn) else part
    ended_id = stored.id
    if stored.wind_down and part == "waiting" and job.cleanup_of:
        ended_id = job.cleanup_of
        if wind_down_of(stored.wind_down).key:
            state = "ready"  # so that it is imported before the messages that wait for the wind-down's key
    headers = with_journal_header(None if message.headers is None else msgspec.json.decode(message.headers), journal)
    concurrent_waits = bool(journal and journal.concurrent_waits)
    result, result_notes = result_of(stored.result)
    return ExportedMessage(
        id=stored.id,
        state=state,
        published_ms=round(message.ts * 1000),
        data=message.data,
        priority=message.priority,
        key=message.key,
        headers=with_saga_header(
            headers, topic.name, stored.job, ended_id, stored.wind_down, concurrent_waits=concurrent_waits
        ),
        expires_ms=stored.expires_at or None,
        until_ms=float(stored.score) if state in ("delayed", "dead", "finished") else None,
        keep_finished_ms=job.keep_ms,
        attempts=last.attempts,
        max_deliveries=last.max_deliveries or UNSET,
        delivered_ms=last.at_ms,
        consumer=last.consumer,
        error=last.error,
        reason=stored.reason if state in ("dead", "finished") else "",
        traceback=stored.traceback,
        progress=msgspec.Raw(stored.progress) if stored.progress else UNSET,
        journal=journal,
        ended=job.state,
        finished_ms=job.finished_ms,
        result=result,
        result_dropped=stored.result == RESULT_DROPPED,
        cancelling=job.is_cancelled,
        in_batch=job.batch is not None and not is_child_id(stored.id) and state not in ("dead", "finished"),
        follows_batch=bool(stored.follows_batch),
        notes=message.notes,
        result_notes=result_notes,
        key_position=stored.key_position or UNSET,
        overtaken=bool(stored.is_overtaken) or UNSET,
    )
