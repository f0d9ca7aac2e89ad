"""A table of waiting requests by the keys that they wait for."""

from collections.abc import Collection, Hashable, Iterator
from contextlib import contextmanager
from typing import Generic, TypeVar

Waiter = TypeVar("Waiter", bound=Hashable)


class KeyedWaiters(Generic[Waiter]):
    """Waiters of one key keep their order of registration. A key is in the table only while it has waiters."""

    def __init__(self) -> None:
        self._by_key: dict[bytes, dict[Waiter, None]] = {}

    @contextmanager
    def registered(self, waiter: Waiter, keys: Collection[bytes]) -> Iterator[None]:
        """Enter this before reading the awaited state, so that no notification is lost between the read and the
        wait."""
        for key in keys:
            self._by_key.setdefault(key, {})[waiter] = None
        try:
            yield
        finally:
            for key in keys:
                waiters = self._by_key.get(key)
                if waiters is not None:
                    waiters.pop(waiter, None)
                    if not waiters:
                        del self._by_key[key]

    def awaited_keys(self) -> list[bytes]:
        return list(self._by_key)

    def get(self, key: bytes) -> Collection[Waiter]:
        return self._by_key.get(key, ())

    def first(self, key: bytes) -> Waiter | None:
        return next(iter(self._by_key.get(key, ())), None)

    def pop(self, key: bytes) -> Collection[Waiter]:
        """Unregister the waiters of a key and return them, for waiters that need only one notification."""
        return self._by_key.pop(key, ())
