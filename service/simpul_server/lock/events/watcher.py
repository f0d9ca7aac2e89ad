"""A client that watches locks: what it watches, how far it has read, and the events still to be sent."""

from __future__ import annotations

import asyncio
from base64 import urlsafe_b64decode, urlsafe_b64encode
from collections import deque
from collections.abc import Iterable, Mapping
from typing import NamedTuple

import msgspec

from simpul_server.api.event_stream_limits import as_text
from simpul_server.api.names import encode_name
from simpul_server.error_registry import FieldInvalid
from simpul_server.keys import Keys, Partition
from simpul_server.lock.events.partition_reader import EventReader, RecentEvent
from simpul_server.runtime.time_slices import StepScheduler

QUEUED_MAX = 4_096
"""Largest number of events queued for one client. Clients share the events, so each queued event costs a slow client
only a reference."""
SENT_AT_ONCE = 256
SEARCHED_AT_ONCE = 2_048
"""Number of events that are searched in one event-loop iteration for a client that has reconnected."""


class Gap(msgspec.Struct):
    """A gap: events may be missing before the next one.

    `reason` is `generation` (Redis may have lost data), `overrun` (the log does not reach back far enough) or `slow`
    (this client reads too slowly and is disconnected).
    """

    reason: str


class WatchedLocks(NamedTuple):
    """Watched locks: single names, and prefixes of names."""

    locks: tuple[str, ...]
    prefixes: tuple[str, ...] = ()


class Position(msgspec.Struct, array_like=True, frozen=True):
    """How far a client has read: for each partition, the id of the last entry. The client sends it back as
    Last-Event-ID."""

    generation: int
    read_up_to: dict[int, bytes]

    def encode(self) -> bytes:
        return urlsafe_b64encode(msgspec.msgpack.encode(self)).rstrip(b"=")

    @classmethod
    def decode(cls, text: str) -> Position:
        """Decode a position. Raises FieldInvalid."""
        try:
            return msgspec.msgpack.decode(urlsafe_b64decode(text + "=" * (-len(text) % 4)), type=cls)
        except (ValueError, RecursionError):
            raise FieldInvalid(
                field="Last-Event-ID", reason="is not an event id that a node has sent: omit it"
            ) from None


class QueuedEvent(NamedTuple):
    """An event of a partition, shared by all clients that watch the lock."""

    partition: Partition
    number: int
    name: bytes
    text: bytes


class Interruption(NamedTuple):
    reason: str
    epoch: int
    """Epoch of the reader since the interruption."""


