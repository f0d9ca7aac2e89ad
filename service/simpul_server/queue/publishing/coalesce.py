"""Publish messages that may replace an undelivered message of the same task and ordering key."""

from contextlib import suppress
from hashlib import blake2b
from typing import Any

import msgspec

from simpul_server.error_registry import FieldInvalid
from simpul_server.queue.publishing import outgoing
from simpul_server.queue.publishing.message import OutgoingMessage
from simpul_server.queue.publishing.outgoing import PublishOptions
from simpul_server.store.connection.congestion import CallPriority
from simpul_server.store.scripts.script_call import Script

COALESCE = Script("queue.coalesce", needs_memory=True, priority=CallPriority.NEW_REQUEST)
COALESCED = 2
"""Result of the script for a message that has replaced the content of another."""


class CoalescingOptions(PublishOptions):
    """The options of a message that coalesces, for lua/queue/lib/publishing/coalescing.lua."""

    group: str = ""
    max_delay_ms: int = 0


class _TaskCall(msgspec.Struct):
    task: str = ""


_decode_call = msgspec.json.Decoder(_TaskCall).decode


def group_of(key: str, data: msgspec.Raw) -> str:
    """Return a message's coalescing group: a hash of its ordering key and, if it is a job, its task.

    A message can replace only a message of the same group.
    """
    task = ""
    with suppress(msgspec.DecodeError, UnicodeDecodeError, RecursionError):  # the payload is no task call
        task = _decode_call(data).task
    return blake2b(f"{key}\0{task}".encode(), digest_size=16).hexdigest()


def with_group(options: PublishOptions, group: str, max_delay_ms: int = 0) -> CoalescingOptions:
    return CoalescingOptions(**msgspec.structs.asdict(options), group=group, max_delay_ms=max_delay_ms)


async def arguments(messages: list[OutgoingMessage], ids: list[str], field_prefix: str) -> dict[str, Any]:
    """Arguments of queue.coalesce. Raises FieldInvalid, PayloadTooLarge, naming the field."""
    return await outgoing.batch_arguments(messages, ids, _options_of, field_prefix)


def subscriptions_refusal(messages: list[OutgoingMessage], field_prefix: str) -> FieldInvalid:
    """Build the error for `coalesce` in a topic with subscriptions.

    The subscriptions share one stored payload. It cannot be replaced, because one of them may have delivered it.
    """
    position = next(position for position, message in enumerate(messages) if message.coalesce)
    field = field_prefix.format(position) + "coalesce"
    return FieldInvalid(field=field, reason="is not possible in a topic with subscriptions")


def _options_of(prefix: str, message: OutgoingMessage) -> PublishOptions | None:
    if not message.coalesce:
        return outgoing.options_of(prefix, message)
    max_delay_ms = message.max_delay_ms or 0
    if message.key is None:
        raise FieldInvalid(field=f"{prefix}coalesce", reason="needs a key, which says what the message replaces")
    if message.id is not None:
        reason = "cannot be combined with coalesce: the message may get the id of the one that it replaces"
        raise FieldInvalid(field=f"{prefix}id", reason=reason)
    if max_delay_ms and message.deliver_at_ms:
        raise FieldInvalid(field=f"{prefix}max_delay_ms", reason="needs a delay, not a time of delivery")
    if 0 < max_delay_ms < (message.delay_ms or 0):
        raise FieldInvalid(field=f"{prefix}max_delay_ms", reason="is shorter than the delay")
    options = outgoing.options_of(prefix, msgspec.structs.replace(message, coalesce=False, max_delay_ms=None))
    return with_group(options or PublishOptions(), group_of(message.key, message.data), max_delay_ms)
