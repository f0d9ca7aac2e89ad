"""Lock events: reads them from the stream of a partition, and infers ends of holds that nobody recorded.

Nothing runs when Redis ends a lease. If somebody watches the lock, lock.note_end records the end. Otherwise, a later
grant that the hold would have blocked proves that it has ended. `OpenHolds` then reports the end to the reader.
"""

from collections.abc import Iterator
from dataclasses import dataclass
from typing import Any, NamedTuple

import msgspec

from simpul_server.keys import COUNTER_BITS

GRANTING = ("granted", "reattached")
ENDING = ("released", "expired", "lost")
_COMMON = ("event", "lock", "owner", "token", "mode")
HOLDS_MAX = 4_096
"""Largest number of open holds that a reader remembers, and also of ended ones. The oldest are forgotten first."""


class LockEvent(msgspec.Struct, omit_defaults=True, kw_only=True):
    """An event in the life of a lock."""

    event: str
    """Kind of the event: `granted`, `renewed`, `reattached`, `released`, `expired`, `lost` or `deadlock`."""
    resource: str
    """Name of the lock."""
    owner: str
    """Owner that held the lock or waited for it."""
    token: int
    """Fencing token of the hold; 0 for a wait."""
    mode: str
    """Mode in which the lock was held or requested."""
    at_ms: int
    """Time of the event, in milliseconds since 1970 by the clock of Redis."""
    ttl_ms: int | None = None
    """New length of the lease in milliseconds, if it changed."""
    reason: str | None = None
    """Reason for a forced release."""
    inferred: bool = False
    """Whether the event was not recorded but inferred from the next event. It happened at that time or earlier."""
    about: dict[str, str] = {}
    """Further details of the event."""


class Entry(NamedTuple):
    """One entry of a stream: its id, the key of the lock, and the event. The event is None for an entry about the log
    itself."""

    id: bytes
    lock: bytes
    event: LockEvent | None


def read_entry(entry: list[Any], lock_prefix: bytes) -> Entry:
    """Decode an entry. `lock_prefix` is the common beginning of the partition's lock keys."""
    entry_id, flat = entry
    fields = dict(zip(flat[::2], flat[1::2], strict=True))
    lock: bytes = fields.get(b"lock", b"")
    if not lock:
        return Entry(entry_id, b"", None)
    decoded = {name.decode(): value.decode() for name, value in fields.items()}
    about = {name: value for name, value in decoded.items() if name not in (*_COMMON, "ttl_ms", "reason")}
    event = LockEvent(
        event=decoded["event"],
        resource=lock.removeprefix(lock_prefix).decode(),
        owner=decoded["owner"],
        token=int(decoded["token"] or 0),
        mode=decoded["mode"],
        at_ms=int(entry_id.partition(b"-")[0]),
        ttl_ms=int(decoded["ttl_ms"]) if "ttl_ms" in decoded else None,
        reason=decoded.get("reason"),
        about=about,
    )
    return Entry(entry_id, lock, event)


@dataclass(slots=True)
class OpenHold:
    """A hold whose end is not known."""

    lock: bytes
    resource: str
    owner: str
    token: int
    mode: str


class OpenHolds:
    """Holds that were not seen to end in the events read so far, by lock and token."""

    def __init__(self) -> None:
        self._open: dict[tuple[bytes, int], OpenHold] = {}
        self._by_lock: dict[bytes, set[int]] = {}
        self._ended: dict[tuple[bytes, int], None] = {}

    def __len__(self) -> int:
        return len(self._open)

    def __iter__(self) -> Iterator[OpenHold]:
        return iter(list(self._open.values()))

    def of(self, lock: bytes) -> list[OpenHold]:
        return [self._open[lock, token] for token in sorted(self._by_lock.get(lock, ()))]

    def get(self, lock: bytes, token: int) -> OpenHold | None:
        return self._open.get((lock, token))

    def track(self, hold: OpenHold) -> None:
        """Note that a hold still runs, whatever was recorded."""
        self._open[hold.lock, hold.token] = hold
        self._by_lock.setdefault(hold.lock, set()).add(hold.token)
        while len(self._open) > HOLDS_MAX:
            self._forget(*next(iter(self._open)))

    def follow(self, lock: bytes, event: LockEvent) -> list[LockEvent]:
        """Process an event. Returns the ends of holds that this event proves and that nobody recorded."""
        if event.event in ENDING:
            self._end(lock, event.token)
        is_read_again = event.event == "granted" and (lock, event.token) in self._ended
        if event.event not in GRANTING or is_read_again:
            return []
        self._ended.pop((lock, event.token), None)
        ended = [hold for hold in self.of(lock) if _conflicts_with(hold, event)]
        for hold in ended:
            self._end(lock, hold.token)
        self.track(OpenHold(lock, event.resource, event.owner, event.token, event.mode))
        return [_inferred_end(hold, event) for hold in ended]

    def is_duplicate_end(self, lock: bytes, event: LockEvent) -> bool:
        """Whether `event` is the end of a hold whose end was already processed. A hold ends only once."""
        return event.event in ENDING and (lock, event.token) in self._ended

    def _end(self, lock: bytes, token: int) -> None:
        self._forget(lock, token)
        self._ended[lock, token] = None
        if len(self._ended) > HOLDS_MAX:
            del self._ended[next(iter(self._ended))]

    def _forget(self, lock: bytes, token: int) -> None:
        if self._open.pop((lock, token), None) is not None:
            self._by_lock[lock].discard(token)
            if not self._by_lock[lock]:
                del self._by_lock[lock]


def _conflicts_with(hold: OpenHold, event: LockEvent) -> bool:
    """Whether `event` could not have been granted while `hold` still ran."""
    if hold.token == event.token:
        return False
    return "exclusive" in (hold.mode, event.mode) or hold.owner == event.owner


def _inferred_end(hold: OpenHold, event: LockEvent) -> LockEvent:
    is_old = hold.token >> COUNTER_BITS < event.token >> COUNTER_BITS or event.event == "reattached"
    return LockEvent(
        event="lost" if is_old else "expired",
        resource=hold.resource,
        owner=hold.owner,
        token=hold.token,
        mode=hold.mode,
        at_ms=event.at_ms,
        inferred=True,
    )


def with_inferred(latest_first: list[LockEvent]) -> list[LockEvent]:
    """The events of one lock together with inferred ends of holds, latest first. Each inferred end is placed directly
    before the event that proves it."""
    holds, events = OpenHolds(), []
    for event in reversed(latest_first):
        events += [*holds.follow(b"", event), event]
    return events[::-1]
