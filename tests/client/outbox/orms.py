"""One interface to the outbox of each ORM, so that they share their tests."""

from collections.abc import Callable, Iterator
from contextlib import AbstractContextManager, ExitStack, contextmanager
from typing import Any
from unittest import mock

import sqlalchemy
from anyio.from_thread import start_blocking_portal
from asgiref.local import Local
from django.apps import apps
from django.db import connections, transaction
from simpul import Simpul, TaskCall
from simpul.django.outbox import store as django_store
from simpul.django.outbox.models import APP_NAME, outbox_model
from simpul.outbox.publishing import RowPublisher
from simpul.sqlalchemy import Outbox
from simpul.tasks.origin import origin_of
from sqlalchemy.ext.asyncio import AsyncEngine, AsyncSession, create_async_engine
from sqlalchemy.orm import Session

from tests.django.in_process import django_settings

_ASYNC_DRIVERS = {"sqlite": "sqlite+aiosqlite", "postgresql": "postgresql+asyncpg"}


def async_engine_of(url: sqlalchemy.URL) -> AsyncEngine:
    """Its pool has one connection."""
    url = url.set(drivername=_ASYNC_DRIVERS[url.get_backend_name()])
    return create_async_engine(url, poolclass=sqlalchemy.AsyncAdaptedQueuePool, pool_size=1, max_overflow=0)


class Orm:
    """`transaction` and `savepoint` roll back after an exception. `enqueue` returns the id of the job."""

    table: str
    transaction: Callable[[], AbstractContextManager[Any]]
    savepoint: Callable[[], AbstractContextManager[Any]]
    enqueue: Callable[[TaskCall], str]
    execute: Callable[[str], Any]
    """Runs SQL in the transaction."""
    connections_in_use: Callable[[], int]

    def __init__(self, url: sqlalchemy.URL) -> None:
        self.url = url
        self.stack = ExitStack()
        self._observer = sqlalchemy.create_engine(url)
        self.stack.callback(self._observer.dispose)

    def sql(self, statement: str, **values: Any) -> list[Any]:
        """Runs SQL as another program does. `{table}` is the outbox table."""
        with self._observer.begin() as connection:
            result = connection.execute(sqlalchemy.text(statement.format(table=self.table)), values)
            return list(result.scalars()) if result.returns_rows else []

    def ids(self) -> list[str]:
        return self.sql("SELECT id FROM {table} ORDER BY enqueued_at")

    def commit(self, *calls: TaskCall) -> list[str]:
        with self.transaction():
            return [self.enqueue(call) for call in calls]

    def commit_and_die(self, *calls: TaskCall) -> list[str]:
        """Commits as a caller does that dies before it publishes."""
        with mock.patch.object(RowPublisher, "publish_committed", side_effect=lambda _rows: (call for call in ())):
            return self.commit(*calls)


class Django(Orm):
    table = "simpul_outbox_outboxtask"

    def __init__(self, sp: Simpul, url: sqlalchemy.URL) -> None:
        super().__init__(url)
        database = {"ENGINE": "django.db.backends.sqlite3", "NAME": url.database}
        if url.host:
            database |= {"ENGINE": "django.db.backends.postgresql", "HOST": url.host, "PORT": url.port}
            database |= {"USER": url.username}
        self.stack.enter_context(django_settings(DATABASES={"default": database}))
        apps.populate([])
        apps.set_installed_apps([APP_NAME])
        self.stack.callback(apps.unset_installed_apps)
        self._opened: list[Any] = []
        create = connections.create_connection

        def create_connection(alias: str) -> Any:
            self._opened.append(connection := create(alias))
            return connection

        settings = connections.configure_settings({"default": database})
        local = Local(thread_critical=True)
        patched = {"settings": settings, "_connections": local, "create_connection": create_connection}
        self.stack.enter_context(mock.patch.dict(vars(connections), patched))
        self.stack.callback(connections.close_all)
        with connections["default"].schema_editor() as editor:
            editor.create_model(outbox_model())
        self.outbox = django_store.Outbox("default", "default", sp, None)
        self.transaction = self.savepoint = transaction.atomic

    def enqueue(self, call: TaskCall) -> str:
        topic, options, _ = origin_of(call)
        self.outbox.store.queue_of[topic.name] = topic.name
        return self.outbox.add(topic.name, call, options).id

    def execute(self, statement: str) -> None:
        with connections["default"].cursor() as cursor:
            cursor.execute(statement)

    def connections_in_use(self) -> int:
        return sum(other.connection is not None for other in self._opened if other is not connections["default"])


class SqlAlchemy(Orm):
    table = "simpul_outbox"

    def __init__(self, sp: Simpul, url: sqlalchemy.URL) -> None:
        super().__init__(url)
        self._open(url)
        metadata = sqlalchemy.MetaData()
        self.outbox = Outbox(sp, self.engine, metadata)
        metadata.create_all(self._observer)

    def _open(self, url: sqlalchemy.URL) -> None:
        # The caller, its publication after the commit, and the relay take turns at one connection.
        self.engine = sqlalchemy.create_engine(url, pool_size=1, max_overflow=0)
        self.stack.callback(self.engine.dispose)
        self.session = self.stack.enter_context(Session(self.engine))
        self.transaction, self.savepoint = self.session.begin, self.session.begin_nested

    def enqueue(self, call: TaskCall) -> str:
        return self.outbox.enqueue(self.session, call).id

    def execute(self, statement: str) -> None:
        self.session.flush()
        self.session.execute(sqlalchemy.text(statement))

    def connections_in_use(self) -> int:
        return self.engine.pool.checkedout()


class AsyncSqlAlchemy(SqlAlchemy):
    """Its event loop runs in another thread, and is not that of the workers."""

    def _open(self, url: sqlalchemy.URL) -> None:
        self._portal = self.stack.enter_context(start_blocking_portal())
        self.engine = async_engine_of(url)
        self.stack.callback(self._portal.call, self.engine.dispose)
        self.session = AsyncSession(self.engine)
        self.stack.callback(self._portal.call, self.session.close)
        self.transaction = lambda: self._portal.wrap_async_context_manager(self.session.begin())
        self.savepoint = lambda: self._portal.wrap_async_context_manager(self.session.begin_nested())

    def execute(self, statement: str) -> None:
        self._portal.call(self.session.flush)
        self._portal.call(self.session.execute, sqlalchemy.text(statement))


@contextmanager
def opened(kind: Callable[[Simpul, sqlalchemy.URL], Orm], sp: Simpul, url: sqlalchemy.URL) -> Iterator[Orm]:
    orm = kind(sp, url)
    with orm.stack:
        yield orm
