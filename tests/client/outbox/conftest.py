"""Fixtures for an empty database of each kind, the outbox of each ORM, and a task."""

from collections.abc import Callable, Iterator
from pathlib import Path
from typing import Any

import pytest
import sqlalchemy
from simpul import Reject, Simpul
from simpul.outbox import relay

from tests.client.outbox.orms import DEFAULTS, AsyncSqlAlchemy, Django, Orm, Setup, SqlAlchemy, opened
from tests.harness.databases.mysql import mysql_server
from tests.harness.databases.postgres import pgbouncer, postgres_server


def _administered(url: str) -> Iterator[sqlalchemy.Engine]:
    engine = sqlalchemy.create_engine(url, isolation_level="AUTOCOMMIT")
    yield engine
    engine.dispose()


@pytest.fixture(scope="session")
def postgresql() -> Iterator[sqlalchemy.Engine]:
    with postgres_server() as port:
        yield from _administered(f"postgresql+psycopg2://postgres@127.0.0.1:{port}/postgres")


@pytest.fixture(scope="session")
def pooler(postgresql: sqlalchemy.Engine) -> Iterator[int]:
    with pgbouncer(postgresql.url.port) as port:
        yield port


@pytest.fixture(scope="session")
def mysql() -> Iterator[sqlalchemy.Engine]:
    with mysql_server() as port:
        yield from _administered(f"mysql+pymysql://root@127.0.0.1:{port}")


@pytest.fixture(params=["sqlite", *(pytest.param(name, marks=pytest.mark.slow) for name in ("postgresql", "mysql"))])
def database(request: pytest.FixtureRequest, tmp_path: Path) -> sqlalchemy.URL:
    if request.param == "sqlite":
        return sqlalchemy.make_url(f"sqlite:///{tmp_path}/shop.db")
    server = request.getfixturevalue("mysql" if request.param == "mysql" else "postgresql")
    with server.connect() as connection:
        if request.param == "mysql":
            for name in ("shop", "tenant"):
                connection.exec_driver_sql(f"DROP DATABASE IF EXISTS {name}")
            connection.exec_driver_sql("CREATE DATABASE shop CHARACTER SET utf8mb4")
            return server.url.set(database="shop")
        connection.exec_driver_sql(
            "DROP SCHEMA IF EXISTS public, tenant CASCADE; CREATE SCHEMA public; ALTER DATABASE postgres RESET ALL"
        )
    return server.url.set(port=request.getfixturevalue("pooler")) if request.param == "pgbouncer" else server.url


@pytest.fixture(params=[Django, SqlAlchemy, AsyncSqlAlchemy])
def kind(request: pytest.FixtureRequest, monkeypatch: pytest.MonkeyPatch) -> Callable[..., Orm]:
    monkeypatch.setattr(relay, "SWEEP_INTERVAL_S", 0.02)
    return request.param


@pytest.fixture
def setup() -> Setup:
    return DEFAULTS


@pytest.fixture
def orm(kind: Callable[..., Orm], sp: Simpul, database: sqlalchemy.URL, setup: Setup) -> Iterator[Orm]:
    with opened(kind, sp, database, setup) as orm:
        yield orm


@pytest.fixture
def ran() -> list[Any]:
    return []


@pytest.fixture
def note(sp: Simpul, name: Callable[[], str], ran: list[Any]) -> Any:
    @sp.task(name())
    def note(value: Any) -> Any:
        if value == "fail":
            raise Reject("it fails")
        ran.append(value)
        return value

    return note
