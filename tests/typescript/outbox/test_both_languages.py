"""The outboxes of TypeScript and SQLAlchemy have the same table, and each relays the other's rows."""

from collections.abc import Callable, Iterator
from pathlib import Path

import pytest
import sqlalchemy
from simpul import Simpul, TaskCall
from simpul.outbox.rows import key_text
from simpul.sqlalchemy import Outbox
from simpul.sqlalchemy.store import SqlStore
from sqlalchemy.orm import Session

from tests.harness.support import DEADLINE_S, wait_until
from tests.typescript.package import run

pytestmark = pytest.mark.slow


@pytest.fixture
def engine(env: dict[str, str]) -> Iterator[sqlalchemy.Engine]:
    engine = sqlalchemy.create_engine(env["DATABASE_URL"].replace("postgresql", "postgresql+psycopg2"))
    with engine.begin() as connection:
        connection.exec_driver_sql("DROP TABLE IF EXISTS simpul_outbox")
    yield engine
    engine.dispose()


@pytest.fixture
def sp(env: dict[str, str]) -> Iterator[Simpul]:
    with Simpul(env["SIMPUL_URL"], timeout=DEADLINE_S) as client:
        yield client


@pytest.fixture
def outbox(sp: Simpul, engine: sqlalchemy.Engine) -> Outbox:
    return Outbox(sp, engine, sqlalchemy.MetaData())


@pytest.fixture
def typescript(folder: Path, env: dict[str, str]) -> Callable[..., str]:
    return lambda *arguments: run("node", "program.mjs", *arguments, cwd=folder, env=env)


def count_rows(engine: sqlalchemy.Engine) -> int:
    with engine.connect() as connection:
        return connection.exec_driver_sql("SELECT count(*) FROM simpul_outbox").scalar()


def test_create_sql_makes_the_table_of_sqlalchemy(engine, outbox, typescript) -> None:
    def described() -> str:
        inspector = sqlalchemy.inspect(engine)
        parts = inspector.get_columns, inspector.get_pk_constraint, inspector.get_indexes
        return repr([part("simpul_outbox") for part in parts])

    outbox.table.create(engine)
    expected = described()
    outbox.table.drop(engine)
    typescript("create", "t")
    assert described() == expected


def test_python_relays_a_row_of_typescript(sp, engine, outbox, typescript) -> None:
    outbox.table.create(engine)
    typescript("enqueue", "from typescript")
    listed = SqlStore(engine, outbox.table).keys("from typescript", [key_text("ada")], None)
    assert [row.key for row in listed] == ["ada"]
    sp.task("from typescript", name="note")(lambda value, width: [value, width])
    with sp.running_workers():
        wait_until(lambda: count_rows(engine) == 0, "an empty outbox")
    assert sp.job("from typescript", "order-7").result(0) == [{"z": "\0é😀", "a": 0.5}, 2]


def test_python_commit_first_publishes_a_row_of_typescript_with_its_key(sp, engine, outbox, typescript) -> None:
    outbox.table.create(engine)
    typescript("enqueue", "zwölf")
    with Session(engine) as session, session.begin():
        outbox.enqueue(session, sp.task("zwölf", name="later")(lambda: None).options(key="ada").call())
    assert [message.id for message in sp.topic("zwölf").consume(2)] == ["order-7"]


def test_typescript_relays_a_row_of_python_without_rounding_its_numbers(sp, engine, outbox, typescript) -> None:
    outbox.table.create(engine)
    args, kwargs = [2**70 + 1, 1.0, '\0"},:\\'], {"2": {"args": 2**53 + 1}, "1": None}
    with engine.begin() as connection:
        outbox.enqueue(connection, TaskCall("note", args, kwargs), topic="from python")
    typescript("flush", "t")
    (message,) = sp.topic("from python").consume()
    assert repr(message.data) == repr({"task": "note", "args": args, "kwargs": kwargs})
    message.ack()
    typescript("flush", "t")
    assert count_rows(engine) == 0
