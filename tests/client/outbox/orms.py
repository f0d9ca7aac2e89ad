"""One interface to the outbox of each ORM, so that they share their tests."""

from collections.abc import Callable, Iterator, Mapping, Sequence
from contextlib import AbstractContextManager, ExitStack, contextmanager, suppress
from dataclasses import dataclass, field
from importlib import import_module
from typing import Any
from unittest import mock

import sqlalchemy
from anyio.from_thread import start_blocking_portal
from asgiref.local import Local
from django.apps import apps
from django.db import connections, transaction
from simpul import Job, Simpul, TaskCall
from simpul.django.outbox import store as django_store
from simpul.django.outbox.models import APP_NAME, outbox_model
from simpul.sqlalchemy import Outbox
from simpul.tasks.origin import origin_of
from sqlalchemy.ext.asyncio import AsyncEngine, AsyncSession, create_async_engine
from sqlalchemy.orm import sessionmaker

from tests.django.in_process import django_settings

_ASYNC_DRIVERS = {"sqlite": "sqlite+aiosqlite", "postgresql": "postgresql+asyncpg", "mysql": "mysql+aiomysql"}
_ONE_CONNECTION = {"pool_size": 1, "max_overflow": 0}
"""The caller, its publication after the commit, and the relay share it."""


@dataclass(frozen=True)
class Setup:
    """How an application differs from the defaults."""

    sql: Sequence[str] = ()
    """Runs before the application connects."""
    driver: str | None = None
    engine: Mapping[str, Any] = field(default_factory=dict)
    session: Mapping[str, Any] = field(default_factory=dict)
    metadata: Mapping[str, Any] = field(default_factory=dict)
    django: Mapping[str, Any] = field(default_factory=dict)
    """Added to the entry in DATABASES."""
    outbox: Mapping[str, Any] = field(default_factory=dict)
    prepare: Callable[[Any], None] = lambda _orm: None


DEFAULTS = Setup()


def async_engine_of(url: sqlalchemy.URL, setup: Setup = DEFAULTS) -> AsyncEngine:
    url = url.set(drivername=setup.driver or _ASYNC_DRIVERS[url.get_backend_name()])
    return create_async_engine(
        url, **setup.engine or {"poolclass": sqlalchemy.AsyncAdaptedQueuePool, **_ONE_CONNECTION}
    )


@contextmanager
def rolled_back(block: Callable[[], Any]) -> Iterator[None]:
    with suppress(ZeroDivisionError), block():
        yield
        raise ZeroDivisionError


class Orm:
    """`transaction` and `savepoint` roll back after an exception. `enqueue` returns the id of the job."""

    table: str
    transaction: Callable[[], AbstractContextManager[Any]]
    savepoint: Callable[[], AbstractContextManager[Any]]
    enqueue: Callable[[TaskCall], str]
    signal: Callable[..., None]
    """Takes a job, the name of a signal, and its data."""
    execute: Callable[[str], Any]
    """Runs SQL in the transaction."""
    connections_in_use: Callable[[], int]

    def __init__(self, url: sqlalchemy.URL, setup: Setup) -> None:
        self.url = url
        self.stack = ExitStack()
        self._observer = sqlalchemy.create_engine(url)
        self.stack.callback(self._observer.dispose)
        for statement in setup.sql:
            self.sql(statement)

    def sql(self, statement: str, **values: Any) -> list[Any]:
        """Runs SQL as another program does. `{table}` is the outbox table."""
        with self._observer.begin() as connection:
            result = connection.execute(sqlalchemy.text(statement.format(table=self.table)), values)
            return list(result.scalars()) if result.returns_rows else []

    def ids(self) -> list[str]:
        ids = self.sql("SELECT id FROM {table} ORDER BY enqueued_at")
        return [id.decode() if isinstance(id, bytes) else id for id in ids]

    def commit(self, *calls: TaskCall) -> list[str]:
        with self.transaction():
            return [self.enqueue(call) for call in calls]

    def commit_and_die(self, *calls: TaskCall) -> list[str]:
        with self.fatal_transaction():
            return [self.enqueue(call) for call in calls]

    @contextmanager
    def fatal_transaction(self) -> Iterator[None]:
        """Commits as a caller does that dies before it publishes."""
        with (
            mock.patch("simpul.sqlalchemy.outbox.publish_in_order"),
            mock.patch.object(django_store, "publish_in_order"),
            self.transaction(),
        ):
            yield


