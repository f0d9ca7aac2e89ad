"""The fill leases that this process's threads and tasks hold, so that a nested call does not wait for its own caller.

A context variable would also reach the tasks that a function only starts, and those must wait.
"""

from __future__ import annotations

from collections.abc import Callable

from simpul.cache.local_cache import as_sent
from simpul.cache.reader import CacheReader

CurrentOwner = Callable[[], str]
"""Returns the name of the current thread or task."""
_Lease = tuple[CacheReader, str, str]
"""The client's reader, the key and the owner."""
_leases: set[_Lease] = set()


def holds_lease(reader: CacheReader, key: str, owner: CurrentOwner) -> bool:
    return (reader, as_sent(key), owner()) in _leases


class Holding:
    """Surrounds the computation of a value, and records the caller's lease if it has one.

    It is a class because `contextmanager` assigns to an error that passes, which a frozen dataclass refuses.
    """

    def __init__(self, reader: CacheReader, key: str, fill_token: str | None, owner: CurrentOwner) -> None:
        self._lease: _Lease | None = None
        # A nested refresh gets a lease too, and leaves the record to the outer call.
        if fill_token is not None and not holds_lease(reader, key, owner):
            self._lease = reader, as_sent(key), owner()

    def __enter__(self) -> None:
        if self._lease is not None:
            _leases.add(self._lease)

    def __exit__(self, *_: object) -> None:
        if self._lease is not None:
            _leases.discard(self._lease)
