"""Extend the time for which a delivered message stays hidden."""

from typing import Literal

import msgspec
from msgspec import UNSET, UnsetType

from simpul_server.api.memory_classes import BEGUN
from simpul_server.api.names import Name, RequestId
from simpul_server.api.operation import Example, operation
from simpul_server.api.payload import check_payload
from simpul_server.api.response_guarantees import DELIVERED
from simpul_server.api.scope import Need
from simpul_server.error_registry import ExtensionTooLong, PayloadTooLarge
from simpul_server.limits import PROGRESS_BYTES_MAX
from simpul_server.queue.context import QueueContext
from simpul_server.queue.fields import TOPIC_DEFAULT, Receipt, VisibilityMs
from simpul_server.queue.refusals import DELIVERY_ERRORS
from simpul_server.store.connection.congestion import CallPriority
from simpul_server.store.scripts.script_call import Script

EXTEND = Script("queue.extend", priority=CallPriority.COMPLETION)


class ExtendRequest(msgspec.Struct, forbid_unknown_fields=True):
    """Which delivery to extend."""

    receipt: Receipt
    visibility_ms: VisibilityMs
    """Shortest time for which the message stays hidden, in milliseconds from now. To requeue it sooner, use
    /queue/nack."""
    topic: Name = TOPIC_DEFAULT
    subscription: Name | None = None
    progress: msgspec.Raw | UnsetType = UNSET
    """Progress of the job: any JSON. It replaces the last one, and /queue/find shows it."""
    request_id: RequestId | None = None


class Extended(msgspec.Struct, kw_only=True):
    """The message stays hidden."""

    extended: Literal[True] = True
    """Always true. A refusal has `false`."""
    visibility_ms: int
    """Milliseconds for which the message stays hidden, from now on: the requested time, or the time that was left if
    that is longer."""
    cancelling: Literal[True] | UnsetType = UNSET
    """Given if cancellation of the message was requested. Stop the work, then nack the delivery."""
    progress_dropped: Literal[True] | UnsetType = UNSET
    """Given if `progress` was not stored because Redis is nearly full. The job keeps its earlier progress."""


@operation(
    DELIVERED,
    name="extendDelivery",
    memory=BEGUN,
    needs=(Need("queue:consume", "topic"),),
    upkeep_lane="renewals",
    errors=(*DELIVERY_ERRORS, ExtensionTooLong, PayloadTooLarge),
    payload_field="progress",
    refusal={"extended": False},
    examples=(
        Example(
            {"topic": "t", "receipt": "1.1.1763890000123.order-17", "visibility_ms": 60000},
            Extended(visibility_ms=60_000),
        ),
    ),
)
async def extend(queues: QueueContext, request: ExtendRequest) -> Extended:
    """Extend the visibility timeout of a delivery, and report its progress."""
    given = progress = b""
    if isinstance(request.progress, msgspec.Raw) and bytes(request.progress) != b"null":
        given = check_payload("progress", request.progress, PROGRESS_BYTES_MAX)
        partition = queues.topics.get(request.topic, request.subscription).partition
        (progress,) = await queues.memory.optional(partition, [given])
    reply = await queues.call_on_delivery(EXTEND, request, visibility_ms=request.visibility_ms, progress=progress)
    return Extended(
        visibility_ms=reply.left_ms,
        cancelling=True if reply.is_cancelling else UNSET,
        progress_dropped=True if given and not progress else UNSET,
    )
