"""Reads the lock events of one partition, as long as a client of this node watches a lock in it.

Scripts read the events, so the fence protects this too: a node that does not know the current generation reads nothing.
Redis publishes the lock's key of each new event on a channel with the name of the stream. If somebody on this node
watches the lock, the event is read at once. All other events are read together once a second, which also covers lost
messages.

A blocking XREAD is not used. It would need a connection of its own for every slot of a Redis Cluster, and the fence
would not protect it.
"""

from __future__ import annotations

import asyncio
from collections import deque
from collections.abc import Sequence
from itertools import islice
from typing import Any, NamedTuple, Protocol

from simpul_server.api.event_stream_limits import STALE_S
from simpul_server.api.names import encode_name
from simpul_server.errors import SimpulError
from simpul_server.keys import Partition, Place
from simpul_server.limits import LOCK_EVENTS_KEEP_MS, LOCK_EVENTS_MAX
from simpul_server.lock.events.entries import Entry, LockEvent, OpenHold, OpenHolds, read_entry
from simpul_server.runtime import background
from simpul_server.runtime.failure_log import FailureLog
from simpul_server.runtime.time_slices import StepScheduler, TimeSlice
from simpul_server.store.scripts.script_call import Script
from simpul_server.store.scripts.script_reply import Reply
from simpul_server.store.scripts.scripts import Scripts

EVENTS = Script("lock.events")
NOTE_END = Script("lock.note_end")
RECORD = Script("lock.record_events")

READ_AT_ONCE = 64
"""Number of events in one reply of Redis. It is small because the replies for all partitions arrive together and are
decoded in one event-loop iteration."""
RECENT_MAX = LOCK_EVENTS_MAX + 256
"""Number of events kept in memory. These are all events that Redis keeps, so a client that reconnects is served from
memory."""
READ_EVERY_S = 1.0
UNREAD_MAX = 128
"""Number of unread events at which they are read even if nobody here watches them, long before Redis drops them."""
RECORD_EVERY_S = LOCK_EVENTS_KEEP_MS / 1000 / 10
RETRY_DELAY_S = 0.5
"""Pause before the next attempt if Redis did not respond."""
CHECKS_PER_S = 50
"""Largest number of holds of one partition that are checked per second when a client begins to watch them."""
SEARCH_EVERY_S = 1.0
"""Pause between two searches for watched holds, however many clients begin to watch."""
_STEP_S = 0.001
"""Longest step of a reader. It is short because readers of other partitions take steps in the same event-loop
iteration."""
_MARGIN_S = 0.001
"""Safety margin, because Redis ends a lease within the millisecond after its time."""


class RecentEvent(NamedTuple):
    """An event that was read. `event` is None for an entry about the log itself."""

    number: int
    """Sequence number among the events of this reader."""
    entry_id: bytes
    """Id of the stream entry. A client that has this event has read up to this entry."""
    name: bytes
    """Name of the lock."""
    event: LockEvent | None


class EventSink(Protocol):
    """Receives the events of a partition."""

    def is_watched(self, name: bytes) -> bool: ...

    def publish(self, partition: Partition, event: RecentEvent) -> None:
        """Handle an event that was read."""

    def interrupt(self, partition: Partition, reason: str) -> None:
        """Handle a gap: events may be missing between the last one published and the next."""

    def end_streams(self, partition: Partition) -> None:
        """Handle a partition that has been unreadable for too long."""


