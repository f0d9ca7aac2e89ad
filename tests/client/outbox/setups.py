"""Set-ups that applications have: drivers, options of engines, sessions and servers, schemas, poolers and listeners."""

from typing import Any

import pytest
from django.db.models import signals
from sqlalchemy import NullPool, StaticPool, TextClause, event
from sqlalchemy.orm import Mapper, Session

from tests.client.outbox.orms import DEFAULTS, AsyncSqlAlchemy, Django, Setup, SqlAlchemy

SERIALIZABLE = "ALTER DATABASE postgres SET default_transaction_isolation = serializable"
_PSYCOPG = "postgresql+psycopg"
_ALCHEMY = SqlAlchemy, AsyncSqlAlchemy
_BLOCKING = Django, SqlAlchemy
_ALL = Django, *_ALCHEMY


def _audit_all_models(orm: Any) -> None:
    """These listeners expect a column that all of the application's own models have."""

    def audit(instance: Any, **_: Any) -> Any:
        return instance.tenant_id

    def before_insert(_mapper: Any, _connection: Any, instance: Any) -> None:
        audit(instance)

    if isinstance(orm, Django):
        for signal in (signals.pre_save, signals.post_delete):
            signal.connect(audit)
            orm.stack.callback(signal.disconnect, audit)
    else:
        for name in ("before_flush", "after_flush"):  # the class is that of one sessionmaker
            event.listen(type(orm.session), name, lambda session, *_: list(map(audit, session.new)))
        event.listen(Mapper, "before_insert", before_insert)
        orm.stack.callback(event.remove, Mapper, "before_insert", before_insert)


def _begin_immediately(orm: Any) -> None:
    if not isinstance(orm, Django):
        event.listen(orm.engine, "begin", lambda connection: connection.exec_driver_sql("BEGIN IMMEDIATE"))


def _set_time_zone(orm: Any) -> None:
    """The statement leaves each new connection in a transaction."""
    event.listen(
        orm.engine, "engine_connect", lambda connection: connection.exec_driver_sql("SET TIME ZONE 'Asia/Tokyo'")
    )


class _RoutingSession(Session):
    """Chooses the database by the model, and sends all but flushes to a replica."""

    def get_bind(self, mapper: Any = None, clause: Any = None, **_: Any) -> Any:
        is_write = isinstance(clause, TextClause) or (self._flushing and "replica" not in mapper.local_table.info)
        return self.bind if is_write else self.bind.execution_options(postgresql_readonly=True)


_SETUPS = {
    "sqlite": ("sqlite", _ALL, DEFAULTS),
    "postgresql": ("postgresql", _ALL, DEFAULTS),
    "mysql": ("mysql", _ALL, DEFAULTS),
    "rounded-floats": (
        "postgresql",
        _ALL,
        Setup(sql=["ALTER DATABASE postgres SET extra_float_digits = 0"], driver=_PSYCOPG),
    ),
    "serializable": ("postgresql", _BLOCKING, Setup(sql=[SERIALIZABLE])),
    "pgbouncer": (
        "pgbouncer",
        _ALL,
        Setup(driver=_PSYCOPG, engine={"poolclass": NullPool, "connect_args": {"prepare_threshold": None}}),
    ),
    "pool-and-server-side-binding": (
        "postgresql",
        [Django],
        Setup(django={"OPTIONS": {"pool": {"min_size": 3}, "server_side_binding": True}}),
    ),
    "persistent-connections": (
        "mysql",
        _BLOCKING,
        Setup(
            engine={"pool_pre_ping": True, "pool_recycle": 3600},
            django={"CONN_MAX_AGE": None, "CONN_HEALTH_CHECKS": True},
        ),
    ),
    "metadata-schema": ("postgresql", [SqlAlchemy], Setup(sql=["CREATE SCHEMA tenant"], metadata={"schema": "tenant"})),
    "schema-translate-map": (
        "postgresql",
        _ALCHEMY,
        Setup(sql=["CREATE SCHEMA tenant"], engine={"execution_options": {"schema_translate_map": {None: "tenant"}}}),
    ),
    "routing-session": ("postgresql", [SqlAlchemy], Setup(session={"class_": _RoutingSession})),
    "two-phase": ("mysql", [SqlAlchemy], Setup(session={"twophase": True})),
    "latin1": (
        "mysql",
        [SqlAlchemy],
        Setup(sql=["ALTER DATABASE shop CHARACTER SET latin1"], engine={"connect_args": {"charset": "utf8"}}),
    ),
    "manual-session": (
        "sqlite",
        [SqlAlchemy],
        Setup(session={"autoflush": False, "autobegin": False, "expire_on_commit": False}),
    ),
    "naming-convention": (
        "sqlite",
        [SqlAlchemy],
        Setup(metadata={"naming_convention": {"pk": "pk_%(table_name)s"}}),
    ),
    "listeners": ("sqlite", _BLOCKING, Setup(prepare=_audit_all_models)),
    "connect-listener": (
        "postgresql",
        [SqlAlchemy],
        # Without this mode, SQLAlchemy 2.0.0 commits nothing on such a connection.
        Setup(prepare=_set_time_zone, session={"join_transaction_mode": "control_fully"}),
    ),
    "static-pool": ("sqlite", [SqlAlchemy], Setup(engine={"poolclass": StaticPool})),
    "wal-and-immediate": (
        "sqlite",
        _BLOCKING,
        Setup(
            sql=["PRAGMA journal_mode = WAL"],
            engine={"connect_args": {"isolation_level": None}},
            django={"OPTIONS": {"transaction_mode": "IMMEDIATE"}},
            prepare=_begin_immediately,
        ),
    ),
}


def _in_setups(*names: str) -> pytest.MarkDecorator:
    cases = [
        pytest.param(
            kind, database, setup, id=f"{kind.__name__}-{name}", marks=() if name == "sqlite" else pytest.mark.slow
        )
        for name, (database, kinds, setup) in _SETUPS.items()
        for kind in kinds
        if name in names
    ]
    return pytest.mark.parametrize(("kind", "database", "setup"), cases, indirect=["kind", "database"])


in_every_setup = _in_setups(*_SETUPS)
also_through_pgbouncer = _in_setups("postgresql", "pgbouncer")
with_rounded_floats = _in_setups("sqlite", "mysql", "rounded-floats")
