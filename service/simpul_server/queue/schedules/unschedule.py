"""Remove a schedule."""

import msgspec

from simpul_server.api.memory_classes import ENDING
from simpul_server.api.names import Name, RequestId
from simpul_server.api.operation import Example, operation
from simpul_server.api.response_guarantees import CHANGED
from simpul_server.api.scope import Need
from simpul_server.queue.context import QueueContext
from simpul_server.queue.fields import TOPIC_DEFAULT
from simpul_server.queue.schedules.schedule_spec import member_of
from simpul_server.store.scripts.script_call import Script

UNSCHEDULE = Script("queue.unschedule")


class UnscheduleRequest(msgspec.Struct, forbid_unknown_fields=True):
    """Which schedule to remove."""

    name: Name
    """Name of the schedule."""
    topic: Name = TOPIC_DEFAULT
    """Topic of the schedule."""
    request_id: RequestId | None = None


class Unscheduled(msgspec.Struct):
    """The topic no longer has the schedule."""

    unscheduled: bool
    """`false`: there was no such schedule."""


@operation(
    CHANGED,
    name="unscheduleMessage",
    memory=ENDING,
    needs=(Need("queue:publish", "topic"),),
    removal_targets=("topic", "name"),
    examples=(Example({"topic": "t", "name": "nightly"}, Unscheduled(unscheduled=True)),),
)
async def unschedule(queues: QueueContext, request: UnscheduleRequest) -> Unscheduled:
    """Remove a schedule."""
    reply = await queues.call(UNSCHEDULE, request, member=member_of(request.topic, request.name))
    return Unscheduled(bool(reply.removed))
