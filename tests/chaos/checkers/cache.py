"""Cache checkers: a read is never staler than the bound, and a strong read is never stale.

A `put` has the value `version`, and so does a `get` that found something. A `get` also has `consistency`. These
histories write values without a TTL, so only an invalidation or a data loss removes a value.
"""

from collections.abc import Iterator
from typing import NamedTuple

from tests.chaos.history import Event, History, Violation, by_target, conflict, losses, select

STALE_BOUND_MS = 1000.0


class Read(NamedTuple):
    """A read and how long its result had been outdated when it began. `stale_ms` is 0 for a current result."""

    event: Event
    stale_ms: float
    shown_by: tuple[Event, ...] = ()
    says: str = ""


def reads(history: History, consistency: str = "local", *, own_changes: bool = False) -> list[Read]:
    """Return each read with its staleness. With `own_changes`, only the changes of the reader itself count.

    After a data loss only later writes count, since earlier ones may be gone.
    """
    lost = losses(history)
    found = []
    for key, events in by_target(select(history, "put", "get", "invalidate")).items():
        writes = [e for e in events if e.operation == "put" and e.outcome == "ok"]
        removals = [e for e in events if e.operation == "invalidate" and e.outcome != "refused"]
        for event in events:
            if event.operation != "get" or event.outcome != "ok" or _consistency(event) != consistency:
                continue
            since_ms = max((loss.completed_ms for loss in lost if loss.invoked_ms < event.completed_ms), default=0.0)
            late = [*_newer(event, [w for w in writes if w.invoked_ms >= since_ms], removals)]
            late += _removed(event, [w for w in writes if w.invoked_ms >= since_ms], removals)
            late = [events for events in late if not own_changes or events[-1].client == event.client]
            found.append(_oldest(key, event, late))
    return found


def no_refused_value_is_read(history: History) -> list[Violation]:
    """Check that no read returns the value of a refused put. Each put has a unique `value`."""
    refused = {put.values["value"]: put for put in select(history, "put", outcome="refused") if "value" in put.values}
    found = []
    for read in select(history, "get", outcome="ok"):
        put = refused.get(read.values.get("value"))
        if put is not None:
            says = f"{read.target}: {put.values['value']} was read, and its put had been refused"
            found.append(conflict("refused value read", says, put, read))
    return found


def _consistency(read: Event) -> str:
    return str(read.values.get("consistency", "local"))


def _version(event: Event) -> int:
    return int(event.values.get("version", 0))


def _newer(read: Event, writes: list[Event], removals: list[Event]) -> Iterator[tuple[Event, ...]]:
    """Yield the writes that are newer than the read's result. For a miss, skip those that may have been invalidated."""
    for write in writes:
        if _version(write) <= _version(read):
            continue
        taken = (r for r in removals if r.completed_ms >= write.invoked_ms and r.invoked_ms <= read.completed_ms)
        if _version(read) or not any(taken):
            yield (write,)


def _removed(read: Event, writes: list[Event], removals: list[Event]) -> Iterator[tuple[Event, ...]]:
    """Yield the acknowledged invalidations that followed the write which the read returned."""
    for write in writes:
        if _version(read) and _version(write) == _version(read):
            yield from (
                (write, removal)
                for removal in removals
                if removal.outcome == "ok" and removal.invoked_ms > write.completed_ms
            )


def _oldest(key: str, read: Event, late: list[tuple[Event, ...]]) -> Read:
    """Measure the read's staleness from the earliest acknowledged change that it missed."""
    if not late:
        return Read(read, 0.0)
    shown_by = min(late, key=lambda events: events[-1].completed_ms)
    stale_ms = read.invoked_ms - shown_by[-1].completed_ms
    what = "it had been invalidated"
    if len(shown_by) == 1:
        what = f"{_version(shown_by[0])} had been acknowledged"
    says = f"{key}: version {_version(read)} was read, {what} {stale_ms:.2f} ms before"
    return Read(read, max(stale_ms, 0.0), shown_by, says)


def no_stale_read(history: History, bound_ms: float = STALE_BOUND_MS) -> list[Violation]:
    """Check that every read sees the changes acknowledged more than `bound_ms` before it began."""
    late = (one for one in reads(history) if one.shown_by and one.stale_ms >= bound_ms)
    return [conflict("stale read", one.says, *one.shown_by, one.event) for one in late]


def no_stale_strong_read(history: History) -> list[Violation]:
    """Check that every strong read sees the changes acknowledged before it began.

    Reads after the first data loss are not checked. Two primaries may briefly both accept writes, and a node may not
    know that it uses the abandoned one.
    """
    begins_ms = min((loss.invoked_ms for loss in losses(history)), default=float("inf"))
    late = (one for one in reads(history, "strong") if one.stale_ms > 0 and one.event.completed_ms < begins_ms)
    return [conflict("stale strong read", one.says, *one.shown_by, one.event) for one in late]


def no_own_write_is_missed(history: History) -> list[Violation]:
    """Check that a read with `sees_own_writes` sees the changes of its client. It ends at a data loss, as for strong
    reads."""
    begins_ms = min((loss.invoked_ms for loss in losses(history)), default=float("inf"))
    return [
        conflict("own write missed", read.says, *read.shown_by, read.event)
        for read in reads(history, own_changes=True)
        if read.event.values.get("sees_own_writes") and read.stale_ms > 0 and read.event.completed_ms < begins_ms
    ]
