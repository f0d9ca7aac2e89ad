"""Acknowledge deliveries and, if asked, take the next messages.

A delivery is identified by the *receipt* that its consume has returned. The script `queue.ack` checks the receipt, and
removes the message. Concurrent acks of one delivery each may share a call of `queue.ack_each`. With `then`, the script
`queue.ack_consume` also delivers the next messages, which saves a busy consumer a round trip.
"""

from hashlib import blake2b
from itertools import chain
from typing import Annotated, Any, Literal

import msgspec
from msgspec import UNSET, Meta, UnsetType

from simpul_server.api.caller import PRESENT, Caller
from simpul_server.api.memory_classes import ENDING
from simpul_server.api.names import Name, RequestId, RequestIdentity, encode_name, identity_of
from simpul_server.api.operation import Example, operation
from simpul_server.api.response_guarantees import ACKNOWLEDGED
from simpul_server.api.scope import Need
from simpul_server.error_registry import (
    AlreadyAcked,
    FieldInvalid,
    FieldMissing,
    PayloadTooLarge,
    ReceiptExpired,
    ReceiptSuperseded,
    SubscriptionUnknown,
)
from simpul_server.errors import SimpulError
from simpul_server.limits import ACK_BATCH_MAX
from simpul_server.queue.call_identities import CallIdentities
from simpul_server.queue.context import QueueContext
from simpul_server.queue.delivery import ack_results, receipt_format
from simpul_server.queue.delivery.consume import (
    ConsumeCall,
    ConsumeRequest,
    Deliveries,
    deliveries_of,
    requeue_if_response_lost,
)
from simpul_server.queue.delivery.drop_journals import drop_journals_if_nearly_full
from simpul_server.queue.delivery.receipt_format import ReceiptParts
from simpul_server.queue.fields import CONSUMER_DEFAULT, TOPIC_DEFAULT, ConsumeMax, Receipt, VisibilityMs, WaitMs
from simpul_server.queue.refusals import receipt_refusal, refusal
from simpul_server.queue.topics import Topic
from simpul_server.store.connection.congestion import CallPriority
from simpul_server.store.lua_build.lua_header import OK
from simpul_server.store.scripts.multi_call_requests import Changes, promises_no_change
from simpul_server.store.scripts.script_call import Script
from simpul_server.store.scripts.script_reply import Reply

ACK = Script("queue.ack", priority=CallPriority.COMPLETION)
ACK_CONSUME = Script("queue.ack_consume", priority=CallPriority.COMPLETION)

_CURRENT = ""
"""In the parts of a receipt, this matches whichever delivery of the message is current."""


class AckRequest(msgspec.Struct, forbid_unknown_fields=True):
    """Exactly one of `id`, `receipt` and `receipts`."""

    topic: Name = TOPIC_DEFAULT
    subscription: Name | None = None
    id: Name | None = None
    """Acknowledges the current delivery of this message, whichever consumer has it."""
    receipt: Receipt | None = None
    """Acknowledges this delivery only."""
    receipts: Annotated[list[Receipt], Meta(max_length=ACK_BATCH_MAX)] | None = None
    """Acknowledges these deliveries."""
    result: msgspec.Raw | UnsetType = UNSET
    """Result of the job, with `id` or `receipt`: any JSON. It is dropped if the message is not kept after its end."""
    results: Annotated[list[msgspec.Raw], Meta(max_length=ACK_BATCH_MAX)] | UnsetType | None = UNSET
    """One result for each of `receipts`; null for none."""
    then: Literal["consume"] | None = None
    """`consume` takes the next messages in the same call. The four fields below apply to it."""
    consumer: Name = CONSUMER_DEFAULT
    """Name of the consumer that takes the next messages."""
    max: ConsumeMax = 1
    """Largest number of messages to take."""
    visibility_ms: VisibilityMs | UnsetType = UNSET
    """Milliseconds for which the next messages are hidden from others. Without it, the topic's setting applies."""
    wait_ms: WaitMs = 0
    request_id: RequestId | None = None
    result_notes: msgspec.Raw | UnsetType = UNSET
    """Notes of `result`, as `notes` in /queue/publish."""
    results_notes: Annotated[list[msgspec.Raw], Meta(max_length=ACK_BATCH_MAX)] | UnsetType = UNSET
    """The notes of each of `results`; null for none."""


class Acked(msgspec.Struct):
    """The delivery is acknowledged."""

    ack: Literal[True] = True
    """Always true. A refusal has `false`."""
    next: Deliveries | UnsetType = UNSET
    """Messages that `then` took."""


class RefusedReceipt(msgspec.Struct):
    """A receipt that was refused."""

    receipt: str
    """The receipt that was sent."""
    code: str
    """Code of the error."""
    detail: str
    """What is wrong with the receipt."""


