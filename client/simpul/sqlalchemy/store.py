"""The outbox table in SQLAlchemy, and its queries."""

from __future__ import annotations

from collections.abc import Callable, Collection, Iterator, Mapping, Sequence
from contextlib import closing, contextmanager, nullcontext
from dataclasses import dataclass
from typing import Any

from sqlalchemy import Column, Connection, Double, Engine, MetaData, String, Table, Text, bindparam, select, tuple_
from sqlalchemy.util import greenlet_spawn

from simpul.outbox.rows import NAME_BYTES_MAX, Row
from simpul.outbox.store import Result, in_daemon_thread


def outbox_table(name: str, metadata: MetaData) -> Table:
    """Times are in seconds since 1970, which no time zone setting affects."""
    return Table(
        name,
        metadata,
        Column("topic", String(NAME_BYTES_MAX), primary_key=True),
        Column("id", String(NAME_BYTES_MAX), primary_key=True),
        # Two transactions may enqueue the same id, and neither must fail or wait for the other.
        Column("nonce", String(16), primary_key=True),
        # PostgreSQL's jsonb would reorder keys and refuse NUL characters.
        Column("job", Text, nullable=False),
        Column("enqueued_at", Double, nullable=False),
        Column("check_at", Double, nullable=False, index=True),
        keep_existing=True,
    )


@dataclass(frozen=True)
class SqlStore:
    """With an async driver, `bind` is the blocking facade of the engine or connection."""

    bind: Engine | Connection
    table: Table
    uses_pool: bool = True
    """False if the queries may run in another event loop than the one to which the pool's connections belong."""

    def due(self, topics: Sequence[str], before: float | None) -> list[tuple[str, str]]:
        """The rows of all topics: the workers of some may have no relay, for example in another language."""
        query = self._oldest_first(self.table.c.topic, self.table.c.id, before=before)
        with self._transaction() as connection:
            return [(topic, id) for topic, id in connection.execute(query)]

    def read(self, topic: str, ids: Collection[str], before: float | None) -> list[Row]:
        columns = self.table.c
        query = self._oldest_first(columns.topic, columns.id, columns.job, columns.enqueued_at, before=before)
        with self._transaction() as connection:
            return [Row(*row) for row in connection.execute(query.where(columns.topic == topic, columns.id.in_(ids)))]

    def postpone(self, topic: str, check_at: Mapping[str, float]) -> None:
        columns = self.table.c
        update = self.table.update().where(columns.topic == topic, columns.id == bindparam("job_id"))
        # Relays lock rows in the same order.
        values = [{"job_id": id, "check_at": at} for id, at in sorted(check_at.items())]
        with self._transaction() as connection:
            connection.execute(update, values)

    def delete(self, topic: str, rows: Sequence[Row]) -> None:
        columns = self.table.c
        delete = self.table.delete().where(
            columns.topic == topic,
            columns.id.in_([row.id for row in rows]),  # for the index
            tuple_(columns.id, columns.enqueued_at).in_([(row.id, row.enqueued_at) for row in rows]),
        )
        with self._transaction() as connection:
            connection.execute(delete)

    async def run(self, query: Callable[[], Result]) -> Result:
        return await (greenlet_spawn(query) if self.bind.dialect.is_async else in_daemon_thread(query))

    def _oldest_first(self, *columns: Any, before: float | None) -> Any:
        query = select(*columns).order_by(self.table.c.enqueued_at)
        return query if before is None else query.where(self.table.c.check_at <= before)

    @contextmanager
    def _transaction(self) -> Iterator[Connection]:
        with self._connection() as connection, nullcontext() if connection.in_transaction() else connection.begin():
            yield connection

    @contextmanager
    def _connection(self) -> Iterator[Connection]:
        if isinstance(self.bind, Connection) and not self.bind.closed:
            yield self.bind
        elif self.uses_pool:
            with self.bind.engine.connect() as connection:
                yield connection
        else:
            pool = self.bind.engine.pool.recreate()
            try:
                with closing(Connection(self.bind.engine, pool.connect())) as connection:
                    yield connection
            finally:
                pool.dispose()
