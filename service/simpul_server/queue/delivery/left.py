"""Show how much time a delivery has left."""

import msgspec

from simpul_server.api.memory_classes import STORES_NOTHING
from simpul_server.api.names import Name
from simpul_server.api.operation import Example, operation
from simpul_server.api.response_guarantees import SHOWN
from simpul_server.api.scope import Need
from simpul_server.limits import DELIVERY_TOTAL_MS_MAX, VISIBILITY_MS_MAX
from simpul_server.queue.admin.inspect import check_known
from simpul_server.queue.context import QueueContext
from simpul_server.queue.delivery import receipt_format
from simpul_server.queue.fields import TOPIC_DEFAULT, Receipt
from simpul_server.queue.refusals import DELIVERY_ERRORS, refusal
from simpul_server.store.scripts.script_call import Script

LEFT = Script("queue.left")


class LeftRequest(msgspec.Struct, forbid_unknown_fields=True):
    """Which delivery to inspect."""

    receipt: Receipt
    topic: Name = TOPIC_DEFAULT
    subscription: Name | None = None


class DeliveryLeft(msgspec.Struct, kw_only=True):
    """How long a delivery has left."""

    left_ms: int
    """Milliseconds until the message is delivered again."""
    extendable_ms: int
    """The largest `visibility_ms` that an extension accepts now."""


@operation(
    SHOWN,
    name="getDeliveryLeft",
    memory=STORES_NOTHING,
    needs=(Need("queue:consume", "topic"),),
    errors=DELIVERY_ERRORS,
    examples=(
        Example(
            {"topic": "t", "receipt": "1.1.1763890000123.order-17"},
            DeliveryLeft(left_ms=41_000, extendable_ms=43_181_000),
        ),
    ),
)
async def left(queues: QueueContext, request: LeftRequest) -> DeliveryLeft:
    """Time that a delivery has left."""
    topic = queues.topics.get(request.topic, request.subscription)
    parts = receipt_format.parse("receipt", request.receipt)
    reply = await queues.scripts.call(LEFT, topic, **parts._asdict())
    if not reply.is_ok:
        if reply.code == "already_acked":
            await check_known(queues, topic)
        raise refusal(reply, request.topic, parts.id, None)
    extendable_ms = max(0, min(VISIBILITY_MS_MAX, DELIVERY_TOTAL_MS_MAX - reply.since_ms))
    return DeliveryLeft(left_ms=reply.left_ms, extendable_ms=extendable_ms)
