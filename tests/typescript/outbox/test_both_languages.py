"""The outboxes of TypeScript and SQLAlchemy have the same table, and each relays the other's rows."""

import json
from collections.abc import Callable, Iterator
from pathlib import Path

import pytest
import sqlalchemy
from simpul import Job, Simpul, TaskCall, current_job
from simpul.outbox.rows import key_text
from simpul.outbox.signal_rows import signal_row_id
from simpul.sqlalchemy import Outbox
from simpul.sqlalchemy.store import SqlStore
from simpul.tasks import jobs
from sqlalchemy.orm import Session

from tests.harness.nodes.releases import COMMITS, Release
from tests.harness.support import DEADLINE_S, wait_until
from tests.typescript.package import bundle_client, run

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


@pytest.fixture
def old_relay(folder: Path, env: dict[str, str], tmp_path: Path) -> Callable[[], str]:
    bundle_client(Release(COMMITS["0.19.0"], tmp_path).tree, tmp_path / "old.cjs")
    return lambda: run("node", "old-relay.mjs", tmp_path / "old.cjs", cwd=folder, env=env)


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


def signals_of(sp: Simpul, job: Job) -> dict[str, object]:
    found = json.loads(sp._run(jobs.finding(job._topic, job.id, 0)))
    return {signal["name"]: signal["data"] for signal in found.get("journal", {}).get("signals", ())}


def test_python_relays_a_signal_of_typescript_and_deletes_it_at_the_end(sp, engine, outbox, typescript) -> None:
    outbox.table.create(engine)
    payments = []
    sp.task("paid", name="pay")(lambda: payments.append(current_job().wait_for("paid"))).options(id="é-7").enqueue()
    typescript("signal", "paid")
    with sp.running_workers():
        wait_until(lambda: count_rows(engine) == 0, "an empty outbox")
    assert payments == [2**70]


def test_python_commit_first_sends_a_transformed_signal_of_typescript(sp, engine, outbox, typescript) -> None:
    outbox.table.create(engine)
    typescript("signal with a transformer", "transformed")
    job = sp.job("transformed", "é-7")
    with Session(engine) as session, session.begin():
        outbox.signal(session, job, "paid", "too late")
    assert signals_of(sp, job)["paid"]["$transformed"]["meta"]["values"] == ["Date"]


def test_typescript_relays_a_signal_of_python_to_a_subscription_unchanged(sp, engine, outbox, typescript) -> None:
    outbox.table.create(engine)
    billing = sp.topic("signals from python").subscribe("billing")
    data = {"2": [2**70 + 1, 1.0, '\0"},:\\'], "1": None, "data": {}, "key": "ada"}
    with engine.begin() as connection:
        job = outbox.enqueue(connection, sp.task(billing, name="pay")(lambda: None).call())
        outbox.signal(connection, job, "paid", data)
    typescript("flush", "t")
    assert repr(signals_of(sp, job)) == repr({"paid": data})
    billing.consume()[0].ack()
    typescript("flush", "t")
    assert count_rows(engine) == 0


def test_typescript_relay_of_0_19_0_leaves_a_signal_in_the_table(
    sp, engine, outbox, old_relay: Callable[[], str]
) -> None:
    outbox.table.create(engine)
    with engine.begin() as connection:
        job = outbox.enqueue(connection, TaskCall("note", [1]), topic="old relay")
        outbox.signal(connection, job, "paid", {"task": "note", "args": [], "headers": {}, "key": "ada"})
        outbox.enqueue(connection, sp.task("old relay", name="note")(lambda _: None).options(key="ada").call(2))
    assert old_relay().splitlines()[:-1] == ["1", "2"]  # the last line reports the end of the burst
    with engine.connect() as connection:
        ((row_id, is_postponed),) = connection.exec_driver_sql("SELECT id, check_at > enqueued_at FROM simpul_outbox")
    assert (row_id, is_postponed) == (signal_row_id(job.id), True)
    status = sp.topic("old relay").status()
    assert (status.ready, status.delayed, status.dead) == (0, 0, 0)
