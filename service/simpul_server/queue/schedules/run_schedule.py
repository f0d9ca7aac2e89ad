"""Publish the message of a schedule now."""

import msgspec

from simpul_server.api.memory_classes import NEW_WORK
from simpul_server.api.names import Name, RequestId, encode_name, identity_of
from simpul_server.api.operation import Example, operation
from simpul_server.api.response_guarantees import PUBLISHED
from simpul_server.api.scope import Need
from simpul_server.error_registry import ScheduleUnknown, StoreNearlyFull, TopicFull, TopicPaused, TopicSubscribed
from simpul_server.limits import SCHEDULES_MAX
from simpul_server.queue.context import QueueContext
from simpul_server.queue.fields import TOPIC_DEFAULT
from simpul_server.queue.publishing.message import OutgoingMessage
from simpul_server.queue.refusals import refusal
from simpul_server.queue.schedules.list_schedules import SCHEDULES
from simpul_server.queue.schedules.schedule_spec import options_of, parse
from simpul_server.store.connection.congestion import CallPriority
from simpul_server.store.scripts.script_call import Script
from simpul_server.store.scripts.script_reply import Reply

RUN_SCHEDULE = Script("queue.run_schedule", needs_memory=True, priority=CallPriority.NEW_REQUEST)


class RunScheduleRequest(msgspec.Struct, forbid_unknown_fields=True):
    """Which schedule to run."""

    name: Name
    """Name of the schedule."""
    topic: Name = TOPIC_DEFAULT
    """Topic of the schedule."""
    request_id: RequestId | None = None


class ScheduleRun(msgspec.Struct):
    """The message of the schedule is stored."""

    id: str


@operation(
    PUBLISHED,
    name="runSchedule",
    memory=NEW_WORK,
    needs=(Need("queue:publish", "topic"),),
    errors=(ScheduleUnknown, StoreNearlyFull, TopicFull, TopicPaused, TopicSubscribed),
    examples=(Example({"topic": "t", "name": "nightly"}, ScheduleRun("6vHk2mQ1-1")),),
)
async def run_schedule(queues: QueueContext, request: RunScheduleRequest) -> ScheduleRun:
    """Publish the message of a schedule now, even if the schedule is paused. Its next tick stays as it is."""
    topic = queues.topics.get(request.topic)
    encode_name("name", request.name)
    identity = identity_of(RUN_SCHEDULE.name, request, request.request_id)
    listed = await queues.scripts.call(SCHEDULES, topic.partition, topic=topic.name, after="", limit=SCHEDULES_MAX)
    data, options = b"", b""
    for stored in listed.schedules:
        if stored.name == request.name:
            _, spec = parse(stored.spec)
            data, options = spec.data.encode(), msgspec.msgpack.encode([options_of(spec, stored.name, listed.now_ms)])
    (message_id,) = queues.ids_of([OutgoingMessage(msgspec.Raw(data))], request.request_id)

    async def send() -> Reply:
        keys = queues.publisher.queue_keys(topic)
        reply: Reply = await queues.scripts.call(
            RUN_SCHEDULE, topic, identity, keys=keys, id=message_id, data=data, options=options
        )
        return reply

    reply = await queues.publisher.retry_until_current(topic, send)
    if reply.code == "schedule_unknown":
        raise ScheduleUnknown(topic=request.topic, name=request.name)
    if not reply.is_ok:
        raise refusal(reply, request.topic, "", request.request_id)
    queues.rates.published(topic, 1)
    return ScheduleRun(reply.id)
