"""Which of a session's databases gets the rows of an outbox."""

from __future__ import annotations

from typing import Any

from sqlalchemy import Connection, Engine, Table
from sqlalchemy.exc import UnboundExecutionError
from sqlalchemy.orm import Mapper, Session


def bind_outbox(session: Session, mapper: Mapper[Any], engine: Engine) -> None:
    """A session's `binds` name only the program's own classes. The rows must share the transaction of those that are
    in the database of `engine`, so another engine or connection to that database will not do.
    """
    binds = getattr(session, "binds", None) or getattr(session, "_Session__binds", {})  # its name in SQLAlchemy 2.0
    candidates = list(dict.fromkeys(binds.values()))
    try:
        default = session.get_bind(mapper)
    except UnboundExecutionError:
        default = None
    if default is not None and (not candidates or _database_of(default) == _database_of(engine)):
        return
    matching = [bind for bind in candidates if _database_of(bind) == _database_of(engine)]
    if matching:
        session.bind_mapper(mapper, next((bind for bind in matching if bind.engine is engine), matching[0]))
    elif default is None:
        session.bind_mapper(mapper, candidates[0] if len(candidates) == 1 else engine)


def location_of(table: Table, bind: Engine | Connection) -> str:
    """The database and schema in which `bind` finds the table, without credentials."""
    schema = (bind.get_execution_options().get("schema_translate_map") or {}).get(table.schema, table.schema)
    return _database_of(bind) + (f" (schema {schema})" if schema else "")


def _database_of(bind: Engine | Connection) -> str:
    url = bind.engine.url
    return f"{url.get_backend_name()}://{url.host or ''}{f':{url.port}' if url.port else ''}/{url.database or ''}"
