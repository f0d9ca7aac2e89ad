"""Turn messages into arguments of the script queue.publish."""

from collections.abc import Callable, Sequence
from typing import Any

import msgspec
from msgspec import UNSET

from simpul_server.api.names import encode_name
from simpul_server.api.payload import check_payload
from simpul_server.error_registry import FieldInvalid, PayloadTooLarge
from simpul_server.limits import HEADERS_BYTES_MAX, PAYLOAD_BYTES_MAX
from simpul_server.queue.notes import check_with_notes
from simpul_server.queue.publishing.message import OutgoingMessage
from simpul_server.runtime.time_slices import TimeSlice

DEAD_LETTER_CAUSE_HEADERS = ("dead-reason", "dead-attempts", "dead-consumer", "dead-error", "dead-traceback")
HEADERS_OF_DEAD_LETTERS = frozenset(("dead-topic", "dead-subscription", "dead-id", *DEAD_LETTER_CAUSE_HEADERS))
"""The headers that a dead letter gets when it is moved to another topic.

They are removed from the messages that clients publish, because a redrive relies on them, and because scripts recognize
a moved dead letter by `dead-reason`.
"""
IN_MESSAGES = "messages[{}]."
"""The prefix of a field's name in an error about one message of a batch, as in `messages[3].data`."""
_encode = msgspec.json.Encoder().encode
_pack = msgspec.msgpack.Encoder().encode


class PublishOptions(msgspec.Struct, array_like=True, gc=False):
    """The options of a message, which scripts receive as a MessagePack list.

    lua/queue/lib/publishing/options.lua names the positions in that list. Add a new option at the end, and shift the
    positions in lua/queue/lib/publishing/coalescing.lua. Use `str` rather than `bytes`, because the MessagePack library
    in Redis has no binary type.
    """

    priority: int = 0
    ttl_ms: int = 0
    key: str = ""
    headers: str = ""
    """The headers as JSON, or an empty string if there are none."""
    keep_ms: int | None = None


def arguments(prefix: str, message: OutgoingMessage, message_id: str) -> dict[str, Any]:
    """Build the script arguments for one message, in the order that queue.publish_each expects.

    Raises FieldInvalid or PayloadTooLarge, with `prefix` before the name of the field.
    """
    payload = payload_of(prefix, message)
    options = options_of(prefix, message)
    packed = b"" if options is None else _pack([options])
    return {"id": message_id, "delay_ms": delay_of(prefix, message), "data": payload, "options": packed}


async def batch_arguments(
    messages: list[OutgoingMessage],
    ids: list[str],
    make_options: Callable[[str, OutgoingMessage], PublishOptions | None] | None = None,
    field_prefix: str = IN_MESSAGES,
) -> dict[str, Any]:
    """Build the script arguments for several messages. Raises the same errors as `arguments`.

    `field_prefix` is formatted with each message's position. If `make_options` is given, it replaces `options_of`.
    """
    make_options = make_options or options_of
    batch: list[bytes] = []
    options: list[PublishOptions | None] = []
    time_slice = TimeSlice()
    for position, message in enumerate(messages):
        prefix = field_prefix.format(position)
        delay = b"%d" % delay_of(prefix, message) if message.delay_ms or message.deliver_at_ms else b"0"
        batch += (ids[position].encode(), delay, payload_of(prefix, message))
        options.append(make_options(prefix, message))
        if time_slice.is_over:
            await time_slice.yield_to_loop()
    return {"batch": pack_texts(batch), "options": _pack(options) if any(options) else b""}


def payload_of(prefix: str, message: OutgoingMessage, limit_bytes: int = PAYLOAD_BYTES_MAX) -> bytes:
    """Return the script argument `data`, which includes the notes. Raises FieldInvalid or PayloadTooLarge."""
    if message.notes is UNSET:
        return check_payload(prefix + "data", message.data, limit_bytes)
    return check_with_notes(prefix + "data", message.data, prefix + "notes", message.notes, limit_bytes)


def delay_of(prefix: str, message: OutgoingMessage) -> int:
    """Return the script argument `delay_ms`: the delay, or the negated `deliver_at_ms`. Raises FieldInvalid."""
    if not message.deliver_at_ms:
        return message.delay_ms or 0
    if message.delay_ms:
        raise FieldInvalid(field=f"{prefix}deliver_at_ms", reason="cannot be combined with delay_ms")
    return -message.deliver_at_ms


def pack_texts(values: Sequence[bytes]) -> bytes:
    """Pack strings as one MessagePack list, which costs Redis less time than a separate argument for each."""
    parts = [b"\xdd%b" % len(values).to_bytes(4, "big")]  # the type "array 32"
    for value in values:
        parts += (b"\xdb%b" % len(value).to_bytes(4, "big"), value)  # the type "str 32"
    return b"".join(parts)


def options_of(prefix: str, message: OutgoingMessage) -> PublishOptions | None:
    """Check and return the options of a message, or None if it has none.

    Dead-letter headers are dropped rather than refused, because a client that publishes a dead letter again copies all
    its headers. Raises FieldInvalid or PayloadTooLarge, with `prefix` before the name of the field.
    """
    if message.coalesce:  # /queue/publish never gets here with this option, because coalesce.py clears it first
        raise FieldInvalid(field=f"{prefix}coalesce", reason="is not possible in a batch of jobs or an atomic group")
    if message.max_delay_ms:
        raise FieldInvalid(field=f"{prefix}max_delay_ms", reason="needs coalesce")
    keep_ms = None if message.keep_finished_ms is UNSET else message.keep_finished_ms
    if keep_ms is None and not (message.priority or message.ttl_ms or message.key is not None or message.headers):
        return None
    key = message.key or ""
    if message.key is not None:
        encode_name(f"{prefix}key", key)
    headers = ""
    own = message.headers
    if own and not HEADERS_OF_DEAD_LETTERS.isdisjoint(own):
        own = {name: value for name, value in own.items() if name not in HEADERS_OF_DEAD_LETTERS}
    if own:
        encoded = _encode(own)
        if len(encoded) > HEADERS_BYTES_MAX:
            raise PayloadTooLarge(field=f"{prefix}headers", size_bytes=len(encoded), limit_bytes=HEADERS_BYTES_MAX)
        headers = encoded.decode()
    return PublishOptions(message.priority or 0, message.ttl_ms or 0, key, headers, keep_ms)
