"""Store messages that /queue/export has read."""

from typing import Annotated, Any

import msgspec
from msgspec import Meta

from simpul_server.api.answer_guarantees import PUBLISHED
from simpul_server.api.caller import Caller
from simpul_server.api.names import Name, RequestId, encode_name
from simpul_server.api.operation import Example, operation
from simpul_server.api.payload import check_payload
from simpul_server.api.scope import Need
from simpul_server.error_registry import (
    FieldInvalid,
    FieldMissing,
    PayloadTooLarge,
    StoreNearlyFull,
    SubscriptionUnknown,
)
from simpul_server.limits import HEADERS_BYTES_MAX, PROGRESS_BYTES_MAX
from simpul_server.queue.admin.export import EXAMPLE, ExportedMessage
from simpul_server.queue.call_identities import CallIdentities
from simpul_server.queue.context import QueueContext
from simpul_server.queue.fields import TOPIC_DEFAULT
from simpul_server.queue.publishing.outgoing import HEADERS_OF_DEAD_LETTERS
from simpul_server.queue.records import RESULT_DROPPED
from simpul_server.runtime.clock import wall_s
from simpul_server.runtime.loop_turns import Turn
from simpul_server.store.connection.congestion import Rank
from simpul_server.store.scripts.multi_call_requests import Changes
from simpul_server.store.scripts.script_call import Script

IMPORT = Script("queue.import", needs_memory=True, rank=Rank.BEGINNING)

MESSAGES_MAX = 100
_HEADERS_BYTES_MAX = 20 * HEADERS_BYTES_MAX
"""Dead letters of other topics have their error and traceback in their headers."""
_STORED, _PRESENT, _TAKEN, _OVER = 1, 0, -1, -2
_CANCELLED = "cancelled while it was exported"
_WITHOUT_BATCH = "its batch was not imported: redrive it when the members have ended"


class ImportedMessage(ExportedMessage):
    """A message as /queue/export has shown it. Unknown fields are refused, because they would be lost."""


class ImportRequest(msgspec.Struct, forbid_unknown_fields=True):
    """Which messages to store."""

    messages: Annotated[list[ImportedMessage], Meta(max_length=MESSAGES_MAX)]
    """Messages as /queue/export shows them. Those of one ordering key are delivered in this order."""
    topic: Name = TOPIC_DEFAULT
    subscription: Name | None = None
    request_id: RequestId | None = None


class ImportedPage(msgspec.Struct):
    """What became of the messages."""

    stored: int
    """Number of messages that were stored."""
    present: int
    """Number of messages that were there already, with the same id and time of publication."""
    expired: int
    """Number of messages that were not stored because their life is over."""
    taken: list[str]
    """Ids of messages that were not stored because other messages have these ids."""


@operation(
    PUBLISHED,
    name="importMessages",
    path="/queue/import",
    needs=(Need("queue:manage", "topic"), Need("queue:publish", "topic")),
    errors=(PayloadTooLarge, StoreNearlyFull, SubscriptionUnknown),
    examples=(
        Example(
            {"topic": "t", "messages": [msgspec.json.decode(msgspec.json.encode(EXAMPLE))]}, ImportedPage(1, 0, 0, [])
        ),
    ),
)
async def import_messages(queues: QueueContext, request: ImportRequest, caller: Caller) -> ImportedPage:
    """Store exported messages in one queue, each in its state and with its past. Those in flight become ready.

    A pause, `max_length` and `dedup_ms` keep none out.
    """
    messages, turn = [], Turn()
    for position, one in enumerate(request.messages):
        messages.append(_as_stored(f"messages[{position}].", one))
        # Whoever redrives such a letter publishes it there.
        if one.headers and "dead-topic" in one.headers:
            caller.access.require("queue:publish", one.headers["dead-topic"])
        if turn.is_over:
            await turn.pass_on()
    stored = list((await queues.call(IMPORT, request, messages=msgspec.msgpack.encode(messages))).stored)
    identities = CallIdentities(IMPORT.name, request, request.request_id)
    with Changes(are_made=True):
        while rest := messages[len(stored) :]:  # the script stopped at its read budget
            reply = await queues.call(IMPORT, request, identities.next(), messages=msgspec.msgpack.encode(rest))
            stored += reply.stored
    taken = [one.id for one, outcome in zip(request.messages, stored, strict=True) if outcome == _TAKEN]
    return ImportedPage(stored.count(_STORED), stored.count(_PRESENT), stored.count(_OVER), taken)