class Watcher:
    """Event stream of one client."""

    def __init__(self, watched: WatchedLocks, keys: Keys, turns: StepScheduler) -> None:
        """`turns` are shared with the other streams of this node, because thousands of clients may watch the same
        lock."""
        self.names = {encode_name("lock", name): name for name in watched.locks}
        self.prefixes = tuple(encode_name("lock_prefix", prefix) for prefix in watched.prefixes)
        found = {keys.partition_of(name): None for name in self.names}
        for prefix in self.prefixes:
            found.update(dict.fromkeys(keys.partitions_of_prefix(prefix)))
        self.partitions = tuple(sorted(found, key=lambda partition: partition.number))
        self._wakeup = asyncio.Event()
        self._is_woken = False
        """Whether `_wakeup` is set, or is about to be."""
        self._turns = turns
        self.is_over = False
        """Whether the stream has ended."""
        self.is_too_slow = False
        self.interruptions: dict[Partition, Interruption] = {}
        """Gaps by partition. The client is informed of them before it gets anything else."""
        self.replay: Replay | None = None
        """Missed events, for a client that has reconnected, until all are sent."""
        self._queue: deque[QueuedEvent] = deque()
        self._known_up_to: dict[Partition | bytes, int] = {}
        """For each partition or lock, the number of the first event to send. The client already got a state that
        includes the earlier ones."""

    def watches(self, name: bytes) -> bool:
        return name in self.names or name.startswith(self.prefixes)

    async def wait_for_events(self) -> None:
        """Wait until there may be something to send."""
        if self.has_all:
            await self._wakeup.wait()
        else:
            await self._turns.next()

    def begin_to_send(self) -> None:
        """Reset the signal before sending, so that later events set it again."""
        self._is_woken = False
        self._wakeup.clear()

    def _wake(self) -> None:
        if not self._is_woken:
            self._is_woken = True
            self._turns.call(self._wakeup.set)

    def end(self) -> None:
        self.is_over = True
        self._wake()

    def add(self, event: QueuedEvent) -> None:
        if len(self._queue) >= QUEUED_MAX:
            self.is_too_slow = True
            self._queue.clear()
        self._queue.append(event)
        self._wake()

    def interrupt(self, reader: EventReader, reason: str) -> None:
        self.interruptions[reader.partition] = Interruption(reason, reader.epoch)
        self._known_up_to[reader.partition] = reader.next_number
        if self.replay is not None:
            self.replay.begin_at_present(reader)
        self._wake()

    def knows_state(self, name: bytes, number: int) -> None:
        """Note that the client got the state of a lock, which includes all events before `number`."""
        self._known_up_to[name] = number

    def is_new(self, partition: Partition, number: int, name: bytes) -> bool:
        known = self._known_up_to
        return not known or number >= max(known.get(partition, 0), known.get(name, 0))

    @property
    def has_all(self) -> bool:
        """Whether the client got all events it watches that this node has read."""
        return not self._queue and not self.interruptions and self.replay is None

    def take(self) -> list[bytes]:
        """The next events to send, in order for each lock; an empty list if there are none."""
        found: list[bytes] = []
        while self._queue and len(found) < SENT_AT_ONCE:
            partition, number, name, text = self._queue.popleft()
            if self.is_new(partition, number, name):
                found.append(text)
        return found


class Replay:
    """Events that a client missed before it reconnected, from the memory of this node."""

    def __init__(self, position: Position, readers: Mapping[Partition, EventReader]) -> None:
        self.read_up_to = dict(position.read_up_to)
        self.lost: list[EventReader] = []
        """Readers of partitions in which the client's position is no longer known. The caller interrupts the watcher
        for each of them."""
        self.is_overrun = False
        self._next: dict[EventReader, tuple[int, int]] = {}
        """For each reader, its epoch and the number of the next event."""
        for partition, reader in readers.items():
            entry_id = position.read_up_to.get(partition.number)
            number = next((recent.number for recent in reader.recent if recent.entry_id == entry_id), None)
            if number is None:
                self.lost.append(reader)
            else:
                self._next[reader] = reader.epoch, number + 1

    def begin_at_present(self, reader: EventReader) -> None:
        self._next[reader] = reader.epoch, reader.next_number
        self.read_up_to[reader.partition.number] = reader.position

    def take(self, watcher: Watcher) -> tuple[list[bytes], bool]:
        """The next events, and whether there are no more after them."""
        found: list[bytes] = []
        searched = 0
        for reader, (epoch, number) in self._next.items():
            if epoch != reader.epoch:
                continue  # the watcher is informed of the interruption when the reader has read the stream again
            if number < reader.first_number:
                self.is_overrun = True
            for recent in reader.from_number(number):
                if len(found) >= SENT_AT_ONCE or searched >= SEARCHED_AT_ONCE:
                    return found, False
                searched += 1
                self._pass(reader, recent)
                is_wanted = watcher.watches(recent.name) and watcher.is_new(
                    reader.partition, recent.number, recent.name
                )
                if recent.event is not None and is_wanted:
                    found.append(as_text(recent.event.event, recent.event))
        return found, True

    def _pass(self, reader: EventReader, event: RecentEvent) -> None:
        self._next[reader] = reader.epoch, event.number + 1
        self.read_up_to[reader.partition.number] = event.entry_id


def joined(events: Iterable[bytes], position: bytes) -> bytes:
    """Join events to the text that is sent. If there is a position, the last event gets it as its id."""
    *first, last = events
    return b"".join((*first, b"id: %b\n" % position if position else b"", last))
