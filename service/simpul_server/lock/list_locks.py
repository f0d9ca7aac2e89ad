"""List the locks that are held or waited for, page by page. SCAN on each primary finds them, and lock.inspect describes
them.

SCAN finds every key that exists from the first page to the last, at least once. So each lock that exists all the time
is listed. A lock that appears or disappears meanwhile may be listed or not. A page examines a limited number of keys of
any kind, so it may be empty without being the last.
"""

from __future__ import annotations

import asyncio
from typing import Annotated

import msgspec
from msgspec import UNSET, Meta, UnsetType

from simpul_server.api.caller import Caller
from simpul_server.api.names import encode_name
from simpul_server.api.read import read
from simpul_server.api.scope import NeedOfList
from simpul_server.limits import LOCK_LIST_DEFAULT, LOCK_LIST_MAX, NAME_BYTES_MAX
from simpul_server.lock.context import LockContext
from simpul_server.lock.fields import LockMode
from simpul_server.lock.forgotten_holders import forgotten_for_ms
from simpul_server.lock.inspect import state_of
from simpul_server.store.scan_cursor import Cursor, literal_pattern
from simpul_server.store.topology.primaries import Primaries

KEYS_SCANNED_MAX = 5_000
"""Number of keys examined for one page. The last call of SCAN may exceed it."""
SCAN_COUNT_MIN = 16
CURSOR_CHARS_MAX = 4_096
"""Length limit of a cursor. SCAN may return a few more names than fit in a page, and these go into the cursor."""


class ListLocksRequest(msgspec.Struct, forbid_unknown_fields=True):
    """Which page of the locks to show."""

    prefix: Annotated[str, Meta(max_length=NAME_BYTES_MAX)] = ""
    """Show only locks whose names begin with this."""
    limit: Annotated[int, Meta(ge=1, le=LOCK_LIST_MAX)] = LOCK_LIST_DEFAULT
    """Largest number of locks in a page. There may be a few more if their names are near 512 bytes."""
    cursor: Annotated[str, Meta(max_length=CURSOR_CHARS_MAX, pattern="^[A-Za-z0-9_-]*$")] = ""
    """Value of `cursor` in the previous page."""


class ListedLock(msgspec.Struct):
    """A lock that is held or waited for."""

    resource: str
    mode: LockMode | None
    """Mode in which the lock is held; null if it is only waited for."""
    holder_count: int
    """Number of holders."""
    owner: str | None
    """Owner of the hold whose lease ends last; null if the lock is only waited for."""
    token: int | None
    """Fencing token of this hold."""
    expires_in_ms: int | None
    """Milliseconds until the last lease ends, unless it is renewed."""
    waiter_count: int
    """Number of requests that wait for the lock."""
    held_ms: int | None = None
    """How long this hold has lasted, at least, in milliseconds. What was granted before the node started counts from
    then on."""
    longest_wait_ms: int | None = None
    """How long the first request in the wait queue has waited, in milliseconds; null if none waits."""


class LockList(msgspec.Struct):
    """One page of the locks."""

    locks: list[ListedLock]
    """Locks of this page. A page may be empty without being the last."""
    cursor: str | None
    """Value of the parameter `cursor` for the next page; null on the last page."""
    forgotten_ms: int | UnsetType = UNSET
    """Only after a loss of data: for how many milliseconds locks may still have holders that Redis forgot. These locks
    are not listed."""


class LockListing:
    def __init__(self, primaries: Primaries, locks: LockContext) -> None:
        self._primaries = primaries
        self._keys = keys = locks.keys
        self._locks = locks
        self._key_prefixes = {start for partition in keys.partitions for start in (partition.lock, partition.waiters)}
        self._key_prefix_lengths = {len(start) for start in self._key_prefixes}

    async def page(self, prefix: str, limit: int, cursor: str, visible: tuple[bytes, ...]) -> LockList:
        """One page of the locks whose names begin with one of `visible`. The names in the cursor are filtered too.

        Raises FieldInvalid, and store errors.
        """
        name_prefix = encode_name("prefix", prefix) if prefix else b""
        at = Cursor.decode(cursor) if cursor else Cursor.first(self._primaries)
        pattern = self._keys.pattern + literal_pattern(name_prefix) + b"*"
        names = [name for name in at.found if name.startswith(visible)]  # left over from the previous page
        scanned = 0
        while at.scan is not None and len(names) < limit and scanned < KEYS_SCANNED_MAX:
            count = max(SCAN_COUNT_MIN, limit - len(names))
            scanned += count
            keys, at = await at.scan_next(self._primaries, pattern, count)
            found = self._lock_names(keys, name_prefix)
            names += [name for name in found if name.startswith(visible) and name not in names]
        shown = min(limit, len(names))
        next_cursor = msgspec.structs.replace(at, found=tuple(names[shown:])).encode()
        while len(next_cursor) > CURSOR_CHARS_MAX:
            shown += 1  # several of the longest names: a longer page is better than a cursor that does not fit in a URL
            next_cursor = msgspec.structs.replace(at, found=tuple(names[shown:])).encode()
        listed = await asyncio.gather(*map(self._listed_lock, names[:shown]))
        is_last = at.scan is None and shown == len(names)
        forgotten_ms = await forgotten_for_ms(self._primaries) or UNSET
        return LockList([lock for lock in listed if lock is not None], None if is_last else next_cursor, forgotten_ms)

    def _lock_names(self, keys: list[bytes], name_prefix: bytes) -> list[bytes]:
        """The names of the locks that these Redis keys belong to, each once."""
        names: dict[bytes, None] = {}
        for key in keys:
            for length in self._key_prefix_lengths:
                if key[:length] in self._key_prefixes and key.startswith(name_prefix, length):
                    names[key[length:]] = None
        return list(names)

    async def _listed_lock(self, name: bytes) -> ListedLock | None:
        """The lock as it is listed, or None if it is free by now."""
        state = await state_of(self._locks, name.decode(), is_brief=True)
        if not state.holders and not state.waiter_count:
            return None
        first = state.holders[0] if state.holders else None
        return ListedLock(
            resource=state.resource,
            mode=state.mode,
            holder_count=state.holder_count,
            owner=first.owner if first else None,
            token=first.token if first else None,
            expires_in_ms=first.expires_in_ms if first else None,
            waiter_count=state.waiter_count,
            held_ms=(first.held_ms or 0) if first else None,
            longest_wait_ms=state.waiters[0].waits_ms if state.waiters else None,
        )


@read(
    "/locks",
    name="listLocks",
    needs=(NeedOfList("lock:read"),),
    example=LockList([ListedLock("r1", "exclusive", 1, "alice", 68_719_476_737, 21_000, 1, 309_000, 2_400)], None),
)
async def list_locks(listing: LockListing, request: ListLocksRequest, caller: Caller) -> LockList:
    """List the locks that are held or waited for, page by page."""
    visible = caller.access.beginnings("lock:read")
    return await listing.page(request.prefix, request.limit, request.cursor, visible)
