"""The queries of the outbox in SQLAlchemy."""

from __future__ import annotations

from collections.abc import Callable, Collection, Iterator, Mapping, Sequence
from contextlib import contextmanager, nullcontext
from dataclasses import dataclass
from typing import Any

from sqlalchemy import Connection, Engine, String, Table, bindparam, case, select, text, type_coerce
from sqlalchemy.util import greenlet_spawn

from simpul.outbox.location import SCHEMA_QUERIES
from simpul.outbox.rows import Row, grouped
from simpul.outbox.store import UNSAFE_ISOLATION, Result, in_daemon_thread
from simpul.sqlalchemy.connections import Connect


def insert(connection: Connection, table: Table, rows: Sequence[Row], first_check_s: float) -> None:
    statement = table.insert().values({name: bindparam(name, type_=String) for name in ("topic", "id", "job")})
    connection.execute(statement, [row._asdict() | {"check_at": row.enqueued_at + first_check_s} for row in rows])


def schema_of(table: Table, bind: Engine | Connection) -> str | None:
    """The schema that the statements of `bind` name for the table."""
    return (bind.get_execution_options().get("schema_translate_map") or {}).get(table.schema, table.schema)


def chosen_schema(table: Table, connection: Connection) -> str | None:
    """The schema that the server chooses if the statements name none: see SCHEMA_QUERIES."""
    query = SCHEMA_QUERIES.get(connection.dialect.name)
    if query is None or schema_of(table, connection):
        return None
    names = {"table": str(table.name), "database": connection.engine.url.database}
    schema: str | None = connection.scalar(text(query.format(table=":table", database=":database")), names)
    return schema


@dataclass(frozen=True)
class SqlStore:
    """With an async driver, `bind` is the blocking facade of the engine or connection."""

    bind: Engine | Connection
    table: Table
    connect: Connect = Engine.connect

    def due(self, topics: Sequence[str], before: float | None) -> list[tuple[str, str]]:
        """The rows of all topics: the workers of some may have no relay, for example in another language."""
        query = self._oldest_first(self._text("topic"), self._text("id"), before=before)
        with self._transaction() as connection:
            return [(_decoded(topic), _decoded(id)) for topic, id in connection.execute(query).all()]

    def read(self, topic: str, ids: Collection[str], before: float | None) -> list[Row]:
        columns = self._text("id"), self._text("job"), self.table.c.enqueued_at, self.table.c.nonce
        query = self._oldest_first(*columns, before=before).where(
            self._text("topic") == topic, self._text("id").in_(ids)
        )
        with self._transaction() as connection:
            found = connection.execute(query).all()
        return [Row(topic, _decoded(id), _decoded(job), enqueued_at, nonce) for id, job, enqueued_at, nonce in found]

    def postpone(self, topic: str, check_at: Mapping[Row, float]) -> None:
        if self.bind.dialect.name != "postgresql":
            self._change_each(self.table.update(), topic, {row: {"check_at": at} for row, at in check_at.items()})
            return
        (latest, _), *others = sorted(grouped((at, row.nonce) for row, at in check_at.items()).items(), reverse=True)
        cases = [(self.table.c.nonce.in_(nonces), at) for at, nonces in others]
        self._change(
            self.table.update().values(check_at=case(*cases, else_=latest) if cases else latest), topic, check_at
        )

    def delete(self, topic: str, rows: Sequence[Row]) -> None:
        if self.bind.dialect.name != "postgresql":
            self._change_each(self.table.delete(), topic, {row: {} for row in rows})
        else:
            self._change(self.table.delete(), topic, rows)

    def chosen_schema(self) -> str | None:
        with self._transaction() as connection:
            return chosen_schema(self.table, connection)

    async def run(self, query: Callable[[], Result]) -> Result:
        return await (greenlet_spawn(query) if self.bind.dialect.is_async else in_daemon_thread(query))

    def _change(self, statement: Any, topic: str, rows: Collection[Row]) -> None:
        """Nonces are unique, so two lists select the same rows as a list of primary keys."""
        columns, ids, nonces = self.table.c, [row.id for row in rows], [row.nonce for row in rows]
        with self._transaction() as connection:
            connection.execute(statement.where(columns.topic == topic, columns.id.in_(ids), columns.nonce.in_(nonces)))

    def _change_each(self, statement: Any, topic: str, values: Mapping[Row, dict[str, float]]) -> None:
        """For a list, InnoDB may scan the table, and then locks the rows and gaps of the program's transactions.
        SQLite limits the number of parameters.
        """
        statement = statement.where(
            self._text("topic") == topic,
            self._text("id") == bindparam("row_id"),
            self.table.c.nonce == bindparam("row_nonce"),
        )
        with self._transaction() as connection:  # relays lock rows in the same order
            connection.execute(
                statement, [values[row] | {"row_id": row.id, "row_nonce": row.nonce} for row in sorted(values)]
            )

    def _text(self, column: str) -> Any:
        """MySQL takes text for its binary columns too."""
        return type_coerce(self.table.c[column], String)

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
            return
        with self.connect(self.bind.engine) as connection:
            if connection.in_transaction():  # begun by a listener for `engine_connect`
                yield connection
                connection.commit()
                return
            level = connection.get_execution_options().get("isolation_level") or connection.default_isolation_level
            is_unsafe = str(level).upper().replace("_", " ") in UNSAFE_ISOLATION.get(connection.dialect.name, ())
            # The pool restores the level afterwards, but not the driver's autocommit.
            if is_unsafe and getattr(connection.connection, "autocommit", False) is not True:
                connection.execution_options(isolation_level="READ COMMITTED")
            yield connection


def _decoded(value: str | bytes) -> str:
    """MySQL's binary columns have the text in the character set of the connection that wrote it."""
    try:
        return value if isinstance(value, str) else value.decode()
    except UnicodeDecodeError as error:
        return error.object.decode("cp1252", "replace")  # MySQL's latin1
