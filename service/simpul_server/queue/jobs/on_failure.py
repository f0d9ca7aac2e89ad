"""Store a cleanup of a delivered job."""

import msgspec

from simpul_server.api.memory_classes import BEGUN
from simpul_server.api.names import Name, encode_name
from simpul_server.api.operation import Example, operation
from simpul_server.api.response_guarantees import CHANGED
from simpul_server.api.scope import Need
from simpul_server.error_registry import FieldInvalid, JournalFull, PayloadTooLarge
from simpul_server.queue.context import QueueContext
from simpul_server.queue.fields import TOPIC_DEFAULT, Receipt
from simpul_server.queue.jobs.cleanups import Cleanup, HeldMessage, decode_cleanup, encode_message
from simpul_server.queue.publishing.message import OutgoingMessage
from simpul_server.queue.refusals import DELIVERY_ERRORS
from simpul_server.runtime import system_calls
from simpul_server.store.connection.congestion import CallPriority
from simpul_server.store.scripts.script_call import Script

ON_FAILURE = Script("queue.on_failure", needs_memory=True, priority=CallPriority.COMPLETION)
_UNSUPPORTED_FIELDS = ("id", "delay_ms", "deliver_at_ms", "ttl_ms", "coalesce", "max_delay_ms")


class OnFailureRequest(msgspec.Struct, forbid_unknown_fields=True):
    """Which cleanup to store."""

    receipt: Receipt
    name: Name
    """Name of the cleanup, unique among those of its job."""
    message: OutgoingMessage
    """The message to publish, with `data` and optionally `notes`, `headers`, `priority`, `keep_finished_ms` and `key`.
    If the job has an ordering key, the message gets that one."""
    topic: Name = TOPIC_DEFAULT
    subscription: Name | None = None


_HELD = HeldMessage(msgspec.Raw(b'{"refund":17}'), {"cleanup-name": "refund"})


@operation(
    CHANGED,
    name="storeCleanup",
    is_idempotent=True,
    memory=BEGUN,
    needs=(Need("queue:consume", "topic"), Need("queue:publish", "topic")),
    upkeep_lane="deliveries",
    success_pattern=r'"released"',
    errors=(*DELIVERY_ERRORS, JournalFull, PayloadTooLarge),
    payload_field="message",
    examples=(
        Example(
            {
                "topic": "t",
                "receipt": "1.1.1763890000123.order-17",
                "name": "refund",
                "message": {"data": {"refund": 17}},
            },
            Cleanup("refund", "cleanup-6f1c0e52a9d34b7788e0", 1_763_890_000_456, released=False, message=_HELD),
        ),
    ),
)
async def on_failure(queues: QueueContext, request: OnFailureRequest) -> Cleanup:
    """Store a message that is published if the job becomes a dead letter, is cancelled, expires or is dropped.

    If the job already has a cleanup of this name, that one stays and is returned. So a retry needs no request id.
    """
    for field in _UNSUPPORTED_FIELDS:
        if getattr(request.message, field):
            raise FieldInvalid(field=f"message.{field}", reason="is not possible for a cleanup; leave it out")
    name = encode_name("name", request.name)
    key, message = encode_message("message.", request.name, request.message)
    cleanup_id = f"cleanup-{system_calls.random_bytes(10).hex()}"
    reply = await queues.call_on_delivery(
        ON_FAILURE, request, name=name, cleanup_id=cleanup_id, key=key, message=message
    )
    return decode_cleanup(reply.entry[1:])
