"""The manual's job that pipes rows into `psql`, on a real PostgreSQL."""

import re
import subprocess
from collections.abc import Iterator
from pathlib import Path

import pytest

from tests.client.worker.program.shop import Shop, log_at_exit
from tests.harness.databases.postgres import postgres_server
from tests.harness.support import wait_until

pytestmark = pytest.mark.slow

PAGE = Path(__file__).parents[4] / "docs/operate/workers.md"
PROGRAM = """
from simpul.worker.stopping import stop_timeout

stop_timeout.UNWIND_S = 600
sp = Simpul(timeout=60)

def lines():
    for number in range(100):
        while number == 50 and "PAUSE" in os.environ:
            note("half")
            current_job().check()
            time.sleep(0.05)
        yield b"%d\\n" % number

@sp.task(TOPIC)
def load():
    copy_readings(lines())
"""


@pytest.fixture(scope="module")
def postgres_port() -> Iterator[int]:
    with postgres_server() as port:
        yield port


@pytest.fixture(autouse=True)
def _empty_table(postgres_port: int, monkeypatch: pytest.MonkeyPatch) -> None:
    variables = {"PGHOST": "127.0.0.1", "PGPORT": str(postgres_port), "PGUSER": "postgres", "PGDATABASE": "postgres"}
    for name, value in variables.items():
        monkeypatch.setenv(name, value)
    query("DROP TABLE IF EXISTS readings; CREATE TABLE readings (value integer)")


@pytest.fixture
def program() -> str:
    (example,) = re.findall(r"# readings\.py\n(.*?)```", PAGE.read_text(), re.DOTALL)
    return f"{example}{PROGRAM}"


def query(sql: str) -> str:
    return subprocess.check_output(["psql", "-XAtc", sql], text=True).strip()


def is_copying() -> bool:
    return query("SELECT count(*) FROM pg_stat_progress_copy") != "0"


def stop_halfway(shop: Shop, program: str, options: str) -> None:
    shop.enqueue("load")
    worker = shop.start(program, f"--stop-timeout=0 {options}", PAUSE="1")
    shop.wait_for("half")
    wait_until(is_copying, "the start of the COPY")
    worker.terminate()
    log_at_exit(worker)
    wait_until(lambda: not is_copying(), "the end of the COPY")


@pytest.mark.first_cases(1)
@pytest.mark.parametrize("options", ["--processes=1", "--concurrency=1"])
def test_stopped_job_that_kills_psql_commits_each_row_once(shop: Shop, program: str, options: str) -> None:
    stop_halfway(shop, program, options)
    assert query("SELECT count(*) FROM readings") == "0"
    log_at_exit(shop.start(program, "--burst"))
    assert query("SELECT count(*), count(DISTINCT value) FROM readings") == "100|100"


@pytest.mark.release
def test_stopped_job_that_catches_only_exception_commits_half_of_its_rows(shop: Shop, program: str) -> None:
    stop_halfway(shop, program.replace("except BaseException", "except Exception"), "--processes=1")
    assert query("SELECT count(*) FROM readings") == "50"
