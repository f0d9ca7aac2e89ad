"""The state of a topic, and how to pause it."""

from __future__ import annotations

from typing import NamedTuple

import msgspec

from simpul.api_types import PauseRequest
from simpul.queue.extended_tuple import ExtendedTuple
from simpul.queue.message import Source
from simpul.queue.topic_settings import TopicSettings, from_response
from simpul.transport.call import Call, call
from simpul.transport.request_id import new_request_id


class _TopicStatusFields(NamedTuple):
    ready: int
    """Messages that can be delivered now."""
    delayed: int
    """Messages that cannot be delivered yet: they were published with a delay, or wait after a failure."""
    inflight: int
    """Messages that were delivered and are not acknowledged yet."""
    waiting: int
    """Messages that wait for another one with the same key."""
    dead: int
    """Dead letters."""
    oldest_age: float | None
    """Seconds since the next message was published; None when none is ready."""
    consumers: int
    """How many consumers wait for a message."""
    publish_paused: bool
    """Whether publishing is paused."""
    consume_paused: bool
    """Whether deliveries are paused."""
    settings: TopicSettings
    """The settings of the topic, in the form that `configure` accepts."""
    exists: bool = True
    """False if the topic has neither messages nor settings. Then its name may be wrong."""
    subscriptions: tuple[str, ...] = ()
    """The subscriptions of the topic. Each has messages and settings of its own, which are not counted here."""


class TopicStatus(ExtendedTuple, _TopicStatusFields):
    """How many messages a topic or a subscription has in each state, and its settings."""

    ready_age: float | None = None
    """Seconds for which the next message has been ready, so without delays and sleeps; None when none is ready."""
    finished: int = 0
    """Finished jobs that are still kept."""
    expired: int = 0
    """Messages that were removed because of their `ttl` or the topic's `retention`."""


def pause(source: Source, publish: bool | None, consume: bool | None) -> Call:
    """Pauses or resumes publishing and deliveries. None means no change."""
    return call(
        PauseRequest(
            topic=source.name,
            subscription=source.subscription,
            publish=publish,
            consume=consume,
            request_id=new_request_id(),
        )
    )


def status_of(body: bytes) -> TopicStatus:
    response = msgspec.json.decode(body)
    oldest_ms, ready_ms = response["oldest_age_ms"], response.get("ready_age_ms")
    return TopicStatus(
        ready=response["ready"],
        delayed=response["delayed"],
        inflight=response["inflight"],
        waiting=response["waiting"],
        dead=response["dead"],
        oldest_age=None if oldest_ms is None else oldest_ms / 1000,
        consumers=response["consumers"],
        publish_paused=response["settings"]["paused_in"],
        consume_paused=response["settings"]["paused_out"],
        settings=from_response(response["settings"]),
        exists=response.get("exists", True),
        subscriptions=tuple(response.get("subscriptions", ())),
    )._replace(
        ready_age=None if ready_ms is None else ready_ms / 1000,
        finished=response.get("finished", 0),
        expired=response.get("expired", 0),
    )