class BatchAcked(msgspec.Struct):
    """Result of acknowledging a list of receipts. Valid receipts are acknowledged even if others are refused."""

    ack: bool
    """Whether all receipts were valid."""
    acked: int
    """Number of deliveries that were acknowledged."""
    refused: list[RefusedReceipt]
    """Receipts that were refused."""
    next: Deliveries | UnsetType = UNSET


@operation(
    ACKNOWLEDGED,
    name="ackMessages",
    memory=ENDING,
    needs=(Need("queue:consume", "topic"),),
    upkeep_lane="deliveries",
    errors=(ReceiptExpired, ReceiptSuperseded, AlreadyAcked, PayloadTooLarge, SubscriptionUnknown),
    payload_field="result",
    refusal={"ack": False},
    examples=(
        Example({"topic": "t", "id": "order-17"}, Acked()),
        Example({"topic": "t", "receipt": "1.1.1763890000123.order-17"}, Acked()),
    ),
)
async def ack(queues: QueueContext, request: AckRequest, caller: Caller = PRESENT) -> Acked | BatchAcked:
    """Acknowledge deliveries by receipt, or by message id, whichever delivery of it is current.

    If a single delivery is refused, `then` takes no messages.
    """
    receipts = _receipts_of(request)
    if request.then is not None:
        return await _ack_and_consume(queues, request, receipts, caller)
    if isinstance(request.visibility_ms, int) or request.max != 1 or request.wait_ms:
        raise FieldInvalid(field="then", reason="is needed for max, visibility_ms and wait_ms")
    topic = queues.topics.get(request.topic, request.subscription)
    if not receipts:
        return BatchAcked(ack=True, acked=0, refused=[])
    shared_result = None  # stays None if the request must make its own call
    if len(receipts) == 1 and not ack_results.are_given(request):
        shared_result = await queues.acks.serve(topic, _identity_of(queues, topic, request), receipts[0])
    if shared_result is None:
        reply, _ = await _acknowledge(queues, request, topic, receipts, consume_arguments={})
        codes = reply.codes
    else:
        codes = [shared_result]
    await drop_journals_if_nearly_full(queues, topic, receipts)  # a journal has the steps of a durable job
    return _respond(queues, request, topic, receipts, codes)


async def _acknowledge(
    queues: QueueContext,
    request: AckRequest,
    topic: Topic,
    receipts: list[ReceiptParts],
    consume_arguments: dict[str, Any],
) -> tuple[Reply, RequestIdentity]:
    """Make the request's own script call, which also consumes if `then` asks for it.

    Returns the reply, which has a code for each receipt, and the identity of the call that may have consumed.
    """
    script = ACK_CONSUME if request.then else ACK
    identity = _identity_of(queues, topic, request)
    results = await ack_results.validated(request) if ack_results.are_given(request) else []
    _wake_result_waiters_early(queues, topic, receipts)
    arguments = await ack_results.script_argument(queues, topic, receipts, results) if results else {}
    items = list(chain.from_iterable(receipts))
    reply = await queues.topics.call(script, topic, identity, items=items, **arguments, **consume_arguments)
    if not reply.is_ok:
        raise refusal(reply, request.topic, request_id=request.request_id)
    if len(reply.codes) < len(receipts):
        return await _acknowledge_in_parts(
            queues,
            request,
            topic,
            receipts,
            first_codes=reply.codes,
            results=results,
            consume_arguments=consume_arguments,
        )
    return reply, identity


def _receipts_of(request: AckRequest) -> list[ReceiptParts]:
    """Parse the one field that names the deliveries. Raises FieldMissing and FieldInvalid."""
    has_exactly_one = (request.id, request.receipt, request.receipts).count(None) == 2
    if not has_exactly_one:
        given = [field for field in ("id", "receipt", "receipts") if getattr(request, field) is not None]
        if not given:
            raise FieldMissing(field="receipt")
        raise FieldInvalid(field=given[1], reason=f"cannot be combined with {given[0]}")
    if request.id is not None:
        encode_name("id", request.id)  # only validates it
        return [ReceiptParts(request.id, delivery=_CURRENT, generation=_CURRENT)]
    if request.receipt is not None:
        return [receipt_format.parse("receipt", request.receipt)]
    return receipt_format.parse_all("receipts", request.receipts or [])


def _identity_of(queues: QueueContext, topic: Topic, request: AckRequest) -> RequestIdentity:
    """The identity by which a retry is recognized. When memory is short, Redis remembers it for less time."""
    identity = identity_of("queue.ack", request, request.request_id)
    return queues.memory.with_outcome_ttl(topic.partition, identity, deliveries=request.max if request.then else 0)


