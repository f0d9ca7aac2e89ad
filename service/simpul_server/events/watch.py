"""GET /events: events of locks or topics, as they happen."""

from collections.abc import AsyncGenerator, Callable
from contextlib import aclosing
from functools import partial
from typing import Annotated

import msgspec
from msgspec import Meta

from simpul_server.api.event_stream_limits import EventStreams
from simpul_server.api.missing_choice import ChoiceMissing
from simpul_server.api.read import EventStream, read
from simpul_server.api.scope import Need
from simpul_server.error_registry import FieldInvalid, FieldMissing, NodeStopping, WatchersFull
from simpul_server.limits import NAME_BYTES_MAX, WATCHED_MAX
from simpul_server.lock.events.dispatch import Watching
from simpul_server.lock.events.stream import lock_events
from simpul_server.lock.events.watcher import WatchedLocks
from simpul_server.queue.listing.topic_stream import WatchedTopics, topic_states

Names = Annotated[
    tuple[Annotated[str, Meta(min_length=1, max_length=NAME_BYTES_MAX)], ...], Meta(max_length=WATCHED_MAX)
]


class WatchRequest(msgspec.Struct, forbid_unknown_fields=True):
    """Which locks, or which topics, to watch."""

    lock: Names = ()
    """A lock to watch. The parameter may be repeated."""
    lock_prefix: Names = ()
    """Watch all locks whose names begin with this. The parameter may be repeated."""
    topic: Names = ()
    """A topic to watch. The parameter may be repeated, but not combined with locks."""


@read(
    "/events",
    name="watchEvents",
    needs=(Need("lock:read", "lock"), Need("lock:read", "lock_prefix"), Need("queue:read", "topic")),
    example=None,
    errors=(FieldMissing, WatchersFull, NodeStopping),
)
async def watch(streams: EventStreams, locks: Watching, topics: WatchedTopics, request: WatchRequest) -> EventStream:
    """Stream the events of locks or topics as they happen."""
    watched = (*request.lock, *request.lock_prefix, *request.topic)
    if not watched:
        raise ChoiceMissing("lock", "lock_prefix", "topic")
    for field in ("lock", "lock_prefix", "topic"):
        if "" in getattr(request, field):
            raise FieldInvalid(field=field, reason="is empty")
    if not request.topic:
        events = partial(lock_events, locks, WatchedLocks(request.lock, request.lock_prefix))
        return EventStream(partial(_counted, streams, watched, events))
    if len(watched) > len(request.topic):
        raise FieldInvalid(field="topic", reason="cannot be watched together with locks: open a second stream")
    return EventStream(partial(_counted, streams, watched, partial(topic_states, topics, request.topic)))


async def _counted(
    streams: EventStreams,
    watched: tuple[str, ...],
    events: Callable[[str], AsyncGenerator[bytes, None]],
    last_event_id: str,
) -> AsyncGenerator[bytes, None]:
    with streams.track(watched):
        async with aclosing(events(last_event_id)) as found:
            async for chunk in found:
                yield chunk
