"""Redrive dead letters: send them to another topic, or back to the topic where each first died."""

from functools import partial

import msgspec
from msgspec import UNSET, UnsetType

from simpul_server.api.caller import Caller
from simpul_server.api.memory_classes import ADMINISTRATION, NEW_WORK
from simpul_server.api.names import Name, RequestId, encode_name
from simpul_server.api.operation import Example, operation
from simpul_server.api.response_guarantees import PUBLISHED
from simpul_server.api.scope import Need
from simpul_server.error_registry import (
    ClaimExpired,
    FieldInvalid,
    StoreNearlyFull,
    SubscriptionUnknown,
    TopicFull,
    TopicPaused,
    TopicSubscribed,
)
from simpul_server.limits import QUEUE_MOVE_MAX
from simpul_server.queue.admin.inspect import state_of
from simpul_server.queue.admin.kick import make_ready
from simpul_server.queue.call_identities import CallIdentities
from simpul_server.queue.context import QueueContext
from simpul_server.queue.dead_letters.dead_groups import GroupName, ids_in_group
from simpul_server.queue.fields import TOPIC_DEFAULT, Ids, MoveMax, checked_ids
from simpul_server.store.scripts.multi_call_requests import Changes


class RedriveRequest(msgspec.Struct, forbid_unknown_fields=True):
    """Which dead letters to redrive: those in `ids`, or the first `max`."""

    topic: Name = TOPIC_DEFAULT
    subscription: Name | None = None
    ids: Ids | None = None
    """Ids of the dead letters."""
    group: GroupName | UnsetType = UNSET
    """Redrives only dead letters of this group of /queue/dead-groups. They may die again, so repeat the request only
    until as many were redriven as the group had."""
    max: MoveMax = QUEUE_MOVE_MAX
    """Without `ids`: largest number of dead letters to redrive. The oldest dead letters come first."""
    to: Name | None = None
    """Topic to send them to, which may be this one. Without it, each goes back to the topic where it died."""
    request_id: RequestId | None = None


class Redriven(msgspec.Struct):
    """Number of dead letters that were redriven and that are left."""

    redriven: int
    """Number of dead letters that were redriven."""
    left: int
    """Number of dead letters that are left. If not all ready messages could be checked, all of them are counted."""


@operation(
    PUBLISHED,
    name="redriveMessages",
    memory=NEW_WORK.unless("both topics on one Redis server", ADMINISTRATION),
    needs=(Need("queue:manage", "topic"), Need("queue:publish", "to")),
    errors=(ClaimExpired, SubscriptionUnknown, StoreNearlyFull, TopicFull, TopicPaused, TopicSubscribed),
    examples=(Example({"topic": "t", "max": 10}, Redriven(redriven=1, left=0)),),
)
async def redrive(queues: QueueContext, request: RedriveRequest, caller: Caller) -> Redriven:
    """Requeue dead letters, in this topic or in another.

    If nothing was redriven, raises what a publish to the destination raises.
    """
    ids, made_ready = checked_ids(request.ids), 0
    limit = request.max if request.ids is None else len(request.ids)
    if isinstance(request.group, str):
        if request.ids is not None:
            raise FieldInvalid(field="ids", reason="cannot be combined with group")
        ids = await ids_in_group(queues, queues.topics.get(request.topic, request.subscription), request.group, limit)
    identities = CallIdentities("queue.redrive", request, request.request_id)
    revive = partial(make_ready, queues, request, identities, ids, request.max, state="dead")
    if request.to == request.topic and request.subscription is None:
        if not limit:
            return Redriven(0, (await state_of(queues, request.topic)).dead)
        revived = await revive()
        return Redriven(revived.kicked, revived.left)
    if request.to is not None:
        encode_name("to", request.to)
    elif limit:
        made_ready = (await revive(leaves_sent=1)).kicked
    moved = await queues.moves.redrive(
        queues.topics.get(request.topic, request.subscription),
        request.to,
        limit,
        ids,
        identities,
        access=caller.access,
        redriven=made_ready,
    )
    with Changes(are_made=moved.redriven > 0):
        state = await state_of(queues, request.topic, request.subscription)
    return Redriven(moved.redriven, state.dead + (state.ready if moved.may_be_ready else moved.refused))
