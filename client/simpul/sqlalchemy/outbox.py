"""The outbox for SQLAlchemy: it adds rows to sessions, and publishes them after the commit."""

from __future__ import annotations

import asyncio
import logging
import secrets
import weakref
from functools import cached_property
from typing import TYPE_CHECKING, Any, Generic, TypeVar, overload

from sqlalchemy import Connection, Engine, MetaData, Table, event, util
from sqlalchemy.orm import Session, SessionTransaction, registry, scoped_session

from simpul.blocking import Job, Simpul
from simpul.outbox import in_tests
from simpul.outbox.publishing import RowPublisher, by_topic, described, warn_unpublished
from simpul.outbox.relay import Relay, batches
from simpul.outbox.rows import FIRST_CHECK_S, Row, new_row
from simpul.sqlalchemy.binds import bind_outbox, location_of
from simpul.sqlalchemy.store import SqlStore, outbox_table
from simpul.tasks.functions import TaskCall
from simpul.tasks.jobs import require_topic_name
from simpul.tasks.origin import Origin, origin_of
from simpul.transport.call import Flow

if TYPE_CHECKING:
    from sqlalchemy.ext.asyncio import AsyncEngine, AsyncSession, async_scoped_session

    from simpul.aio import AsyncJob, AsyncSimpul

AnyJob = TypeVar("AnyJob")

_await = getattr(util, "await_", None) or util.await_only  # its name in SQLAlchemy 2.0
_log = logging.getLogger("simpul")


class Outbox(Generic[AnyJob]):
    """Jobs that commit or roll back with a session. A committed job runs at least once, and an uncommitted one never.

    It adds its table to `metadata`. The workers of `client` run its relay, which uses `engine` to publish the jobs that
    the cluster lacks, and to delete the rows of those that have ended. So create it in a module that they import.
    """

    @overload
    def __init__(
        self: Outbox[AsyncJob[Any]],
        client: AsyncSimpul,
        engine: Engine | AsyncEngine,
        metadata: MetaData,
        *,
        table_name: str = ...,
    ) -> None: ...
    @overload
    def __init__(
        self: Outbox[Job[Any]],
        client: Simpul,
        engine: Engine | AsyncEngine,
        metadata: MetaData,
        *,
        table_name: str = ...,
    ) -> None: ...
    def __init__(self, client: Any, engine: Any, metadata: Any, *, table_name: str = "simpul_outbox") -> None:
        engine = getattr(engine, "sync_engine", engine)
        if not hasattr(client, "_relays"):
            raise TypeError(f"client: {client!r} is neither a Simpul nor an AsyncSimpul")
        if not isinstance(engine, Engine):
            raise TypeError(f"engine: pass the result of create_engine or create_async_engine, not {engine!r}")
        if not isinstance(metadata, MetaData):
            raise TypeError(f"metadata: pass the MetaData of your tables, such as Base.metadata, not {metadata!r}")
        self.table: Table = outbox_table(table_name, metadata)
        """It has a row for each job until the cluster has confirmed the job's end."""
        self._client = client
        self._engine = engine
        self._publisher = RowPublisher(client, None)
        self._has_warned_of_client = self._has_warned_of_location = False
        self._record: type[_Record] = type("OutboxRecord", (_Record,), {})
        self._registry = registry()
        self._registry.map_imperatively(self._record, self.table)
        event.listen(self._record, "after_insert", _on_insert)
        # The workers of a blocking client have an event loop of their own.
        uses_pool = not (engine.dialect.is_async and isinstance(client, Simpul))
        Relay(client, SqlStore(engine, self.table, uses_pool), self._publisher)

    def enqueue(
        self,
        session: Session | AsyncSession | scoped_session[Any] | async_scoped_session[Any],
        call: TaskCall,
        *,
        topic: str | None = None,
    ) -> AnyJob:
        """Add a job to the session's transaction, as `session.add` does. It is published when the session commits.

        `Task.call` makes the `call`, and the task's options apply. `topic` is for a call that you make yourself.
        Raises ValueError for `coalesce`, and for a job that the cluster would refuse.
        """
        blocking_session, origin = _blocking_session(session), self._origin_of(call, topic)
        row = new_row(self._client, origin.topic.name, call, origin.options)
        if self not in blocking_session.info:
            bind_outbox(blocking_session, self._record.__mapper__, self._engine)
            blocking_session.info[self] = _SessionRows(self, blocking_session)
        blocking_session.add(self._record(row, blocking_session.info[self]))
        source = self._client.topic(row.topic, subscription=origin.topic.subscription)
        job: AnyJob = self._client.job(source, row.id, origin.result_type)
        return job

    def _origin_of(self, call: TaskCall, topic: str | None) -> Origin:
        origin = origin_of(call)
        if origin is None:
            if topic is None:
                raise TypeError("enqueue: name the `topic` of a call that no task has made")
            return Origin(self._client.topic(require_topic_name(topic)), {}, None)
        if topic not in (None, origin.topic.name):
            raise ValueError(f"topic: {call.task} is a task of {origin.topic.name}, not of {topic}")
        if not origin.topic._client._relays and not self._has_warned_of_client:
            self._has_warned_of_client = True
            _log.warning(
                "The workers of %s run no outbox relay, because the task belongs to another client than the outbox. "
                "Give the task's client to Outbox(). This is logged once.",
                call.task,
            )
        return origin

    def _publish_committed(self, connection: Connection, rows: list[Row]) -> None:
        """Raises no error, because the session has committed."""
        store = SqlStore(connection.engine if connection.closed else connection, self.table)
        is_async = connection.dialect.is_async
        in_tests.record(store, self._publisher, rows, is_async=is_async)
        self._warn_of_other_location(connection)
        if not connection.closed and connection.in_transaction():
            return  # the session has joined an outer transaction, whose end has no event: relays publish
        try:
            # Only the database knows whether a savepoint was rolled back, or PostgreSQL has aborted the transaction.
            committed = [
                stored
                for topic, ids in by_topic((row.topic, row.id) for row in rows).items()
                for batch in batches(ids)
                for stored in store.read(topic, batch, None)
            ]
        except Exception as error:
            warn_unpublished(rows, described(error))
            return
        positions = {(row.topic, row.id): position for position, row in reversed(list(enumerate(rows)))}
        committed.sort(key=lambda row: positions[row.topic, row.id])
        self._send(self._publisher.publish_committed(committed), is_async=is_async)

    def _warn_of_other_location(self, connection: Connection) -> None:
        """It is no error: two URLs may name one database, and a test has a database of its own."""
        written, read = location_of(self.table, connection), location_of(self.table, self._engine)
        if written != read and not self._has_warned_of_location and not in_tests.is_recording():
            self._has_warned_of_location = True
            _log.warning(
                "A session has added jobs to the outbox in %s, but its relay reads %s. Unless that is the same table, "
                "no relay publishes or deletes these rows. Create an Outbox for each database. This is logged once.",
                *(written, read),
            )

    def _send(self, flow: Flow[None], *, is_async: bool) -> None:
        """The events of an AsyncSession run in a greenlet, which can wait for a coroutine."""
        if not is_async:
            self._blocking_client._run(flow)
        elif isinstance(self._client, Simpul):
            _await(asyncio.to_thread(self._client._run, flow))
        else:
            _await(self._client._run(flow))

    @cached_property
    def _blocking_client(self) -> Simpul:
        client = self._client
        if isinstance(client, Simpul):
            return client
        twin = Simpul(client._nodes.urls, timeout=client._timeout_s, tls=client._tls, fail_fast=client._fail_fast)
        twin._nodes, twin._headers, twin._declared = client._nodes, client._headers, client._declared
        weakref.finalize(self, twin.close)
        return twin


