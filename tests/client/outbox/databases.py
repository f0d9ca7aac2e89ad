"""Fixtures for an empty database of each kind."""

from collections.abc import Iterator
from pathlib import Path

import pytest
import sqlalchemy

from tests.harness.postgres import postgres_server


@pytest.fixture(scope="module")
def postgres() -> Iterator[sqlalchemy.Engine]:
    with postgres_server() as port:
        url = f"postgresql+psycopg2://postgres@127.0.0.1:{port}/postgres"
        yield sqlalchemy.create_engine(url, isolation_level="AUTOCOMMIT", poolclass=sqlalchemy.NullPool)


@pytest.fixture(params=["sqlite", pytest.param("postgresql", marks=pytest.mark.slow)])
def database(request: pytest.FixtureRequest, tmp_path: Path) -> sqlalchemy.URL:
    if request.param == "sqlite":
        return sqlalchemy.make_url(f"sqlite:///{tmp_path}/shop.db")
    server = request.getfixturevalue("postgres")
    with server.connect() as connection:
        connection.exec_driver_sql("DROP SCHEMA public CASCADE; CREATE SCHEMA public")
    return server.url
