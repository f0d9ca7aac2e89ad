"""One tenant's import fills the outbox, and the relay is busy with it. Another tenant's job must not wait for it."""

import threading
from collections.abc import Callable, Iterator
from concurrent.futures import ThreadPoolExecutor
from contextlib import contextmanager

import httpx2
import pytest
import sqlalchemy
from simpul.sqlalchemy import Outbox
from sqlalchemy.orm import Session

from tests.client.worker.program.shop import Shop, log_at_exit
from tests.harness.databases.postgres import postgres_server
from tests.harness.network.scripted_server import Request, ScriptedServer, response
from tests.harness.support import ROOT, START_MOST_S, NodeProcess
from tests.regressions.conftest import JavaScript
from tests.regressions.features import since
from tests.typescript.dependencies import installed

pytestmark = [pytest.mark.slow, since("0.15.0", "an outbox in both languages")]

IMPORTED_ROWS = 600
FIRST_BATCH_ROWS = 100

PYTHON = """
import threading

import psycopg2.extensions
from simpul.sqlalchemy import Outbox
from sqlalchemy import MetaData, create_engine

rows_read, has_run = [], threading.Event()

class CountingCursor(psycopg2.extensions.cursor):
    def fetchall(self):
        rows = super().fetchall()
        rows_read.extend(row for row in rows if os.environ["COUNTED"] in str(row))
        return rows

sp = Simpul(timeout=120)
url = os.environ["DATABASE_URL"].replace("postgresql", "postgresql+psycopg2")
outbox = Outbox(sp, create_engine(url, connect_args={"cursor_factory": CountingCursor}), MetaData())

@sp.task(TOPIC, name="note")
def run(value):
    if value == "other tenant":
        note(len(rows_read))
        has_run.set()

with sp.running_workers():
    has_run.wait()
    os._exit(0)
"""

TYPESCRIPT = """
import { createRequire } from "node:module";
import { Simpul } from "simpul";

const pg = createRequire(import.meta.url)(process.env.PG_PACKAGE);
const [sp, pool] = [new Simpul({ timeoutMs: 120_000 }), new pg.Pool({ connectionString: process.env.DATABASE_URL })];
let rowsRead = 0;
sp.outbox(async (sql, values) => {
  const { rows } = await pool.query(sql, values);
  rowsRead += rows.filter((row) => JSON.stringify(row).includes(process.env.COUNTED)).length;
  return rows;
});
sp.tasks(process.env.TOPIC).worker({
  note(value) {
    if (value === "other tenant") process.stdout.write(String(rowsRead), () => process.exit());
  },
});
"""


@pytest.fixture(scope="module")
def database_url() -> Iterator[str]:
    with postgres_server() as port:
        yield f"postgresql://postgres@127.0.0.1:{port}/postgres"


@pytest.fixture
def engine(database_url: str) -> Iterator[sqlalchemy.Engine]:
    engine = sqlalchemy.create_engine(database_url.replace("postgresql", "postgresql+psycopg2"))
    with engine.begin() as connection:
        connection.exec_driver_sql("DROP TABLE IF EXISTS simpul_outbox")
    yield engine
    engine.dispose()


@pytest.fixture(params=["python", "typescript"])
def run_worker(request: pytest.FixtureRequest, shop: Shop, database_url: str) -> Callable[[str, str], int]:
    """Runs until the other tenant's job does, and returns how many rows with a text the relay has read by then."""

    def python(url: str, counted: str) -> int:
        log_at_exit(shop.python(PYTHON, "shop.py", SIMPUL_URL=url, DATABASE_URL=database_url, COUNTED=counted))
        return int(shop.ledger()[0])

    if request.param == "python":
        return python
    javascript: JavaScript = request.getfixturevalue("javascript")
    pg = installed(ROOT / "tests/typescript/outbox") / "node_modules/pg"

    def typescript(url: str, counted: str) -> int:
        variables = {"SIMPUL_URL": url, "DATABASE_URL": database_url, "TOPIC": shop.topic.name, "PG_PACKAGE": str(pg)}
        done = javascript.run(TYPESCRIPT, COUNTED=counted, **variables)
        assert done.returncode == 0, done.stderr
        return int(done.stdout)

    return typescript


@contextmanager
def stalling_proxy(node: NodeProcess, has_stalled: threading.Event) -> Iterator[ScriptedServer]:
    """Never responds to a lookup of the job "stall", so that its sweep stays in its first batch."""

    def forward(request: Request) -> bytes:
        if request.path == "/queue/find" and request.fields["id"] == "stall":
            has_stalled.set()
            return b""
        try:
            reply = client.request(request.method, request.path, content=request.body, headers=dict(request.headers))
        except httpx2.TransportError:
            if client.is_closed:  # the test has ended during a worker's long poll
                return b""
            raise
        status = f"{reply.status_code} {reply.reason_phrase}"
        return response(reply.content, "Content-Type: application/json", status=status)

    with httpx2.Client(base_url=node.url, timeout=START_MOST_S) as client, ScriptedServer(forward) as proxy:
        yield proxy


@pytest.mark.parametrize(
    ("imported_keys", "new_keys", "is_published"),
    [
        pytest.param(1, range(1), False, id="one-key"),
        pytest.param(150, range(200), False, id="many-keys"),
        pytest.param(1, range(0), False, id="only-the-other-key"),
        pytest.param(1, range(1, 50), False, id="keys-without-older-rows", marks=pytest.mark.release),
        pytest.param(1, range(1), True, id="published-and-delayed", marks=pytest.mark.release),
    ],
)
def test_job_of_another_key_runs_before_the_relay_has_read_an_import(
    shop: Shop,
    node: NodeProcess,
    engine: sqlalchemy.Engine,
    run_worker: Callable[[str, str], int],
    *,
    imported_keys: int,
    new_keys: range,
    is_published: bool,
) -> None:
    outbox, has_stalled = Outbox(shop.sp, engine, sqlalchemy.MetaData()), threading.Event()
    outbox.table.create(engine)
    note = shop.sp.task(shop.topic.name, name="note")(lambda _value: None)

    def enqueue(transaction: Session | sqlalchemy.Connection, value: object, **options: object) -> None:
        outbox.enqueue(transaction, note.options(**options).call(value))

    with engine.begin() as connection:
        enqueue(connection, "stall", id="stall")
        connection.execute(outbox.table.update().values(check_at=0))  # TypeScript does not look up a new row
        enqueue(connection, {"owner": {}, "key": "other tenant"})  # an argument is no ordering key
    with Session(engine) as session, session.begin():
        transaction, delay = (session, 3600) if is_published else (session.connection(), 0)
        for number in range(IMPORTED_ROWS):
            enqueue(transaction, "imported", key=f"tenant {number * imported_keys // IMPORTED_ROWS}", delay=delay)

    # Without an edit, the relay needs neither the import's jobs nor its keys.
    counted = "imported" if new_keys else "tenant 0"
    with stalling_proxy(node, has_stalled) as proxy, ThreadPoolExecutor() as pool:
        rows_read = pool.submit(run_worker, proxy.url, counted)
        assert has_stalled.wait(START_MOST_S)
        with engine.begin() as connection:
            for number in new_keys:
                enqueue(connection, "edit", key=f"tenant {number}")
            enqueue(connection, "other tenant", key="other tenant")
        assert 0 < rows_read.result() <= FIRST_BATCH_ROWS
