"""Store the `max_deliveries` of a consumer's tasks with the jobs that it has just taken."""

from collections.abc import Iterable, Mapping
from typing import Protocol

import msgspec

from simpul_server.queue.delivery import receipt_format
from simpul_server.queue.publishing.message import Message
from simpul_server.queue.topics import Topic, Topics
from simpul_server.store.connection.congestion import CallPriority
from simpul_server.store.scripts.script_call import Script

LIMIT_DELIVERIES = Script("queue.limit_deliveries", priority=CallPriority.COMPLETION)


class _Delivery(Protocol):
    receipt: str
    message: Message


class _Job(msgspec.Struct):
    task: str


_decode_job = msgspec.json.Decoder(_Job).decode


async def store_task_limits(
    topics: Topics, topic: Topic, deliveries: Iterable[_Delivery], limits: Mapping[str, int]
) -> None:
    """Makes one call for all deliveries, or none if `limits` names none of their tasks."""
    items: list[str | int] = []
    for delivery in deliveries:
        task = _task_of(delivery.message)
        if task is not None and task in limits:
            items += (*receipt_format.parse("receipt", delivery.receipt), limits[task])
    if items:
        await topics.call(LIMIT_DELIVERIES, topic, items=items)


def _task_of(message: Message) -> str | None:
    """None if the message is not a job."""
    try:
        return _decode_job(message.data).task
    except (ValueError, RecursionError):
        return None