class Django(Orm):
    table = "simpul_outbox_outboxtask"

    def __init__(self, sp: Simpul, url: sqlalchemy.URL, setup: Setup) -> None:
        super().__init__(url, setup)
        database = {"ENGINE": "django.db.backends.sqlite3", "NAME": url.database}
        if url.host:
            database |= {"ENGINE": f"django.db.backends.{url.get_backend_name()}", "HOST": url.host, "PORT": url.port}
            database |= {"USER": url.username}
        if url.get_backend_name() == "mysql":
            import_module("pymysql").install_as_MySQLdb()
        database |= setup.django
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
        self.stack.callback(getattr(connections["default"], "close_pool", lambda: None))
        self.stack.callback(connections.close_all)
        with connections["default"].schema_editor() as editor:
            editor.create_model(outbox_model())
        transaction.commit()  # for AUTOCOMMIT = False
        self.outbox = django_store.Outbox("default", "default", sp, None, **setup.outbox)
        self.transaction = self.savepoint = transaction.atomic

    def enqueue(self, call: TaskCall) -> str:
        topic, options, _ = origin_of(call)
        self.outbox.store.queue_of[topic.name] = topic.name.removeprefix("django:")
        return self.outbox.add(topic.name, call, options).id

    def signal(self, job: Job[Any], *arguments: Any) -> None:
        self.outbox.signal(job, *arguments)

    def execute(self, statement: str) -> None:
        with connections["default"].cursor() as cursor:
            cursor.execute(statement)

    def connections_in_use(self) -> int:
        return sum(other.connection is not None for other in self._opened if other is not connections["default"])


class SqlAlchemy(Orm):
    table = "simpul_outbox"

    def __init__(self, sp: Simpul, url: sqlalchemy.URL, setup: Setup) -> None:
        super().__init__(url, setup)
        self._open(url, setup)
        self._checked_out: set[Any] = set()
        sqlalchemy.event.listen(self.engine.pool, "checkout", lambda _, record, _proxy: self._checked_out.add(record))
        sqlalchemy.event.listen(self.engine.pool, "checkin", lambda _, record: self._checked_out.discard(record))
        metadata = sqlalchemy.MetaData(**setup.metadata)
        self.outbox = Outbox(sp, self.engine, metadata, **setup.outbox)
        schemas = self.engine.get_execution_options().get("schema_translate_map", {})
        metadata.create_all(self._observer.execution_options(schema_translate_map=schemas))
        self.table = f"{schemas[None]}.{self.table}" if schemas else self.outbox.table.fullname

    def _open(self, url: sqlalchemy.URL, setup: Setup) -> None:
        self.engine = sqlalchemy.create_engine(url.set(drivername=setup.driver), **setup.engine or _ONE_CONNECTION)
        self.stack.callback(self.engine.dispose)
        self.session = self.stack.enter_context(sessionmaker(self.engine, **setup.session)())
        self.transaction, self.savepoint = self.session.begin, self.session.begin_nested

    def enqueue(self, call: TaskCall) -> str:
        return self.outbox.enqueue(self.session, call).id

    def signal(self, job: Job[Any], *arguments: Any) -> None:
        self.outbox.signal(self.session, job, *arguments)

    def execute(self, statement: str) -> None:
        self.session.flush()
        self.session.execute(sqlalchemy.text(statement))

    def connections_in_use(self) -> int:
        return len(self._checked_out)


class AsyncSqlAlchemy(SqlAlchemy):
    """Its event loop runs in another thread, and is not that of the workers."""

    def _open(self, url: sqlalchemy.URL, setup: Setup) -> None:
        self._portal = self.stack.enter_context(start_blocking_portal())
        self.engine = async_engine_of(url, setup)
        self.stack.callback(self._portal.call, self.engine.dispose)
        self.session = AsyncSession(self.engine, **setup.session)
        self.stack.callback(self._portal.call, self.session.close)
        self.transaction = lambda: self._portal.wrap_async_context_manager(self.session.begin())
        self.savepoint = lambda: self._portal.wrap_async_context_manager(self.session.begin_nested())

    def execute(self, statement: str) -> None:
        self._portal.call(self.session.flush)
        self._portal.call(self.session.execute, sqlalchemy.text(statement))


@contextmanager
def opened(kind: Callable[..., Orm], sp: Simpul, url: sqlalchemy.URL, setup: Setup = DEFAULTS) -> Iterator[Orm]:
    orm = kind(sp, url, setup)
    with orm.stack:
        orm.stack.callback(sp._workers.clear)  # a later `drain` would run them until the client is collected
        setup.prepare(orm)
        yield orm
