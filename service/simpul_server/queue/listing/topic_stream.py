"""Event stream for clients that watch topics. It sends the state of each topic at the start and after each change.

However many clients watch a topic, this node reads its state from Redis at most once a second.
"""

import asyncio
import logging
from collections.abc import AsyncGenerator, Iterator, Sequence
from contextlib import contextmanager

from msgspec.structs import replace

from simpul_server.api.event_stream_limits import QUIET_S, EventStreams, as_text
from simpul_server.errors import SimpulError
from simpul_server.queue.admin.inspect import TopicState, state_of
from simpul_server.queue.context import QueueContext
from simpul_server.runtime.loop_turns import SharedTurns

log = logging.getLogger("simpul.queue")

LOOK_EVERY_S = 1.0
LOOKS_PER_S_MAX = 500
"""Limit for this node. With more topics, each is read less often."""
STREAMS_PER_TURN = 32
"""Number of streams that check for changes in one turn of the event loop."""


class WatchedTopic:
    """State of a topic when this node last read it."""

    def __init__(self, queues: QueueContext, name: str) -> None:
        self.watchers = 0
        self.changes = 0
        self.event = b""
        self._queues = queues
        self._name = name
        self._state: TopicState | None = None
        self._last_look: asyncio.Task[None] | None = None
        self._next_look_at = 0.0

    def look(self, every_s: float) -> asyncio.Task[None]:
        """The task that reads the state: the last one, or a new one if `every_s` has passed."""
        now = asyncio.get_running_loop().time()
        if self._last_look is None or (self._last_look.done() and now >= self._next_look_at):
            self._next_look_at = now + every_s
            self._last_look = asyncio.create_task(self._look(), name="look at a topic")
            # Retrieve the exception here, in case no client waits any more.
            self._last_look.add_done_callback(lambda task: task.cancelled() or task.exception())
        return self._last_look

    async def _look(self) -> None:
        state = await state_of(self._queues, self._name)
        self.event = as_text("state", state)
        # These times pass even when nothing happens, so they do not count as a change.
        state = replace(state, oldest_age_ms=None, longest_delivery_ms=None)
        if state != self._state:
            self._state, self.changes = state, self.changes + 1


class WatchedTopics:
    """Topics that clients of this node watch."""

    def __init__(self, queues: QueueContext, streams: EventStreams) -> None:
        self.streams = streams
        self.turns = SharedTurns(STREAMS_PER_TURN)
        self._queues = queues
        self._topics: dict[str, WatchedTopic] = {}

    @contextmanager
    def watched(self, names: Sequence[str]) -> Iterator[list[WatchedTopic]]:
        """Keep these topics watched while the context is open. Raises FieldInvalid."""
        names = [self._queues.topics.get(name).name for name in dict.fromkeys(names)]
        topics = [self._topics.setdefault(name, WatchedTopic(self._queues, name)) for name in names]
        for topic in topics:
            topic.watchers += 1
        try:
            yield topics
        finally:
            for name, topic in zip(names, topics, strict=True):
                topic.watchers -= 1
                if not topic.watchers:
                    del self._topics[name]

    async def look(self, topics: Sequence[WatchedTopic]) -> None:
        """Refresh the states that are older than a second, or older than the longer interval that many topics need.
        Raises what the store raises."""
        every_s = max(LOOK_EVERY_S, len(self._topics) / LOOKS_PER_S_MAX)
        looks = [topic.look(every_s) for topic in topics]
        if under_way := [one for one in looks if not one.done()]:
            await asyncio.wait(under_way)
        for one in looks:
            one.result()


async def topic_states(watched: WatchedTopics, names: Sequence[str], _: str) -> AsyncGenerator[bytes, None]:
    """States of the topics as events for the client. Raises FieldInvalid and what the store raises, but only before the
    first event."""
    loop = asyncio.get_running_loop()
    sent: dict[WatchedTopic, int] = {}
    with watched.watched(names) as topics:
        await watched.look(topics)
        quiet_since = loop.time()
        while True:
            changed = [topic for topic in topics if topic.changes != sent.get(topic)]
            if changed or loop.time() - quiet_since >= QUIET_S:
                sent |= {topic: topic.changes for topic in changed}
                quiet_since = loop.time()
                yield b"".join(topic.event for topic in changed)
            if await watched.streams.close_within(LOOK_EVERY_S):
                return
            await watched.turns.next()
            try:
                await watched.look(topics)
            except SimpulError as error:
                log.debug("a watcher of topics waits for Redis: %s", error.detail)
