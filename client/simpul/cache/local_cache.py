"""Copies of values in the client's process. Each is served for as long as the node that sent it has allowed.

No invalidation reaches a client, so other programs' writes show when a copy ends. A client sees its own writes at once:

* When a write ends, successfully or not, the copies that it may have changed are dropped.
* The response to a read that began before that is not kept.
* A later read says how long ago the write ended, and a node whose copy is older than that asks Redis.
"""

from __future__ import annotations

import math
import os
import threading
from collections import OrderedDict
from collections.abc import Iterable, Iterator
from contextlib import AbstractContextManager, contextmanager, nullcontext
from weakref import WeakSet

from simpul.cache.cache_calls import Read
from simpul.common.clock import steady_s
from simpul.common.payload import decode, to_json

BYTES_MAX = 64 * 2**20
"""The limit for the keys and the JSON of all copies together."""
WRITES_MAX = 4096
"""How many written keys are remembered. For a write that is forgotten, all keys count as written."""
AGE_MS_MAX = 60_000
"""No node serves a copy that is older: this is the highest SIMPUL_NEAR_STALE_MS."""
_DRIFT_FACTOR = 0.98
"""Shortens times that pass between client and node, because each clock may be off by 1 %."""
_NOTHING_TO_DROP = nullcontext()


class LocalCache:
    """Threads may share it. A hit takes no lock. Times are those of `steady_s`."""

    def __init__(self, entries_max: int) -> None:
        if not isinstance(entries_max, int) or isinstance(entries_max, bool):
            raise TypeError(f"local_cache: {entries_max!r} is not a number of values, such as 10_000")
        if entries_max < 0:
            raise ValueError(f"local_cache: {entries_max} is below 0. With 0, no values are kept")
        self.entries_max = entries_max
        self._lock = threading.RLock()
        self._copies: OrderedDict[str, tuple[float, Read]] = OrderedDict()
        """The end of each copy, and its JSON. The oldest come first, and are evicted first: they end soon anyway."""
        self._bytes = 0
        self._written_at: OrderedDict[str, float] = OrderedDict()
        self._all_written_at = -math.inf
        _caches.add(self)

    def __reduce__(self) -> tuple[type[LocalCache], tuple[int]]:
        """A client that is pickled or copied starts without copies, and with a lock of its own."""
        return LocalCache, (self.entries_max,)

    def get(self, key: str) -> Read | None:
        copy = self._copies.get(key if type(key) is str else _as_sent(key))
        return copy[1] if copy is not None and steady_s() < copy[0] else None

    def max_age_ms(self, keys: Iterable[str]) -> int:
        """How old a node's copies of these keys may be, if they must reflect this client's writes."""
        with self._lock:
            age_s = steady_s() - max(self._last_write_at(_as_sent(key)) for key in keys)
        return int(min(age_s * 1000 * _DRIFT_FACTOR, AGE_MS_MAX))

    def keep(self, key: str, read: Read, began_at: float) -> None:
        """Keeps a value if the node allows it. `began_at` is a time before `max_age_ms` was called for the read."""
        key = _as_sent(key)
        if not read.fresh_ms or _size(key, read) > BYTES_MAX:
            return
        # Not the fill token, which is for one caller, and not the whole response, to which a Raw refers.
        copy = Read(read.value.copy(), found=True, version=read.version)
        with self._lock:
            if self._last_write_at(key) >= began_at:
                return
            self._drop(key)
            self._copies[key] = began_at + read.fresh_ms / 1000 * _DRIFT_FACTOR, copy
            self._bytes += _size(key, copy)
            while self._copies:
                oldest, (ends_at, _) = next(iter(self._copies.items()))
                if len(self._copies) <= self.entries_max and self._bytes <= BYTES_MAX and ends_at > began_at:
                    break
                self._drop(oldest)

    def writing(self, keys: Iterable[str] | None) -> AbstractContextManager[None]:
        """Surrounds a request that may change these keys, or any key if that is None."""
        return self._writing(keys) if self.entries_max else _NOTHING_TO_DROP

    @contextmanager
    def _writing(self, keys: Iterable[str] | None) -> Iterator[None]:
        try:
            yield
        finally:
            if keys is None:
                self.clear()
            else:
                self._record_write([_as_sent(key) for key in keys])

    def clear(self) -> None:
        """Treats all keys as written now."""
        with self._lock:
            self._all_written_at = steady_s()
            self._written_at.clear()
            self._copies.clear()
            self._bytes = 0

    def _record_write(self, keys: list[str]) -> None:
        with self._lock:
            now = steady_s()
            for key in keys:
                self._drop(key)
                self._written_at[key] = now
                self._written_at.move_to_end(key)
            while len(self._written_at) > WRITES_MAX:
                _, self._all_written_at = self._written_at.popitem(last=False)

    def _last_write_at(self, key: str) -> float:
        return self._written_at.get(key, self._all_written_at)

    def _drop(self, key: str) -> None:
        if copy := self._copies.pop(key, None):
            self._bytes -= _size(key, copy[1])


def _size(key: str, read: Read) -> int:
    return len(key) + len(read.value)


def _as_sent(key: object) -> str:
    """A key such as a UUID names the same value as its text."""
    return key if type(key) is str else str(decode(to_json(key)))


_caches: WeakSet[LocalCache] = WeakSet()


def clear_local_caches() -> None:
    for cache in _caches:
        cache.clear()


def _after_fork() -> None:
    """Another thread of the parent may have held a lock, and left its change half done."""
    for cache in _caches:
        cache._lock = threading.RLock()
    clear_local_caches()


if hasattr(os, "register_at_fork"):
    os.register_at_fork(after_in_child=_after_fork)
