"""Pause or resume publishing to a topic and consuming from it."""

from typing import Any

import msgspec
from msgspec import UNSET, UnsetType

from simpul_server.api.caller import Caller
from simpul_server.api.memory_classes import ADMINISTRATION
from simpul_server.api.missing_choice import ChoiceMissing
from simpul_server.api.names import Name, RequestId
from simpul_server.api.operation import Example, operation
from simpul_server.api.response_guarantees import CHANGED
from simpul_server.api.scope import Need
from simpul_server.error_registry import SubscriptionUnknown
from simpul_server.queue.admin.settings import DEFAULT, Configured, TopicSettings, change
from simpul_server.queue.admin.whereabouts import Whereabouts
from simpul_server.queue.context import QueueContext
from simpul_server.queue.fields import TOPIC_DEFAULT


class PauseRequest(msgspec.Struct, forbid_unknown_fields=True):
    """What to pause. Fields that are not given stay as they are."""

    topic: Name = TOPIC_DEFAULT
    subscription: Name | None = None
    publish: bool | UnsetType = UNSET
    """`true` refuses all publishes. `false` allows them again."""
    consume: bool | UnsetType = UNSET
    """`true` stops all deliveries. `false` resumes them."""
    request_id: RequestId | None = None


@operation(
    CHANGED,
    name="pauseTopic",
    memory=ADMINISTRATION,
    needs=(Need("queue:manage", "topic"),),
    proxy_rule="closed",
    errors=(SubscriptionUnknown,),
    examples=(Example({"topic": "t", "consume": True}, Configured("t", TopicSettings(paused_out=True))),),
)
async def pause(queues: QueueContext, request: PauseRequest, caller: Caller) -> Configured:
    """Pause or resume publishing to a topic and consuming from it."""
    changes: dict[str, Any] = {}
    for name, paused in (("paused_in", request.publish), ("paused_out", request.consume)):
        if isinstance(paused, bool):
            changes[name] = True if paused else DEFAULT
    if not changes:
        hint = "Set consume to true to stop deliveries, or publish to true to refuse new messages. false resumes them."
        raise ChoiceMissing("publish", "consume", hint=hint)
    response = await change(queues, request, changes)
    if request.subscription is None:
        whereabouts = Whereabouts(queues, request.topic, None, caller.access)
        if request.consume is True:
            response.elsewhere = await whereabouts.of_topic(with_dead_letters=False)
        elif request.consume is False:
            response.elsewhere = await whereabouts.of_paused_subscriptions()
    return response
