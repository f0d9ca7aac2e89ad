"""Holders of a lock, as described in the replies of scripts."""

from collections.abc import Iterable

import msgspec
from msgspec import UNSET, UnsetType

from simpul_server.lock.fields import LockMode
from simpul_server.store.scripts.script_reply import Record


class LockHolder(msgspec.Struct):
    """A holder of a lock."""

    owner: str
    """Name of the lock's owner."""
    mode: LockMode
    """Mode in which the lock is held."""
    token: int
    """Fencing token of the hold. Each new holder of a lock gets a higher token."""
    expires_in_ms: int
    """Milliseconds until the hold ends unless it is renewed. This is 2 % later than its holder counts."""
    holds: int | UnsetType = UNSET
    """Number of times that the owner has taken the lock and not yet released it. Only for a re-entrant hold."""
    permits: int | UnsetType = UNSET
    """Number of permits that are held. Only for a semaphore."""
    hold_left_ms: int | UnsetType = UNSET
    """Remaining milliseconds of `max_hold_ms`, if it was given."""
    metadata: msgspec.Raw | UnsetType = UNSET
    """The `metadata` that the holder gave."""
    held_ms: int | UnsetType = UNSET
    """How long the owner has held the lock with this token, at least, in milliseconds. What was granted before the node
    started counts from then on. Not in refusals."""


def read_holders(mode: LockMode, records: Iterable[Record]) -> list[LockHolder]:
    """Decode the holders that lua/lock/lib/describe_holders returns."""
    found = []
    for record in records:
        holder = LockHolder(record.owner, mode, record.token, record.expires_in_ms)
        if record.about:
            *numbers, metadata = record.about.split(b" ", 3)
            holds, permits, hold_left_ms = map(int, numbers)
            holder.holds, holder.permits, holder.hold_left_ms = holds or UNSET, permits or UNSET, hold_left_ms or UNSET
            holder.metadata = msgspec.Raw(metadata) if metadata else UNSET
        found.append(holder)
    return found
