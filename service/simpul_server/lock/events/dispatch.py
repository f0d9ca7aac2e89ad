"""Streams of lock events that clients watch.

Each event is encoded once, and wakes only the clients that watch its lock. The client also gets its position in the
events. If it reconnects, to any node, it sends the position back and continues from there.
"""

import asyncio
from collections import Counter
from collections.abc import Awaitable, Callable, Iterable
from typing import Protocol

from simpul_server.api.event_stream_limits import as_text
from simpul_server.keys import Keys, Partition
from simpul_server.lock.events.entries import OpenHold
from simpul_server.lock.events.lock_state import LockState
from simpul_server.lock.events.partition_reader import EventReader, RecentEvent
from simpul_server.lock.events.watch_index import WatchIndex
from simpul_server.lock.events.watcher import (
    Gap,
    Position,
    QueuedEvent,
    Replay,
    WatchedLocks,
    Watcher,
    joined,
)
from simpul_server.lock.waiting.parked_requests import EVERY
from simpul_server.runtime import background
from simpul_server.runtime.failure_log import FailureLog
from simpul_server.runtime.time_slices import StepScheduler
from simpul_server.store.scripts.scripts import Scripts

STATE_READS_MAX = 3
"""Largest number of times that the state of a lock is read again because the lock changed during the read."""
READERS_PER_ITERATION = 4
"""Number of readers and reconnected clients that process recorded events in one event-loop iteration."""
STREAMS_PER_ITERATION = 32
"""Number of streams that are written to in one event-loop iteration."""


class Subscriptions(Protocol):
    """The part of the subscriber that is used here."""

    def subscribe(self, channel: bytes, handler: Callable[[bytes], None]) -> None: ...
    def unsubscribe(self, channel: bytes) -> None: ...


