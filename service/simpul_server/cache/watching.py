"""Requests that wait on this node until one of their keys is written or removed."""

import asyncio
from collections.abc import Collection, Iterator
from contextlib import contextmanager

from simpul_server.runtime.keyed_waiters import KeyedWaiters
from simpul_server.runtime.time_slices import StepScheduler
from simpul_server.runtime.wakeup import Wakeup


class Watch:
    """The keys of one request."""

    def __init__(self) -> None:
        self.woken = Wakeup()
        self.written: set[bytes] = set()

    async def next_written(self, timeout_s: float) -> set[bytes]:
        """The keys that may have changed since the last call. Waits up to `timeout_s` for the first."""
        await self.woken.wait(asyncio.get_running_loop().time() + timeout_s)
        written, self.written = self.written, set()
        return written


class Watches:
    def __init__(self, throttle: StepScheduler) -> None:
        self._by_key: KeyedWaiters[Watch] = KeyedWaiters()
        self._throttle = throttle

    @contextmanager
    def watch(self, keys: Collection[bytes]) -> Iterator[Watch]:
        """Enter this before the keys are read, so that no write is missed."""
        watch = Watch()
        with self._by_key.registered(watch, keys):
            yield watch

    def on_invalidation(self, key: bytes) -> None:
        for watch in self._by_key.get(key):
            self._wake(watch, key)

    def wake_early(self, key: bytes) -> None:
        """Wake the first reader of a key that this node is about to write, so that its read follows the write to Redis
        without a round trip in between. Only one is woken, because the write may be refused."""
        if watch := self._by_key.first(key):
            self._wake(watch, key)

    def _wake(self, watch: Watch, key: bytes) -> None:
        if not watch.written:
            self._throttle.call(watch.woken.set)
        watch.written.add(key)

    def wake_all(self) -> None:
        """Make all requests read all their keys, because messages may have been missed."""
        for key in self._by_key.awaited_keys():
            self.on_invalidation(key)
