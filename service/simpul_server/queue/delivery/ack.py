"""Acknowledge deliveries and, if asked, take the next messages."""

from functools import partial
from hashlib import blake2b
from itertools import chain
from typing import Annotated, Any, Literal

import msgspec
from msgspec import UNSET, Meta, UnsetType

from simpul_server.api.caller import PRESENT, Caller
from simpul_server.api.memory_classes import ENDING
from simpul_server.api.names import Name, RequestId, RequestIdentity, encode_name, identity_of
from simpul_server.api.operation import Example, operation
from simpul_server.api.payload import check_payload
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
from simpul_server.queue.delivery import receipt_format
from simpul_server.queue.delivery.consume import (
    ConsumeCall,
    ConsumeRequest,
    Deliveries,
    deliveries_of,
    requeue_if_response_lost,
)
from simpul_server.queue.delivery.drop_journals import drop_journals
from simpul_server.queue.delivery.receipt_format import ReceiptParts
from simpul_server.queue.fields import CONSUMER_DEFAULT, TOPIC_DEFAULT, ConsumeMax, Receipt, VisibilityMs, WaitMs
from simpul_server.queue.publishing.outgoing import pack_texts
from simpul_server.queue.records import RESULT_DROPPED
from simpul_server.queue.refusals import receipt_refusal, refusal
from simpul_server.queue.steps.outcomes import is_child_id
from simpul_server.queue.topics import Topic
from simpul_server.runtime.time_slices import TimeSlice
from simpul_server.store.connection.congestion import CallPriority
from simpul_server.store.lua_build.lua_header import OK
from simpul_server.store.scripts import capabilities
from simpul_server.store.scripts.multi_call_requests import Changes, promises_no_change
from simpul_server.store.scripts.script_call import Script
from simpul_server.store.scripts.script_reply import Reply

ACK = Script("queue.ack", priority=CallPriority.COMPLETION)
ACK_CONSUME = Script("queue.ack_consume", priority=CallPriority.COMPLETION)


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
    then = _consume_request_of(request)
    if then is not None:
        return await _ack_and_consume(queues, request, receipts, ConsumeCall(queues, then), caller)
    topic = queues.topics.get(request.topic, request.subscription)
    if not receipts:
        return BatchAcked(ack=True, acked=0, refused=[])
    code = None
    can_share_call = len(receipts) == 1 and request.result is UNSET and not isinstance(request.results, list)
    if can_share_call:
        code = await queues.acks.serve(topic, _identity(queues, topic, request), receipts[0])
    if code is None:
        reply, _ = await _acknowledge(queues, request, topic, receipts, consume_arguments={})
        codes = reply.codes
    else:  # the request has shared a script call with others
        codes = [code]
    if queues.scripts.is_nearly_full(topic.partition):
        await drop_journals(queues, topic, (receipt.id for receipt in receipts))
    return _count_acks(queues, topic, _response_for(request, receipts, codes))


async def _ack_and_consume(
    queues: QueueContext,
    request: AckRequest,
    receipts: list[ReceiptParts],
    consume_call: ConsumeCall,
    caller: Caller,
) -> Acked | BatchAcked:
    """Acknowledge and take in one step. If a wait is needed, it follows as a request of its own, so a retry finds both
    outcomes."""
    is_single_delivery = request.receipts is None
    arguments = consume_call.arguments(if_acked=1 if is_single_delivery else b"")
    # An outcome without a change is needed only before a wait. It is left out even then if Redis is nearly full,
    # because acknowledgements are never refused for lack of memory.
    if request.request_id and (not request.wait_ms or queues.scripts.is_nearly_full(consume_call.topic.partition)):
        arguments["keeps_only_changes"] = 1
    reply, identity = await _acknowledge(queues, request, consume_call.topic, receipts, arguments)
    done = _count_acks(queues, consume_call.topic, _response_for(request, receipts, reply.codes))
    deliveries = requeue_if_response_lost(queues, caller, consume_call.topic, identity, deliveries_of(reply.messages))
    if queues.scripts.is_nearly_full(consume_call.topic.partition):
        await drop_journals(queues, consume_call.topic, (receipt.id for receipt in receipts))
    if not deliveries and request.wait_ms:
        try:
            deliveries = await consume_call.wait(caller)
        except SimpulError as error:
            # The acknowledgement is done. If the wait failed without a change, "no next message" is a correct response.
            if not promises_no_change(error):
                raise
    done.next = Deliveries(deliveries)
    return done


