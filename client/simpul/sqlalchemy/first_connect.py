"""Lets a program and its relay open an engine's first connections at the same time.

The first connection initializes the dialect. SQLAlchemy guards that with a lock for each pool, but an outbox also has
pools of its own. Without a common lock, either side could query before the dialect knows the server's settings.
"""

from __future__ import annotations

import time
from contextlib import nullcontext
from typing import Any
from weakref import WeakKeyDictionary

from sqlalchemy import Connection, Dialect, Engine, Pool, PoolProxiedConnection, event

from simpul.common.owner import thread_owner
from simpul.common.process import Process, current_process
from simpul.sqlalchemy.waiting import pause

_WAIT_S = 10.0
"""After this time, the connection that holds the lock counts as silent, and another one takes over."""


def share_first_connect_lock(engine: Engine) -> None:
    """Makes the engine's pool use the common lock. The listener also reaches the pool that `dispose()` creates."""
    if engine.dialect not in _locks:
        _locks[engine.dialect] = lock = _FirstConnectLock(is_async=engine.dialect.is_async)
        event.listen(engine.pool, "first_connect", lambda *_: lock.install(engine.pool))


def separate_pool(engine: Engine) -> Pool:
    """Returns a new pool like the engine's. Call `share_first_connect_lock` before anything connects."""
    pool = engine.pool.recreate()
    _locks[engine.dialect].install(pool)
    return pool


def ensure_initialized(connection: Connection) -> None:
    """SQLAlchemy does not repeat an initialization that has neither ended nor failed."""
    if not hasattr(connection.dialect, "default_isolation_level"):
        connection.dialect.initialize(connection)
        connection.commit()


def open_only_one_connection(engine: Engine) -> None:
    """Serializes the first connects of a StaticPool. Each would open an in-memory database, and replace the others."""
    pool: Any = engine.pool
    connect = engine.pool.connect
    lock = _FirstConnectLock(is_async=engine.dialect.is_async)

    def connect_with_lock() -> PoolProxiedConnection:
        with nullcontext() if lock.has_connected else lock:
            return connect()

    pool.connect = connect_with_lock


class _FirstConnectLock:
    """A lock that works across threads and event loops. It is needed only until a connect has succeeded."""

    def __init__(self, *, is_async: bool) -> None:
        self._holders: dict[Process, tuple[str, float]] = {}
        """The thread or greenlet and the end of its time. By process, so that a forked child finds the lock free."""
        self._is_async = is_async
        self.has_connected = False

    def install(self, pool: Pool) -> None:
        """Replaces a private attribute, because no event reports a failed connect. It exists since SQLAlchemy 2.0.0."""
        listeners: Any = pool.dispatch.connect
        if not self.has_connected and hasattr(listeners, "_exec_once_mutex"):
            listeners._exec_once_mutex = self

    def __enter__(self) -> None:
        process, caller = current_process(), thread_owner()
        while True:
            holder, ends_at = self._holders.setdefault(process, (caller, time.monotonic() + _WAIT_S))
            if holder == caller:
                return
            if time.monotonic() >= ends_at:
                self._release(holder)
            pause(is_async=self._is_async)

    def __exit__(self, error_type: type[BaseException] | None, *_: object) -> None:
        self.has_connected |= error_type is None
        self._release(thread_owner())

    def _release(self, holder: str) -> None:
        if holder in self._holders.get(current_process(), ()):
            self._holders.pop(current_process(), None)


_locks: WeakKeyDictionary[Dialect, _FirstConnectLock] = WeakKeyDictionary()
