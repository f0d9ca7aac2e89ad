"""Store the result of a step of a delivered job."""

import msgspec

from simpul_server.api.memory_classes import BEGUN
from simpul_server.api.names import Name, encode_name
from simpul_server.api.operation import Example, operation
from simpul_server.api.payload import check_payload
from simpul_server.api.response_guarantees import CHANGED
from simpul_server.api.scope import Need
from simpul_server.error_registry import JournalFull, PayloadTooLarge
from simpul_server.limits import STEP_BYTES_MAX
from simpul_server.queue.context import QueueContext
from simpul_server.queue.fields import TOPIC_DEFAULT, Receipt
from simpul_server.queue.refusals import DELIVERY_ERRORS
from simpul_server.queue.steps.journal import Step, decode_journal
from simpul_server.queue.steps.steps import EXAMPLE
from simpul_server.store.connection.congestion import Rank
from simpul_server.store.scripts.script_call import Script

STEP = Script("queue.step", needs_memory=True, rank=Rank.ENDING)


class StepRequest(msgspec.Struct, forbid_unknown_fields=True):
    """Which result to store."""

    receipt: Receipt
    name: Name
    """Name of the step, unique in its job."""
    result: msgspec.Raw
    """Result of the step: any JSON."""
    topic: Name = TOPIC_DEFAULT
    subscription: Name | None = None


@operation(
    CHANGED,
    name="storeStep",
    memory=BEGUN,
    needs=(Need("queue:consume", "topic"),),
    errors=(*DELIVERY_ERRORS, JournalFull, PayloadTooLarge),
    payload_field="result",
    examples=(
        Example(
            {"topic": "t", "receipt": "1.1.1763890000123.order-17", "name": "charge", "result": {"payment": "p-1"}},
            EXAMPLE,
        ),
    ),
)
async def step(queues: QueueContext, request: StepRequest) -> Step:
    """Store the result of a step, so that later attempts of the job skip it.

    If the job already has a step of this name, that one stays and is returned. So a retry needs no request id.
    """
    name, result = encode_name("name", request.name), check_payload("result", request.result, STEP_BYTES_MAX)
    reply = await queues.call_on_delivery(STEP, request, name=name, result=result)
    return decode_journal(reply.entry).steps[0]
