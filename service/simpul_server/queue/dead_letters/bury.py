"""Turn a delivered message into a dead letter."""

from typing import Literal

import msgspec
from msgspec import UNSET, UnsetType

from simpul_server.api.memory_classes import ENDING
from simpul_server.api.names import Name, RequestId, encode_name
from simpul_server.api.operation import Example, operation
from simpul_server.api.response_guarantees import CHANGED
from simpul_server.api.scope import Need
from simpul_server.queue.context import QueueContext
from simpul_server.queue.delivery.nack import ErrorText, Traceback, call_with_failure
from simpul_server.queue.fields import TOPIC_DEFAULT, Receipt
from simpul_server.queue.refusals import DELIVERY_ERRORS

REASON_DEFAULT = "buried"


class BuryRequest(msgspec.Struct, forbid_unknown_fields=True):
    """Which delivery to bury."""

    receipt: Receipt
    topic: Name = TOPIC_DEFAULT
    subscription: Name | None = None
    reason: Name = REASON_DEFAULT
    """Reason, kept with the dead letter."""
    error: ErrorText | UnsetType | None = UNSET
    traceback: Traceback | UnsetType | None = UNSET
    request_id: RequestId | None = None


class Buried(msgspec.Struct):
    """The message is now a dead letter."""

    buried: Literal[True] = True
    """Always true. A refusal has `false`."""


@operation(
    CHANGED,
    name="buryMessage",
    memory=ENDING,
    needs=(Need("queue:consume", "topic"),),
    upkeep_lane="deliveries",
    errors=DELIVERY_ERRORS,
    refusal={"buried": False},
    examples=(
        Example({"topic": "t", "receipt": "1.1.1763890000123.order-17", "reason": "no such customer"}, Buried()),
    ),
)
async def bury(queues: QueueContext, request: BuryRequest) -> Buried:
    """Give up on a delivery: its message becomes a dead letter, unless its cancellation was requested."""
    reason = encode_name("reason", request.reason)
    await call_with_failure(queues, request, request.error, request.traceback, delay_ms=0, reason=reason)
    return Buried()
