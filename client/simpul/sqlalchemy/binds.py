"""Which of a session's databases gets the rows of an outbox."""

from __future__ import annotations

from contextlib import suppress
from typing import Any

from sqlalchemy import Connection, Engine, Table, inspect
from sqlalchemy.exc import UnboundExecutionError
from sqlalchemy.orm import Mapper, Session, registry

from simpul.sqlalchemy.pending import PendingRow
from simpul.sqlalchemy.store import schema_of

_PROGRAM_BINDS = object()
"""The key in `Session.info` for the session's binds before any outbox has added its own."""


class Router:
    """Sessions choose their database by a mapper. So the table has a mapped class."""

    def __init__(self, table: Table, engine: Engine) -> None:
        self._table = table
        self._engine = engine
        self._mapper = self._new_mapper()

    @property
    def mapper(self) -> Mapper[PendingRow]:
        if inspect(self._mapper.class_, raiseerr=False) is None:  # after clear_mappers()
            self._mapper = self._new_mapper()
        return self._mapper

    def connection_of(self, session: Session) -> Connection:
        mapper = self.mapper
        _bind_outbox(session, mapper, self._engine)
        return session.connection(bind_arguments={"mapper": mapper})

    def bind_of(self, session: Session) -> Engine | Connection:
        mapper = self.mapper
        _bind_outbox(session, mapper, self._engine)
        return session.get_bind(mapper)

    def _new_mapper(self) -> Mapper[Any]:
        return registry().map_imperatively(type("OutboxRecord", (PendingRow,), {}), self._table)


def _bind_outbox(session: Session, mapper: Mapper[Any], engine: Engine) -> None:
    """A session's `binds` name only the program's own classes. The rows must share the transaction of those that are
    in the database of `engine`, so another engine or connection to that database will not do.
    """
    current = getattr(session, "binds", None) or getattr(session, "_Session__binds", {})  # its name in SQLAlchemy 2.0
    if not current:
        with suppress(UnboundExecutionError):
            session.get_bind(mapper)
            return
    binds = session.info.setdefault(_PROGRAM_BINDS, dict(current))
    candidates = [bind for bind in dict.fromkeys((session.bind, *binds.values())) if bind is not None]
    matching = (bind for bind in candidates if _database_of(bind) == _database_of(engine))
    fallback = candidates[0] if len(candidates) == 1 else session.bind or engine
    chosen = min(matching, key=lambda bind: bind.engine is not engine, default=fallback)
    session.bind_mapper(mapper, binds.get(mapper.local_table, chosen))


def location_of(table: Table, bind: Engine | Connection) -> str:
    """The database and schema in which `bind` finds the table, without credentials."""
    schema = schema_of(table, bind)
    return _database_of(bind) + (f" (schema {schema})" if schema else "")


def _database_of(bind: Engine | Connection) -> str:
    url = bind.engine.url
    return f"{url.get_backend_name()}://{url.host or ''}{f':{url.port}' if url.port else ''}/{url.database or ''}"
