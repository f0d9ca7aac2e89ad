"""Merges what the nodes know of holds. Pure functions.

Every mutable field of a hold is monotonic: its token, lease, entries and exits only increase, and an exclusive hold can
only become shared. So the maximum of each is the latest, whichever node saw it and when.
"""

from collections import defaultdict
from collections.abc import Iterable, Iterator
from functools import reduce
from operator import attrgetter

import msgspec

from simpul_server.decisions.recovery.leases import ENDED, KnownHold


def latest_holds(known: Iterable[KnownHold]) -> list[KnownHold]:
    """The latest state of each owner's last hold on each lock, in the order of their tokens."""
    only_record: dict[bytes, KnownHold] = {}
    several_records: defaultdict[bytes, list[KnownHold]] = defaultdict(list)
    for record in known:
        if only_record.setdefault(record.lock, record) is not record:
            several_records[record.lock].append(record)
    merged = [
        hold for lock, records in several_records.items() for hold in _holds_of_lock([only_record.pop(lock), *records])
    ]
    return sorted([*map(_capped, only_record.values()), *merged], key=attrgetter("token"))


def _holds_of_lock(records: Iterable[KnownHold]) -> Iterator[KnownHold]:
    by_owner: defaultdict[bytes, dict[int, KnownHold]] = defaultdict(dict)
    last_exclusive = 0
    for record in records:
        by_token = by_owner[record.owner]
        other = by_token.get(record.token)
        by_token[record.token] = record if other is None else _merged(record, other)
        if record.mode == "exclusive":
            last_exclusive = max(record.token, last_exclusive)
    for by_token in by_owner.values():
        hold = reduce(_later, (by_token[token] for token in sorted(by_token)))
        # An exclusive hold begins only after all earlier holds of its lock have ended.
        yield ended(hold) if hold.token < last_exclusive else _capped(hold)


def _later(earlier: KnownHold, later: KnownHold) -> KnownHold:
    """Only a lease or an end takes the place of a lease. If nothing but a release is known of the later token, that
    may be an upgrade whose response was lost, and the owner still relies on the earlier lease."""
    if earlier.is_running and not later.ttl_ms and 0 < later.exits < later.entries:
        return _merged(earlier, msgspec.structs.replace(later, token=earlier.token))
    return later


def ended(hold: KnownHold) -> KnownHold:
    """The same hold after its end."""
    return KnownHold(hold.lock, hold.owner, hold.token, exits=ENDED)


def _capped(hold: KnownHold) -> KnownHold:
    """A lease that may already have expired in Redis still excludes others, but cannot be renewed: the lock may have
    been granted since."""
    return msgspec.structs.replace(hold, hold_left_ms=1) if hold.left_ms and not hold.certain_ms else hold


def _merged(hold: KnownHold, other: KnownHold) -> KnownHold:
    fields = map(max, msgspec.structs.astuple(hold), msgspec.structs.astuple(other))
    merged = KnownHold(*fields)  # "shared" is above "exclusive"
    merged.last_release = max((hold.exits, hold.last_release), (other.exits, other.last_release))[1]
    return merged
