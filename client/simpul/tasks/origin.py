"""Where a task call comes from."""

from __future__ import annotations

from typing import Any, NamedTuple

from simpul.api_types import OutgoingMessage
from simpul.queue.publish_options import JobOptions, outgoing
from simpul.queue.publish_span import Role
from simpul.tasks.functions import TaskCall
from simpul.tasks.runtime_client import BoundTopic, RuntimeClient
from simpul.transport.call import Flow


class Origin(NamedTuple):
    """What a TaskCall knows besides its data, if a task has made it."""

    topic: BoundTopic[RuntimeClient]
    options: JobOptions
    result_type: Any

    @property
    def client(self) -> RuntimeClient:
        return self.topic._client

    def send_settings(self) -> Flow[None]:
        """Sends the declared settings of the topic, unless nodes have them."""
        return self.client._declared.send(self.topic)


def origin_of(call: object) -> Origin | None:
    """Raises TypeError for anything but a TaskCall."""
    if not isinstance(call, TaskCall):
        raise TypeError(
            f"{call!r} is not a task call: create one as in resize.call('a.png'), not with enqueue. "
            "For a task of Django, use simpul.django.tasks.task_call"
        )
    origin: Origin | None = vars(call).get("origin")
    return origin


def message_of(call: TaskCall, topic: str, client: RuntimeClient, role: Role) -> OutgoingMessage:
    """With the options and publish hooks of its task. A call that no task has made gets the hooks of `client`."""
    if origin := origin_of(call):
        return outgoing(topic, call, origin.client._hooks, role, **origin.options)
    return outgoing(topic, call, client._hooks, role)