def _respond(
    queues: QueueContext, request: AckRequest, topic: Topic, receipts: list[ReceiptParts], codes: list[str]
) -> Acked | BatchAcked:
    """Count the acks for the topic's rates, and build the response. Raises the refusal of a single delivery."""
    if request.receipts is None:
        if codes[0] != OK:
            raise receipt_refusal(codes[0], request.topic, receipts[0].id)
        queues.rates.acknowledged(topic, 1)
        return Acked()
    refused = [
        RefusedReceipt(receipt, code, receipt_refusal(code, request.topic, parts.id).detail)
        for receipt, parts, code in zip(request.receipts, receipts, codes, strict=True)
        if code != OK
    ]
    acked = len(receipts) - len(refused)
    queues.rates.acknowledged(topic, acked)
    return BatchAcked(ack=not refused, acked=acked, refused=refused)


def _wake_result_waiters_early(queues: QueueContext, topic: Topic, receipts: list[ReceiptParts]) -> None:
    """Wake requests that wait for these jobs to end. Their calls then follow the ack, which saves a round trip."""
    if queues.scripts.accepts_new_calls(topic.partition):
        queues.waiting_consumers.job_notices.wake_early(topic, (receipt.id for receipt in receipts))


async def _acknowledge_in_parts(
    queues: QueueContext,
    request: AckRequest,
    topic: Topic,
    receipts: list[ReceiptParts],
    *,
    first_codes: list[str],
    results: list[bytes],
    consume_arguments: dict[str, Any],
) -> tuple[Reply, RequestIdentity]:
    """Continue `_acknowledge` after a call that has handled only the first receipts. Returns the same.

    A script limits its work if the messages are jobs or are large. Only the call with the last part consumes.
    """
    codes, part_size = first_codes, len(first_codes)
    identities = CallIdentities("queue.ack", request, request.request_id)
    with Changes(are_made=True):  # turns a refusal into OutcomeUnknown, because the first part is done
        while len(codes) < len(receipts):
            part = slice(len(codes), len(codes) + part_size)
            identity = queues.memory.with_outcome_ttl(topic.partition, identities.next())
            arguments = await ack_results.script_argument(queues, topic, receipts[part], results[part])
            items = list(chain.from_iterable(receipts[part]))
            is_last_part = part.stop >= len(receipts)
            if request.then and is_last_part:
                reply = await queues.topics.call(
                    ACK_CONSUME, topic, identity, items=items, **arguments, **consume_arguments
                )
            else:
                reply = await queues.topics.call(ACK, topic, identity, items=items, **arguments)
            if not reply.is_ok:
                raise refusal(reply, request.topic, request_id=request.request_id)
            codes += reply.codes
    return msgspec.structs.replace(reply, codes=codes), identity


# Taking the next messages


async def _ack_and_consume(
    queues: QueueContext, request: AckRequest, receipts: list[ReceiptParts], caller: Caller
) -> Acked | BatchAcked:
    """Acknowledge, and take the next messages in the same script call. If there is none, wait as a consume does."""
    consume_call = ConsumeCall(queues, _consume_request_of(request))
    topic = consume_call.topic
    is_single_delivery = request.receipts is None
    # With `if_acked`, the script delivers nothing if the ack is refused.
    arguments = consume_call.arguments(if_acked=1 if is_single_delivery else b"")
    # Redis stores the reply for retries. If the call changes nothing, that is needed only before a wait. It is left out
    # even then if Redis is nearly full, because an ack is never refused for lack of memory.
    if request.request_id and (not request.wait_ms or queues.scripts.is_nearly_full(topic.partition)):
        arguments["keeps_only_changes"] = 1
    reply, identity = await _acknowledge(queues, request, topic, receipts, arguments)
    response = _respond(queues, request, topic, receipts, reply.codes)
    deliveries = deliveries_of(reply.messages)
    requeue_if_response_lost(queues, caller, topic, identity, deliveries)
    await drop_journals_if_nearly_full(queues, topic, receipts)
    if not deliveries and request.wait_ms:
        try:
            deliveries = await consume_call.wait(caller)
        except SimpulError as error:
            # The ack is done. If the wait failed without a change, "no next message" is a correct response.
            if not promises_no_change(error):
                raise
    response.next = Deliveries(deliveries)
    return response


def _consume_request_of(request: AckRequest) -> ConsumeRequest:
    """The consume that `then` asks for.

    Its wait has a request id of its own, derived from that of the ack, so that a retry gets the same messages again.
    """
    request_id = None
    if request.request_id is not None:
        request_id = "then-" + blake2b(request.request_id.encode(), digest_size=16).hexdigest()
    return ConsumeRequest(
        topic=request.topic,
        subscription=request.subscription,
        consumer=request.consumer,
        max=request.max,
        visibility_ms=request.visibility_ms,
        wait_ms=request.wait_ms,
        request_id=request_id,
    )