class EventReader:
    def __init__(
        self, scripts: Scripts, partition: Partition, sink: EventSink, turns: StepScheduler, failures: FailureLog
    ) -> None:
        """`turns` are shared with the readers of other partitions, because Redis replies to all of them at the same
        moment. So are `failures`, for one warning."""
        self.partition = partition
        self._read_up_to = b""
        """Id of the last entry that was read; empty at the beginning of the stream."""
        self.epoch = 0
        """Rises each time when events may be missing between those read before and those read after."""
        self.recent: deque[RecentEvent] = deque(maxlen=RECENT_MAX)
        self.next_number = 0
        self._scripts = scripts
        self._sink = sink
        self._turns = turns
        self._holds = OpenHolds()
        self._timers: dict[tuple[bytes, int], asyncio.TimerHandle] = {}
        """For each hold of a watched lock, the timer for its end."""
        self._checks: set[asyncio.Task[None]] = set()
        """Checks of holds that wait for Redis."""
        self._reading = asyncio.Lock()
        self._is_due = asyncio.Event()
        self._unread = 0
        """Number of published events that are not read yet."""
        self._is_loading = True
        """True until the stream was read once from its beginning."""
        self._interruption = ""
        """Reason why the stream is read again from its beginning."""
        self._recorded_at = 0.0
        self._is_stale = False
        self._stale: asyncio.TimerHandle | None = None
        self._must_search = self._must_recheck = False
        self._search: asyncio.Task[None] | None = None
        self._task: asyncio.Task[None] | None = None
        self._failures = failures

    # Beginning and end

    async def begin(self) -> None:
        """Enable the recording of events, and read all that exist. Raises store errors."""
        async with self._reading:
            if self._is_loading or self._unread or self._is_stale:
                await self._read_all()
            if self._task is None:
                self._task = background.start(self._run(), f"events of partition {self.partition.number}")

    async def stop(self) -> None:
        """End all work at once, because the next reader of the partition may already publish the same events."""
        for timer in filter(None, (self._stale, *self._timers.values())):
            timer.cancel()
        tasks = [task for task in (self._task, self._search, *self._checks) if task is not None]
        for task in tasks:
            task.cancel()
        await asyncio.gather(*tasks, return_exceptions=True)

    @property
    def position(self) -> bytes:
        """Id of the last entry that was read; empty while the stream is read from its beginning."""
        return b"" if self._is_loading else self._read_up_to

    @property
    def first_number(self) -> int:
        """Number of the oldest event in memory."""
        return self.next_number - len(self.recent)

    def from_number(self, number: int) -> islice[RecentEvent]:
        return islice(self.recent, max(0, number - self.first_number), None)

    def is_at_rest(self, name: bytes, number: int) -> bool:
        """Whether no event from `number` on concerns this lock."""
        return all(event.name != name for event in self.from_number(number))

    # Messages from Redis

    def on_message(self, lock: bytes) -> None:
        """Handle the message that an event was recorded for the lock with this key."""
        self._unread += 1
        if self._unread >= UNREAD_MAX or self._sink.is_watched(lock.removeprefix(self.partition.lock)):
            self._is_due.set()

    def read_soon(self) -> None:
        """Read soon, because messages may have been lost."""
        self._is_due.set()

    def begin_anew(self, reason: str) -> None:
        """Read the stream again from its beginning, because new events may not follow directly on those already read.
        This happens for instance in a new generation."""
        self._interruption = reason
        self.epoch += 1
        self._read_up_to = b""
        self.recent.clear()
        self._is_loading = True
        self._is_due.set()

    # Reading

    async def read(self) -> None:
        """Read all new events. Raises store errors."""
        async with self._reading:
            await self._read_all()

    async def _run(self) -> None:
        loop = asyncio.get_running_loop()
        while True:
            try:
                # All partitions wake at the same moment, so that their calls are sent together.
                async with asyncio.timeout(background.until_beat_s(READ_EVERY_S)):
                    await self._is_due.wait()
            except TimeoutError:
                pass
            self._is_due.clear()
            try:
                if loop.time() - self._recorded_at > RECORD_EVERY_S:
                    await self._keep_recording()
                await self.read()
            except SimpulError as error:
                self._failures.failed(error, f"partition {self.partition.number}")
                await asyncio.sleep(RETRY_DELAY_S)
            else:
                self._failures.succeeded(f"partition {self.partition.number}")

    def _end_streams_later(self) -> None:
        """Restart the timer that ends the streams. It also fires while a read hangs, or waits for other reads."""
        if self._stale is not None:
            self._stale.cancel()
        self._stale = asyncio.get_running_loop().call_later(STALE_S, self._end_streams)

    def _end_streams(self) -> None:
        self._is_stale = True
        self._sink.end_streams(self.partition)
        self._end_streams_later()  # for a stream that is just being opened

    async def _keep_recording(self) -> None:
        await self._scripts.call(RECORD, self.partition, record_ms=LOCK_EVENTS_KEEP_MS)
        self._recorded_at = asyncio.get_running_loop().time()

    async def _read_all(self) -> None:
        partition = self.partition
        while True:
            if not self._read_up_to:
                await self._keep_recording()
            epoch, self._unread = self.epoch, 0
            reply: Reply = await self._scripts.call(EVENTS, partition, after=self._read_up_to, most=READ_AT_ONCE)
            self._is_stale = False
            self._end_streams_later()
            if epoch != self.epoch:
                continue  # a new generation began before Redis replied
            if reply.is_gap:
                self.begin_anew("overrun")
                continue
            if await self._take_all(reply.entries) and len(reply.entries) < READ_AT_ONCE:
                break
        if self._is_loading and self._read_up_to:
            self._is_loading = False
            if self._interruption:
                self.check_holds(again=True)  # events that were read again have started their timers too late
                self._sink.interrupt(partition, self._interruption)

    async def _take_all(self, entries: Sequence[list[Any]]) -> bool:
        """Process the entries. Returns False if a new generation begins before the last one is processed."""
        epoch, step = self.epoch, None
        for entry in entries:
            if step is None or step.is_over:
                await self._turns.next()
                step = TimeSlice(_STEP_S)
                if epoch != self.epoch:
                    return False
            self._take(read_entry(entry, self.partition.lock))
        return True

    def _take(self, entry: Entry) -> None:
        event = entry.event
        is_repeat = event is not None and self._holds.is_duplicate_end(entry.lock, event)
        for end in self._holds.follow(entry.lock, event) if event is not None else ():
            self._add(entry.lock, end)
        self._read_up_to = entry.id
        self._add(entry.lock, None if is_repeat else event)
        if event is not None:
            hold = self._holds.get(entry.lock, event.token)
            if hold is not None and event.ttl_ms is not None:
                self._schedule_check(hold, event.ttl_ms / 1000)

    def _add(self, lock: bytes, event: LockEvent | None) -> None:
        recent = RecentEvent(self.next_number, self._read_up_to, self._name_of(lock), event)
        self.recent.append(recent)
        self.next_number += 1
        if not self._is_loading:
            self._sink.publish(self.partition, recent)

    def _name_of(self, lock: bytes) -> bytes:
        return lock[len(self.partition.lock) :]

    # Ends of holds, which Redis does not record by itself

    def track(self, hold: OpenHold, left_ms: int) -> None:
        """Note a hold that exists in Redis, whether or not its grant was recorded."""
        if self._holds.get(hold.lock, hold.token) is None:
            self._holds.track(hold)
        self._schedule_check(hold, left_ms / 1000)

    def check_holds(self, *, again: bool = False) -> None:
        """Start timers soon for the holds that are watched and have none.

        With `again`, check all watched holds, because they may end earlier than Redis said.
        """
        self._must_search, self._must_recheck = True, self._must_recheck or again
        if self._search is None or self._search.done():
            self._search = background.finite(self._search_holds(), "searching for holds that are watched")

    async def _search_holds(self) -> None:
        while self._must_search:
            again, self._must_search, self._must_recheck = self._must_recheck, False, False
            found, step = 0, None
            for hold in self._holds:
                if step is None or step.is_over:
                    await self._turns.next()
                    step = TimeSlice(_STEP_S)
                is_due = again or (hold.lock, hold.token) not in self._timers
                if is_due and self._sink.is_watched(self._name_of(hold.lock)):
                    # Each check is a script call, so the checks are spread over time.
                    self._schedule_check(hold, found / CHECKS_PER_S)
                    found += 1
            await asyncio.sleep(SEARCH_EVERY_S)

    def _schedule_check(self, hold: OpenHold, pause_s: float) -> None:
        if not self._sink.is_watched(self._name_of(hold.lock)):
            return
        key = hold.lock, hold.token
        if key in self._timers:
            self._timers[key].cancel()
        loop = asyncio.get_running_loop()
        self._timers[key] = loop.call_later(pause_s + _MARGIN_S, self._check, hold)

    def _check(self, hold: OpenHold) -> None:
        self._timers.pop((hold.lock, hold.token), None)
        is_held = self._holds.get(hold.lock, hold.token) is not None
        if is_held and self._sink.is_watched(self._name_of(hold.lock)):
            check = background.finite(self._note_end(hold), "noting the end of a hold")
            self._checks.add(check)
            check.add_done_callback(self._checks.discard)

    async def _note_end(self, hold: OpenHold) -> None:
        """Ask Redis how long the hold still runs. If it has ended, this call records the end, unless that was already
        done."""
        try:
            reply: Reply = await self._scripts.call(
                NOTE_END,
                Place(self.partition, encode_name("resource", hold.resource)),
                owner=encode_name("owner", hold.owner),
                token=hold.token,
                mode=hold.mode,
                after=self._read_up_to or b"0-0",
            )
            left_ms = reply.left_ms
            if not left_ms:
                await self.read()
                left_ms = round(RETRY_DELAY_S * 1000)  # used if the end is not among the events just read
        except SimpulError as error:
            self._failures.failed(error, f"expiry of {hold.resource!r}")
            left_ms = round(RETRY_DELAY_S * 1000)
        else:
            self._failures.succeeded(f"expiry of {hold.resource!r}")
        if self._holds.get(hold.lock, hold.token) is not None:
            self._schedule_check(hold, left_ms / 1000)
