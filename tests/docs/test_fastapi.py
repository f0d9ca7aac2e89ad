"""The application of the page on FastAPI and SQLAlchemy, as a reader runs it on PostgreSQL."""

import os
import shlex
import signal
import subprocess
import sys
from collections.abc import Iterator
from contextlib import contextmanager, suppress
from pathlib import Path
from typing import Any

import httpx2
import pytest
import sqlalchemy
from simpul import Simpul
from simpul.testing.server import server

from tests.harness.databases.postgres import postgres_server
from tests.harness.manual_pages import page
from tests.harness.support import DEADLINE_S, free_port, wait_until

pytestmark = [pytest.mark.slow, pytest.mark.timeout(600)]
GUIDE = page("docs/guide/fastapi.md")
WELCOME, _, APPLICATION, ALEMBIC_SETTINGS, MIGRATE, TESTS, RUN_TESTS, *_, EXPORT = GUIDE.blocks


class Project:
    def __init__(self, folder: Path, url: str, port: int) -> None:
        self.folder, self.url = folder, url
        database = f"postgres@127.0.0.1:{port}/postgres"
        self._engine = sqlalchemy.create_engine(f"postgresql+psycopg2://{database}", poolclass=sqlalchemy.NullPool)
        self._env = {name: value for name, value in os.environ.items() if not name.startswith("SIMPUL_")} | {
            "DATABASE_URL": f"postgresql+asyncpg://{database}",
            "SIMPUL_URL": url,
            "SIMPUL_TEST_URL": url,
            "PYTEST_ADDOPTS": "-p no:schemathesis -p no:hypothesispytest",  # they take seconds to load
        }

    @contextmanager
    def running(self, command: str) -> Iterator[subprocess.Popen[bytes]]:
        words = [sys.executable, "-m", *shlex.split(command.removeprefix("python -m "))]
        with subprocess.Popen(words, cwd=self.folder, env=self._env) as process:
            try:
                yield process
            finally:
                process.kill()

    def run(self, commands: str) -> None:
        for command in commands.splitlines():
            with self.running(command) as process:
                assert process.wait() == 0, command

    def sql(self, statement: str) -> Any:
        with self._engine.begin() as connection:
            result = connection.exec_driver_sql(statement)
            return result.scalar() if result.returns_rows else None


@pytest.fixture(scope="module")
def project(tmp_path_factory: pytest.TempPathFactory) -> Iterator[Project]:
    folder = tmp_path_factory.mktemp("orders")
    for block in (WELCOME, APPLICATION, TESTS):
        (folder / block.file).write_text(block.text.replace("timeout=2", f"timeout={DEADLINE_S}"))
    with server(tmp_path_factory.mktemp("node")) as url, postgres_server() as port:
        yield Project(folder, url, port)


def test_first_example_runs_the_job_of_its_route(project: Project) -> None:
    port = free_port()

    def signs_up() -> bool:
        with suppress(httpx2.ConnectError):
            return httpx2.post(f"http://127.0.0.1:{port}/users/ada", timeout=DEADLINE_S, trust_env=False).is_success
        return False

    with Simpul(project.url) as sp, project.running(f"uvicorn --port {port} --no-access-log welcome:app"):
        wait_until(signs_up, "uvicorn")
        wait_until(lambda: sp.get("welcomed:ada"), "the job")


@pytest.mark.release
def test_alembic_creates_the_tables_and_uvicorn_runs_the_jobs_until_sigterm(project: Project) -> None:
    project.sql("DROP SCHEMA public CASCADE; CREATE SCHEMA public")
    project.run("alembic init -t async migrations")
    settings = project.folder / "migrations/env.py"
    settings.write_text(settings.read_text().replace("target_metadata = None", ALEMBIC_SETTINGS.text))
    project.run(MIGRATE.text + "alembic check")
    port = free_port()
    with (
        Simpul(project.url) as sp,
        httpx2.Client(base_url=f"http://127.0.0.1:{port}", timeout=DEADLINE_S, trust_env=False) as shop,
    ):

        def is_serving() -> bool:
            with suppress(httpx2.ConnectError):
                return shop.get("/orders/1").status_code == 404
            return False

        with project.running(f"uvicorn --port {port} --no-access-log orders:app") as uvicorn:
            wait_until(is_serving, "uvicorn")
            assert shop.post("/orders?customer=ada").json() == {"id": 1}
            wait_until(lambda: shop.get("/orders/1").json()["payment"] == "payment-1", "the payment")
            wait_until(sp.topic("reports").schedules, "the schedule")
            sp.topic("orders").pause()  # so this order has only its row
            assert shop.post("/orders?customer=bob").json() == {"id": 2}
            uvicorn.terminate()
            assert uvicorn.wait(DEADLINE_S) in (0, -signal.SIGTERM)  # uvicorn raises the signal again at its end
        assert project.sql("SELECT count(*) FROM simpul_outbox") == 1
        sp.topic("orders").resume()
        with project.running("simpul worker orders --processes 1") as worker:
            wait_until(lambda: project.sql("SELECT count(*) FROM simpul_outbox") == 0, "an empty outbox")
            worker.terminate()
            assert worker.wait(DEADLINE_S) == 0
        assert project.sql("SELECT payment FROM orders WHERE id = 2") == "payment-2"


@pytest.mark.parametrize("middleware", ["", "app.middleware('http')(lambda request, call_next: call_next(request))"])
def test_streaming_response_releases_its_lock_when_the_reader_disconnects(project: Project, middleware: str) -> None:
    (project.folder / EXPORT.file).write_text(f"import gc\n{EXPORT.text}\ngc.disable()\n{middleware}\n")
    port = free_port()
    with (
        Simpul(project.url) as sp,
        httpx2.Client(base_url=f"http://127.0.0.1:{port}", timeout=DEADLINE_S, trust_env=False) as reader,
        project.running(f"uvicorn --port {port} --no-access-log export:app"),
    ):

        def is_serving() -> bool:
            with suppress(httpx2.ConnectError):
                return reader.get("/export?count=2").text == "0\n1\n"
            return False

        wait_until(is_serving, "uvicorn")
        with reader.stream("GET", f"/export?count={10**12}") as response:
            lines = response.iter_lines()
            assert (next(lines), sp.lock("export").locked()) == ("0", True)
        wait_until(lambda: not sp.lock("export").locked(), "the release")


def test_the_tests_of_the_page_pass(project: Project) -> None:
    project.run(RUN_TESTS.text)
