"""Turn messages into arguments of the script queue.publish."""

from collections.abc import Callable, Sequence
from typing import Any

import msgspec
from msgspec import UNSET

from simpul_server.api.names import encode_name
from simpul_server.api.payload import check_payload
from simpul_server.error_registry import FieldInvalid, PayloadTooLarge
from simpul_server.limits import HEADERS_BYTES_MAX
from simpul_server.queue.publishing.message import OutgoingMessage
from simpul_server.runtime.time_slices import TimeSlice

DEAD_LETTER_CAUSE_HEADERS = ("dead-reason", "dead-attempts", "dead-consumer", "dead-error", "dead-traceback")
HEADERS_OF_DEAD_LETTERS = frozenset(("dead-topic", "dead-subscription", "dead-id", *DEAD_LETTER_CAUSE_HEADERS))
"""Headers of a dead letter that another topic sent here. Clients cannot publish them, because a redrive relies on them
and scripts recognise such a letter by `dead-reason`."""
IN_MESSAGES = "messages[{}]."
"""What errors put before the name of a message's field, with its position."""
_encode = msgspec.json.Encoder().encode
_pack = msgspec.msgpack.Encoder().encode


class PublishOptions(msgspec.Struct, array_like=True, gc=False):
    """The options of a message as scripts take them: a list that lua/queue/lib/publishing/options.lua names. Add new
    ones at the end, and move the positions in lua/queue/lib/publishing/coalescing.lua. They are texts, not bytes,
    because the packer in Lua has no type for bytes."""

    priority: int = 0
    ttl_ms: int = 0
    key: str = ""
    headers: str = ""
    """As JSON; empty for none."""
    keep_ms: int | None = None


def arguments(prefix: str, message: OutgoingMessage, message_id: str) -> dict[str, Any]:
    """Script arguments for one message, in the order of queue.publish_each. Raises FieldInvalid, PayloadTooLarge,
    naming the field after `prefix`."""
    payload = check_payload(prefix + "data", message.data)
    options = options_of(prefix, message)
    packed = b"" if options is None else _pack([options])
    return {"id": message_id, "delay_ms": delay_of(prefix, message), "data": payload, "options": packed}


async def batch_arguments(
    messages: list[OutgoingMessage],
    ids: list[str],
    make_options: Callable[[str, OutgoingMessage], PublishOptions | None] | None = None,
    field_prefix: str = IN_MESSAGES,
) -> dict[str, Any]:
    """Script arguments for several messages. Raises the same errors as `arguments`, with the position of the message
    in `field_prefix`. `make_options` stands in for `options_of`."""
    make_options = make_options or options_of
    batch: list[bytes] = []
    options: list[PublishOptions | None] = []
    time_slice = TimeSlice()
    for position, message in enumerate(messages):
        prefix = field_prefix.format(position)
        delay = b"%d" % delay_of(prefix, message) if message.delay_ms or message.deliver_at_ms else b"0"
        batch += (ids[position].encode(), delay, check_payload(prefix + "data", message.data))
        options.append(make_options(prefix, message))
        if time_slice.is_over:
            await time_slice.yield_to_loop()
    return {"batch": pack_texts(batch), "options": _pack(options) if any(options) else b""}


def delay_of(prefix: str, message: OutgoingMessage) -> int:
    """`delay_ms` for scripts, which take `deliver_at_ms` as a negative delay. Raises FieldInvalid."""
    if not message.deliver_at_ms:
        return message.delay_ms or 0
    if message.delay_ms:
        raise FieldInvalid(field=f"{prefix}deliver_at_ms", reason="cannot be combined with delay_ms")
    return -message.deliver_at_ms


def pack_texts(values: Sequence[bytes]) -> bytes:
    """Pack texts as a MessagePack list, which scripts unpack. This costs Redis less time than as many single
    arguments."""
    parts = [b"\xdd%b" % len(values).to_bytes(4, "big")]  # the type "array 32"
    for value in values:
        parts += (b"\xdb%b" % len(value).to_bytes(4, "big"), value)  # the type "str 32"
    return b"".join(parts)


def options_of(prefix: str, message: OutgoingMessage) -> PublishOptions | None:
    """Options of a message; None if it has none.

    Headers of a dead letter are left out: a client that publishes a dead letter again copies all its headers.

    `prefix` is put before the field name in an error. Raises FieldInvalid, PayloadTooLarge.
    """
    if message.coalesce:  # /queue/publish sends these through coalesce.py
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