class _Record:
    """A row as an object of the ORM. So the session inserts it, or drops it, with the program's own objects."""

    __mapper__: Any

    def __init__(self, row: Row, session_rows: _SessionRows) -> None:
        self.topic, self.id, self.job, self.enqueued_at = row
        self.nonce = secrets.token_hex(8)
        self.check_at = row.enqueued_at + FIRST_CHECK_S
        self.row = row
        self.session_rows = session_rows


def _on_insert(_mapper: object, connection: Connection, record: _Record) -> None:
    record.session_rows.inserted.setdefault(connection, []).append(record.row)


class _SessionRows:
    """The rows that a session has inserted in its current transaction."""

    def __init__(self, outbox: Outbox[Any], session: Session) -> None:
        self.inserted: dict[Connection, list[Row]] = {}
        self._outbox = outbox
        self._has_committed = False
        event.listen(session, "after_commit", self._on_commit)
        event.listen(session, "after_transaction_end", self._on_end)

    def _on_commit(self, session: Session) -> None:
        self._has_committed = not session.in_nested_transaction()

    def _on_end(self, _session: Session, transaction: SessionTransaction) -> None:
        """Unlike at `after_commit`, the session has returned its connection, so a pool of one is enough."""
        if transaction.parent is None:
            inserted = self.inserted if self._has_committed else {}
            self.inserted, self._has_committed = {}, False
            for connection, rows in inserted.items():
                self._outbox._publish_committed(connection, rows)


def _blocking_session(session: Any) -> Session:
    if hasattr(session, "session_factory"):  # a scoped session
        session = session()
    found = getattr(session, "sync_session", session)
    if not isinstance(found, Session):
        raise TypeError(f"session: {session!r} is neither a Session nor an AsyncSession")
    return found
