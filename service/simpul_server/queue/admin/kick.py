"""Make delayed messages ready now."""

from typing import Any

import msgspec
from msgspec import UNSET, UnsetType

from simpul_server.api.caller import Caller
from simpul_server.api.memory_classes import BEGUN
from simpul_server.api.names import Name, RequestId
from simpul_server.api.operation import Example, operation
from simpul_server.api.response_guarantees import CHANGED
from simpul_server.api.scope import Need
from simpul_server.error_registry import SubscriptionUnknown
from simpul_server.limits import QUEUE_MOVE_MAX
from simpul_server.queue.admin.inspect import state_of
from simpul_server.queue.admin.whereabouts import Whereabouts
from simpul_server.queue.call_identities import CallIdentities
from simpul_server.queue.context import QueueContext
from simpul_server.queue.dead_letters.letters import reasons_by_id
from simpul_server.queue.dead_letters.skipped_jobs import SKIPPED_MAX, RedriveNotes
from simpul_server.queue.elsewhere import Elsewhere
from simpul_server.queue.fields import TOPIC_DEFAULT, Ids, MoveMax, checked_ids
from simpul_server.queue.steps.removed_children import RemovedChildren
from simpul_server.store.scripts.multi_call_requests import Changes
from simpul_server.store.scripts.script_call import Script

KICK = Script("queue.kick")
FORCE_REDRIVE = Script("queue.force_redrive")


class KickRequest(msgspec.Struct, forbid_unknown_fields=True):
    """Which messages to make ready: those in `ids`, or the first `max`."""

    topic: Name = TOPIC_DEFAULT
    subscription: Name | None = None
    ids: Ids | None = None
    """Ids of the delayed messages."""
    max: MoveMax = QUEUE_MOVE_MAX
    """Without `ids`: number of messages to make ready. Those that are due first come first."""
    request_id: RequestId | None = None


class Kicked(msgspec.Struct):
    """Number of messages that were made ready and that are left."""

    kicked: int
    """Number of messages that were made ready."""
    left: int
    """Number of delayed messages that are left."""
    elsewhere: Elsewhere | UnsetType = UNSET
    """Given if the request may have missed messages that are in another queue."""


@operation(
    CHANGED,
    name="kickMessages",
    memory=BEGUN,
    needs=(Need("queue:manage", "topic"),),
    proxy_rule="closed",
    errors=(SubscriptionUnknown,),
    examples=(Example({"topic": "t", "max": 10}, Kicked(kicked=1, left=0)),),
)
async def kick(queues: QueueContext, request: KickRequest, caller: Caller) -> Kicked:
    """Make delayed messages ready now."""
    if request.ids == []:
        return Kicked(0, (await state_of(queues, request.topic, request.subscription)).delayed)
    identities = CallIdentities("queue.kick", request, request.request_id)
    ids = checked_ids(request.ids)
    whereabouts = Whereabouts(queues, request.topic, request.subscription, caller.access)
    response = await make_ready(queues, request, identities, ids, request.max, notes=RedriveNotes(), state="delayed")
    if not ids:
        response.elsewhere = await whereabouts.of_topic(with_dead_letters=False)
    elif response.kicked < len(ids):
        response.elsewhere = await whereabouts.of_ids(ids)
    return response


async def make_ready(
    queues: QueueContext,
    request: Any,
    identities: CallIdentities,
    ids: list[str],
    count: int,
    *,
    notes: RedriveNotes,
    old_children: RemovedChildren | None = None,
    script: Script = KICK,
    **arguments: object,
) -> Kicked:
    """Make the messages with these ids ready; without ids, the first `count`. Large messages take several calls.

    Jobs that cannot resume do not count. They are added to `notes` with the reason. `old_children` marks the children
    of restarted jobs after each call, so that the next call skips them.
    """
    skipped = notes.skipped
    identity = identities.next() if skipped else None  # only the first call has the id of the request itself
    reply = await queues.call(script, request, identity, items=ids, max=count, **arguments)
    kicked, offset = 0, 0
    with Changes(are_made=True):
        while True:
            kicked, offset = kicked + reply.kicked, offset + reply.skipped
            skipped.update(reasons_by_id(reply.unresumable))
            topic = queues.topics.get(request.topic, request.subscription)
            notes.parents += ((topic, parent_id.decode()) for parent_id in reply.parents or ())
            if old_children:
                old_children.add(topic, reply.old_children)
                await old_children.mark()
            count = reply.unexamined
            if not count or len(skipped) >= SKIPPED_MAX:
                return Kicked(kicked, reply.left)
            ids = ids[-count:]
            reply = await queues.call(
                script, request, identities.next(), items=ids, max=count, offset=offset, **arguments
            )