class Watching:
    """Watchers of this node. They cost nothing while there are none."""

    def __init__(
        self,
        scripts: Scripts,
        keys: Keys,
        subscriptions: Subscriptions,
        state_of: Callable[[str], Awaitable[LockState]],
    ) -> None:
        self.sent = 0
        self.gaps = 0
        self._scripts = scripts
        self._keys = keys
        self._subscriptions = subscriptions
        self._state_of = state_of
        self._readers: dict[Partition, EventReader] = {}
        self._users: Counter[Partition] = Counter()
        """For each partition, the number of watchers that need its reader."""
        self._watchers: set[Watcher] = set()
        self._index: WatchIndex[Watcher] = WatchIndex()
        self._positions: dict[tuple[Partition, ...], bytes] = {}
        """Encoded positions of watchers that have got all events, by their partitions. Valid until the next event is
        read."""
        self._reading = StepScheduler(READERS_PER_ITERATION)
        self._sending = StepScheduler(STREAMS_PER_ITERATION)
        self._failures = FailureLog("reading lock events")

    @property
    def watchers(self) -> int:
        return len(self._watchers)

    @property
    def partitions_read(self) -> int:
        return len(self._readers)

    # Streams

    async def open(self, watched: WatchedLocks, last_event_id: str | None) -> tuple[Watcher, bytes]:
        """Open a stream. Returns it with its first events: the state of each lock, or nothing if the stream continues
        an earlier one.

        Raises FieldInvalid, and store errors.
        """
        position = Position.decode(last_event_id) if last_event_id else None
        watcher = Watcher(watched, self._keys, self._sending)
        readers = {partition: self._reader_of(partition) for partition in watcher.partitions}
        try:
            begun = await asyncio.gather(*(reader.begin() for reader in readers.values()), return_exceptions=True)
            for failure in filter(None, begun):
                raise failure
            self._watchers.add(watcher)
            if position is not None:
                self._resume(watcher, position, readers)
                return watcher, b""
            self._go_live(watcher)
            return watcher, self._encode_events(watcher, await self._states(watcher, watcher.names))
        except BaseException:
            self.leave(watcher)
            raise

    def _resume(self, watcher: Watcher, position: Position, readers: dict[Partition, EventReader]) -> None:
        is_old = position.generation != self._scripts.generation
        watcher.replay = Replay(Position(0, {}) if is_old else position, readers)
        for reader in watcher.replay.lost:
            watcher.interrupt(reader, "generation" if is_old else "overrun")

    def _go_live(self, watcher: Watcher) -> None:
        """Send events to the watcher as they are read, from now on."""
        watcher.replay = None
        self._index.add(watcher, watcher.names, watcher.prefixes)
        for partition in watcher.partitions:
            self._readers[partition].check_holds()

    async def next_events(self, watcher: Watcher) -> bytes:
        """The events to send now. If the store fails, raises what it raises. Nothing is lost then, and the call can be
        repeated."""
        watcher.begin_to_send()
        if watcher.is_too_slow:
            return self._end_slow(watcher)
        if watcher.interruptions:
            return self._encode_events(watcher, await self._gap(watcher))
        while watcher.replay is not None:
            await self._reading.next()
            events, is_last = watcher.replay.take(watcher)
            if watcher.replay.is_overrun:
                return self._end_slow(watcher)
            if is_last:
                self._go_live(watcher)
            if events:
                return self._encode_events(watcher, events)
        return self._encode_events(watcher, watcher.take())

    def _end_slow(self, watcher: Watcher) -> bytes:
        watcher.end()
        self.gaps += 1
        return as_text("gap", Gap("slow"))

    def _encode_events(self, watcher: Watcher, events: list[bytes]) -> bytes:
        if not events:
            return b""
        self.sent += len(events)
        return joined(events, self._position_of(watcher))

    def _position_of(self, watcher: Watcher) -> bytes:
        """Position of the watcher in the events. It is empty while events that were already read are still to be sent,
        because only the last of them gets a position."""
        generation = self._scripts.generation
        if watcher.replay is not None and not watcher.interruptions:
            return Position(generation, watcher.replay.read_up_to).encode()
        if not watcher.has_all:
            return b""
        position = self._positions.get(watcher.partitions)
        if position is None:
            read_up_to = {partition.number: self._readers[partition].position for partition in watcher.partitions}
            position = self._positions[watcher.partitions] = Position(generation, read_up_to).encode()
        return position

    def leave(self, watcher: Watcher) -> None:
        self._watchers.discard(watcher)
        self._index.remove(watcher, watcher.names, watcher.prefixes)
        for partition in watcher.partitions:
            self._users[partition] -= 1
            if not self._users[partition]:
                self._subscriptions.unsubscribe(partition.lock_events)
                background.finite(self._readers.pop(partition).stop(), "closing an event reader")

    def close(self) -> None:
        """End all streams, because the node stops."""
        for watcher in self._watchers:
            watcher.end()

    async def stop(self) -> None:
        for reader in self._readers.values():
            await reader.stop()

    # Messages from Redis

    def on_wake(self, message: bytes) -> None:
        """Check the watched holds again, because a quarantine has ended or was shortened."""
        if message.startswith(EVERY):
            for partition, reader in self._readers.items():
                if partition.lock.startswith(message[len(EVERY) :]):
                    reader.check_holds(again=True)

    def read_now(self) -> None:
        """Read the events soon, after a gap in the subscription in which messages were lost."""
        for reader in self._readers.values():
            reader.read_soon()

    def begin_anew(self) -> None:
        """Read the streams again, because a new generation has begun."""
        for reader in self._readers.values():
            reader.begin_anew("generation")

    # Events that were read

    def _reader_of(self, partition: Partition) -> EventReader:
        self._users[partition] += 1
        reader = self._readers.get(partition)
        if reader is None:
            reader = self._readers[partition] = EventReader(
                self._scripts, partition, self, self._reading, self._failures
            )
            self._subscriptions.subscribe(partition.lock_events, reader.on_message)
        return reader

    def is_watched(self, name: bytes) -> bool:
        return self._index.has(name)

    def publish(self, partition: Partition, event: RecentEvent) -> None:
        self._positions.clear()
        if event.event is None:
            return
        watchers = self._index.find(event.name)
        if watchers:
            queued = QueuedEvent(partition, event.number, event.name, as_text(event.event.event, event.event))
            for watcher in watchers:
                watcher.add(queued)

    def interrupt(self, partition: Partition, reason: str) -> None:
        self._positions.clear()
        for watcher in self._watchers:
            if partition in watcher.partitions:
                watcher.interrupt(self._readers[partition], reason)

    def end_streams(self, partition: Partition) -> None:
        for watcher in self._watchers:
            if partition in watcher.partitions:
                watcher.end()

    # States of locks

    async def _gap(self, watcher: Watcher) -> list[bytes]:
        interruptions = dict(watcher.interruptions)
        names = [name for name in watcher.names if self._keys.partition_of(name) in interruptions]
        states = await self._states(watcher, names)
        for partition, interruption in interruptions.items():
            if watcher.interruptions[partition] == interruption:
                del watcher.interruptions[partition]
        self.gaps += 1
        return [as_text("gap", Gap(next(iter(interruptions.values())).reason)), *states]

    async def _states(self, watcher: Watcher, names: Iterable[bytes]) -> list[bytes]:
        return [await self._state(watcher, name) for name in names]

    async def _state(self, watcher: Watcher, name: bytes) -> bytes:
        """State of a lock, as an event.

        It is read again if an event arrives during the read, so that no event is sent that the state already includes.
        """
        resource, reader = watcher.names[name], self._readers[self._keys.partition_of(name)]
        for _ in range(STATE_READS_MAX):
            await reader.read()
            number = reader.next_number
            state = await self._state_of(resource)
            await reader.read()
            if reader.is_at_rest(name, number):
                break
        watcher.knows_state(name, number)
        for holder in state.holders:
            hold = OpenHold(reader.partition.lock + name, resource, holder.owner, holder.token, holder.mode)
            reader.track(hold, holder.expires_in_ms)
        return as_text("state", state)
