"""How a store gets a connection without disturbing the program's own transactions."""

from __future__ import annotations

import math
import time
from collections.abc import Callable, Iterator
from contextlib import AbstractContextManager, closing, contextmanager
from weakref import WeakKeyDictionary, WeakSet

from sqlalchemy import Connection, Engine, event
from sqlalchemy.pool import AssertionPool, SingletonThreadPool, StaticPool

from simpul.common.process import Process, ProcessLocal, current_process, new_mutex
from simpul.outbox.store import Postponed
from simpul.sqlalchemy.first_connect import open_only_one_connection, separate_pool
from simpul.sqlalchemy.waiting import pause

Connect = Callable[[Engine], AbstractContextManager[Connection]]

_SINGLE_CONNECTION_POOLS = StaticPool, SingletonThreadPool, AssertionPool
_IDLE_WAIT_S = 1.0
_AVOIDANCE_FACTOR = 20
"""After a cancelled query, the pool is avoided for this many times the query's duration: minutes after a timeout, and
a moment after workers were stopped."""
_IN_USE = "the program is using the only connection of its engine"


def connect_for_relay(engine: Engine, *, has_own_loop: bool) -> Connect:
    """The pooled connections of an async engine belong to the program's event loop."""
    url = engine.url
    if isinstance(engine.pool, StaticPool) and (
        not url.database or ":memory:" in url.database or url.query.get("mode") == "memory"
    ):
        if engine not in _shared:
            _shared[engine] = _SharedConnection(engine)
        return _shared[engine].borrow
    if isinstance(engine.pool, _SINGLE_CONNECTION_POOLS) or (has_own_loop and engine.dialect.is_async):
        return connect_unpooled
    pooled = ProcessLocal(_PooledUnlessStuck)
    return lambda engine: pooled.get().connect(engine)


class _PooledUnlessStuck:
    """Avoids the pool after a query that has not ended by itself. That query may occupy the pool's last connection,
    and the idle ones may be silent too.
    """

    def __init__(self) -> None:
        self._avoided_until = 0.0

    @contextmanager
    def connect(self, engine: Engine) -> Iterator[Connection]:
        began_at = time.monotonic()
        if began_at < self._avoided_until:
            with connect_unpooled(engine) as connection:
                yield connection
            return
        self._avoided_until = math.inf
        try:
            with engine.connect() as connection:
                yield connection
        except Exception:  # not a cancel
            self._avoided_until = 0.0
            raise
        except BaseException:
            self._avoided_until = began_at + _AVOIDANCE_FACTOR * (time.monotonic() - began_at)
            raise
        self._avoided_until = 0.0


@contextmanager
def connect_unpooled(engine: Engine) -> Iterator[Connection]:
    pool = separate_pool(engine)
    try:
        with closing(Connection(engine, pool.connect())) as connection:
            yield connection
    finally:
        pool.dispose()


@contextmanager
def connect_for_drain(engine: Engine) -> Iterator[Connection]:
    """The test waits meanwhile, but may have left a transaction open on SQLite's only connection."""

    def require_idle(driver_connection: object) -> None:
        if getattr(driver_connection, "in_transaction", False):
            raise Postponed(_IN_USE)

    if isinstance(engine.pool, StaticPool):  # even returning its connection rolls back
        require_idle(engine.pool.connection.driver_connection)
    with engine.connect() as connection:
        if isinstance(engine.pool, SingletonThreadPool):
            require_idle(connection.connection.driver_connection)
        yield connection


class _SharedConnection:
    """The only connection to an in-memory database. Its pool hands it to all callers at once.

    So a relay waits until the program has returned it, and the program waits for the end of the relay's query.
    """

    def __init__(self, engine: Engine) -> None:
        self._lock = ProcessLocal(new_mutex)
        self._users: WeakSet[Connection] = WeakSet()
        self._borrower: Process | None = None
        """The process whose relay has the connection. A forked child does not wait for that of its parent."""
        self._is_async = engine.dialect.is_async
        for name in ("engine_connect", "begin"):  # a connection may be older than the outbox
            event.listen(engine, name, self._on_use, insert=True)
        open_only_one_connection(engine)
        event.listen(engine, "engine_disposed", open_only_one_connection)

    @contextmanager
    def borrow(self, engine: Engine) -> Iterator[Connection]:
        deadline = time.monotonic() + _IDLE_WAIT_S
        while not self._try_borrow():
            if time.monotonic() > deadline:
                raise Postponed(_IN_USE)
            pause(is_async=self._is_async)
        try:
            with _Borrowed(engine) as connection:
                yield connection
        finally:
            self._borrower = None

    def _try_borrow(self) -> bool:
        with self._lock.get():
            if self._borrower is current_process() or not all(user.closed for user in self._users):
                return False
            self._borrower = current_process()
            return True

    def _on_use(self, connection: Connection) -> None:
        if not isinstance(connection, _Borrowed):
            with self._lock.get():
                self._users.add(connection)
            while self._borrower is current_process():
                pause(is_async=self._is_async)


class _Borrowed(Connection):
    """A relay's use of a shared connection."""


_shared: WeakKeyDictionary[Engine, _SharedConnection] = WeakKeyDictionary()