def _as_stored(at: str, one: ExportedMessage) -> dict[str, Any]:
    """The message as the script takes it. `at` is put before the field name in a refusal."""
    _check(at, one)
    state = "ready" if one.state in ("waiting", "inflight") else one.state
    at_ms, reason = one.until_ms, one.reason or "imported"
    if one.cancelling or one.follows_batch:
        state, at_ms, reason = "dead", int(wall_s() * 1000), _CANCELLED if one.cancelling else _WITHOUT_BATCH
    job: dict[str, Any] = {} if one.keep_finished_ms is None else {"keep_ms": one.keep_finished_ms}
    result = None
    if state == "finished":
        job |= {"state": one.ended, "finished_ms": one.finished_ms}
        result = RESULT_DROPPED.decode() if one.result_dropped else _text_of(at + "result", one.result) or ""
    has_died = state == "dead" or (state == "finished" and one.ended == "dead")
    fields = {
        "id": one.id,
        "data": _text_of(at + "data", one.data),
        "state": state,
        "published_ms": one.published_ms,
        "priority": one.priority,
        "expires_at": one.expires_ms or 0,
        "key": one.key or "",
        "headers": _headers_of(at, one.headers) if one.headers else "",
        "at_ms": at_ms if at_ms is None or state == "delayed" else int(at_ms),
        "attempts": one.attempts,
        "consumer": one.consumer,
        "delivered_ms": one.delivered_ms or (one.published_ms if one.attempts or one.error else None),
        "error": one.error.replace("\0", "") or None,
        "reason": reason if has_died else None,
        "traceback": one.traceback if has_died and one.traceback else None,
        "job": job or None,
        "result": result,
        "progress": _text_of(at + "progress", one.progress, PROGRESS_BYTES_MAX),
    }
    return {name: value for name, value in fields.items() if value is not None}


def _check(at: str, one: ExportedMessage) -> None:
    names = {"id": one.id, "key": one.key, "consumer": one.consumer, "reason": one.reason}
    for field, name in names.items():
        if name:
            encode_name(at + field, name)
    needed = {"delayed": ("until_ms",), "dead": ("until_ms",), "finished": ("until_ms", "ended", "finished_ms")}
    for field in needed.get(one.state, ()):
        if getattr(one, field) is None:
            raise FieldMissing(field=at + field)


def _text_of(field: str, raw: msgspec.Raw | msgspec.UnsetType, *limit_bytes: int) -> str | None:
    return check_payload(field, raw, *limit_bytes).decode() if isinstance(raw, msgspec.Raw) else None


def _headers_of(at: str, headers: dict[str, str]) -> str:
    """Unlike a publish, an import keeps the headers of dead letters. A redrive reads names in them."""
    for name in HEADERS_OF_DEAD_LETTERS.intersection(headers, ("dead-topic", "dead-subscription", "dead-id")):
        encode_name(f"{at}headers.{name}", headers[name])
    if not headers.get("dead-attempts", "0").isdecimal():
        raise FieldInvalid(field=f"{at}headers.dead-attempts", reason="is no number")
    encoded = msgspec.json.encode(headers)
    if len(encoded) > _HEADERS_BYTES_MAX:
        raise PayloadTooLarge(field=f"{at}headers", size_bytes=len(encoded), limit_bytes=_HEADERS_BYTES_MAX)
    return encoded.decode()