async def _acknowledge(
    queues: QueueContext,
    request: AckRequest,
    topic: Topic,
    receipts: list[ReceiptParts],
    consume_arguments: dict[str, Any],
) -> tuple[Any, RequestIdentity]:
    """Acknowledge, and consume if `then` asks for it. Returns the reply with a code for each delivery, and the
    identity of the last call.

    With jobs or large messages, one call handles only some deliveries. The others follow in parts, and only the
    last call consumes.
    """
    script = ACK_CONSUME if request.then else ACK
    identity = _identity(queues, topic, request)
    has_results = request.result is not UNSET or isinstance(request.results, list)
    results = await _results_of(request) if has_results else []
    call = partial(_call_with_results, queues, results) if results else queues.topics.call
    if queues.scripts.accepts_new_calls(topic.partition):
        queues.waiting_consumers.job_notices.wake_early(topic, (receipt.id for receipt in receipts))
    reply: Any = await call(script, topic, identity, items=list(chain.from_iterable(receipts)), **consume_arguments)
    if not reply.is_ok:
        raise refusal(reply, request.topic, "", request.request_id)
    if len(reply.codes) == len(receipts):
        return reply, identity
    codes = reply.codes
    batch_size = len(codes)
    identities = CallIdentities("queue.ack", request, request.request_id)
    with Changes(are_made=True):
        while len(codes) < len(receipts):
            part = slice(len(codes), len(codes) + batch_size)
            identity = queues.memory.with_outcome_ttl(topic.partition, identities.next())
            items = list(chain.from_iterable(receipts[part]))
            call_part = partial(_call_with_results, queues, results[part], items=items)
            if part.stop < len(receipts):
                reply = await call_part(ACK, topic, identity)
            else:
                reply = await call_part(script, topic, identity, **consume_arguments)
            if not reply.is_ok:
                raise refusal(reply, request.topic, "", request.request_id)
            codes += reply.codes
    reply.codes = codes
    return reply, identity


async def _call_with_results(
    queues: QueueContext,
    results: list[bytes],
    script: Script,
    topic: Topic,
    identity: RequestIdentity,
    **arguments: Any,
) -> Reply:
    """Call a script that acknowledges, with the results for which Redis has room.

    Results are optional data, because refusing the ack would keep consumers from emptying the topics. A child's result
    is kept like a step's, because its parent cannot finish without it.
    """
    if any(results) and queues.scripts.supports(capabilities.JOBS):  # older scripts keep no message
        ids = arguments["items"][::3]  # each receipt has three parts, and the message id is the first
        kept = await queues.memory.optional(topic.partition, results, RESULT_DROPPED, lambda at: is_child_id(ids[at]))
        arguments["results"] = pack_texts(kept)
    reply: Reply = await queues.topics.call(script, topic, identity, **arguments)
    return reply


async def _results_of(request: AckRequest) -> list[bytes]:
    """The result of each delivery; empty for none. Raises FieldInvalid, PayloadTooLarge."""
    single = checked_result("result", request.result)
    if request.receipts is None:
        if isinstance(request.results, list):
            raise FieldInvalid(field="results", reason="needs receipts; one delivery has a result")
        return [single]
    if single:
        raise FieldInvalid(field="result", reason="cannot be combined with receipts; send results")
    if isinstance(request.results, list) and len(request.results) != len(request.receipts):
        reason = f"has {len(request.results)} items for {len(request.receipts)} receipts; send null for no result"
        raise FieldInvalid(field="results", reason=reason)
    results = []
    time_slice = TimeSlice()
    for position, result in enumerate(request.results or ()):
        results.append(checked_result(f"results[{position}]", result))
        if time_slice.is_over:
            await time_slice.yield_to_loop()
    return results


def checked_result(field: str, result: msgspec.Raw | UnsetType) -> bytes:
    """The bytes of a result; empty for none or null. Raises FieldInvalid, PayloadTooLarge."""
    checked = check_payload(field, result) if isinstance(result, msgspec.Raw) else b""
    return b"" if checked == b"null" else checked


def _identity(queues: QueueContext, topic: Topic, request: AckRequest) -> RequestIdentity:
    identity = identity_of("queue.ack", request, request.request_id)
    return queues.memory.with_outcome_ttl(topic.partition, identity, request.max if request.then else 0)


def _count_acks(queues: QueueContext, topic: Topic, done: Acked | BatchAcked) -> Acked | BatchAcked:
    queues.rates.acknowledged(topic, done.acked if isinstance(done, BatchAcked) else 1)
    return done


def _receipts_of(request: AckRequest) -> list[ReceiptParts]:
    if (request.id, request.receipt, request.receipts).count(None) != 2:  # exactly one must be given
        given = [field for field in ("id", "receipt", "receipts") if getattr(request, field) is not None]
        if not given:
            raise FieldMissing(field="receipt")
        raise FieldInvalid(field=given[1], reason=f"cannot be combined with {given[0]}")
    if request.id is not None:
        encode_name("id", request.id)
        return [ReceiptParts(request.id, "", "")]
    if request.receipt is not None:
        return [receipt_format.parse("receipt", request.receipt)]
    return receipt_format.parse_all("receipts", request.receipts or [])


def _consume_request_of(request: AckRequest) -> ConsumeRequest | None:
    """The request to consume that `then` asks for. Its request id is derived from that of the ack, so that a retry gets
    the same messages again."""
    if request.then is None:
        if isinstance(request.visibility_ms, int) or request.max != 1 or request.wait_ms:
            raise FieldInvalid(field="then", reason="is needed for max, visibility_ms and wait_ms")
        return None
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


def _response_for(request: AckRequest, receipts: list[ReceiptParts], codes: list[str]) -> Acked | BatchAcked:
    """The response for these result codes. Raises the refusal if a single delivery was named and refused."""
    if request.receipts is None:
        if codes[0] != OK:
            raise receipt_refusal(codes[0], request.topic, receipts[0].id)
        return Acked()
    refused = [
        RefusedReceipt(receipt, code, receipt_refusal(code, request.topic, parts.id).detail)
        for receipt, parts, code in zip(request.receipts, receipts, codes, strict=True)
        if code != OK
    ]
    return BatchAcked(ack=not refused, acked=len(receipts) - len(refused), refused=refused)
