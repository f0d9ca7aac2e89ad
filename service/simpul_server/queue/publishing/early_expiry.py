"""Warn of published messages that expire before they are due.

The retention is read by a separate call, so the scripts that publish, and the outcomes that they keep, need not know.
"""

from collections.abc import Iterable
from typing import NamedTuple

from msgspec import UNSET, UnsetType

from simpul_server.errors import SimpulError
from simpul_server.queue.context import QueueContext
from simpul_server.queue.publishing.message import OutgoingMessage
from simpul_server.queue.topics import Topic
from simpul_server.store.scripts import capabilities
from simpul_server.store.scripts.script_call import Script

RETENTION = Script("queue.retention")


class _Retention(NamedTuple):
    """The shortest retention among the queues of a topic."""

    now_ms: int = 0
    """Redis time; 0 if it could not be read."""
    duration_ms: int = 0
    """0 if there is none."""
    subscription: str | None = None


def is_delayed(message: OutgoingMessage) -> bool:
    return bool(message.delay_ms or message.deliver_at_ms)


async def warning_for(queues: QueueContext, topic: Topic, stored: Iterable[OutgoingMessage]) -> str | UnsetType:
    """The warning for the first of the stored messages that expires before it is due."""
    delayed = list(filter(is_delayed, stored))
    if not delayed:
        return UNSET
    retention = await _read_retention(queues, topic)
    for message in delayed:
        delay_ms = message.delay_ms or 0
        if message.deliver_at_ms and retention.now_ms:
            delay_ms = message.deliver_at_ms - retention.now_ms
        if limit := _exceeded_limit(delay_ms, message.ttl_ms or 0, retention):
            return (
                f"A message of {topic.name!r} expires before it is due, and is never delivered unless it is kicked: "
                f"its delay is {_seconds(delay_ms)}, and {limit} counts from the publish. "
                "Make that time longer than the delay."
            )
    return UNSET


def _exceeded_limit(delay_ms: int, ttl_ms: int, retention: _Retention) -> str | None:
    if 0 < ttl_ms <= delay_ms:
        return f"its TTL of {_seconds(ttl_ms)}"
    if not 0 < retention.duration_ms <= delay_ms:
        return None
    if retention.subscription is None:
        return f"the topic's retention of {_seconds(retention.duration_ms)}"
    return f"the retention of {_seconds(retention.duration_ms)} in the subscription {retention.subscription!r}"


def _seconds(duration_ms: int) -> str:
    return f"{duration_ms / 1000:.15g} s"


async def _read_retention(queues: QueueContext, topic: Topic) -> _Retention:
    if not queues.scripts.supports(capabilities.RETENTION_LOOKUP):
        return _Retention()
    targets = [queues.topics.get(topic.name, name) for name in topic.subscriptions] or [topic]
    keys = [topic.partition.settings + target.name_in_keys for target in targets]
    try:
        reply = await queues.scripts.call(RETENTION, topic.partition, keys=keys)
    except SimpulError:
        return _Retention()  # the messages are stored, which an error in the response would deny
    limited = [
        _Retention(reply.now_ms, duration_ms, target.subscription)
        for target, duration_ms in zip(targets, reply.retentions_ms, strict=True)
        if duration_ms
    ]
    return min(limited, key=lambda retention: retention.duration_ms, default=_Retention(reply.now_ms))
