"""Send a signal to a job."""

from typing import Literal

import msgspec
from msgspec import UNSET, UnsetType

from simpul_server.api.caller import Caller
from simpul_server.api.memory_classes import FOLLOW_UP
from simpul_server.api.names import Name, RequestId, encode_name
from simpul_server.api.operation import Example, operation
from simpul_server.api.payload import check_payload
from simpul_server.api.response_guarantees import CHANGED
from simpul_server.api.scope import Need
from simpul_server.error_registry import (
    FieldInvalid,
    JournalFull,
    MessageUnknown,
    PayloadTooLarge,
    SignalMismatch,
    StoreNearlyFull,
    SubscriptionUnknown,
)
from simpul_server.limits import STEP_BYTES_MAX
from simpul_server.queue.admin.whereabouts import Whereabouts
from simpul_server.queue.context import QueueContext
from simpul_server.queue.elsewhere import Elsewhere
from simpul_server.queue.fields import TOPIC_DEFAULT
from simpul_server.store.scripts.script_call import Script

SIGNAL = Script("queue.signal", needs_memory=True)
_NUMBERED_NAME_BYTES_MAX = 480
"""Leaves room for the number, also in the names of the waits for it."""
_JOB_MUST_EXIST = (
    "A job must exist before it can get a signal, so this signal was not stored. "
    "If the job is not enqueued yet, enqueue it and send the signal again."
)
"""Part of the error's detail, because a client may replace the action with its own."""

SignalOutcome = Literal["stored", "duplicate", "late", "ended"]
"""Whether a signal was stored, or why not."""


class SignalRequest(msgspec.Struct, forbid_unknown_fields=True):
    """Which signal to send to which job."""

    id: Name
    """Id of the job."""
    name: Name
    """Name of the signal."""
    data: msgspec.Raw | UnsetType = UNSET
    """Any JSON, which the job gets. Without it: null."""
    topic: Name = TOPIC_DEFAULT
    subscription: Name | None = None
    request_id: RequestId | None = None
    numbered: bool | UnsetType = UNSET
    """Store it under the first free name of `NAME #1`, `NAME #2` and so on, so that the job can read the signals of
    this name as a queue. `name` then has at most 480 bytes. A repeat needs `request_id` to count once."""


class Signalled(msgspec.Struct):
    """Outcome of the signal."""

    outcome: SignalOutcome
    """Only with `stored` does the job get this signal. `duplicate`: it has an earlier one of this name. `late`: its
    wait has timed out. `ended`: it is finished, or is a dead letter that moves to another topic."""
    elsewhere: Elsewhere | UnsetType = UNSET
    """Given if the job has moved to a dead-letter topic."""


@operation(
    CHANGED,
    name="signalJob",
    memory=FOLLOW_UP,
    needs=(Need("queue:publish", "topic"),),
    errors=(JournalFull, MessageUnknown, PayloadTooLarge, SignalMismatch, StoreNearlyFull, SubscriptionUnknown),
    payload_field="data",
    examples=(
        Example({"topic": "t", "id": "order-18", "name": "approved", "data": {"by": "ops"}}, Signalled("stored")),
    ),
)
async def signal(queues: QueueContext, request: SignalRequest, caller: Caller) -> Signalled:
    """Send a signal to a job, before or while it waits for it."""
    encode_name("id", request.id)
    data = check_payload("data", request.data, STEP_BYTES_MAX) if isinstance(request.data, msgspec.Raw) else b"null"
    name = encode_name("name", request.name)
    if request.numbered and len(name) > _NUMBERED_NAME_BYTES_MAX:
        reason = f"has {len(name)} bytes, the name of a numbered signal has at most {_NUMBERED_NAME_BYTES_MAX}"
        raise FieldInvalid(field="name", reason=reason)
    numbered = b"1" if request.numbered else b""
    whereabouts = Whereabouts(queues, request.topic, request.subscription, caller.access)
    try:
        reply = await queues.call(SIGNAL, request, id=request.id, name=name, data=data, numbered=numbered)
    except MessageUnknown:
        error = await whereabouts.unknown(request.id)
        error.remarks = (_JOB_MUST_EXIST,)
        raise error from None
    response = Signalled(reply.outcome)
    if reply.outcome == "ended":
        response.elsewhere = await whereabouts.of_ids([request.id])
    return response
