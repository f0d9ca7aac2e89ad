"""Event stream for clients that watch topics. It sends the state of each topic at the start and after each change.

However many clients watch a topic, this node reads its state from Redis at most once a second.
"""

import asyncio
import logging
from collections.abc import AsyncGenerator, Iterator, Sequence
from contextlib import contextmanager

from msgspec.structs import replace

from simpul_server.api.event_stream_limits import QUIET_S, STALE_S, EventStreams, as_text
from simpul_server.errors import SimpulError
from simpul_server.queue.admin.inspect import TopicState, state_of
from simpul_server.queue.context import QueueContext
from simpul_server.runtime.time_slices import StepScheduler

log = logging.getLogger("simpul.queue")

POLL_INTERVAL_S = 1.0
POLLS_PER_S_MAX = 500
"""Limit for this node. With more topics, each is read less often."""
STREAMS_PER_ITERATION = 32
"""Number of streams that check for changes in one event-loop iteration."""


class WatchedTopic:
    """State of a topic when this node last read it."""

    def __init__(self, queues: QueueContext, name: str) -> None:
        self.watchers = 0
        self.changes = 0
        self.event = b""
        self._queues = queues
        self._name = name
        self._state: TopicState | None = None
        self._last_refresh: asyncio.Task[None] | None = None
        self._next_refresh_at = 0.0

    def refresh(self, every_s: float) -> asyncio.Task[None]:
        """The task that reads the state: the last one, or a new one if `every_s` has passed."""
        now = asyncio.get_running_loop().time()
        if self._last_refresh is None or (self._last_refresh.done() and now >= self._next_refresh_at):
            self._next_refresh_at = now + every_s
            self._last_refresh = asyncio.create_task(self._read_state(), name="refresh a watched topic")
            # Retrieve the exception here, in case no client waits any more.
            self._last_refresh.add_done_callback(lambda task: task.cancelled() or task.exception())
        return self._last_refresh

    async def _read_state(self) -> None:
        state = await state_of(self._queues, self._name)
        self.event = as_text("state", state)
        # These durations grow even when nothing happens, so they do not count as a change.
        state = replace(state, oldest_age_ms=None, ready_age_ms=None, longest_delivery_ms=None)
        if state != self._state:
            self._state, self.changes = state, self.changes + 1


class WatchedTopics:
    """Topics that clients of this node watch."""

    def __init__(self, queues: QueueContext, streams: EventStreams) -> None:
        self.streams = streams
        self.throttle = StepScheduler(STREAMS_PER_ITERATION)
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

    async def refresh(self, topics: Sequence[WatchedTopic]) -> None:
        """Refresh the states that are older than a second, or older than the longer interval that many topics need.
        Raises store errors."""
        every_s = max(POLL_INTERVAL_S, len(self._topics) / POLLS_PER_S_MAX)
        tasks = [topic.refresh(every_s) for topic in topics]
        if pending := [task for task in tasks if not task.done()]:
            await asyncio.wait(pending)
        for task in tasks:
            task.result()


async def topic_states(watched: WatchedTopics, names: Sequence[str], _: str) -> AsyncGenerator[bytes, None]:
    """States of the topics as events for the client. Raises FieldInvalid and store errors, but only before the
    first event."""
    loop = asyncio.get_running_loop()
    sent: dict[WatchedTopic, int] = {}
    with watched.watched(names) as topics:
        await watched.refresh(topics)
        quiet_since = read_at = loop.time()
        while True:
            changed = [topic for topic in topics if topic.changes != sent.get(topic)]
            if changed or loop.time() - quiet_since >= QUIET_S:
                sent |= {topic: topic.changes for topic in changed}
                quiet_since = loop.time()
                yield b"".join(topic.event for topic in changed)
            if await watched.streams.close_within(POLL_INTERVAL_S):
                return
            await watched.throttle.next()
            try:
                await watched.refresh(topics)
            except SimpulError as error:
                log.debug("a watcher of topics waits for Redis: %s", error.detail)
                if loop.time() - read_at >= STALE_S:
                    return
            else:
                read_at = loop.time()
