"""Requeue deliveries that the consumer has not started to process."""

from typing import Annotated

import msgspec
from msgspec import Meta

from simpul_server.api.memory_classes import ENDING
from simpul_server.api.names import Name
from simpul_server.api.operation import Example, operation
from simpul_server.api.response_guarantees import CHANGED
from simpul_server.api.scope import Need
from simpul_server.error_registry import SubscriptionUnknown
from simpul_server.limits import CONSUME_BATCH_MAX
from simpul_server.queue.context import QueueContext
from simpul_server.queue.delivery import receipt_format
from simpul_server.queue.fields import TOPIC_DEFAULT, Receipt
from simpul_server.store.scripts.script_call import Script

UNDELIVER = Script("queue.undeliver")


class UndeliverRequest(msgspec.Struct, forbid_unknown_fields=True):
    """Which deliveries to requeue."""

    receipts: Annotated[list[Receipt], Meta(max_length=CONSUME_BATCH_MAX)]
    """Receipts of the deliveries."""
    topic: Name = TOPIC_DEFAULT
    subscription: Name | None = None


class Undelivered(msgspec.Struct):
    """The messages are as if these deliveries had never happened."""

    undelivered: int
    """Number of deliveries that were requeued. Deliveries that had already ended are not counted."""


@operation(
    CHANGED,
    name="undeliverMessages",
    is_idempotent=True,
    memory=ENDING,
    needs=(Need("queue:consume", "topic"),),
    upkeep_lane="deliveries",
    errors=(SubscriptionUnknown,),
    examples=(Example({"topic": "t", "receipts": ["1.1.1763890000123.order-17"]}, Undelivered(1)),),
)
async def undeliver(queues: QueueContext, request: UndeliverRequest) -> Undelivered:
    """Requeue messages that you have not started. Each is ready again at its old position, and the delivery does not
    count as an attempt. You may return the messages in any order, and in any number of requests."""
    receipts = receipt_format.parse_all("receipts", request.receipts)
    if not receipts:
        return Undelivered(0)
    reply = await queues.call(UNDELIVER, request, items=[part for parts in receipts for part in parts])
    return Undelivered(reply.undelivered)
